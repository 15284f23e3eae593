// Decides which agent probes which broker, and which broker the failures are due to. Pure.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/agent_api/canary_probe.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

inline constexpr const char* kCanaryFailing = "CANARY_FAILING";

struct ProbeOrder {
    std::string prober;
    std::string target;
    std::string incarnation;  // of the target
    agent_api::ProbeRequest request;
};

class CanaryWatch {
  public:
    // Each broker has one probe at a time. While a change is judged, the client ports are left
    // alone, so that only real clients count as its test.
    std::vector<ProbeOrder> due(const ClusterView& view, bool spares_client_ports);
    // Without a result, the prober could not try.
    void take(const ProbeOrder& order, const std::optional<agent_api::CanaryProbe>& result,
              SteadyTime now);

    std::vector<Notice> notices(const ClusterView& view) const;
    std::map<std::string, ProbedBroker> figures() const;

  private:
    struct Round {
        std::string prober;
        agent_api::CanaryProbe result;
        bool is_bad() const { return !result.failure.empty() || result.retransmissions > 0; }
    };
    struct Target {
        std::string incarnation = {};
        ProbedBroker figures = {};
        std::deque<Round> rounds = {};  // The oldest comes first.
        SteadyTime next{};
        std::size_t turns = 0;
        std::size_t probers = 1;  // that take turns
        bool is_suspect() const;
        bool is_failing() const;
    };
    std::map<std::string, Target> targets_;
    SteadyTime next_write_{};  // Kafka would count further refusals among the errors of clients.
};

// The broker whose agent should now create or extend the canary's topic; null if nothing is
// missing.
// They take turns with each attempt, because a cordoned one always refuses.
const NodeView* choose_topic_maker(const ClusterView& view, std::size_t attempt = 0);

}  // namespace ballast::coordinator
