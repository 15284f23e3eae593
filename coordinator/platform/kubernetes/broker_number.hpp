// The chart's number of brokers is a wish like its document: new ones get their part of all
// replicas, and those that are too many end once others have theirs.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/platform/kubernetes/cluster_files.hpp"
#include "coordinator/platform/kubernetes/pod_keeper.hpp"
#include "coordinator/platform/kubernetes/time_window.hpp"
#include "coordinator/platform/platform.hpp"

namespace ballast::coordinator {

struct BrokerChange {
    std::vector<std::string> join;
    std::vector<std::string> leave;
};
// Pure.
BrokerChange compare_brokers(const ClusterNodes& present, const ClusterNodes& wanted);

class BrokerNumber {
  public:
    // Nothing begins outside of the window; none: it always may.
    explicit BrokerNumber(std::optional<TimeWindow> window) : window_(std::move(window)) {}

    // One step towards it, of a cluster that was born. What a person should know; called again and
    // again. `version` is that of the chart's ConfigMap.
    boost::asio::awaitable<std::optional<Notice>> look(PodKeeper& keeper, ClusterFiles present,
                                                       ClusterNodes wanted, std::string version,
                                                       const Platform::Coordinator& coordinator);

  private:
    std::optional<TimeWindow> window_;
    SteadyTime asked_at_{};
    std::optional<Notice> notice_;  // what came of it
    int round_ = 0;                 // of moves for one wish: an operation may not do all

    boost::asio::awaitable<std::optional<Notice>> resize(PodKeeper& keeper, ClusterFiles files,
                                                         NewBrokers joined,
                                                         const Platform::Coordinator& coordinator);
    // True: there is nothing left to do.
    boost::asio::awaitable<bool> move_replicas(std::vector<std::string> leave, std::string key,
                                               std::string differences,
                                               const Platform::Coordinator& coordinator);
};

}  // namespace ballast::coordinator
