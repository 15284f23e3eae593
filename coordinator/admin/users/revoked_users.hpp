// Changes and consults the coordinator's list of revoked users. All calls block.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/base/outcomes.hpp"
#include "common/base/result.hpp"
#include "common/cluster/revocations.hpp"
#include "common/document/document.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/plan/health/revocation_proofs.hpp"

namespace ballast {

// Compares the coordinator's clock with the agents'. Those of 0.5.0 do not tell their time.
std::optional<coordinator::Notice> compare_clocks(const AdminCluster& cluster);
// Certificates and their revocations are dated by that clock. Errors: refused.
Result<void> check_clock(const AdminCluster& cluster);
// The same, unless no listener accepts certificates.
Result<void> check_clock_for_revocation(const AdminCluster& cluster,
                                        const document::Document& document);

// Call it before the stored certificate is replaced by `next`. A clock that was ahead has dated
// certificates that begin later than their successors, and a revocation must cover those too.
// Errors: io.
Result<void> keep_latest_certificate(const ClusterFolder& folder, const std::string& user,
                                     std::string_view next);

// Adds what the nodes hold to the stored list, and returns the whole. It takes lock_state().
// Errors: io, and those of save_secrets().
Result<Revocations> absorb_revocations(const AdminCluster& cluster, const Revocations& of_nodes,
                                       bool drops_expired = false);

// Whether another CA can have issued a certificate to this user. "User:ann" and "*" are spellings
// from ACLs, whose revocation would stop nobody.
bool may_have_foreign_certificate(const document::Document& document, const std::string& user);
// Whether the user is listed as one, by its name or by the subject of its certificate.
bool is_listed_super_user(const document::Document& document, const std::string& user);

// Revokes every credential that the user has had until `now`. `certificate` is its stored one, or
// empty. Pure. Errors: as add_revocation().
Result<void> revoke_in(Revocations& list, const document::Document& document,
                       const std::string& user, std::string_view certificate, WallTime now);

// The same in the stored list. The caller holds lock_state(). Errors: also io, and those of
// save_secrets().
Result<void> revoke_user(const AdminCluster& cluster, const document::Document& document,
                         const std::string& user, FileCalls& calls = system_files());
// With one write for all. The outcomes are those of revoke_in().
Result<Outcomes> revoke_users(const AdminCluster& cluster, const document::Document& document,
                              const std::vector<std::string>& users,
                              FileCalls& calls = system_files());

// Brokers refuse the user's certificates whose validity begins at or before this time.
std::chrono::sys_seconds certificates_revoked_until(const Revocations& list, std::string_view user);
// Whether brokers refuse the certificate that is stored for the user, as after a restore.
bool has_revoked_certificate(const ClusterFolder& folder, const Revocations& list,
                             const std::string& user);
std::string revoked_certificate_warning(const std::string& user);

}  // namespace ballast
