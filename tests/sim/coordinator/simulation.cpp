#include "tests/sim/coordinator/simulation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "coordinator/operations/stalls.hpp"
#include "tests/sim/coordinator/coordinator_model.hpp"
#include "tests/sim/coordinator/invariants.hpp"

namespace ballast::sim::rolls {
namespace {

using coordinator::OperationEvent;
using coordinator::OperationState;

constexpr Milliseconds kAfterwards = 45 * 60'000;  // within that the roll must end
constexpr Milliseconds kCancelTakes = 4 * 60'000;
constexpr Milliseconds kForEver = 24 * 3'600'000;

class Simulation {
  public:
    Simulation(const History& history, Plant plant, bool traced)
        : history_(history),
          plant_(plant),
          traced_(traced),
          random_(history.seed ^ 0x5EEDU),
          cluster_(timeline_, random_, history.brokers, history.seed % 5 == 0,
                   history.seed % 2 == 0 ? Quorum::kraft : Quorum::zookeeper),
          invariants_(timeline_, cluster_, nodes_) {
        for (int id = 1; id <= ClusterModel::kServers; ++id) {
            add_node(Role::zookeeper, id);
        }
        for (int id = 0; id < history.brokers; ++id) {
            add_node(Role::kafka, id);
        }
        trouble_.resize(nodes_.size());
        add_coordinator({});
        if (const auto& crash = history.crash; crash.node) {
            nodes_.at(*crash.node)->die_at_write(crash.write, crash.written);
        } else if (crash.write > 0) {
            current().die_at_write(crash.write, crash.written);
            watch_coordinator();
        }
    }

    bool crashed() const {
        const auto& crash = history_.crash;
        return crash.node ? nodes_.at(*crash.node)->died_at_write() : coordinators_.size() > 1;
    }

