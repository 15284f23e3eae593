// The work of a certificate or CA rotation. The coordinator runs it in the stages of an operation,
// and the CLI runs it directly for a local cluster whose coordinator is down.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/certificates/served_certificates.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/plan/stops/may_stop.hpp"
#include "coordinator/state/cluster_site.hpp"

namespace ballast {

struct Rotation {
    std::optional<AuthorityStep> step = {};  // of a CA rotation; otherwise the nodes get new keys
    std::vector<std::string> nodes = {};     // empty for all
    coordinator::StopPolicy policy = {};     // It can let the old CA go although a host is down.

    bool concerns(const std::string& node) const;
};

// A node before the rotation.
struct NodeBaseline {
    std::string key;                 // key_fingerprint() of its certificate
    std::vector<std::string> ports;  // that answered
};
using RotationBaseline = std::map<std::string, NodeBaseline>;

// Changes nothing. Errors: refused, with who would be locked out and what to run; io.
Result<void> check_rotation(const AdminCluster& cluster, const Rotation& rotation);

// The CA key signs, so it must be in this directory. Errors: refused (CA_KEY_MISSING), invalid, io.
Result<tls::Authority> signing_authority(const ClusterFolder& folder);

Result<RotationBaseline> read_baseline(const AdminCluster& cluster, const Rotation& rotation);

// The next three lock the state, save the secrets, and return the number of certificates issued or
// requested. They are safe to repeat. Errors: refused (kPlatformBusy while `ballast up` runs), io.

// Takes the CA step unless it was taken, or replaces the keys that are still those of the baseline.
// Errors also: those of check_rotation().
Result<int> rotate_files(const AdminCluster& cluster, const Rotation& rotation,
                         const RotationBaseline& baseline);
// Issues what an interrupted rotate_files() left out, but takes no step and replaces no key.
Result<int> complete_files(const AdminCluster& cluster);
// The same, and on hosts the coordinator gets its certificate from the new CA. It keeps the old one
// until the last step, so that hosts and workstations that lack the new CA can still fetch it.
Result<int> leave_old_authority(const AdminCluster& cluster);

// Renews only the coordinator's certificate, if that is due. Returns the number of new
// certificates.
Result<int> renew_coordinator_certificate(const AdminCluster& cluster, WallTime now);

struct RotationProgress {
    std::vector<std::string> outdated;  // nodes that present or trust only what they had before
    std::vector<std::string> silent;    // nodes with a port that answered before and does not now
};
// Pure. `authority` is the CA that signs.
RotationProgress compare_certificates(const std::vector<KeptCertificate>& certificates,
                                      const std::string& authority, const Rotation& rotation,
                                      const RotationBaseline& baseline);
Result<RotationProgress> rotation_progress(const AdminCluster& cluster, const Rotation& rotation,
                                           const RotationBaseline& baseline);

}  // namespace ballast
