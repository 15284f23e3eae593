// The chart's document is the wish: where the cluster runs by another one, an operation begins that
// applies it, once for each version of the chart's ConfigMap. What takes a person's word waits.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "common/document/document.hpp"
#include "coordinator/platform/kubernetes/time_window.hpp"
#include "coordinator/platform/platform.hpp"

namespace ballast::coordinator {

class ChartWish {
  public:
    // Nothing begins outside of the window; none: it always may.
    explicit ChartWish(std::optional<TimeWindow> window) : window_(std::move(window)) {}

    // What a person should know of it; called again and again.
    boost::asio::awaitable<std::optional<Notice>> look(document::Document present,
                                                       document::Document wanted,
                                                       std::string version,
                                                       const Platform::Coordinator& coordinator);

  private:
    std::optional<TimeWindow> window_;
    std::string asked_;  // the revisions that were compared last
    SteadyTime asked_at_{};
    std::optional<Notice> notice_;  // what came of it

    // Returns false if the same request was made a moment ago; otherwise records this one.
    bool may_ask(const std::string& subject, SteadyTime now);
    boost::asio::awaitable<std::optional<Notice>> update_returned_brokers(
        document::Document present, std::string version, const Platform::Coordinator& coordinator);
};

// The brokers that run another configuration and have no replicas, as after a scale-out onto old
// volumes. It is empty if anything else differs, too: then a person decides. Pure.
std::vector<std::string> returned_brokers(const ClusterView& view);

// What is to be said while changes may not begin. Pure.
std::optional<Notice> wait_for(const std::optional<TimeWindow>& window,
                               const std::string& differences, WallTime now);

// What is to be said of an operation for the wish, or of its refusal. Pure.
std::optional<Notice> judge_wish(const Result<Operation>& begun, const std::string& differences,
                                 WallTime now);

}  // namespace ballast::coordinator
