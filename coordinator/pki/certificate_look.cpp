#include "coordinator/pki/certificate_look.hpp"

#include <openssl/err.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>
#include <time.h>

#include <algorithm>
#include <array>

#include "common/base/bytes.hpp"
#include "common/tls/handles.hpp"
#include "common/tls/lifetimes.hpp"

namespace ballast {
namespace {

Result<WallTime> time_of(const ASN1_TIME* time) {
    tm parts{};
    if (ASN1_TIME_to_tm(time, &parts) != 1) {
        return fail(ErrorKind::invalid, "the certificate has an invalid validity period");
    }
    return std::chrono::system_clock::from_time_t(::timegm(&parts));
}

}  // namespace

Result<CertificateLook> look_at_certificate(std::string_view certificate, std::string_view key,
                                            std::string_view authority) {
    const auto leaf = tls::parse_certificate(certificate);
    const auto issuer = tls::parse_certificate(authority);
    const auto own = tls::parse_key(key);
    if (!leaf) {
        return fail(ErrorKind::invalid, "the data is not a PEM certificate");
    }
    CertificateLook look;
    TRY(look.begins, time_of(X509_get0_notBefore(leaf.get())));
    TRY(look.ends, time_of(X509_get0_notAfter(leaf.get())));
    look.has_its_key = own && X509_check_private_key(leaf.get(), own.get()) == 1;
    look.is_of_authority = issuer && X509_verify(leaf.get(), X509_get0_pubkey(issuer.get())) == 1;
    ERR_clear_error();
    return look;
}

std::string subject_name(std::string_view certificate) {
    const auto leaf = tls::parse_certificate(certificate);
    std::array<char, 256> name{};
    if (leaf) {
        X509_NAME_get_text_by_NID(X509_get_subject_name(leaf.get()), NID_commonName, name.data(),
                                  static_cast<int>(name.size()));
    }
    ERR_clear_error();
    return name.data();
}

bool has_names(std::string_view certificate, const std::vector<std::string>& names) {
    const auto leaf = tls::parse_certificate(certificate);
    return leaf && std::ranges::all_of(names, [&leaf](const std::string& name) {
               return X509_check_host(leaf.get(), name.data(), name.size(), 0, nullptr) == 1 ||
                      X509_check_ip_asc(leaf.get(), name.c_str(), 0) == 1;
           });
}

std::string key_fingerprint(std::string_view certificate) {
    constexpr std::size_t kBytes = 8;
    const auto leaf = tls::parse_certificate(certificate);
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    unsigned size = 0;
    if (!leaf || X509_pubkey_digest(leaf.get(), EVP_sha256(), digest.data(), &size) != 1) {
        return {};
    }
    return to_hex(std::string(digest.begin(), digest.begin() + kBytes));
}

bool is_renewal_due(const CertificateLook& certificate, WallTime now) {
    return tls::is_renewal_due({.from = certificate.begins, .until = certificate.ends}, now);
}

bool is_worth_renewing(const CertificateLook& certificate, WallTime ca_expires, WallTime now) {
    const auto wanted = tls::own_lifetime().value_or(tls::kUsualLifetime);
    const bool lasts_too_long =
        wanted != tls::kUsualLifetime &&
        tls::lifetime_of({.from = certificate.begins, .until = certificate.ends}) > 2 * wanted;
    const bool gains =
        now < certificate.begins || ca_expires - certificate.ends > std::chrono::days(1);
    return lasts_too_long || (gains && is_renewal_due(certificate, now));
}

}  // namespace ballast
