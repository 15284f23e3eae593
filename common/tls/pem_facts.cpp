#include "common/tls/pem_facts.hpp"

#include <openssl/x509v3.h>

#include "common/tls/handles.hpp"

namespace ballast::tls {

std::string_view key_algorithm(std::string_view pem) {
    const auto certificate = parse_certificate(pem);
    const auto* const key = certificate ? X509_get0_pubkey(certificate.get()) : nullptr;
    for (const auto* const name : {"RSA", "EC"}) {
        if (key != nullptr && EVP_PKEY_is_a(key, name) == 1) {
            return name;
        }
    }
    return {};
}

bool is_valid_for(std::string_view pem, const std::string& host) {
    const auto certificate = parse_certificate(pem);
    return certificate && (X509_check_ip_asc(certificate.get(), host.c_str(), 0) == 1 ||
                           X509_check_host(certificate.get(), host.c_str(), host.size(),
                                           X509_CHECK_FLAG_NEVER_CHECK_SUBJECT, nullptr) == 1);
}

}  // namespace ballast::tls
