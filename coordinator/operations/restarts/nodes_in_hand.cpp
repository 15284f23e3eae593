#include "coordinator/operations/restarts/nodes_in_hand.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/model/node_symptoms.hpp"
#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/operations/leaders/handover.hpp"
#include "coordinator/operations/leaders/leaders_return.hpp"
#include "coordinator/operations/restarts/next_restarts.hpp"
#include "coordinator/operations/restarts/node_version.hpp"
#include "coordinator/operations/restarts/repair_starts.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"
#include "coordinator/plan/stops/may_stop.hpp"
#include "coordinator/plan/stops/settled.hpp"

namespace ballast::coordinator {
namespace {

using std::chrono::seconds;

constexpr seconds kOrderAgain{1};  // until an order without an answer is sent once more
constexpr seconds kInARow{60};     // between two refusals at most
constexpr seconds kCancelledWaits{60};
constexpr seconds kCanaryCatchesUp{10};
constexpr std::chrono::milliseconds kWatchOverlaps{500};
// A node in one of these does not come back just now.
constexpr std::array<std::string_view, 3> kInTrouble{node_state::kHeld, node_state::kBackoff,
                                                     node_state::kFrozen};

class Follower {
  public:
    Follower(Operation& operation, const RestartParts& parts, const Situation& now, Step& step)
        : operation_(operation),
          restarts_(parts.restarts),
          leaders_(parts.leaders),
          canaries_(parts.canaries),
          clients_(parts.clients),
          quiet_from_(parts.quiet_from),
          now_(now),
          step_(step) {}

    bool follow() {
        step_.phases.clear();
        for (auto& node : operation_.nodes) {
            step_.phases.push_back(node.turn == Turn::in_hand ? look(node) : phase_of(node.turn));
        }
        if (!lost_.empty()) {
            coordinator::give_up(operation_, now_.wall, lost_code_, lost_);
            return false;
        }
        const auto in_hand = [](const auto& node) { return node.turn == Turn::in_hand; };
        if (std::ranges::none_of(operation_.nodes, in_hand)) {
            return true;
        }
        if (!step_.waits.empty()) {
            leaders_.away = 0;  // nobody asks them to return meanwhile
            if (still_to_stop().empty()) {
                clients_.since.reset();
            }
            return false;
        }
        if (!leaders_are_back(operation_, leaders_, canaries_.clients_may_wait, now_, step_)) {
            clients_.since = clients_.since.value_or(now_.now);
            return false;
        }
        // The watch overlaps a short return of leaders, but the last ones get a part of it too.
        clients_.since = std::max(clients_.since.value_or(now_.now), now_.now - kWatchOverlaps);
        operation_.clients.has_passed = false;
        for (std::size_t i = 0; i < operation_.nodes.size(); ++i) {
            if (in_hand(operation_.nodes[i])) {
                finish(operation_.nodes[i]);
                confirm_version(operation_.nodes[i]);
                step_.phases[i] = phase_of(operation_.nodes[i].turn);
            }
        }
        if (!lost_.empty()) {
            coordinator::give_up(operation_, now_.wall, lost_code_, lost_);
        }
        return lost_.empty();
    }

  private:
    Operation& operation_;
    RestartState& restarts_;
    LeaderState& leaders_;
    CanaryState& canaries_;
    ClientWatch& clients_;
    SteadyTime quiet_from_;
    const Situation& now_;
    Step& step_;
    std::string lost_;
    const char* lost_code_ = kNoProgress;

    void wait(const char* code, const OperationNode& node, std::string message) {
        step_.waits.push_back({.code = code, .message = std::move(message), .node = node.name});
    }

