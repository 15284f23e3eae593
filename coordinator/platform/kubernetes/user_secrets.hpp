// What applications mount: a Secret for each declared user, and a ConfigMap with the CA
// certificate.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/platform/kubernetes/cluster_files.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"
#include "coordinator/platform/platform.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::coordinator {

// The chart computes the same name for the coordinator's Role. Pure.
std::string user_secret_name(const std::string& cluster, const std::string& user);

// A Secret in an application's namespace that gets the content of a user's Secret. Its owner
// creates it, names the cluster and the user in its annotations, and lets the coordinator update
// it.
struct SecretDelivery {
    std::string user;
    std::string name_space;
    std::string name;
};

// From the chart's lines "NAMESPACE NAME USER". Pure.
std::vector<SecretDelivery> parse_deliveries(std::string_view text);

class UserSecrets {
  public:
    using Files = std::map<std::string, std::string>;

    UserSecrets(KubernetesApi api, ClusterFolder folder)
        : api_(std::move(api)), folder_(std::move(folder)) {}

    struct Inputs {
        ClusterFiles present;  // with the declared users
        document::Document chart = {};
        std::vector<SecretDelivery> deliveries = {};
    };
    // Writes what has changed, and checks everything again every five minutes. Returns what could
    // not be written.
    boost::asio::awaitable<std::vector<Notice>> publish(Inputs inputs,
                                                        boost::asio::thread_pool& disk);

  private:
    KubernetesApi api_;
    ClusterFolder folder_;
    std::map<std::string, Files> written_;  // by the object's name; no files: it was deleted
    SteadyTime checked_;
    Files published_cas_;  // by Secret; read only before a listener's certificate changes
    std::map<std::string, Files> delivered_;          // by "NAMESPACE/NAME"
    std::map<std::string, std::string> undelivered_;  // why, likewise
    SteadyTime deliveries_checked_;

    boost::asio::awaitable<Result<void>> write(KubernetesResource resource,
                                               const std::string& cluster, const std::string& name,
                                               const Files& files);
    boost::asio::awaitable<Result<void>> deliver(const std::string& cluster,
                                                 const SecretDelivery& delivery,
                                                 const Files& files);
    boost::asio::awaitable<std::vector<Notice>> deliver_all(
        const std::string& cluster, const std::vector<SecretDelivery>& deliveries,
        const std::map<std::string, Files>& secrets);
};

}  // namespace ballast::coordinator
