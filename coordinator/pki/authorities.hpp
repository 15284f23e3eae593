// The authorities that a cluster trusts, and how a new one takes the place of the old one while all
// runs: first everybody trusts both, then the new one signs, then the old one counts no more.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/base/result.hpp"
#include "common/tls/authority.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Of pki/ca.crt, in PEM.
struct Authorities {
    std::string signing;              // whose key is in pki/ca.key; without one the first
    std::vector<std::string> others;  // trusted, too
};
// Errors: not_found, io.
Result<Authorities> read_authorities(const ClusterFolder& folder);

enum class AuthorityStep : std::uint8_t { trust, sign, forget };
// As requests and the journal have it.
std::string_view to_string(AuthorityStep step);
std::optional<AuthorityStep> parse_authority_step(std::string_view text);
// The next one; each file is replaced whole, so that a broken-off step is taken again.
AuthorityStep next_authority_step(const ClusterFolder& folder);
// Changes the authority's own files; the certificates of nodes and others follow by
// ensure_certificates(). Errors: io, internal.
Result<void> take_authority_step(const ClusterFolder& folder, const std::string& cluster,
                                 WallTime now, FileCalls& calls = system_files());

// An operator's, before the step `sign`: who takes it trusts the new authority. Errors: io,
// invalid.
Result<tls::Credentials> credentials_of_next_authority(const ClusterFolder& folder);

// Whether this certificate is of one of `others`.
bool is_of_any(std::string_view certificate, const std::vector<std::string>& authorities);

// Splits a PEM file.
std::vector<std::string> certificates_in(std::string_view text);

inline constexpr const char* kCaRotationOpen = "CA_ROTATION_OPEN";
// Says how far the rotation is. It is empty if none is in progress.
std::string open_rotation_text(const ClusterFolder& folder);

}  // namespace ballast
