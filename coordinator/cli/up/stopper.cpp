#include "coordinator/cli/up/stopper.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <memory>
#include <optional>
#include <tuple>
#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/net/pause.hpp"
#include "coordinator/cli/output/progress.hpp"
#include "coordinator/platform/local/program_folder.hpp"

namespace ballast::cli {
namespace {

namespace asio = boost::asio;

constexpr auto kTick = std::chrono::milliseconds(50);
// An agent that was restarted in the middle of a stop has forgotten it: it is asked again.
constexpr auto kAskAgain = std::chrono::seconds(5);

// In the order of stopping. Controllers need ZooKeeper during a migration.
enum class StopStage : std::uint8_t { brokers, combined, controllers, zookeeper };

StopStage stage_of(const NodeIdentity& node) {
    if (node.role == Role::kafka) {
        return node.quorum.has_controller(node.id) ? StopStage::combined : StopStage::brokers;
    }
    return node.role == Role::controller ? StopStage::controllers : StopStage::zookeeper;
}

struct NodeStop {
    StopTarget target;
    std::string state = "waiting";
    std::string detail;
    Colour colour = Colour::dim;
    SteadyTime begin;
    std::optional<SteadyTime> asked;
    bool done = false;
    std::optional<StopFailure> failure;
    bool was_voting = false;  // a combined node whose JVM ran when its stage began
    bool restarted = false;   // as a controller only
    std::optional<ProcessIdentity> controller;  // that process, while it runs
};

struct Stop {
    explicit Stop(StopInput given) : input(std::move(given)) {}

