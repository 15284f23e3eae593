// The I/O of drains: it sends what draining.hpp decides, and exchanges records with the nodes.
#pragma once

#include "coordinator/operations/drains/drain_copies.hpp"
#include "coordinator/operations/drains/draining.hpp"
#include "coordinator/operations/runner/operation_runner.hpp"

namespace ballast::coordinator {

class DrainKeeper {
  public:
    struct Journal {
        // The runner repeats a write that has failed.
        std::function<boost::asio::awaitable<Result<void>>(Operation)> keep;
        std::set<std::string>& unkept;
        const bool& changing;  // The book has a change that may be taken back.
    };
    // `parts`, `book` and what the journal refers to outlive this.
    DrainKeeper(const RunnerParts& parts, OperationBook& book, Journal journal)
        : parts_(parts), book_(book), journal_(std::move(journal)) {}

    // Puts the drained brokers into the view.
    void publish() const;
    boost::asio::awaitable<void> step(std::uint64_t epoch);
    // Runs beside the steps, so that a slow node does not delay an operation.
    boost::asio::awaitable<void> exchange_records();

  private:
    const RunnerParts& parts_;
    OperationBook& book_;
    Journal journal_;
    DrainWatch watch_;
    DrainCopies copies_;
    bool is_fenced_ = false;
    std::set<std::string> failing_;  // the nodes whose last transfer has failed

    bool may_act() const;
    boost::asio::awaitable<void> keep(std::vector<std::string> ids, WallTime since);
    boost::asio::awaitable<Result<std::string>> send(DrainCopies::Transfer transfer);
};

}  // namespace ballast::coordinator