    NodePhase look(OperationNode& node) {
        if (const auto& cluster = now_.view.agentless;
            cluster && cluster->failed_restarts.contains(node.command_id)) {
            lose(kNodeFailed, cluster->failed_restarts.at(node.command_id));
            node.turn = Turn::waiting;  // A resume tries it again.
            restarts_.nodes.erase(node.name);
            return NodePhase::waiting;
        }
        auto& watch = watch_of(restarts_.nodes, node.name, now_.now);
        const auto* const seen = find_node(now_.view, node.name);
        if (seen == nullptr || !is_fresh(now_.view, seen->heard)) {
            watch.held_since.reset();
            wait("NODE_SILENT", node, describe_silence(now_.view, {.name = node.name}));
            give_up(node, watch,
                    now_.view.agentless ? "it is not responding" : "its agent is not responding");
            return NodePhase::stopping;
        }
        notice(watch, *seen);
        if (seen->intent == "stopped" && seen->incarnation.empty()) {
            restarts_.nodes.erase(node.name);
            leave_out(operation_, node, now_.wall,
                      "it was stopped on purpose during the operation");
            return NodePhase::done;
        }
        if (seen->incarnation == node.incarnation) {
            return node.incarnation.empty() ? start_again(node, watch, *seen)
                                            : order_restart(node, watch, *seen);
        }
        if (seen->state != node_state::kServing || !seen->ready) {
            // One probe that failed does not undo what it did until now.
            if (watch.served && seen->state == node_state::kServing) {
                watch.moved = now_.now;
            }
            watch.served.reset();
            const auto words = state_in_words(*seen);
            wait("STARTING", node, fmt::format("{} is {}", node.name, words));
            give_up(node, watch, words);
            // Who named this node waits for it, and goes on by what it says.
            if ((seen->state == node_state::kHeld && operation_.work.kind != OperationKind::roll) ||
                is_in_crash_loop(*seen)) {
                lose(kNodeFailed, fmt::format("{} is {}", node.name, words));
            }
            return NodePhase::starting;
        }
        const auto& wanted = operation_.work.document.revision;
        if (!wanted.empty() && seen->config_revision != wanted) {
            return look_at_document(node, *seen);
        }
        if (!watch.served) {
            watch.served = seen->heard;
        }
        if (watch.served_first.empty()) {
            watch.served_first = seen->incarnation;
        }
        const bool knows_topics = seen->topics_known.value_or(true);  // Only brokers say.
        const auto* const loading = find_symptom(*seen, agent_api::kRemoteIndexLoading);
        const bool is_stuck = loading != nullptr && loading->severity != agent_api::kInformation;
        if (watch.served_first == seen->incarnation && knows_topics && !is_stuck) {
            watch.moved = now_.now;
        }
        // Who cancels does not wait for replicas for hours: each later plan looks at them.
        if (operation_.state == OperationState::cancelling &&
            now_.now - *watch.served >= kCancelledWaits) {
            return NodePhase::leading;
        }
        if (!knows_topics) {
            const auto words = fmt::format("{} has not loaded the topic metadata yet", node.name);
            wait("TOPICS_NOT_KNOWN", node, words);
            give_up(node, watch, words);
            return NodePhase::catching_up;
        }
        if (loading != nullptr && !(is_stuck && operation_.work.options.policy.allow_unavailable)) {
            const auto words = node.name + " has not loaded the index of tiered storage yet";
            wait(agent_api::kRemoteIndexLoading, node, words);
            give_up(node, watch, words);
            return NodePhase::catching_up;
        }
        const bool settled = node.role == Role::kafka ? is_in_sync(node, *seen, watch)
                                                      : is_followed(node, *watch.served);
        return settled ? NodePhase::leading : NodePhase::catching_up;
    }

    // The node was down before its turn. If the change does not help it, the fault may be another.
    NodePhase start_again(OperationNode& node, NodeInHand& watch, const NodeView& seen) {
        watch.served.reset();
        const auto failure =
            start_failing_node(restart_order(operation_, node), seen, watch, now_, step_);
        if (failure.empty()) {
            give_up(node, watch, state_in_words(seen));
            return NodePhase::starting;
        }
        const bool has_exited_again = watch.taken && seen.crashed > node.began;
        if (has_exited_again || !can_restart_the_rest(operation_, now_.view)) {
            lose(kNodeFailed, fmt::format("{} does not start with the new configuration: {}",
                                          node.name, failure));
            return NodePhase::starting;
        }
        restarts_.nodes.erase(node.name);
        leave_out(operation_, node, now_.wall, "it was down before, and stays down: " + failure);
        return NodePhase::done;
    }

