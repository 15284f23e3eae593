// Plans the next round of a rebalance that has finished one.
#pragma once

#include <optional>

#include "coordinator/reconcile/gate/gate.hpp"

namespace ballast::coordinator {

class RoundPlanner {
  public:
    explicit RoundPlanner(GateParts& parts) : parts_(parts) {}

    // Does nothing unless the active rebalance awaits its next round. Each call is awaited before
    // the next.
    boost::asio::awaitable<void> look();

  private:
    GateParts& parts_;
    std::optional<SteadyTime> awaited_since_;
    SteadyTime next_try_;
};

}  // namespace ballast::coordinator
