// Decides when a broker with a slow or hung disk, or one that leads although it is fenced, is
// stopped, and when it is killed. Pure.
#pragma once

#include <map>
#include <optional>
#include <string>
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/operations/journal/operation_book.hpp"

namespace ballast::coordinator {

struct SlowBrokerTimes {
    std::optional<std::chrono::milliseconds> stop_after;  // Without it, nothing is done.
    std::optional<std::chrono::milliseconds> kill_after;
};

// Since when each JVM has been slow, or stopping with a sick disk. This is lost with the process,
// and the waiting times then begin again.
using SlowBrokerWatch = std::map<std::string, SteadyTime>;

struct SlowBrokerStep {
    struct Order {
        std::string node;
        std::string incarnation;
        // A kill applies only to a JVM that self-healing has stopped, which its agent confirms.
        bool kills = false;
        std::string reason;
        bool is_fenced = false;  // It cannot shut down in order, so the stop ends in a kill.
    };
    std::vector<Notice> notices;
    std::optional<Order> order;
};

SlowBrokerStep decide_slow_brokers(SlowBrokerWatch& watch, const ClusterView& view,
                                   const OperationBook& book, const SlowBrokerTimes& times);

}  // namespace ballast::coordinator