    // It serves by the one of before.
    NodePhase look_at_document(OperationNode& node, const NodeView& seen) {
        // A node that missed the command to start may still report the refusal of an earlier
        // change.
        if (!seen.document_refused.empty() &&
            (!node.incarnation.empty() || restarts_.nodes[node.name].taken)) {
            lose(kDocumentRefused, fmt::format("{} failed to start with the new configuration: {}",
                                               node.name, seen.document_refused));
            return NodePhase::starting;
        }
        operation_.tell(now_.wall, fmt::format("{} was restarted outside this operation without "
                                               "the new configuration, and will be restarted again",
                                               node.name));
        node.turn = Turn::waiting;
        restarts_.nodes.erase(node.name);
        return NodePhase::waiting;
    }

    // A node that starts and fails again and again shows nothing new.
    void notice(NodeInHand& watch, const NodeView& seen) const {
        const bool is_new = watch.stages.insert(seen.state + " " + seen.code).second;
        if (is_new || seen.recovered > watch.recovered) {
            watch.recovered = std::max(watch.recovered, seen.recovered);
            watch.moved = now_.now;
        }
    }

    void give_up(const OperationNode& node, const NodeInHand& watch, const std::string& words) {
        if (now_.now - watch.moved < operation_.progress_deadline || !lost_.empty()) {
            return;
        }
        const auto& cluster = now_.view.agentless;
        if (cluster && cluster->running_restarts.contains(node.command_id)) {
            lose(kNoProgress, fmt::format("the restart command of {} (process {}) has not ended "
                                          "after {}; cancelling the operation ends it",
                                          node.name, cluster->running_restarts.at(node.command_id),
                                          format_duration(operation_.progress_deadline)));
        } else if (const auto* const seen = find_node(now_.view, node.name);
                   cluster && seen != nullptr && seen->state == node_state::kDraining) {
            lose(kNoProgress,
                 fmt::format(
                     "the restart command of {} has ended, but the node has not stopped within {}",
                     node.name, format_duration(operation_.progress_deadline)));
        } else {
            lose(kNoProgress,
                 fmt::format("{} did not come back and made no progress for {}: {}", node.name,
                             format_duration(operation_.progress_deadline), words));
        }
    }

    void lose(const char* code, std::string why) {
        lost_ = std::move(why);
        lost_code_ = code;
    }

    NodePhase order_restart(OperationNode& node, NodeInHand& watch, const NodeView& seen) {
        if (seen.state == node_state::kDraining) {  // by whichever order
            watch.taken = true;
            watch.refusal.clear();
        }
        if (!watch.refusal.empty()) {
            return take_back(node, watch);
        }
        // The controller moves the leaders of one broker after the other, and what it has not told
        // the others yet is lost when it stops itself: it is the last of its batch.
        const auto stopping = still_to_stop();
        if (stopping.front() != node.name) {
            watch.moved = now_.now;
            wait("STOPPING", node,
                 fmt::format("{} will stop after {} has stopped", node.name, stopping.front()));
            return NodePhase::stopping;
        }
        if (!watch.taken && (!watch.sent || now_.now - *watch.sent >= kOrderAgain)) {
            if (auto blocker = just_gone_silent(now_.view)) {
                step_.waits.push_back(*std::move(blocker));
                return NodePhase::stopping;
            }
            // Its first order may be lost, and what was safe then need not be now.
            watch.refusal = objection();
            if (!watch.refusal.empty()) {
                return take_back(node, watch);
            }
            const auto may = may_stop(now_.view, stopping, stop_policy(operation_));
            if (may.answer != Answer::yes) {
                watch.refusal = may.blockers.front().message;
                return take_back(node, watch);
            }
            if ((node.role == Role::kafka && hands_over_leaders(now_.view) &&
                 !hand_over_leaders(operation_, leaders_, now_, step_)) ||
                waits_for_canaries()) {
                watch.moved = now_.now;
                return NodePhase::stopping;
            }
            const auto clients = judge_restarted(operation_, clients_, now_, step_);
            watch.refusal = clients.failure;
            if (clients.outcome != ClientVerdict::Outcome::passed) {
                watch.moved = now_.now;
                return clients.failure.empty() ? NodePhase::stopping : take_back(node, watch);
            }
            note_errors_so_far(operation_, clients_, now_.view);
            watch.sent = now_.now;
            step_.orders.push_back(restart_order(operation_, node));
        }
        wait("STOPPING", node, fmt::format("{} is being stopped", node.name));
        give_up(node, watch, fmt::format("it is still {}", seen.state));
        return NodePhase::stopping;
    }

