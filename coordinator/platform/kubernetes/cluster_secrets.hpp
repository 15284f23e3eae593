// A cluster's certificates and passwords in Kubernetes: Secret NAME-ca for coordinator and
// operators, Secret NAME-nodes with a pair for each pod, and Secret NAME-user-credentials with the
// directory users/. They outlive coordinator and uninstall. Pods of nodes mount only NAME-nodes.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::coordinator {

// Its methods block, and any thread may call them. Errors: refused (a right is missing, or a Secret
// is full), unreachable, timed_out, io, invalid.
class SecretStore {
  public:
    explicit SecretStore(ClusterFolder folder) : folder_(std::move(folder)) {}

    // Puts what the Secrets have into the cluster's folder, makes there what is missing or ends
    // soon, and writes that back. Coordinators that do so at once, or are killed in between, end
    // with one authority. A later call saves the changed files first. It waits for the state lock.
    // Errors: also refused if the authority is missing while its nodes have certificates.
    // `planned` is as for make_credentials().
    Result<void> synchronize(const KubernetesApi& api, const ClusterNodes& cluster,
                             const std::vector<document::Listener>& planned = {});

    // Writes the files that were changed or removed since the last call to the Secrets, and leaves
    // their other keys alone. Call synchronize() once before.
    Result<void> save(const KubernetesApi& api);

  private:
    using Texts = std::map<std::string, std::string>;

    ClusterFolder folder_;
    std::mutex mutex_;
    ClusterNodes cluster_;
    std::map<std::string, Texts> saved_;  // by Secret: the files as they were last loaded or saved

    Result<bool> load_once(const KubernetesApi& api,
                           const std::vector<document::Listener>& planned);
    Result<void> load_users(const KubernetesApi& api);
    Result<void> save_changes(const KubernetesApi& api);
};

}  // namespace ballast::coordinator
