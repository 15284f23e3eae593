// Nodes whose pod or machine is about to end, which no operation ordered: let go one after another,
// brokers before the ZooKeeper servers that they need to end in order. Pure.
#pragma once

#include <chrono>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "common/base/clock.hpp"
#include "coordinator/plan/stops/may_stop.hpp"
#include "coordinator/plan/stops/requested_stop.hpp"

namespace ballast::coordinator {

class Departures {
  public:
    // May this node, which asks again each second, end now? Who got a yes counts as gone until it
    // is back, or for kForget: the view is a second behind.
    MayStop ask(const ClusterView& view, const std::string& node, SteadyTime now);

    // The same for an administrator's request. Its yes also lapses if the node still serves when a
    // command to its agent would have expired.
    StopVerdict reserve(const ClusterView& view, const StopRequest& request, SteadyTime now);

    // Whether a node other than this one got a yes, and is not known to be back.
    bool lets_other_go(const ClusterView& view, const std::string& node, SteadyTime now);

    // The node got a yes, but certainly does not stop.
    void withdraw(const std::string& node) { leavers_.erase(node); }

    // These nodes get a yes whatever the cluster can spare, because waiting cannot save them.
    void set_released(std::set<std::string> nodes) { released_ = std::move(nodes); }

    static constexpr std::chrono::minutes kForget{5};
    static constexpr std::chrono::seconds kStillAsks{10};
    static constexpr std::chrono::seconds kReservationLapses{35};

  private:
    struct Leaver {
        SteadyTime asked;         // last
        std::string incarnation;  // of its JVM then
        std::optional<SteadyTime> let_go;
        bool is_reserved = false;
    };
    std::map<std::string, Leaver> leavers_;
    std::set<std::string> released_;

    void forget(const ClusterView& view, SteadyTime now);
    std::vector<std::string> brokers_before(const ClusterView& view, const std::string& node) const;
};

}  // namespace ballast::coordinator