    bool waits_for_canaries() {
        if (!restarts_.awaits_canaries) {
            return false;
        }
        auto blocker = clients_object(operation_, canaries_, now_);
        if (!blocker) {
            blocker = pause_after_elections(canaries_, leaders_, now_);
        }
        restarts_.awaits_canaries = blocker.has_value();
        if (blocker) {
            step_.waits.push_back(*std::move(blocker));
        }
        return restarts_.awaits_canaries;
    }

    // Why a node whose turn has come, and that has not obeyed yet, goes on running all the same.
    std::string objection() const {
        if (!lost_.empty()) {
            return lost_;
        }
        if (operation_.state != OperationState::running) {
            return "the operation is " + to_lower(to_string(operation_.state));
        }
        for (const auto& node : operation_.nodes) {
            const auto* const seen = find_node(now_.view, node.name);
            if (node.turn != Turn::in_hand || seen == nullptr) {
                continue;
            }
            if (!is_fresh(now_.view, seen->heard)) {
                return describe_silence(now_.view, {.name = node.name});
            }
            if (std::ranges::find(kInTrouble, seen->state) != kInTrouble.end()) {
                return fmt::format("{} is {}", node.name, seen->state);
            }
        }
        return {};
    }

    // Its turn comes again, but not before the last order that was sent can have no effect any
    // more.
    NodePhase take_back(OperationNode& node, const NodeInHand& watch) {
        wait("REFUSED", node, fmt::format("{} was not restarted: {}", node.name, watch.refusal));
        const auto last = std::max(watch.sent.value_or(SteadyTime{}) + kOrderObeyed,
                                   quiet_from_);  // an earlier coordinator's
        if (now_.now <= last) {
            return NodePhase::stopping;
        }
        operation_.tell(now_.wall,
                        fmt::format("{} was not restarted: {}", node.name, watch.refusal));
        if (watch.would_not_start) {
            lose(kNodeRefused, fmt::format("{} was not restarted: {}", node.name, watch.refusal));
        } else if (watch.disobeys) {
            note_disobedience(node, watch);
        }
        node.turn = Turn::waiting;
        restarts_.nodes.erase(node.name);
        return NodePhase::waiting;
    }

    // Each turn is the same node's again: without an end to that none of the others had one.
    void note_disobedience(const OperationNode& node, const NodeInHand& watch) {
        auto& [since, last] =
            restarts_.disobeying.try_emplace(node.name, now_.now, now_.now).first->second;
        since = now_.now - last > kInARow ? now_.now : since;
        last = now_.now;
        if (now_.now - since >= operation_.progress_deadline) {
            lose(kNodeRefused, fmt::format("{} cannot be restarted: {}", node.name, watch.refusal));
            restarts_.disobeying.erase(node.name);
        }
    }

