// A cluster's own certificate authority: makes itself and the certificates of nodes and clients.
#pragma once

#include <chrono>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/tls/identity.hpp"

namespace ballast::tls {

// A certificate is valid from this long before it was issued, for clocks that are behind.
inline constexpr std::chrono::seconds kClockSlack{3600};

// A certificate and its private key, both PEM (the key PKCS#8, unencrypted). The key is wiped when
// the object ends; copies are not made silently.
struct Credentials {
    std::string certificate;
    std::string key;

    Credentials() = default;
    Credentials(Credentials&& other) noexcept;
    Credentials& operator=(Credentials&& other) noexcept;
    ~Credentials();
};

struct CertificateRequest {
    std::string name;  // CN, at most 64 bytes
    Role role = Role::none;
    std::vector<std::string> addresses;  // IP addresses and host names: subject alternative names
    // The private key that it is for, PEM; empty: a new one. Whoever renews a certificate for its
    // key changes one file, so that no crash leaves a pair that does not fit.
    std::string_view key;
    // From now; the certificate is valid since one hour ago, for clocks that differ.
    std::chrono::seconds valid_for = std::chrono::days(730);
    // PKCS#10 in PEM, in place of `key`. Only its public key is used, and no key is returned.
    std::string_view signing_request = {};
    // Its validity begins after this time, so that a revocation up to then does not cover it.
    std::chrono::sys_seconds begins_after = {};
};

struct Validity {
    WallTime from;
    WallTime until;
};
// Of a certificate in PEM. Errors: invalid.
Result<Validity> validity(std::string_view certificate);
// When it ends to be valid.
Result<WallTime> not_after(std::string_view certificate);
// The name (CN) of whom it is from; empty where it has none.
std::string issuer_name(std::string_view certificate);
// As not_after(), of a file, whose first certificate counts. Errors: not_found, io, invalid; each
// names the file.
Result<WallTime> certificate_expiry(const std::filesystem::path& pem);

// Owned by whoever makes certificates; no thread of its own.
class Authority {
  public:
    // A new CA: P-256, self-signed, 10 years, CA:TRUE pathlen:0 (RFC 5280). Errors: internal.
    static Result<Authority> create(const std::string& cluster);
    // Errors: invalid (not PEM, not a CA, or the key is not the certificate's).
    static Result<Authority> load(std::string_view certificate, std::string_view key);

    Authority(Authority&&) noexcept;
    Authority& operator=(Authority&&) noexcept;
    ~Authority();

    // Nodes and coordinators get serverAuth and clientAuth, the others clientAuth. Errors: invalid
    // (an address that is none, a name too long or empty), internal.
    Result<Credentials> issue(const CertificateRequest& request) const;
    // Returns the certificate with a new serial number and validity. The caller has checked that
    // this CA signed it. Errors: invalid, internal.
    Result<std::string> renew(std::string_view certificate, std::chrono::seconds valid_for) const;
    // The CA's own certificate and key as PEM. Errors: internal.
    Result<Credentials> credentials() const;

  private:
    struct Impl;
    explicit Authority(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> impl_;
};

}  // namespace ballast::tls