    std::optional<Violation> run() {
        watch();
        timeline_.after(12'000, [this] { ask_for_work(); });
        if (history_.cancel) {
            run_cancel(*history_.cancel);
            return invariants_.violation();
        }
        Milliseconds calm = 60'000;
        for (const auto& fault : history_.faults) {
            timeline_.after(20'000 + fault.at, [this, fault] { strike(fault); });
            calm = std::max(calm, 20'000 + fault.at + fault.span);
        }
        timeline_.after(calm, [this] { help(); });
        const auto end = calm + kAfterwards;
        while (!invariants_.violation() && !ended() && timeline_.step(end)) {
        }
        if (!invariants_.violation()) {
            judge_end();
        }
        return invariants_.violation();
    }

  private:
    const History& history_;
    Plant plant_;
    bool traced_;
    Timeline timeline_;
    Random random_;
    ClusterModel cluster_;
    std::vector<std::unique_ptr<NodeModel>> nodes_;
    std::vector<Trouble> trouble_;
    std::vector<std::unique_ptr<CoordinatorModel>> coordinators_;  // the last one is meant
    Invariants invariants_;

    void trace(const std::string& what) const {
        if (traced_) {
            fmt::print("{:>9.3f}  {}\n", static_cast<double>(timeline_.now()) / 1000, what);
        }
    }

    void add_node(Role role, int id) {
        NodeIdentity identity;
        identity.cluster = "demo";
        identity.role = role;
        identity.id = id;
        identity.name = fmt::format("{}-{}", to_string(role), id);
        const auto tell = [this](const NodeModel& node, const char* what) {
            trace(fmt::format("{} {}", node.identity().name, what));
        };
        nodes_.push_back(std::make_unique<NodeModel>(
            NodeModel::Parts{
                .timeline = timeline_,
                .random = random_,
                .plant = plant_,
                .events = {
                    .term =
                        [this, tell](const NodeModel& node, const std::string& order, bool meant) {
                            tell(node, order.empty() ? "gets TERM" : order.c_str());
                            invariants_.on_term(node, order, meant, current().operation());
                        },
                    .down =
                        [this, tell](const NodeModel& node, bool clean) {
                            tell(node, clean ? "is down" : "was killed");
                            const int number = node.identity().id;
                            if (node.identity().role == Role::kafka) {
                                cluster_.broker_ends(number, clean);
                            } else {
                                cluster_.server_ends(number);
                            }
                            invariants_.on_down(node);
                        },
                    .serving =
                        [this, tell](const NodeModel& node) {
                            tell(node, "serves");
                            const int number = node.identity().id;
                            if (node.identity().role == Role::kafka) {
                                cluster_.broker_serves(number);
                            } else {
                                cluster_.server_serves(number);
                            }
                        },
                    .document = [this](const NodeModel& node,
                                       bool ordered) { invariants_.on_document(node, ordered); }}},
            std::move(identity)));
    }

    void add_coordinator(Disk disk) {
        coordinators_.push_back(std::make_unique<CoordinatorModel>(
            CoordinatorModel::Parts{
                .timeline = timeline_,
                .random = random_,
                .cluster = cluster_,
                .nodes = nodes_,
                .trouble = trouble_,
                .plant = plant_,
                .trace = [this](const std::string& what) { trace(what); },
                .on_limit = [this](std::int32_t broker,
                                   const auto& ledger) { invariants_.on_limit(broker, ledger); },
                .on_move = [this](const auto& move) { invariants_.on_move(move); }},
            std::move(disk)));
    }

    CoordinatorModel& current() { return *coordinators_.back(); }

    void watch() {
        invariants_.look(current().operation());
        timeline_.after(100, [this] { watch(); });
    }

    coordinator::Work work() const {
        using enum coordinator::OperationKind;
        coordinator::Work work{.kind = history_.kind, .options = {}};
        if (history_.max_parallel > 0) {
            work.options.max_parallel = history_.max_parallel;
        }
        for (const auto& node : nodes_) {
            if (work.kind == agent_upgrade || ((work.kind == settings || work.kind == rebalance) &&
                                               node->identity().role == Role::kafka)) {
                work.options.nodes.push_back(node->identity().name);
            }
        }
        if (work.kind == agent_upgrade) {
            work.agent = {.binary = "/new/ballast-agent", .sha256 = std::string(64, 'a')};
        } else if (work.kind != roll && work.kind != rebalance) {
            work.document = {.revision = "new", .text = "new", .before = "old"};
        }
        if (work.kind == apply) {
            coordinator::DocumentStep last{
                .revision = kLastDocument, .text = kLastDocument, .what = {}, .nodes = {}};
            for (const auto& node : nodes_) {
                last.nodes.push_back(node->identity().name);
            }
            work.document.later = {std::move(last)};
        }
        if (work.kind == settings) {
            work.document.settings = {{.name = "num.io.threads", .value = "16"}};
        }
        return work;
    }

    // Each partition goes one broker further, or stays.
    coordinator::Moves moves() {
        if (history_.seed % 4 == 0) {
            cluster_.make_tiny();
        }
        std::vector<coordinator::PartitionMove> all;
        for (std::size_t i = 0; i < cluster_.partitions().size(); ++i) {
            const auto& has = cluster_.partitions()[i].replicas;
            coordinator::PartitionMove move{.topic = "orders",
                                            .partition = static_cast<std::int32_t>(i),
                                            .from = has,
                                            .to = has,
                                            // Every other one is small.
                                            .bytes = std::ssize(all) % 2};
            std::ranges::for_each(move.to, [&](auto& id) { id = (id + 1) % history_.brokers; });
            if (i == 0 || random_.chance(70)) {
                all.push_back(std::move(move));
            }
        }
        return {
            .all = std::make_shared<const std::vector<coordinator::PartitionMove>>(std::move(all))};
    }

    // Somebody asks until it begins, and may think better of it.
    void ask_for_work() {
        if (current().operation() == nullptr) {
            const bool is_rebalance = history_.kind == coordinator::OperationKind::rebalance;
            if (is_rebalance && !history_.cancel && random_.chance(30)) {
                timeline_.after(random_.between(1000, 40'000),
                                [this] { current().steer(OperationEvent::cancel); });
            }
            current().begin({.work = work(),
                             .moves = is_rebalance ? moves() : coordinator::Moves(),
                             .reason = {},
                             .progress_deadline = std::chrono::seconds{history_.cancel ? 900 : 120},
                             .by = "alice",
                             .key = {}});
            timeline_.after(3000, [this] { ask_for_work(); });
        }
    }

    void run_until(Milliseconds end, const std::function<bool()>& is_reached) {
        while (!invariants_.violation() && !is_reached() && timeline_.step(end)) {
        }
    }

    // The times count from the beginning of the operation.
    void run_cancel(const Cancel& cancel) {
        run_until(kAfterwards, [this] { return current().operation() != nullptr; });
        timeline_.after(cancel.dies_at, [this, cancel] {
            auto& node = *nodes_.at(cancel.dead_node);
            node.start_takes_until = kForEver;
            if (!cancel.agent_survives) {
                node.kill_agent(kForEver);
            }
            node.kill_jvm();
        });
        timeline_.after(cancel.at, [this] { current().steer(OperationEvent::cancel); });
        if (cancel.coordinator_restarts) {
            timeline_.after(cancel.at + 2000, [this] {
                current().die();
                add_coordinator(current().disk());
            });
        }
        const auto is_clean = [this] {
            return is_over(current().operation()->state) && !cluster_.topics_limited();
        };
        run_until(timeline_.now() + cancel.at + kCancelTakes, is_clean);
        const auto& operation = *current().operation();
        invariants_.look(&operation);
        if (!is_clean()) {
            invariants_.fail("cancel_ends",
                             fmt::format("{} is {}{}", operation.id, to_string(operation.state),
                                         cluster_.topics_limited() ? ", with throttles" : ""));
        } else if (operation.state == OperationState::cancelled &&
                   std::ranges::any_of(cluster_.partitions(), &KafkaReassignment::is_running)) {
            invariants_.fail("cancel_ends", "a reassignment still runs: " + operation.message);
        }
    }

    // init starts it anew.
    void watch_coordinator() {
        if (current().dead()) {
            auto disk = current().disk();
            timeline_.after(500, [this, disk = std::move(disk)] {
                if (current().dead()) {
                    trace("the next coordinator begins");
                    add_coordinator(disk);
                }
            });
        } else {
            timeline_.after(200, [this] { watch_coordinator(); });
        }
    }

    // Somebody thinks that it is dead. That two write to one journal is for its lock to forbid.
    void replace_when_frozen() {
        if (current().frozen()) {
            add_coordinator(current().disk());
        } else if (!current().dead()) {
            timeline_.after(100, [this] { replace_when_frozen(); });
        }
    }

    void strike(const Fault& fault) {
        trace(to_string(fault));
        const auto place = fault.node % nodes_.size();
        auto& node = *nodes_[place];
        const auto until = timeline_.now() + fault.span;
        auto& trouble = trouble_[place];
        switch (fault.kind) {
            case FaultKind::jvm_killed:
                node.kill_jvm();
                return;
            case FaultKind::never_back:
                node.start_takes_until = until;
                return;
            case FaultKind::slow_catch_up:
                cluster_.catch_up_until = until;
                return;
            case FaultKind::agent_killed:
                node.kill_agent(fault.span);
                return;
            case FaultKind::machine_dead:
                node.kill_agent(fault.span);
                node.kill_jvm();
                return;
            case FaultKind::agent_frozen:
                trouble.frozen_until = until;
                return;
            case FaultKind::agent_disk_hangs:
                node.disk_hangs_until = until;
                return;
            case FaultKind::messages_lost:
                trouble.lost_until = until;
                return;
            case FaultKind::messages_slow:
                trouble.slow_until = until;
                return;
            case FaultKind::messages_twice:
                trouble.twice_until = until;
                return;
            case FaultKind::coordinator_killed:
                current().die_at_write(1, random_.chance(50));
                watch_coordinator();
                return;
            case FaultKind::coordinator_frozen:
                current().freeze_after_a_write(fault.span);
                if (fault.node % 2 == 0 && current().in_charge()) {
                    replace_when_frozen();
                }
                return;
            case FaultKind::journal_full:
                current().fill_disk(until);
                return;
            case FaultKind::clock_jump:
                node.clock.jumped += (fault.node % 2 == 0 ? 1 : -1) * fault.span;
                timeline_.after(fault.span, [&node] { node.clock.jumped = 0; });
                return;
            case FaultKind::reassignment:
                cluster_.reassign(fault.node, fault.span);
                return;
            case FaultKind::held_by_person:
                node.person(agent::Verb::hold);
                timeline_.after(fault.span, [&node] { node.person(agent::Verb::release); });
                return;
            case FaultKind::paused_by_person:
                current().steer(OperationEvent::pause);
                timeline_.after(fault.span, [this] { current().steer(OperationEvent::resume); });
                return;
        }
    }

    // When nothing breaks any more, a person looks once a minute.
    void help() {
        for (const auto& node : nodes_) {
            node->person(agent::Verb::release);
        }
        if (const auto* const operation = current().operation();
            operation != nullptr && (operation->state == OperationState::paused ||
                                     operation->state == OperationState::halted)) {
            current().steer(OperationEvent::resume);
        }
        timeline_.after(60'000, [this] { help(); });
    }

    bool ended() {
        return all_restarted() && cluster_.leaders_are_home() && !cluster_.has_limits();
    }

    bool all_restarted() {
        const auto* const operation = current().operation();
        return operation != nullptr && is_over(operation->state) &&
               std::ranges::all_of(nodes_, [](const auto& node) { return node->serves(); });
    }

    void judge_end() {
        const auto* const operation = current().operation();
        if (operation == nullptr) {
            invariants_.fail("progress", "nothing ever began");
        } else if (all_restarted() && cluster_.has_limits()) {
            invariants_.fail("no_limit_left", "the moves are over, and Kafka has a limit of ours");
        } else if (all_restarted() && !ended()) {
            invariants_.fail("leaders_return", "a broker does not lead what it should");
        } else if (!ended()) {
            invariants_.fail("progress",
                             fmt::format("{} is {}: {}", operation->id, to_string(operation->state),
                                         operation->history.back().text));
        } else if (history_.faults.empty() && operation->code == coordinator::kCancelIncomplete) {
            invariants_.fail("cancel_ends", "nothing went wrong, and yet: " + operation->message);
        } else {
            invariants_.on_done(*operation);
        }
    }
};

}  // namespace

std::optional<Violation> run_history(const History& history, Plant plant, bool traced) {
    return Simulation(history, plant, traced).run();
}

CrashOutcome run_crash(const History& history) {
    Simulation simulation(history, Plant::none, false);
    auto violation = simulation.run();
    return {.crashed = simulation.crashed(), .violation = std::move(violation)};
}

}  // namespace ballast::sim::rolls
