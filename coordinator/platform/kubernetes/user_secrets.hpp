// What applications mount: a Secret for each declared user, and a ConfigMap with the CA
// certificate.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"
#include "coordinator/platform/platform.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::coordinator {

// The chart computes the same name for the coordinator's Role. Pure.
std::string user_secret_name(const std::string& cluster, const std::string& user);

class UserSecrets {
  public:
    using Files = std::map<std::string, std::string>;

    UserSecrets(KubernetesApi api, ClusterFolder folder)
        : api_(std::move(api)), folder_(std::move(folder)) {}

    // Writes what has changed, and checks everything again every five minutes. `present` is the
    // cluster configuration, with the declarations. Returns what could not be written.
    boost::asio::awaitable<std::vector<Notice>> publish(document::Document present,
                                                        boost::asio::thread_pool& disk);

  private:
    KubernetesApi api_;
    ClusterFolder folder_;
    std::map<std::string, Files> written_;  // by the object's name; no files: it was deleted
    SteadyTime checked_;

    boost::asio::awaitable<Result<void>> write(KubernetesResource resource,
                                               const std::string& cluster, const std::string& name,
                                               const Files& files);
};

}  // namespace ballast::coordinator
