// The users' files on a workstation of a cluster on hosts. They are either copies of the
// coordinator's, or originals from an earlier release that have not been imported.
#pragma once

#include <json/value.h>

#include <functional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// Whether the coordinator has, or once had, the same files. Such a user is not imported again,
// because it may have been rotated or deleted from another workstation since.
bool is_user_copy(const ClusterFolder& folder, const std::string& name);
Result<void> mark_user_copy(const ClusterFolder& folder, const std::string& name);

// The member "users" of an import request. Errors: io.
Result<Json::Value> users_to_import(const ClusterFolder& folder,
                                    const std::vector<std::string>& names);

// Writes the member "files" of an answer to users/NAME. An original that differs is kept as
// FILE.replaced, with a warning. Errors: io.
Result<void> write_user_copy(const ClusterFolder& folder, const std::string& name,
                             const Json::Value& files, Terminal& terminal);

// Calls a route that reads credentials. If the coordinator is absent, `handler` answers from this
// host's files, with a warning.
Result<Json::Value> read_about_users(
    const ClusterChoice& choice, const ClusterFolder& folder, const AdminCall& call,
    const std::function<Result<Json::Value>(const AdminCluster&)>& handler);

}  // namespace ballast::cli
