// What a certificate in PEM says of itself, and whether its files belong together.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"

namespace ballast {

struct CertificateLook {
    WallTime begins;
    WallTime ends;
    bool has_its_key = false;  // false after a renewal that was broken off between the two files
    bool is_of_authority = false;
};
// All three are PEM. Errors: invalid (the certificate is none).
Result<CertificateLook> look_at_certificate(std::string_view certificate, std::string_view key,
                                            std::string_view authority);

// Whether it is good for all of these host names and IP addresses.
bool has_names(std::string_view certificate, const std::vector<std::string>& names);

// Its common name. Empty if the text is no certificate.
std::string subject_name(std::string_view certificate);

// A short digest of its public key, which a renewal keeps. Empty if the text is no certificate.
std::string key_fingerprint(std::string_view certificate);

// As tls::is_renewal_due().
bool is_renewal_due(const CertificateLook& certificate, WallTime now);

// For a node, a host, an operator or the coordinator. No certificate outlasts the CA, so a renewal
// near the CA's expiry would gain nothing.
bool is_worth_renewing(const CertificateLook& certificate, WallTime ca_expires, WallTime now);

}  // namespace ballast
