// Renews the coordinator's own certificate, and reports a rotation that is not finished.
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

// Runs for as long as the event loop.
boost::asio::awaitable<void> keep_own_certificate(UpkeepParts parts, Administer administer);

}  // namespace ballast::coordinator
