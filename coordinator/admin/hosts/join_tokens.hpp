// The tokens with which hosts join. The coordinator stores only their digests.
#pragma once

#include "coordinator/admin/admin_route.hpp"

namespace ballast {

struct JoinToken {
    WallTime expires;
    // The only host that may use it, or a node of that host. If it is empty, any new host may.
    std::string replaces;
    bool is_reusable = false;
};

Result<AdminAnswer> create_join_token(const AdminCluster& cluster, const AdminRequest& request);
Result<AdminAnswer> revoke_join_tokens(const AdminCluster& cluster, const AdminRequest& request);

// The caller of these two holds lock_hosts(). Errors: refused (JOIN_TOKEN_INVALID).
Result<JoinToken> find_join_token(const ClusterFolder& folder, const std::string& secret);
Result<void> use_up_join_token(const ClusterFolder& folder, const std::string& secret);

}  // namespace ballast
