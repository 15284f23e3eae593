// One pass that makes Kafka's topics, users, ACLs and quotas as they are declared.
#pragma once

#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/declared/applied_record.hpp"

namespace ballast {

// Applies the declarations in the cluster's directory. It stops making changes after 20 s and
// reports the rest as waiting. It only lists the reassignments that are needed. Passes run one at a
// time. Blocks.
DeclarationReport apply_declarations(const AdminCluster& cluster);

// "created topic a; created topic b; and 7 more"
std::string summary_of(const std::vector<std::string>& lines);

// Errors: refused (DECLARED) if the coordinator would create the topic or user again.
Result<void> check_topic_not_declared(const ClusterFolder& folder, const std::string& name);
Result<void> check_user_not_declared(const ClusterFolder& folder, const std::string& name);

}  // namespace ballast
