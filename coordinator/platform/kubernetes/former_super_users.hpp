// Helm has the revisions, so the ConfigMap NAME-born lists everyone who has been a super user. Both
// functions block on the network.
#pragma once

#include "coordinator/plan/changes/super_users.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

SuperUserHistory listed_super_users(const KubernetesApi& api, const std::string& cluster);

// Adds those of the configuration that `data`, a patch of that ConfigMap, replaces. Errors:
// unreachable.
Result<void> add_super_users(Json::Value& data, const KubernetesApi& api,
                             const std::string& cluster, const document::Document& replaced);

}  // namespace ballast::coordinator
