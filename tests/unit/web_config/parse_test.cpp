#include <gmock/gmock.h>

#include "common/web_config/web_config.hpp"

namespace ballast::web {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Pair;

constexpr const char* kHash = "$2b$04$abcdefghijklmnopqrstuuHASHHASHHASHHASHHASHHASHHASHHAS";

Result<WebConfig> parse(const std::string& text) {
    return parse_web_config(text, "/etc/prometheus/web.yml");
}

TEST(WebConfig, OfNothingIsOpen) {
    for (const auto* text : {"", "{}", "# only a comment\n"}) {
        const auto config = parse(text);
        ASSERT_TRUE(config) << config.error().message;
        EXPECT_FALSE(config->tls);
        EXPECT_TRUE(config->users.empty());
        EXPECT_TRUE(config->headers.empty());
    }
}

TEST(WebConfig, HasAllThatTheToolkitHas) {
    const auto config = parse(std::string(R"(
tls_server_config:
  cert_file: server.crt
  key_file: /keys/server.key
  client_ca_file: ca.crt
  client_auth_type: RequireAndVerifyClientCert
  client_allowed_sans: [prometheus.example]
  min_version: TLS12
  max_version: TLS13
  cipher_suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384]
  curve_preferences: [CurveP256, X25519]
  prefer_server_cipher_suites: true
http_server_config:
  http2: false
  headers:
    X-Frame-Options: deny
basic_auth_users:
  alice: )") + kHash + R"(
rate_limit:
  interval: 1m30s
  burst: 20
)");
    ASSERT_TRUE(config) << config.error().message;
    const auto& options = *config->tls;
    EXPECT_EQ(options.certificate.file, "/etc/prometheus/server.crt");
    EXPECT_EQ(options.key.file, "/keys/server.key");
    EXPECT_EQ(options.client_ca.file, "/etc/prometheus/ca.crt");
    EXPECT_EQ(options.client_auth, tls::ClientAuth::require_and_verify);
    EXPECT_THAT(options.client_sans, ElementsAre("prometheus.example"));
    EXPECT_EQ(options.least_version, 0x0303);
    EXPECT_EQ(options.most_version, 0x0304);
    EXPECT_THAT(options.ciphers,
                ElementsAre("ECDHE-RSA-AES128-GCM-SHA256", "ECDHE-ECDSA-AES256-GCM-SHA384"));
    EXPECT_THAT(options.curves, ElementsAre("P-256", "X25519"));
    EXPECT_THAT(config->users, ElementsAre(Pair("alice", kHash)));
    EXPECT_THAT(config->headers, ElementsAre(Pair("X-Frame-Options", "deny")));
    EXPECT_EQ(config->rate_limit.interval, std::chrono::seconds(90));
    EXPECT_EQ(config->rate_limit.burst, 20);
}

TEST(WebConfig, HasCertificatesAsText) {
    const auto config = parse(R"(
tls_server_config:
  cert: |
    -----BEGIN CERTIFICATE-----
    abc
  key: k
  client_ca: c
  client_auth_type: RequireClientCert
)");
    ASSERT_TRUE(config) << config.error().message;
    const auto& options = *config->tls;
    EXPECT_EQ(options.certificate.text, "-----BEGIN CERTIFICATE-----\nabc\n");
    EXPECT_EQ(options.certificate.key, "tls_server_config.cert");
    EXPECT_EQ(options.key.text, "k");
    EXPECT_EQ(options.client_ca.text, "c");
    EXPECT_EQ(options.client_auth, tls::ClientAuth::require_any);
}

// Each is taken by the exporter toolkit 0.21.0, where the files that it names are there.
TEST(WebConfig, TakesWhatTheToolkitTakes) {
    const std::string pair =
        "tls_server_config:\n  cert_file: server.crt\n  key_file: server.key\n";
    const std::string hash = std::string(kHash).substr(7);
    const std::pair<std::string, bool> cases[] = {
        // and whether it speaks TLS
        {pair + "  client_auth_type: RequireAndVerifyClientCert\n", true},
        {pair + "  client_auth_type: VerifyClientCertIfGiven\n", true},
        {pair + "  client_auth_type: RequireAnyClientCert\n  client_allowed_sans: [a]\n", true},
        {pair + "  client_auth_type: ''\n  client_ca_file:\n  min_version:\n", true},
        {pair + "  cert: x\n  key: y\n", true},
        {pair + "  cipher_suites: [TLS_AES_128_GCM_SHA256]\n", true},
        {pair + "  cipher_suites: [TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA]\n", true},
        {pair + "  cipher_suites: []\n  curve_preferences:\n", true},
        {pair + "  min_version: TLS10\n", true},
        {pair + "  prefer_server_cipher_suites: no\n", true},
        {"tls_server_config:\n", false},
        {"tls_server_config: {min_version: TLS13, cipher_suites: []}\n", false},
        {"tls_server_config: {cert_file: '', key_file: ''}\n", false},
        {"http_server_config:\nbasic_auth_users:\nrate_limit:\n", false},
        {"http_server_config: {http2: on, headers: {X-XSS-Protection: 1}}\n", false},
        {"http_server_config: {headers: {Content-Security-Policy: }}\n", false},
        {"basic_auth_users: {'': $2y$12$" + hash + ", 'a:b': $2$10$" + hash + "}\n", false},
        {"basic_auth_users: {bob: $2y$18$" + hash + "}\n", false},
        {"rate_limit: {interval: 0, burst: 0}\n", false},
        {"rate_limit: {interval: 1.5s}\n", false},
        {"rate_limit: {interval: 1000000000, burst: 1}\n", false},
        {"rate_limit: &r {burst: 1}\nhttp_server_config: {<<: {http2: true}}\n", false},
        {"rate_limit: {burst: 1}\n---\nanything: else\n", false},
    };
    for (const auto& [text, speaks_tls] : cases) {
        const auto config = parse(text);
        ASSERT_TRUE(config) << text << config.error().message;
        EXPECT_EQ(config->tls.has_value(), speaks_tls) << text;
    }
}

TEST(WebConfig, ThatIsWrongIsToldWithItsPlaceAndWhatWouldBeRight) {
    const std::string pair = "  cert_file: a\n  key_file: b\n";
    const std::pair<std::string, std::vector<std::string>> cases[] = {
        {"tls_server_conf: {}\n",
         {"web.yml:1:1: tls_server_conf: unknown key", "basic_auth_users"}},
        {"[a]\n", {"expected a map"}},
        {"tls_server_config: 7\n", {"web.yml:1:20: tls_server_config: expected a map"}},
        {"tls_server_config:\n  cert_file: a\n", {"a certificate or its key is missing"}},
        {"tls_server_config:\n  key: a\n", {"TLS needs both"}},
        {"tls_server_config:\n" + pair + "  certs: x\n",
         {":4:3: tls_server_config.certs: unknown key", "valid keys are cert_file"}},
        {"tls_server_config:\n" + pair + "  client_auth_type: Sometimes\n",
         {":4:21: tls_server_config.client_auth_type: 'Sometimes' is not a valid value",
          "RequireAndVerifyClientCert"}},
        {"tls_server_config:\n" + pair + "  client_ca_file: ca\n", {"has no effect"}},
        {"tls_server_config:\n" + pair + "  client_allowed_sans: [a]\n",
         {"requires a verified certificate"}},
        {"tls_server_config:\n" + pair +
             "  client_auth_type: RequireAnyClientCert\n  client_allowed_sans: []\n",
         {"rejects every client"}},
        {"tls_server_config:\n" + pair + "  min_version: TLS9\n", {"'TLS9'", "TLS12, TLS13"}},
        {"tls_server_config:\n" + pair + "  max_version: TLS11\n",
         {"lowest version that Prometheus uses"}},
        {"tls_server_config:\n" + pair +
             "  max_version: TLS12\n  cipher_suites: [TLS_AES_128_GCM_SHA256]\n",
         {"min_version is above max_version"}},
        {"tls_server_config:\n" + pair + "  min_version: TLS13\n  max_version: TLS12\n",
         {"min_version is above max_version"}},
        {"tls_server_config:\n" + pair + "  cipher_suites: [TLS_RSA_WITH_RC4_128_SHA]\n",
         {"'TLS_RSA_WITH_RC4_128_SHA' is not a valid value"}},
        {"tls_server_config:\n" + pair + "  cipher_suites: x\n", {"expected a list"}},
        {"tls_server_config:\n" + pair + "  curve_preferences: [P256]\n", {"CurveP256"}},
        {"tls_server_config:\n" + pair + "  prefer_server_cipher_suites: maybe\n",
         {"expected true or false"}},
        {"basic_auth_users:\n  alice: secret\n",
         {":2:10: basic_auth_users.alice: expected a bcrypt hash", "htpasswd"}},
        {"basic_auth_users:\n  alice: "
         "$2b$19$abcdefghijklmnopqrstuuHASHHASHHASHHASHHASHHASHHASHHA\n",
         {"expected a bcrypt hash"}},
        {"http_server_config:\n  headers:\n    Server: x\n",
         {":3:5: http_server_config.headers.Server: this header cannot be set", "X-Frame-Options"}},
        {"rate_limit: {interval: soon}\n",
         {":1:24: rate_limit.interval: 'soon' is not a duration", "500ms"}},
        {"rate_limit: {burst: -1}\n", {"'-1' is not a number of requests"}},
        {"rate_limit: {every: 1s}\n", {"rate_limit.every: unknown key"}},
        {"http_server_config:\n  http3: true\n", {"http_server_config.http3: unknown key"}},
        {"a: 1\na: 2\n", {"web.yml:2:1"}},
    };
    for (const auto& [text, said] : cases) {
        const auto config = parse(text);
        ASSERT_FALSE(config) << text;
        EXPECT_EQ(config.error().kind, ErrorKind::invalid);
        for (const auto& part : said) {
            EXPECT_THAT(config.error().message, HasSubstr(part)) << text;
        }
    }
}

}  // namespace
}  // namespace ballast::web
