// The handlers that create, rotate and delete a user.
#pragma once

#include "common/base/result.hpp"
#include "coordinator/admin/admin_route.hpp"

namespace ballast {

Result<AdminAnswer> serve_user_create(const AdminCluster& cluster, const AdminRequest& request);
// After a revocation, the member `not_enforced` of these two says what may still work.
Result<AdminAnswer> serve_user_rotate(const AdminCluster& cluster, const AdminRequest& request);
Result<AdminAnswer> serve_user_delete(const AdminCluster& cluster, const AdminRequest& request);
Result<AdminAnswer> plan_user_delete(const AdminCluster& cluster, const AdminRequest& request);
Result<AdminAnswer> serve_forget_revocations(const AdminCluster& cluster,
                                             const AdminRequest& request);

}  // namespace ballast
