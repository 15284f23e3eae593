// Repairs what restarts and operations have left behind: misplaced leaders, replication throttles
// and changed replica orders.
#pragma once

#include "coordinator/operations/leaders/preferred_leaders.hpp"
#include "coordinator/operations/runner/operation_runner.hpp"
#include "coordinator/operations/settings/settings_state.hpp"

namespace ballast::coordinator {

class Aftercare {
  public:
    using Keep = std::function<boost::asio::awaitable<Result<void>>(Operation)>;
    // `parts` and `book` outlive this. `keep` writes an operation to the journal.
    Aftercare(const RunnerParts& parts, OperationBook& book, Keep keep)
        : parts_(parts), book_(book), keep_(std::move(keep)) {}

    // Returns leadership to brokers that came back without an operation.
    boost::asio::awaitable<void> tend_leaders(std::uint64_t epoch);
    // Removes the throttles of brokers that were away when their operation ended.
    boost::asio::awaitable<void> lift_limits_left(std::uint64_t epoch);
    // Removes the override of a trial that ended while the metadata quorum was unreachable.
    boost::asio::awaitable<void> remove_overrides_left(std::uint64_t epoch);
    // Restores the replica orders of operations that have paused, halted or ended.
    boost::asio::awaitable<void> restore_orders_left(std::uint64_t epoch);

  private:
    const RunnerParts& parts_;
    OperationBook& book_;
    Keep keep_;
    LeaderWatch leaders_;
    SteadyTime lifted_again_{};
    SettingsStore overrides_;
    std::map<std::string, ReorderWatch> reorders_;  // by operation
    bool is_reorder_refused_ = false;

    Situation situation(std::uint64_t epoch) const;
    boost::asio::awaitable<bool> send(Order order, std::uint64_t epoch,
                                      std::chrono::milliseconds limit);
};

}  // namespace ballast::coordinator
