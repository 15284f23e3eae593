// Looks after the pods of a cluster: their disruption budgets, their images, their departures, and
// the votes of controllers that came back on an empty volume.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "common/tls/authority.hpp"
#include "coordinator/platform/kubernetes/chart_wish.hpp"
#include "coordinator/platform/kubernetes/pod_findings.hpp"
#include "coordinator/platform/kubernetes/pod_keeper.hpp"
#include "coordinator/platform/kubernetes/pod_updates.hpp"
#include "coordinator/platform/kubernetes/shared_machines.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::coordinator {

class PodWatch {
  public:
    PodWatch(KubernetesApi api, ClusterFolder folder, PodUpdates updates)
        : api_(std::move(api)), folder_(std::move(folder)), updates_(std::move(updates)) {}

    struct Inputs {
        ClusterFiles present;
        std::string chart_version;  // of Kafka; empty: it is not known
        bool is_chart_refused = false;
        bool is_config_applied = false;  // as in PodRollFacts
        ChartOrigin origin = {};
    };
    // Each call is awaited before the next. Errors: as KubernetesApi::ask().
    boost::asio::awaitable<Result<void>> look(Inputs inputs, PodKeeper& keeper,
                                              const Platform::Coordinator& coordinator);

    // Allows no eviction until the next coordinator has looked. Errors: as KubernetesApi::ask().
    boost::asio::awaitable<Result<void>> close_budgets() const;

    // As of the last look.
    const std::vector<Notice>& notices() const { return notices_; }
    // By node, as the last look found them.
    const std::map<std::string, Json::Value>& pods() const { return objects_.pods; }
    bool has_terminating_pods() const;

    // As Platform::replace(). No pod is replaced while the template has a refused version of Kafka.
    boost::asio::awaitable<Result<bool>> replace(ClusterNodes cluster, ClusterNode node,
                                                 Platform::Preparing first, WallTime not_before);

  private:
    KubernetesApi api_;
    ClusterFolder folder_;
    PodUpdates updates_;
    PodObjects objects_;
    SharedMachines machines_{api_};
    std::set<std::string> budgets_;  // the names of those that this coordinator manages
    std::vector<std::string> missing_budgets_;
    std::map<std::string, tls::Validity> certificates_;  // from when each node's was issued
    std::map<SetId, int> abandoned_;              // how many such pods were left at the last look
    std::function<const OperationBook&()> book_;  // empty until the chart's version was judged
    bool cannot_run_ = false;                     // that version
    bool is_unapplied_ = false;                   // it is another one, and its change is refused
    SteadyTime pods_seen_;
    SteadyTime certificates_seen_;
    SteadyTime features_seen_;
    RequestThrottle vote_throttle_;
    std::vector<Notice> notices_;

    bool holds_pods() const;
    boost::asio::awaitable<Result<void>> read_pods(const ClusterNodes& cluster,
                                                   const Platform::Coordinator& coordinator);
    boost::asio::awaitable<Result<void>> set_budgets(const ClusterNodes& cluster,
                                                     const Platform::Coordinator& coordinator);
    boost::asio::awaitable<Result<void>> wake_new_sets(const ClusterNodes& cluster);
    boost::asio::awaitable<Result<std::string>> find_oldest_kafka(
        const document::Document& present, PodKeeper& keeper,
        const Platform::Coordinator& coordinator);
    boost::asio::awaitable<Notice> refuse_image(const Inputs& inputs, const std::string& oldest,
                                                const Platform::Coordinator& coordinator);
    std::vector<std::string> with_old_certificates(const ClusterNodes& cluster,
                                                   const ClusterView& view);
    boost::asio::awaitable<void> restore_vote(const Platform::Coordinator& coordinator);
};

}  // namespace ballast::coordinator
