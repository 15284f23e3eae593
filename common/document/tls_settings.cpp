#include "common/document/tls_settings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "common/base/text.hpp"
#include "common/document/principals.hpp"

namespace ballast::document {
namespace {

std::vector<std::string> items_of(const std::optional<ConfigEntry>& entry) {
    std::vector<std::string> items;
    if (entry) {
        for (const auto part : split(entry->value, ',')) {
            if (const auto item = trim(part); !item.empty()) {
                items.emplace_back(item);
            }
        }
    }
    return items;
}

bool is_java_name(std::string_view suite) {
    return suite.starts_with("TLS_") || suite.starts_with("SSL_");
}

// Suites of TLS 1.3 name no key exchange and work with any key (RFC 8446, B.4).
bool is_of_tls13(std::string_view suite) {
    return suite.starts_with("TLS_AES_") || suite.starts_with("TLS_CHACHA20_");
}

// For a suite of TLS 1.2. Static ECDH is left out: Java 17 disables it.
bool fits(std::string_view suite, KeyAlgorithm algorithm) {
    const bool for_ec = suite.contains("_ECDHE_ECDSA_WITH_");
    const bool for_rsa = suite.contains("_RSA_WITH_") && !suite.contains("_ECDH_RSA_");
    return algorithm == KeyAlgorithm::ec    ? for_ec
           : algorithm == KeyAlgorithm::rsa ? for_rsa
                                            : suite.contains("_WITH_");
}

std::string suggestion(KeyAlgorithm algorithm) {
    switch (algorithm) {
        case KeyAlgorithm::ec:
            return "add TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384; RSA suites need a certificate "
                   "with an RSA key (tls.certificates), which only client listeners can have";
        case KeyAlgorithm::rsa:
            return "add TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384, or use a certificate with an EC key";
        case KeyAlgorithm::unknown:
            break;
    }
    return "add a TLS 1.2 suite for the certificate's key, or enable TLSv1.3";
}

}  // namespace

std::optional<HandshakeProblem> handshake_problem(const Kafka& kafka, std::string_view listener,
                                                  KeyAlgorithm algorithm) {
    const auto setting = [&](std::string_view key) {
        return listener_setting(kafka, listener, key);
    };
    const auto given_suites = setting("ssl.cipher.suites");
    const auto given_protocols = setting("ssl.enabled.protocols");
    const auto is_reference = [](const std::optional<ConfigEntry>& entry) {
        return entry && entry->value.contains("${");
    };
    if (setting("ssl.engine.factory.class") || setting("ssl.provider") ||
        is_reference(given_suites) || is_reference(given_protocols)) {
        return std::nullopt;
    }
    const auto protocols = items_of(given_protocols);
    const auto enables = [&](std::string_view protocol) {
        return protocols.empty() || std::ranges::find(protocols, protocol) != protocols.end();
    };
    const bool has_tls12 = enables("TLSv1.2");
    const bool has_tls13 = enables("TLSv1.3");
    if (given_protocols && !has_tls12 && !has_tls13) {
        return HandshakeProblem{
            .key = given_protocols->key,
            .message = fmt::format("listener {} has no usable TLS protocol: Java accepts only "
                                   "TLSv1.2 and TLSv1.3",
                                   listener),
            .hint = "use TLSv1.2,TLSv1.3"};
    }
    const auto suites = items_of(given_suites);
    if (!given_suites || suites.empty()) {
        return std::nullopt;
    }
    if (const auto odd = std::ranges::find_if_not(suites, is_java_name); odd != suites.end()) {
        return HandshakeProblem{
            .key = given_suites->key,
            .message = fmt::format("Java does not recognize the cipher suite '{}'", *odd),
            .hint = "use IANA names, separated by commas, like TLS_AES_256_GCM_SHA384"};
    }
    if (std::ranges::any_of(suites, [&](const std::string& suite) {
            return is_of_tls13(suite) ? has_tls13 : has_tls12 && fits(suite, algorithm);
        })) {
        return std::nullopt;
    }
    const auto with =
        !has_tls12 ? std::string("TLSv1.3, its only protocol")
        : std::ranges::all_of(suites, is_of_tls13) || algorithm == KeyAlgorithm::unknown
            ? std::string("TLSv1.2")
            : fmt::format("the {} key of its certificate",
                          algorithm == KeyAlgorithm::ec ? "EC" : "RSA");
    return HandshakeProblem{
        .key = given_suites->key,
        .message = fmt::format("every TLS handshake on listener {} fails: none of these cipher "
                               "suites works with {}",
                               listener, with),
        .hint = has_tls12 ? suggestion(algorithm) : "add TLS_AES_256_GCM_SHA384"};
}

}  // namespace ballast::document
