// How long the same owner has had a broker's registration, or ZooKeeper has said nothing. Pure.
#pragma once

#include <cstdint>
#include <optional>

#include "agent/recovery/start_facts.hpp"
#include "common/base/clock.hpp"

namespace ballast::agent {

class RegistrationWatch {
  public:
    // Fills in `seen_for` and `unknown_since`.
    void update(ClusterFacts& facts, SteadyTime now, WallTime wall);

  private:
    std::optional<std::uint64_t> owner_;
    SteadyTime since_;
    std::optional<WallTime> unknown_since_;
};

}  // namespace ballast::agent
