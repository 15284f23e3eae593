// Starts a scale operation when the chart's number of nodes of a role changes. A
// number that an operator has set since then stays until the chart's number changes again.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/platform/kubernetes/chart_wish.hpp"
#include "coordinator/platform/kubernetes/pod_keeper.hpp"
#include "coordinator/platform/kubernetes/time_window.hpp"
#include "coordinator/platform/platform.hpp"

namespace ballast::coordinator {

// The roles that can be scaled to the chart's numbers, in the order in which that happens.
std::vector<Role> scalable_roles(const document::Document& present,
                                 const document::Document& chart);

class ChartReplicas {
  public:
    // Without a window, scaling can start at any time.
    explicit ChartReplicas(std::optional<TimeWindow> window) : window_(std::move(window)) {}

    // Called repeatedly once the cluster is bootstrapped. Returns what `health` should report.
    // `wished` is the chart's configuration with the present nodes.
    boost::asio::awaitable<std::vector<Notice>> look(PodKeeper& keeper, document::Document present,
                                                     document::Document chart,
                                                     document::Document wished, ChartOrigin origin,
                                                     const Platform::Coordinator& coordinator);

    // Whether the last look found a number that the cluster does not have yet.
    bool is_pending() const { return is_pending_; }

  private:
    bool is_pending_ = false;
    std::optional<TimeWindow> window_;
    RequestThrottle throttle_;
    RequestThrottle code_checks_;
    bool lacks_code_ = false;
    std::optional<Notice> notice_;  // the outcome of the last request
    std::string awaited_;           // the scaling for which the present values wait or waited

    // Returns the operation whose cancel holds back the brokers' scaling, or an empty string.
    boost::asio::awaitable<std::string> find_cancel(PodKeeper& keeper,
                                                    const document::Document& chart,
                                                    const OperationBook& book);
    boost::asio::awaitable<void> change_pools(document::Kafka present, document::Kafka wanted,
                                              ChartOrigin origin,
                                              const Platform::Coordinator& coordinator);
    boost::asio::awaitable<void> fill_joined_brokers(PodKeeper& keeper,
                                                     const Platform::Coordinator& coordinator);
};

// New brokers need their addresses before they start, and storing those restarts no node. It is
// empty if there are none to store, or if `active` is a scaling, which may have to be cancelled.
std::optional<document::Document> with_new_addresses(const document::Document& present,
                                                     const document::Document& chart,
                                                     const Operation* active);

}  // namespace ballast::coordinator
