// Renews the certificates whose files the coordinator has. It reports those that a person must
// replace, and a rotation that is not finished.
#pragma once

#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/admin_work.hpp"
#include "coordinator/upkeep/upkeep_parts.hpp"

namespace ballast::coordinator {

struct OwnCertificate {
    std::optional<WallTime> expires;
    bool was_renewed = false;
    std::vector<Notice> notices;
};

// Blocks.
OwnCertificate review_own_certificate(const AdminCluster& cluster, WallTime now);

// Returns the findings for the CA and the users. Blocks.
std::vector<Notice> review_expiries(const AdminCluster& cluster, WallTime now);

// Runs for as long as the event loop.
boost::asio::awaitable<void> keep_own_certificate(UpkeepParts parts, Administer administer);

}  // namespace ballast::coordinator