    // Nodes in hand whose JVM still runs; last the one that is the controller now.
    std::vector<std::string> still_to_stop() const {
        std::vector<std::string> names;
        for (const auto& node : operation_.nodes) {
            const auto* const seen = find_node(now_.view, node.name);
            if (node.turn == Turn::in_hand && seen != nullptr && !node.incarnation.empty() &&
                seen->incarnation == node.incarnation) {
                names.push_back(node.name);
            }
        }
        const auto controller = std::ranges::find_if(names, [&](const std::string& name) {
            const auto* const seen = find_node(now_.view, name);
            return seen->role == Role::kafka && seen->id == now_.view.kafka.controller;
        });
        if (controller != names.end()) {
            std::rotate(controller, controller + 1, names.end());
        }
        return names;
    }

    // By metadata that was asked for after the broker was seen serving.
    bool is_in_sync(const OperationNode& node, const NodeView& seen, NodeInHand& watch) {
        const auto& kafka = now_.view.kafka;
        if (!kafka.taken || *kafka.taken < *watch.served || !is_registered(kafka, seen.id)) {
            wait("NOT_SEEN_BY_KAFKA", node,
                 fmt::format("Kafka's metadata does not show {} yet", node.name));
            return false;
        }
        const auto behind =
            catching_up(kafka.partitions, seen.id, now_.now - *watch.served < kCanaryCatchesUp);
        if (behind.count == 0) {
            return votes_again(seen);
        }
        if (behind.count < watch.behind.value_or(behind.count + 1)) {
            watch.behind = behind.count;
            watch.moved = now_.now;
        }
        step_.waits.push_back(
            {.code = "CATCHING_UP",
             .message = fmt::format("{} is catching up on {}", node.name, words(behind)),
             .node = node.name,
             .partitions = behind});
        for (const auto& name : behind.names) {
            step_.catching_up.add(name);
        }
        step_.catching_up.count += behind.count - behind.names.size();
        return false;
    }

    // A broker that is a controller, too.
    bool votes_again(const NodeView& seen) {
        if (find_voter(now_.view, seen.id) == nullptr) {
            return true;
        }
        auto gaps = ensemble_gaps(now_.view);
        const bool is_whole = gaps.empty();
        std::ranges::move(gaps, std::back_inserter(step_.waits));
        return is_whole;
    }

    bool is_followed(const OperationNode& node, SteadyTime served) {
        auto gaps = ensemble_gaps(now_.view);
        const bool known = !needs_zookeeper(now_.view) ||
                           std::ranges::all_of(now_.view.zookeeper, [&](const auto& server) {
                               return server.heard && *server.heard >= served;
                           });
        if (gaps.empty() && !known) {
            wait("ZOOKEEPER_NOT_HEARD", node,
                 "not every ZooKeeper server has responded since the restart");
            return false;
        }
        std::ranges::move(gaps, std::back_inserter(step_.waits));
        return step_.waits.empty();
    }

    // This comes last, so that the operation halts with every node serving and leading.
    void confirm_version(OperationNode& node) {
        if (const auto confirmed = confirm_kafka_version(operation_, node, now_); !confirmed) {
            lose(kNodeFailed, confirmed.error().message);
            node.turn = Turn::waiting;
            node.ended.reset();
        }
    }

    void finish(OperationNode& node) {
        leaders_.elections = 0;
        leaders_.handover.idle_topics.clear();
        leaders_.away = 0;
        node.turn = Turn::done;
        node.ended = now_.wall;
        const auto took =
            node.began ? std::chrono::duration<double>(now_.wall - *node.began) : seconds{0};
        operation_.tell(now_.wall,
                        fmt::format("{} is back after {:.1f} s", node.name, took.count()));
        restarts_.nodes.erase(node.name);
    }
};

}  // namespace

bool follow_nodes_in_hand(Operation& operation, const RestartParts& parts, const Situation& now,
                          Step& step) {
    return Follower(operation, parts, now, step).follow();
}

}  // namespace ballast::coordinator