    StopInput input;
    std::vector<NodeStop> nodes;
    bool leave = false;
    std::optional<SteadyTime> quorum_lost;
};

void fail_node(NodeStop& node, ErrorKind kind, const std::string& message) {
    node.failure = StopFailure{node.target.identity.name, kind, message};
    node.state = "FAILED";
    node.detail = message;
    node.colour = Colour::red;
}

bool in_start_up(const NodeIdentity& identity, const Result<agent_api::NodeReport>& report) {
    return identity.role == Role::kafka && report && report->pid != 0 &&
           (report->state == node_state::kStarting || report->state == node_state::kRecovering);
}

// Asks the agent, or signals its init where no agent answers.
asio::awaitable<void> ask(Stop& stop, NodeStop& node, agent_api::Agent& agent,
                          const ProcessIdentity& init) {
    auto& input = stop.input;
    const auto asked = co_await agent_api::give(
        agent, agent_api::make_command(agent_api::Verb::shutdown, input.reason),
        agent_api::kCommandLimit);
    node.asked = input.clock.steady();
    if (asked) {
        node.state = "stopping";
        node.detail.clear();
        node.colour = Colour::yellow;
        co_return;
    }
    if (asked.error().kind == ErrorKind::refused) {
        fail_node(node, ErrorKind::refused, asked.error().message);
        co_return;
    }
    const auto signalled = input.processes.terminate(init);
    if (!signalled && signalled.error().kind != ErrorKind::not_found) {
        fail_node(node, ErrorKind::io, signalled.error().message);
        co_return;
    }
    node.state = "stopping";
    node.colour = Colour::yellow;
    node.detail = fmt::format(
        "its agent is not responding: sending SIGTERM to ballast-init (process {})", init.pid);
}

void finish(Stop& stop, NodeStop& node) {
    if (const auto jvm = stop.input.processes.find_jvm(node.target.folder)) {
        fail_node(node, ErrorKind::io,
                  fmt::format("ballast-init has exited, but its JVM (process {}) is still running: "
                              "run `ballast up` to supervise it again, or stop it with `kill {}`",
                              jvm->process.pid, jvm->process.pid));
        return;
    }
    node.done = true;
    node.state = "stopped";
    node.colour = Colour::green;
    node.detail = seconds_text(stop.input.clock.steady() - node.begin);
}

asio::awaitable<void> stop_node(std::shared_ptr<Stop> stop, std::size_t index) {
    auto& node = stop->nodes[index];
    auto& input = stop->input;
    node.begin = input.clock.steady();
    const auto agent = input.agents(node.target.identity);
    while (!stop->leave && !node.failure) {
        const auto init = input.processes.find_init(node.target.folder);
        if (init.state == InitFact::State::none) {
            finish(*stop, node);
            co_return;
        }
        const auto now = input.clock.steady();
        if (now >= input.deadline) {
            fail_node(node, ErrorKind::timed_out, "the node did not stop before the timeout");
            co_return;
        }
        const bool due = !node.asked || now - *node.asked >= kAskAgain;
        if (init.state == InitFact::State::alive && due) {
            const auto report =
                co_await agent_api::ask_node(*agent, node.target.identity, agent_api::kAnswerLimit);
            if (!node.asked && in_start_up(node.target.identity, report) && now < input.patience &&
                !input.hurry()) {
                node.state = report->state;
                node.detail = "waiting for its startup to finish";
            } else if (!node.asked || (report && report->state != node_state::kDraining)) {
                co_await ask(*stop, node, *agent, init.process);
            } else {
                node.asked = now;
            }
        }
        co_await async_pause(kTick);
    }
}

void show(Stop& stop, LiveArea& area) {
    std::vector<LiveLine> lines;
    lines.reserve(stop.nodes.size());
    for (const auto& node : stop.nodes) {
        lines.push_back({progress_line(stop.input.terminal, node.target.identity.name, node.colour,
                                       node.state, node.detail),
                         node.asked && !node.done && !node.failure
                             ? seconds_text(stop.input.clock.steady() - node.begin)
                             : ""});
    }
    area.show(lines);
}

// A broker's controlled shutdown waits up to five minutes for the quorum, and a combined node takes
// its vote along when it exits. No order of stopping avoids that: the last ones race each other. So
// those that have stopped run again as controllers only, until the others have stopped too.
void restore_quorum(Stop& stop) {
    auto& input = stop.input;
    std::size_t voters = 0;
    std::size_t stopping = 0;
    std::size_t stopped = 0;
    bool has_dedicated = false;  // Which of the nodes vote is then not known here.
    for (const auto& node : stop.nodes) {
        has_dedicated = has_dedicated || node.target.identity.role == Role::controller;
        if (node.was_voting) {
            voters = node.target.identity.quorum.controllers.size();
            ++(node.done ? stopped : stopping);
        }
    }
    const auto majority = voters / 2 + 1;
    if (stopping == 0 || stopped == 0 ||
        (!has_dedicated && (stopping >= majority || stopping + stopped < majority))) {
        return;
    }
    const auto now = input.clock.steady();
    stop.quorum_lost = stop.quorum_lost.value_or(now);
    if (now - *stop.quorum_lost < input.quorum_patience) {
        return;
    }
    for (auto& node : stop.nodes) {
        if (!node.was_voting || !node.done || std::exchange(node.restarted, true)) {
            continue;
        }
        const auto& folder = node.target.folder;
        const auto log = folder.run() / "controller-only.log";
        std::error_code ignored;  // only the last one is kept
        std::filesystem::remove(log, ignored);
        const auto started = input.processes.start_detached(
            {program_folder() / "ballast-agent", "controller-only", "--node-dir", folder.root},
            log);
        if (!started) {
            node.detail = "cannot restart its controller: " + started.error().message;
            continue;
        }
        node.controller = *started;
        node.state = "voting";
        node.colour = Colour::yellow;
        node.detail = "its controller was restarted because the remaining brokers need a quorum";
    }
}

// Ends what restore_quorum() has started.
asio::awaitable<void> stop_restarted_controllers(std::shared_ptr<Stop> stop, LiveArea& area) {
    auto& input = stop->input;
    for (const auto& node : stop->nodes) {
        if (node.controller) {
            (void)input.processes.terminate(*node.controller);  // it may have exited already
        }
    }
    for (auto& node : stop->nodes) {
        while (node.controller && !stop->leave) {
            if (input.processes.ended(*node.controller)) {
                node.controller.reset();
                finish(*stop, node);
            } else if (input.clock.steady() >= input.deadline) {
                node.controller.reset();
                node.done = false;
                fail_node(node, ErrorKind::timed_out,
                          "its controller did not stop before the timeout");
            } else {
                co_await async_pause(kTick);
                stop->leave = input.leave();
            }
            show(*stop, area);
        }
    }
}

// Stops all nodes of one stage at once.
asio::awaitable<void> stop_all(std::shared_ptr<Stop> stop, StopStage stage, LiveArea& area) {
    std::vector<std::size_t> chosen;
    for (std::size_t i = 0; i < stop->nodes.size(); ++i) {
        auto& node = stop->nodes[i];
        if (stage_of(node.target.identity) == stage) {
            chosen.push_back(i);
            node.was_voting = stage == StopStage::combined &&
                              stop->input.processes.find_jvm(node.target.folder).has_value();
        }
    }
    const auto left = std::make_shared<std::size_t>(chosen.size());
    for (const auto index : chosen) {
        asio::co_spawn(co_await asio::this_coro::executor, stop_node(stop, index),
                       [left](const std::exception_ptr& thrown) {
                           --*left;
                           if (thrown) {
                               std::rethrow_exception(thrown);
                           }
                       });
    }
    while (*left != 0) {
        restore_quorum(*stop);
        co_await async_pause(kTick);
        show(*stop, area);
        stop->leave = stop->input.leave();
    }
    co_await stop_restarted_controllers(stop, area);
    show(*stop, area);
}

}  // namespace

asio::awaitable<StopResult> stop_nodes(StopInput input, std::vector<StopTarget> targets) {
    const auto stop = std::make_shared<Stop>(std::move(input));
    std::ranges::sort(targets, {}, [](const StopTarget& target) {
        return std::tuple(stage_of(target.identity), target.identity.id);
    });
    for (auto& target : targets) {
        stop->nodes.push_back({.target = std::move(target)});
    }
    LiveArea area(stop->input.terminal);
    for (const auto stage :
         {StopStage::brokers, StopStage::combined, StopStage::controllers, StopStage::zookeeper}) {
        const bool is_unneeded = std::ranges::all_of(stop->nodes, [stage](const NodeStop& node) {
            return node.done || stage_of(node.target.identity) >= stage;
        });
        if (is_unneeded && !stop->leave) {
            co_await stop_all(stop, stage, area);
        }
    }
    StopResult result;
    result.broken_off = stop->leave;
    for (const auto& node : stop->nodes) {
        if (node.done) {
            result.stopped.push_back(node.target.identity.name);
        } else if (node.failure) {
            result.failures.push_back(*node.failure);
        }
    }
    co_return result;
}

}  // namespace ballast::cli
