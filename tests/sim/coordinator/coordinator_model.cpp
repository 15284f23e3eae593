#include "tests/sim/coordinator/coordinator_model.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <variant>

#include "coordinator/operations/moves/move_limits.hpp"
#include "coordinator/operations/moves/move_measures.hpp"
#include "coordinator/operations/runner/send_order.hpp"

namespace ballast::sim::rolls {

namespace {

constexpr Milliseconds kPeriod = 1000;
constexpr Milliseconds kAnswer = 2000;  // an agent may take so long
constexpr Milliseconds kFirstLook = 5000;

std::vector<coordinator::Operation> operations_of(const Disk& disk) {
    std::vector<coordinator::Operation> operations;
    for (const auto& [number, operation] : disk.operations) {
        operations.push_back(operation);
    }
    return operations;
}

agent_api::Command command_of(const coordinator::Order& order, std::uint64_t epoch,
                              WallTime decided) {
    if (const auto* const claim = std::get_if<coordinator::ClaimOrder>(&order)) {
        return to_command(*claim, epoch);
    }
    if (const auto* const restart = std::get_if<coordinator::RestartOrder>(&order)) {
        return to_command(*restart, epoch, decided);
    }
    return to_command(std::get<coordinator::AgentUpgradeOrder>(order), epoch, decided);
}

}  // namespace

CoordinatorModel::CoordinatorModel(Parts parts, Disk disk)
    : parts_(std::move(parts)),
      disk_(std::move(disk)),
      clock_(parts_.timeline),
      book_(operations_of(disk_)),
      began_(parts_.timeline.now()) {
    view_.cluster = "demo";
    for (const auto& node : parts_.nodes) {
        const auto& identity = node->identity();
        view_.nodes.push_back({.name = identity.name, .role = identity.role, .id = identity.id});
        if (identity.role == Role::zookeeper) {
            view_.zookeeper.push_back({.id = identity.id});
        }
    }
    look();
}

void CoordinatorModel::later(Milliseconds delay, std::function<void()> what) {
    parts_.timeline.after(delay, [this, what = std::move(what)] {
        if (dead_) {
            return;
        }
        if (const auto left = frozen_until_ - parts_.timeline.now(); left > 0) {
            later(left, what);
        } else {
            what();
        }
    });
}

// To a node's agent and back, whatever is wrong with the network between.
void CoordinatorModel::deliver(std::size_t place, Milliseconds delay,
                               const std::function<void()>& what) {
    const auto& trouble = parts_.trouble[place];
    const auto now = parts_.timeline.now();
    if (now < trouble.lost_until && parts_.random.chance(50)) {
        return;
    }
    const auto slow = now < trouble.slow_until ? parts_.random.between(0, 8000) : 0;
    const int times = now < trouble.twice_until ? 2 : 1;
    for (int i = 0; i < times; ++i) {
        parts_.timeline.after(
            delay + slow + i * parts_.random.between(0, 3000), [this, place, what] {
                // What reaches a frozen agent is handled once it goes on.
                const auto left = parts_.trouble[place].frozen_until - parts_.timeline.now();
                parts_.timeline.after(std::max<Milliseconds>(0, left), [this, place, what] {
                    if (parts_.nodes[place]->agent_lives()) {
                        what();
                    }
                });
            });
    }
}

bool CoordinatorModel::all_servers_had_their_turn() const {
    return std::ranges::all_of(parts_.nodes, [](const auto& node) {
        return node->identity().role == Role::kafka || node->life() > 1;
    });
}

void CoordinatorModel::ask(std::size_t place) {
    const auto asked = clock_.steady();
    later(kAnswer, [this, place, asked] {
        auto& seen = view_.nodes[place];
        if (seen.heard && *seen.heard < asked && parts_.plant == Plant::silence_unseen) {
            seen.heard = asked;
            for (auto& server : view_.zookeeper) {
                server.heard = std::max(server.heard, seen.heard);
            }
        } else if (!seen.heard || *seen.heard < asked) {
            seen.silence = "no answer";
        }
    });
    deliver(place, parts_.random.between(1, 40), [this, place, asked] {
        const auto& node = *parts_.nodes[place];
        const auto report = node.report();
        coordinator::ZooKeeperView server;
        std::optional<bool> knows_topics;
        if (node.identity().role == Role::kafka) {
            knows_topics = parts_.plant == Plant::topics_unseen ||
                           parts_.cluster.knows_topics(node.identity().id);
        } else {
            const bool lies =
                parts_.plant != Plant::last_server_unseen || all_servers_had_their_turn();
            parts_.cluster.tell(node.identity().id, server, lies ? parts_.plant : Plant::none);
        }
        later(parts_.random.between(1, 40), [this, place, asked, report, server, knows_topics] {
            auto& seen = view_.nodes[place];
            if (clock_.steady() - asked > std::chrono::milliseconds{kAnswer} ||
                (seen.heard && *seen.heard > asked)) {
                return;  // too late
            }
            seen.heard = asked;
            seen.silence.clear();
            seen.state = report.state;
            seen.ready = report.state == "SERVING";
            const bool is_hasty = parts_.plant == Plant::start_taken_for_serving ||
                                  (parts_.plant == Plant::last_server_unseen &&
                                   seen.role == Role::zookeeper && all_servers_had_their_turn());
            if (is_hasty && !report.incarnation.empty()) {
                seen.state = "SERVING";
                seen.ready = true;
            }
            seen.since = std::chrono::floor<std::chrono::seconds>(report.since);
            seen.intent = report.intent;
            seen.incarnation = report.incarnation;
            if (parts_.plant == Plant::agent_taken_for_jvm && !report.incarnation.empty()) {
                seen.incarnation += fmt::format("/{}", parts_.nodes[place]->agents());
            }
            seen.on_hold = report.on_hold.has_value();
            seen.topics_known = knows_topics;
            seen.clients_wait = std::chrono::milliseconds{0};  // there are no clients
            seen.epoch =
                parts_.plant == Plant::epochs_unchecked && epoch_ > 0 ? epoch_ : report.epoch;
            seen.reason = report.reason;
            seen.config_revision = report.config_revision;
            if (seen.role == Role::zookeeper) {
                auto& status =
                    *std::ranges::find(view_.zookeeper, seen.id, &coordinator::ZooKeeperView::id);
                status = server;
                status.id = seen.id;
                status.heard = asked;
            }
        });
    });
}

void CoordinatorModel::look() {
    for (std::size_t place = 0; place < view_.nodes.size(); ++place) {
        ask(place);
    }
    const auto asked = clock_.steady();
    later(parts_.random.between(5, 60), [this, asked] {
        const bool old = parts_.plant == Plant::old_metadata_taken_for_new;
        if (!old || !old_kafka_ || clock_.steady() - *old_kafka_->taken > std::chrono::minutes{1}) {
            old_kafka_.emplace();
            parts_.cluster.tell(*old_kafka_, parts_.plant);
            old_kafka_->taken = asked;
        }
        view_.kafka = *old_kafka_;
        view_.kafka.taken = asked;
    });
    later(parts_.random.between(100, 250), [this] { decide(); });
}

bool CoordinatorModel::take_charge() {
    const auto heard = [](const auto& node) { return node.heard.has_value(); };
    if (!std::ranges::all_of(view_.nodes, heard) && parts_.timeline.now() - began_ < kFirstLook) {
        return false;
    }
    epoch_ = coordinator::take_charge(runtime_.claims, view_, disk_.epoch, clock_.steady());
    if (parts_.plant == Plant::epoch_not_raised) {
        epoch_ = std::max<std::uint64_t>(1, disk_.epoch);
    }
    disk_.epoch = epoch_;
    parts_.trace(fmt::format("coordinator in charge with epoch {}", epoch_));
    return true;
}

void CoordinatorModel::decide() {
    later(kPeriod / 4, [this] { look(); });
    auto* const operation = book_.worker();
    if (operation == nullptr || !acts(operation->state)) {
        runtime_.rest();
        if (operation == nullptr) {
            tend_leaders();
            lift_limits_left();
        }
        return;
    }
    if (epoch_ == 0 && !take_charge()) {
        return;
    }
    view_.now = clock_.steady();
    const auto before = *operation;
    const auto decided = clock_.wall();
    const auto step = coordinator::advance(
        *operation, runtime_,
        {.view = view_, .epoch = epoch_, .now = clock_.steady(), .wall = decided});
    if (operation->history.size() > before.history.size()) {
        parts_.trace(fmt::format("epoch {}: {}", epoch_, operation->history.back().text));
    }
    if (operation->moves.all) {
        measure(operation->moves, step);
    }
    const auto send_all = [this, orders = step.orders, decided] {
        for (const auto& order : orders) {
            send(order, decided);
        }
    };
    if (parts_.plant == Plant::orders_before_journal) {
        send_all();
        save(*operation, [] {});
    } else if (kept_ && *operation == before) {
        send_all();
    } else {
        save(*operation, send_all);
    }
}

void CoordinatorModel::measure(const coordinator::Moves& moves, const coordinator::Step& step) {
    const auto read = [this](const coordinator::Step::Asked& asked) {
        std::map<std::int32_t, coordinator::DiskUse> told;
        for (const auto& [broker, topics] : asked) {
            if (coordinator::serving_broker(view_, broker) == nullptr) {
                continue;
            }
            auto& sizes = told[broker].partitions["orders"];
            sizes.assign(parts_.cluster.partitions().size(), -1);
            for (const auto partition : topics.front().partitions) {
                const auto place = static_cast<std::size_t>(partition);
                sizes[place] = parts_.cluster.bytes_of(place, broker);
            }
        }
        return told;
    };
    note_measures(
        runtime_.moving, moves,
        {.copying = read(step.copying), .written = read(step.written), .taken = clock_.steady()});
}

void CoordinatorModel::tend_leaders() {
    view_.now = clock_.steady();
    const auto decided = clock_.wall();
    const auto step = coordinator::look_after_leaders(
        leaders_, {.view = view_, .epoch = epoch_, .now = clock_.steady(), .wall = decided});
    for (const auto& event : step.events) {
        parts_.trace(event);
    }
    for (const auto& order : step.orders) {
        send(order, decided);
    }
}

std::size_t CoordinatorModel::place_of(const std::string& node) const {
    return static_cast<std::size_t>(
        std::ranges::find(view_.nodes, node, &coordinator::NodeView::name) - view_.nodes.begin());
}

void CoordinatorModel::lift_limits_left() {
    if (parts_.plant == Plant::left_limits_forgotten) {
        return;
    }
    const auto left = coordinator::limits_left(
        book_.all(),
        {.view = view_, .epoch = epoch_, .now = clock_.steady(), .wall = clock_.wall()});
    for (const auto& [id, order] : left) {
        const auto place = place_of(node_of(order));
        deliver(place, parts_.random.between(1, 40), [this, place, id, order] {
            if (parts_.nodes[place]->serves() && !dead_) {
                if (const auto* const throttle =
                        std::get_if<coordinator::BrokerThrottleOrder>(&order)) {
                    parts_.cluster.limit(throttle->broker, false);
                } else {
                    parts_.cluster.limit_topics(false);
                }
                auto& operation = *book_.find_to_change(id);
                note_lifted(operation.moves, order);
                save(operation, [] {});
            }
        });
    }
}

Result<coordinator::OrderState> CoordinatorModel::reassign(
    const std::vector<coordinator::PartitionMove>& moves) {
    Result<coordinator::OrderState> answer = coordinator::OrderState::done;
    for (const auto& move : moves) {
        parts_.on_move(move);
        auto to = move.to;
        if (to.empty() && parts_.plant == Plant::cancel_as_old_list) {
            to = std::ranges::find(*operation()->moves.all, move.partition,
                                   &coordinator::PartitionMove::partition)
                     ->from;
        }
        if (!parts_.cluster.move(static_cast<std::size_t>(move.partition), to)) {
            answer = fail(ErrorKind::refused, "INVALID_REPLICA_ASSIGNMENT");
        }
    }
    return answer;
}

// By way of the agent of a broker that serves.
void CoordinatorModel::send_to_kafka(std::size_t place, const coordinator::Order& order) {
    using State = coordinator::OrderState;
    const bool is_granted = parts_.plant == Plant::limits_taken_for_granted &&
                            !std::holds_alternative<coordinator::MoveOrder>(order);
    if (is_granted) {
        hear(order, State::done);
        if (parts_.random.chance(50)) {
            return;
        }
    }
    deliver(place, parts_.random.between(1, 40), [this, place, order, is_granted] {
        if (!parts_.nodes[place]->serves()) {
            return;
        }
        bool taken = true;
        if (std::holds_alternative<coordinator::SetSettingsOrder>(order)) {
            taken = parts_.cluster.give_settings() || parts_.plant == Plant::first_step_suffices;
        } else if (const auto* const throttle =
                       std::get_if<coordinator::BrokerThrottleOrder>(&order)) {
            if (throttle->rate > 0) {
                parts_.on_limit(throttle->broker, ledger());
            }
            parts_.cluster.limit(throttle->broker, throttle->rate > 0);
        } else if (const auto* const lists = std::get_if<coordinator::TopicThrottleOrder>(&order)) {
            parts_.cluster.limit_topics(std::ranges::any_of(
                lists->topics,
                [](const coordinator::TopicLimit& topic) { return !topic.senders.empty(); }));
        } else {
            hear(order, reassign(std::get<coordinator::MoveOrder>(order).moves));
            return;
        }
        if (!is_granted) {
            hear(order, taken ? State::done : State::accepted);
        }
    });
}

// As the journal has it.
coordinator::Moves CoordinatorModel::ledger() const {
    return disk_.operations.empty() ? coordinator::Moves()
                                    : disk_.operations.rbegin()->second.moves;
}

void CoordinatorModel::save(const coordinator::Operation& operation, std::function<void()> then) {
    const bool dies = ++writes_ == dies_at_;
    if (dies && !dies_written_) {
        dead_ = true;
        return;
    }
    // One after the other, in the order of the calls.
    written_ = std::max(written_, parts_.timeline.now()) + parts_.random.between(1, 50);
    later(written_ - parts_.timeline.now(), [this, dies, operation, then = std::move(then)] {
        const bool has_room = parts_.timeline.now() >= disk_.full_until;
        kept_ = has_room || parts_.plant == Plant::journal_errors_ignored;
        if (!kept_) {
            return;
        }
        if (has_room) {
            disk_.operations[operation.number] = operation;
        }
        if (dies) {
            dead_ = true;
            return;
        }
        if (const auto span = std::exchange(freezes_for_, 0); span > 0) {
            frozen_until_ = parts_.timeline.now() + span;
        }
        later(0, then);
    });
}

void CoordinatorModel::hear(const coordinator::Order& order,
                            const Result<coordinator::OrderState>& answer) {
    later(parts_.random.between(1, 40), [this, order, answer] {
        note_answer(runtime_, order, answer);
        if (!answer && parts_.plant == Plant::refusals_passed_over) {
            pass_over(node_of(order));
        }
    });
}

void CoordinatorModel::send(const coordinator::Order& order, WallTime decided) {
    using State = coordinator::OrderState;
    if (std::holds_alternative<coordinator::CanaryOrder>(order)) {
        return;
    }
    if (std::holds_alternative<coordinator::ElectionOrder>(order)) {
        parts_.timeline.after(20, [this] { parts_.cluster.elect_preferred(); });
        return;
    }
    const auto* const restart = std::get_if<coordinator::RestartOrder>(&order);
    if (parts_.plant == Plant::orders_sent_once && restart != nullptr &&
        !sent_.insert(restart->command_id).second) {
        return;
    }
    const auto place = place_of(node_of(order));
    if (const auto* const offer = std::get_if<coordinator::OfferOrder>(&order)) {
        deliver(place, parts_.random.between(1, 40), [this, place, document = offer->document] {
            parts_.nodes[place]->offer({}, document);
        });
        return;
    }
    if (std::holds_alternative<coordinator::SetSettingsOrder>(order) ||
        std::holds_alternative<coordinator::BrokerThrottleOrder>(order) ||
        std::holds_alternative<coordinator::TopicThrottleOrder>(order) ||
        std::holds_alternative<coordinator::MoveOrder>(order)) {
        send_to_kafka(place, order);
        return;
    }
    const auto body = to_json(command_of(order, epoch_, decided));
    deliver(place, parts_.random.between(1, 40), [this, place, order, body] {
        if (const auto* const start = std::get_if<coordinator::RestartOrder>(&order);
            start != nullptr && !start->document.empty()) {
            parts_.nodes[place]->offer(start->command_id, start->document);
        }
        parts_.nodes[place]->command(body, [this, order](const Result<std::string>& answer) {
            hear(order, !answer ? Result<State>(std::unexpected(answer.error()))
                                : Result<State>(*answer == "done" ? State::done : State::accepted));
        });
    });
}

void CoordinatorModel::pass_over(const std::string& node) {
    if (auto* const operation = book_.worker()) {
        std::ranges::find(operation->nodes, node, &coordinator::OperationNode::name)->turn =
            coordinator::Turn::done;
    }
}

void CoordinatorModel::begin(const coordinator::OperationRequest& request) {
    later(0, [this, request] {
        view_.now = clock_.steady();
        const auto begun = book_.begin(request, view_, clock_.wall());
        if (begun) {
            save(*begun->operation, [] {});
        }
    });
}

void CoordinatorModel::steer(coordinator::OperationEvent event) {
    later(0, [this, event] {
        if (auto* const operation = book_.worker()) {
            if (book_.steer(operation->id, event, "alice", clock_.wall())) {
                if (event == coordinator::OperationEvent::resume &&
                    parts_.plant == Plant::resume_begins_anew) {
                    for (auto& node : operation->nodes) {
                        node.turn = coordinator::Turn::waiting;
                    }
                }
                save(*operation, [] {});
            }
        }
    });
}

const coordinator::Operation* CoordinatorModel::operation() const {
    return book_.all().empty() ? nullptr : &book_.all().back();
}

}  // namespace ballast::sim::rolls
