// Imports the CA key and the users' credentials that earlier releases kept on a workstation or in
// the coordinator's pod.
#pragma once

#include "coordinator/admin/admin_route.hpp"

namespace ballast {

// The handler of POST /v1/secrets/import. It only adds files, so it can be repeated. Errors:
// invalid, refused (the key is not that of the cluster's CA), io, and those of save_secrets().
Result<AdminAnswer> import_secrets(const AdminCluster& cluster, const AdminRequest& request);

}  // namespace ballast
