// Carries the cluster's operation out: looks, takes one step, keeps it, gives the orders; again and
// again until it is over. Everything that decides is in advance() and OperationBook.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <string>

#include "common/agent_api/agent.hpp"
#include "common/base/clock.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/operations/journal/operation_journal.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// All of it outlives the executor's work.
struct RunnerParts {
    boost::asio::any_io_executor executor;
    const Clock& clock;
    // What is known now; it changes while others run.
    std::function<const ClusterView&()> view;
    // Until the view has what is true now, as far as that is to be had within a few seconds.
    std::function<boost::asio::awaitable<void>()> catch_up;
    std::function<agent_api::Agent*(const std::string& node)> agent;  // null: there is no such node
    OperationJournal& journal;
    boost::asio::thread_pool& disk;  // one thread: what it is given runs in order
    std::function<void(const std::string&)> log;
    // Takes the line that says who requested an operation. Null: `log` does.
    std::function<void(const std::string& line, const std::string& by)> log_request = {};
    // Restarts a node together with what it runs in; false: its agent is to do it. Null: always.
    // `first` is done before it.
    std::function<boost::asio::awaitable<Result<bool>>(
        const std::string& node, std::function<boost::asio::awaitable<void>()> first)>
        replace = {};
    // Makes a document that all have by now the cluster's; before the journal says so, and again
    // with each change of the operation. Blocks. Null: there is none.
    std::function<Result<void>(const Operation& by, const std::string& text)> accept_document = {};
    // Before an operation touches its first node. Null: nothing is kept.
    std::function<boost::asio::awaitable<void>(std::string operation)> keep_inventory = {};
    // Stores the IDs of the drained brokers in the view, with what `health` says about drains.
    std::function<void(std::set<std::int32_t>, std::vector<Notice>)> publish_drains = {};
    // As catch_up, but only for these topics. If it is null, catch_up is used.
    std::function<boost::asio::awaitable<void>(std::vector<std::string> topics)> follow = {};
};

struct RunnerTimes {
    std::chrono::milliseconds step{250};     // between two steps, at most
    std::chrono::milliseconds answer{2000};  // of an agent, at most
    // A change of a throttle waits for the controller, which is busiest during a reassignment.
    std::chrono::milliseconds throttle{10'000};
    std::chrono::milliseconds first_look{5000};  // at agents that do not answer, for their epoch
    // Until a new operation is judged without some: a broker that did not tell its settings is
    // asked again after 5 s.
    std::chrono::milliseconds all_facts{15'000};
};

// Event loop only. Destroying it ends what is under way; the journal has what is needed to go on.
class OperationRunner {
  public:
    OperationRunner(RunnerParts parts, KeptOperations kept, RunnerTimes times = {});
    ~OperationRunner();
    OperationRunner(const OperationRunner&) = delete;
    OperationRunner& operator=(const OperationRunner&) = delete;

    void start();

    struct Begun {
        Operation operation;
        bool fresh;
    };
    // Looks anew first. Durable when it returns. Refusals: of OperationBook::begin(), and io where
    // it cannot be kept.
    boost::asio::awaitable<std::expected<Begun, Refusal>> begin(OperationRequest request);
    // Durable when it returns. Errors: of OperationBook::steer(), and io.
    boost::asio::awaitable<Result<Operation>> steer(std::string id, OperationEvent event,
                                                    std::string by);

    // Lets the reconciler change an operation that has stages. True if it differs afterwards, and
    // then it is durable. Errors: not_found; io, and the change is undone.
    boost::asio::awaitable<Result<bool>> change(std::string id,
                                                std::function<void(Operation&)> edit);

    // Says that the view has changed, so that the next step is due.
    void wake();
    // Pauses until that call or the next change of the journal.
    boost::asio::awaitable<void> await_news(SteadyTime::duration most);

    const OperationBook& book() const;
    // All that a coordinator elsewhere needs to go on.
    KeptOperations kept() const;
    // Of the operation that acts: what it waits for, and how far its nodes are.
    const Step& last_step() const;

  private:
    struct State;
    std::shared_ptr<State> state_;
};

}  // namespace ballast::coordinator
