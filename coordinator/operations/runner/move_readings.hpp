// Asks the brokers from time to time how the copies of a move are doing.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <string>

#include "coordinator/operations/moves/move_state.hpp"
#include "coordinator/operations/runner/operation_runner.hpp"

namespace ballast::coordinator {

// All references outlive it and its calls.
class MoveReadings {
  public:
    MoveReadings(const RunnerParts& parts, const RunnerTimes& times, const OperationBook& book)
        : parts_(parts), times_(times), book_(book) {}

    // Reads the sizes that the step asks for.
    boost::asio::awaitable<void> measure(std::string id, const Step& step, MoveState& moving);
    // Looks for the reason why nothing has moved since `last_progress`.
    boost::asio::awaitable<void> search_logs(std::string id, const Step& step, MoveState& moving,
                                             SteadyTime last_progress);

  private:
    const RunnerParts& parts_;
    const RunnerTimes& times_;
    const OperationBook& book_;
    SteadyTime measured_again_{};
    SteadyTime searched_again_{};
};

}  // namespace ballast::coordinator
