// Tells from a KRaft voter's own metrics that it keeps looking for a leader. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "agent/jmx/jmx_client.hpp"
#include "common/agent_api/symptoms.hpp"

namespace ballast::agent {

struct VoterReading {
    std::string state;  // "follower"
    double high_watermark = 0;
};

jmx::BeanRequest voter_request();
// There is none for a JVM without a Raft client.
std::optional<VoterReading> to_voter_reading(const jmx::BeanReading& reading);

// A voter whose election fails goes back to following the last leader, so one state says little.
// It has found a leader once its high watermark moves.
class VoterHistory {
  public:
    void add(const VoterReading& reading, SteadyTime now);
    // `port` is that of the controller listener, or 0.
    std::optional<agent_api::Symptom> symptom(std::int32_t port, SteadyTime now) const;

  private:
    double high_watermark_ = 0;
    std::optional<SteadyTime> seeks_since_;
    SteadyTime sought_{};
    std::string state_;
};

}  // namespace ballast::agent
