#include <gmock/gmock.h>

#include <vector>

#include "tests/unit/listener_security/configurations.hpp"

namespace ballast::test::listener_security {
namespace {

using ::testing::HasSubstr;

constexpr const char* kTls = "tls: true";
constexpr const char* kTokens = "authentication: oauthbearer";
constexpr const char* kOnlyKeys = "oauth: {keys: 'https://a/k'}\n";
constexpr const char* kRsaSuite = "ssl.cipher.suites: TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384";

struct Case {
    std::string body;
    std::string words;
};

TEST(SecurityReview, RefusesWhatIsNewAndWarnsOfWhatWasAccepted) {
    const std::vector<Case> cases{
        {text(kTls, kRsaSuite), "listener x fails: none of these cipher suites works with the EC"},
        {text(kTls, fmt::format("listener.name.x.{}", kRsaSuite)), "listener.name.x.ssl.cipher"},
        {text(kTls, kRsaSuite, "tls: {certificates: /t, replication: true}\n"),
         "listener replication fails"},
        {text(kTls,
              "ssl.enabled.protocols: TLSv1.2, "
              "ssl.cipher.suites: 'TLS_AES_128_GCM_SHA256, TLS_RSA_WITH_AES_128_GCM_SHA256'"),
         "the EC key"},
        {text(kTls, fmt::format("ssl.enabled.protocols: TLSv1.3, {}", kRsaSuite), kOwnCa),
         "TLSv1.3, its only protocol"},
        {text(kTls, "ssl.enabled.protocols: TLSv1.2, ssl.cipher.suites: TLS_AES_128_GCM_SHA256",
              "tls: {certificates: 'vault:pki/sign/k'}\nsecrets: {vault: {address: 'https://v', "
              "login: token, credentials: /t}}\n"),
         "works with TLSv1.2"},
        {text(kTls, "ssl.enabled.protocols: TLSv1.1"), "no usable TLS protocol"},
        {text(kTls, "ssl.cipher.suites: ECDHE-ECDSA-AES128-GCM-SHA256"), "IANA"},
        {text(kTls, "ssl.client.auth: required"), "does not ask for client certificates"},
        {text("tls: true, authentication: scram-sha-512",
              "listener.name.x.ssl.client.auth: required"),
         "does not ask for client certificates"},
        {text(kTls, "ssl.truststore.password: a"), "does not start"},
        {text(kTokens, "", "oauth: {keys: 'https://a/k', issuer: a}\n", "4.4.0"), "oauth.audience"},
        {text(kTokens, "", "oauth: {keys: 'https://a/k', audience: a}\n", "4.4.0"), "oauth.issuer"},
    };
    for (const auto& [body, words] : cases) {
        const auto refused = handed_in(body);
        ASSERT_FALSE(refused) << body;
        EXPECT_THAT(to_lines(refused.error()), HasSubstr(words));
        const auto accepted = parsed(body);
        const auto again = handed_in(body, &accepted);
        ASSERT_TRUE(again) << body;
        EXPECT_THAT(to_lines(again->warnings), HasSubstr(words));
    }
}

TEST(SecurityReview, WarnsOfSettingsWithoutEffect) {
    const std::vector<Case> cases{
        {text(kTls, "ssl.keystore.location: /a.jks"), "Ballast sets the keystore"},
        {text(kMtls, "ssl.client.auth: requested"), "requires client certificates"},
        {text(kTokens, "sasl.enabled.mechanisms: PLAIN", kOnlyKeys), "offers only OAUTHBEARER"},
        {text(kTokens, "listener.name.x.oauthbearer.sasl.jaas.config: a", kOnlyKeys), "JAAS"},
        {text(kTokens, "sasl.oauthbearer.jwks.endpoint.url: 'https://b'", kOnlyKeys),
         "oauth.keys overrides"},
        {text(kMtls, "principal.builder.class: a.B", "authorization: {superUsers: []}\n"),
         "is a super user"},
        {text(kMtls, "", "authorization: {superUsers: ['User:CN=a,O=b']}\n"), "matches no client"},
    };
    for (const auto& [body, words] : cases) {
        const auto reading = handed_in(body);
        ASSERT_TRUE(reading) << to_lines(reading.error());
        EXPECT_THAT(to_lines(reading->warnings), HasSubstr(words));
    }
}

TEST(SecurityReview, IsSilentAboutWhatWorks) {
    for (const auto& body : {
             text(kTls, kRsaSuite, kOwnCa),
             text("tls: false", kRsaSuite),
             text(kTls, "ssl.cipher.suites: TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"),
             text(kTls, "ssl.cipher.suites: 'TLS_RSA_WITH_AES_128_CBC_SHA,TLS_AES_128_GCM_SHA256'"),
             text(kMtls, "ssl.client.auth: required", kOwnCa),
             text(kTokens, "", "oauth: {keys: 'https://a/k', issuer: a, audience: b}\n", "4.3.2"),
             text(kTokens,
                  "sasl.oauthbearer.allow.unverified.issuer: true, "
                  "listener.name.x.sasl.oauthbearer.expected.audience: a",
                  kOnlyKeys, "4.4.0"),
         }) {
        const auto reading = handed_in(body);
        EXPECT_EQ(to_lines(reading ? reading->warnings : reading.error()), "") << body;
    }
}

TEST(SecurityReview, RefusesAnUpgradeThatOauthWouldNotSurvive) {
    const auto accepted = parsed(text(kTokens, "", kOnlyKeys, "4.3.2"));
    const auto upgraded = handed_in(text(kTokens, "", kOnlyKeys, "4.4.0"), &accepted);
    ASSERT_FALSE(upgraded);
    EXPECT_EQ(upgraded.error().size(), 2U);
}

}  // namespace
}  // namespace ballast::test::listener_security
