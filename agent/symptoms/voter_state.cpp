#include "agent/symptoms/voter_state.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "agent/symptoms/gauge_reader.hpp"
#include "common/base/units.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::seconds kElectionTakes{14};  // four readings
constexpr std::chrono::seconds kSearchEnds{30};

}  // namespace

jmx::BeanRequest voter_request() {
    return {.name = jmx::parse_object_name("kafka.server:type=raft-metrics").value(),
            .attributes = {"current-state", "high-watermark"}};
}

std::optional<VoterReading> to_voter_reading(const jmx::BeanReading& reading) {
    if (reading.attributes.size() != 2) {
        return std::nullopt;
    }
    const auto* const state = std::get_if<std::string>(&reading.attributes[0].value.data);
    // Its type depends on Kafka's version.
    const auto offset = number_in({.attributes = {reading.attributes[1]}});
    return state == nullptr || !offset ? std::nullopt
                                       : std::optional(VoterReading{*state, *offset});
}

void VoterHistory::add(const VoterReading& reading, SteadyTime now) {
    // The metric is -1 for a leader that has not committed anything yet.
    if (reading.high_watermark > high_watermark_ || now - sought_ > kSearchEnds) {
        seeks_since_.reset();
    }
    high_watermark_ = std::max(high_watermark_, reading.high_watermark);
    // An observer is never in these states.
    if (reading.state == "candidate" || reading.state.starts_with("prospective")) {
        seeks_since_ = seeks_since_.value_or(now);
        sought_ = now;
        state_ = reading.state;
    }
}

std::optional<agent_api::Symptom> VoterHistory::symptom(std::int32_t port, SteadyTime now) const {
    if (!seeks_since_ || sought_ - *seeks_since_ < kElectionTakes || now - sought_ > kSearchEnds) {
        return std::nullopt;
    }
    return agent_api::Symptom{
        .code = agent_api::kVoterWithoutLeader,
        .severity = agent_api::kWarning,
        .reason = fmt::format(
            "its controller has found no leader of the quorum for {} (its state is {})",
            format_duration(std::chrono::floor<std::chrono::seconds>(now - *seeks_since_)), state_),
        .next_step = fmt::format(
            "if the other controllers are running, check that the network and the firewalls let "
            "them reach each other on {}",
            port == 0 ? "the controller listener's port" : fmt::format("port {}", port))};
}

}  // namespace ballast::agent
