#include "common/web_config/parse_tls.hpp"

#include <algorithm>

namespace ballast::web {
namespace {

using tls::ClientAuth;
using tls::ServerOptions;

constexpr int kTls12 = 0x0303;
constexpr int kTls13 = 0x0304;

constexpr std::pair<std::string_view, ClientAuth> kClientAuth[] = {
    {"NoClientCert", ClientAuth::none},
    {"RequestClientCert", ClientAuth::request},
    {"RequireAnyClientCert", ClientAuth::require_any},
    {"RequireClientCert", ClientAuth::require_any},  // its older name
    {"VerifyClientCertIfGiven", ClientAuth::verify_if_given},
    {"RequireAndVerifyClientCert", ClientAuth::require_and_verify}};
constexpr std::pair<std::string_view, int> kVersions[] = {
    {"TLS10", 0x0301}, {"TLS11", 0x0302}, {"TLS12", kTls12}, {"TLS13", kTls13}};
// In OpenSSL's words. Those of TLS 1.3 are always on, as in Go.
constexpr std::pair<std::string_view, std::string_view> kCiphers[] = {
    {"TLS_AES_128_GCM_SHA256", ""},
    {"TLS_AES_256_GCM_SHA384", ""},
    {"TLS_CHACHA20_POLY1305_SHA256", ""},
    {"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", "ECDHE-ECDSA-AES128-GCM-SHA256"},
    {"TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384", "ECDHE-ECDSA-AES256-GCM-SHA384"},
    {"TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305", "ECDHE-ECDSA-CHACHA20-POLY1305"},
    {"TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256", "ECDHE-ECDSA-CHACHA20-POLY1305"},
    {"TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "ECDHE-RSA-AES128-GCM-SHA256"},
    {"TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384", "ECDHE-RSA-AES256-GCM-SHA384"},
    {"TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305", "ECDHE-RSA-CHACHA20-POLY1305"},
    {"TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256", "ECDHE-RSA-CHACHA20-POLY1305"},
    {"TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA", "ECDHE-ECDSA-AES128-SHA"},
    {"TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA", "ECDHE-ECDSA-AES256-SHA"},
    {"TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA", "ECDHE-RSA-AES128-SHA"},
    {"TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA", "ECDHE-RSA-AES256-SHA"},
    // Taken by toolkits that were built with Go 1.21 or older.
    {"TLS_RSA_WITH_AES_128_GCM_SHA256", "AES128-GCM-SHA256"},
    {"TLS_RSA_WITH_AES_256_GCM_SHA384", "AES256-GCM-SHA384"},
    {"TLS_RSA_WITH_AES_128_CBC_SHA", "AES128-SHA"},
    {"TLS_RSA_WITH_AES_256_CBC_SHA", "AES256-SHA"}};
constexpr std::pair<std::string_view, std::string_view> kCurves[] = {
    {"CurveP256", "P-256"}, {"CurveP384", "P-384"}, {"CurveP521", "P-521"}, {"X25519", "X25519"}};

struct Read {
    ServerOptions options;
    bool is_wanted = false;  // a key asks for TLS
    bool lets_nobody_in = false;
};

using Reader = Result<void> (*)(const yaml::Node&, const std::string& key, const Values&, Read&);

template <tls::Pem ServerOptions::* kPem>
Result<void> read_text(const yaml::Node& node, const std::string& key, const Values& values,
                       Read& read) {
    auto& pem = read.options.*kPem;
    TRY(pem.text, values.text(node, key));
    pem.key = key;
    read.is_wanted |= !pem.text.empty();
    return {};
}

template <tls::Pem ServerOptions::* kPem>
Result<void> read_file(const yaml::Node& node, const std::string& key, const Values& values,
                       Read& read) {
    auto& pem = read.options.*kPem;
    TRY(pem.file, values.path(node, key));
    read.is_wanted |= !pem.file.empty();
    return {};
}

template <int ServerOptions::* kVersion>
Result<void> read_version(const yaml::Node& node, const std::string& key, const Values& values,
                          Read& read) {
    auto& version = read.options.*kVersion;
    TRY(version, values.word(node, key, Words<int>(kVersions), version));
    return {};
}

constexpr std::pair<std::string_view, Reader> kKeys[] = {
    {"cert_file", read_file<&ServerOptions::certificate>},
    {"key_file", read_file<&ServerOptions::key>},
    {"cert", read_text<&ServerOptions::certificate>},
    {"key", read_text<&ServerOptions::key>},
    {"client_auth_type",
     [](const yaml::Node& node, const std::string& key, const Values& values,
        Read& read) -> Result<void> {
         TRY(read.options.client_auth,
             values.word(node, key, Words<ClientAuth>(kClientAuth), ClientAuth::none));
         read.is_wanted |= node.kind == yaml::Kind::scalar && !node.text.empty();
         return {};
     }},
    {"client_ca_file", read_file<&ServerOptions::client_ca>},
    {"client_ca", read_text<&ServerOptions::client_ca>},
    {"client_allowed_sans",
     [](const yaml::Node& node, const std::string& key, const Values& values,
        Read& read) -> Result<void> {
         TRY(read.options.client_sans, values.list(node, key));
         read.lets_nobody_in = node.kind == yaml::Kind::sequence && node.items.empty();
         return {};
     }},
    {"min_version", read_version<&ServerOptions::least_version>},
    {"max_version", read_version<&ServerOptions::most_version>},
    {"cipher_suites",
     [](const yaml::Node& node, const std::string& key, const Values& values,
        Read& read) -> Result<void> {
         TRY(auto ciphers, values.list(node, key, kCiphers));
         const bool any = !ciphers.empty();
         std::erase(ciphers, "");
         if (any && ciphers.empty()) {  // TLS 1.2 has none left
             read.options.least_version = kTls13;
         }
         read.options.ciphers = std::move(ciphers);
         return {};
     }},
    {"curve_preferences",
     [](const yaml::Node& node, const std::string& key, const Values& values,
        Read& read) -> Result<void> {
         TRY(read.options.curves, values.list(node, key, kCurves));
         return {};
     }},
    {"prefer_server_cipher_suites",  // without effect in the toolkit, too
     [](const yaml::Node& node, const std::string& key, const Values& values,
        Read&) -> Result<void> {
         TRY_VOID(values.boolean(node, key));
         return {};
     }},
};

Result<void> check(const Read& read, yaml::Position at, const Values& values) {
    const auto& options = read.options;
    const std::string key = "tls_server_config";
    if (options.certificate.empty() || options.key.empty()) {
        return values.wrong(at, key, "a certificate or its key is missing",
                            "TLS needs both: cert_file or cert, and key_file or key");
    }
    if (!options.client_ca.empty() && options.client_auth == ClientAuth::none) {
        return values.wrong(at, key, "client_ca_file has no effect without client_auth_type",
                            "set client_auth_type, usually to RequireAndVerifyClientCert");
    }
    if ((read.lets_nobody_in || !options.client_sans.empty()) &&
        options.client_auth != ClientAuth::require_any &&
        options.client_auth != ClientAuth::require_and_verify) {
        return values.wrong(at, key,
                            "client_allowed_sans requires a verified certificate from every client",
                            "set client_auth_type to RequireAndVerifyClientCert");
    }
    if (read.lets_nobody_in) {
        return values.wrong(at, key, "an empty client_allowed_sans rejects every client",
                            "list the SANs of the clients that may scrape, or remove the key");
    }
    if (options.most_version < kTls12) {
        return values.wrong(at, key,
                            "max_version is below TLS12, the lowest version that Prometheus uses",
                            "use TLS12 or TLS13");
    }
    if (options.least_version > options.most_version) {
        return values.wrong(
            at, key, "min_version is above max_version",
            "change one of them; a list with only TLS 1.3 cipher suites requires TLS13");
    }
    return {};
}

}  // namespace

Result<std::optional<ServerOptions>> parse_tls(const yaml::Entry& config, const Values& values) {
    Read read;
    TRY_VOID(values.each(config.value, config.key, [&](const yaml::Entry& entry) -> Result<void> {
        const auto path = config.key + "." + entry.key;
        const auto* const key =
            std::ranges::find(kKeys, entry.key, &std::pair<std::string_view, Reader>::first);
        if (key == std::end(kKeys)) {
            std::vector<std::string_view> names;
            for (const auto& [name, reader] : kKeys) {
                names.push_back(name);
            }
            return values.wrong(entry.position, path, "unknown key",
                                fmt::format("valid keys are {}", fmt::join(names, ", ")));
        }
        return key->second(entry.value, path, values, read);
    }));
    if (!read.is_wanted) {
        return std::nullopt;
    }
    TRY_VOID(check(read, config.position, values));
    read.options.least_version = std::max(read.options.least_version, kTls12);
    return std::move(read.options);
}

}  // namespace ballast::web
