#include "coordinator/operations/settings/new_settings.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/units.hpp"
#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/operations/restarts/repair_starts.hpp"
#include "coordinator/operations/settings/settings_batches.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"

namespace ballast::coordinator {
namespace {

using Outcome = ClientVerdict::Outcome;

// The agent probes a serving broker every 5 s, and gives it 2 s.
constexpr std::chrono::milliseconds kTrialTime{8000};
constexpr std::chrono::milliseconds kWatchAfterTrial{1500};
constexpr std::chrono::seconds kBrokerIsSlow{10};
constexpr std::chrono::minutes kUndoAwaitsBroker{2};
constexpr std::chrono::minutes kUndoEnds{5};

// One step of a trial, of the change for all brokers, or of taking either back. The nodes stay in
// progress throughout, so no pause or other operation can come between an override and its removal.
class Rollout {
  public:
    Rollout(Operation& operation, const SettingsParts& parts, const Situation& now, Step& step)
        : operation_(operation),
          rollout_(operation.work.document.rollout),
          parts_(parts),
          now_(now),
          step_(step) {}

    void advance() {
        auto members = in_progress();
        if (members.empty()) {
            return;
        }
        if (rollout_.is_undoing) {
            undo(members);
        } else if (const auto crash = find_crash(members); !crash.empty()) {
            begin_undo(kNodeFailed, crash);
        } else if (!rollout_.has_spread && !rollout_.overrides.empty()) {
            watch_trial(members.front());
        } else {
            spread(members);
        }
    }

  private:
    struct Member {
        OperationNode* node;
        const NodeView* seen;
        NodeInHand* watch;
        SettingsState::Broker* broker;
    };
    using Members = std::vector<Member>;

    Operation& operation_;
    SettingsRollout& rollout_;
    SettingsParts parts_;
    const Situation& now_;
    Step& step_;

    // The trial's broker comes last, because its override hides the steps of a thread pool.
    Members in_progress() {
        Members members;
        for (auto& node : operation_.nodes) {
            if (node.turn != Turn::in_hand) {
                continue;
            }
            const auto* const seen = find_node(now_.view, node.name);
            if (seen == nullptr) {
                leave_out(operation_, node, now_.wall, "it is no longer part of the cluster");
                continue;
            }
            auto& broker = parts_.settings.brokers[node.name];
            if (std::exchange(broker.incarnation, seen->incarnation) != seen->incarnation) {
                broker.has_settings = false;
            }
            if (!broker.has_settings) {
                broker.confirmed.reset();
            }
            members.push_back({&node, seen, &watch_of(parts_.nodes, node.name, now_.now), &broker});
            broker.should_serve = (broker.should_serve || serves(members.back())) &&
                                  !seen->on_hold && seen->intent != "stopped" &&
                                  seen->state != node_state::kDraining;
        }
        std::ranges::sort(members, {}, [&](const Member& one) {
            return std::pair(one.node->name == rollout_.trial_node, one.node);
        });
        return members;
    }

    bool serves(const Member& member) const {
        return is_fresh(now_.view, member.seen->heard) &&
               member.seen->state == node_state::kServing;
    }
    SteadyTime::duration waited(const Member& member) const {
        return now_.now - member.watch->moved;
    }

    // Whether a report shows it serving so long after it confirmed the settings.
    bool has_lasted(const Member& member, std::chrono::milliseconds time) const {
        const auto since = member.broker->confirmed.value_or(now_.now);
        member.broker->confirmed = since;
        return member.seen->heard >= since + time;
    }

    void wait_for(const Member& member, std::string_view what) {
        step_.waits.push_back({.code = "SETTINGS_NOT_TAKEN",
                               .message = fmt::format("{} {}", member.node->name, what),
                               .node = member.node->name});
    }

    void order_for_all(const Member& member, const BrokerSettings& settings) {
        auto own = override_changes();
        std::erase_if(own, [&](const auto& one) {
            return one.broker != std::to_string(member.seen->id) || one.value;
        });
        step_.orders.push_back(SetSettingsOrder{.node = member.node->name,
                                                .broker = member.seen->id,
                                                .settings = settings,
                                                .withdrawn = std::move(own)});
    }

    // Each override is removed. While the change is taken back, those that it replaced return.
    agent_api::DynamicSettings override_changes() const {
        return rollout_.is_undoing ? undone_overrides(rollout_) : rollout_.overrides;
    }

    agent_api::DynamicSettings with_overrides(const BrokerSettings& settings) const {
        auto changes = cluster_wide(settings);
        std::ranges::move(override_changes(), std::back_inserter(changes));
        return changes;
    }

    // Returns true once the quorum has the settings and none of the overrides.
    bool store(const BrokerSettings& settings) {
        auto& stored = parts_.settings.store;
        if (stored.is_done) {
            return true;
        }
        if (auto next = order_to_store(with_overrides(settings), stored, now_)) {
            step_.orders.push_back(*std::move(next));
        }
        step_.waits.push_back({.code = "SETTINGS_NOT_TAKEN",
                               .message = "changing the dynamic settings in the metadata quorum" +
                                          (stored.problem.empty() ? "" : ": " + stored.problem)});
        return false;
    }

    // One broker takes the thread pools through their steps, and then the others confirm.
    void send_to_serving(const Members& members, const BrokerSettings& settings) {
        const bool has_one = std::ranges::any_of(
            members, [](const Member& one) { return one.broker->has_settings; });
        for (const auto& member : members) {
            if (serves(member) && !member.broker->has_settings) {
                order_for_all(member, settings);
                wait_for(member, "is applying the settings");
                if (!has_one && waited(member) < kBrokerIsSlow) {
                    return;
                }
            }
        }
    }

    std::string find_crash(const Members& members) const {
        for (const auto& [node, seen, watch, broker] : members) {
            if (!rollout_.is_repair && !node->incarnation.empty() &&
                seen->incarnation != node->incarnation && seen->crashed) {
                return fmt::format("{} exited after it got the new settings ({})", node->name,
                                   seen->crash);
            }
        }
        return {};
    }

    void begin_phase() {
        parts_.nodes.clear();
        parts_.settings = {};
    }

    BrokerSettings restored() const {
        return rollout_.has_spread ? rollout_.previous : BrokerSettings();
    }

    void begin_undo(const std::string& code, const std::string& failure) {
        if (rollout_.is_repair || with_overrides(restored()).empty()) {
            give_up(operation_, now_.wall, code, failure);
            return;
        }
        rollout_.is_undoing = true;
        rollout_.failure_code = code;
        rollout_.failure = failure;
        operation_.tell(now_.wall,
                        (failure.empty() ? "" : failure + "; ") + "taking the settings back");
        begin_phase();
    }

    // Returns true if the broker has rejected the settings, or has taken too long.
    bool fails(const Member& member) {
        const auto& name = member.node->name;
        if (const auto& refusal = member.broker->refusal; !refusal.empty()) {
            begin_undo(kNodeRefused, fmt::format("{} rejected the settings: {}", name, refusal));
        } else if (waited(member) >= operation_.progress_deadline) {
            begin_undo(
                kNoProgress,
                fmt::format(
                    "{0} does not serve with the new settings after {1} (see `ballast logs {0}`)",
                    name, format_duration(operation_.progress_deadline)));
        } else {
            return false;
        }
        return true;
    }

    // After a failure, the operation has halted or is taking the settings back.
    Outcome judge(const Members& members) {
        std::vector<std::string> changed;
        // Settings for the whole cluster reach all brokers together.
        const bool has_begun = std::ranges::any_of(
            members, [](const Member& one) { return one.broker->has_settings; });
        for (const auto& member : members) {
            if (member.node->role == Role::kafka && has_begun) {
                changed.push_back(member.node->name);
            }
        }
        const auto [outcome, failure] = judge_trial(operation_, parts_.clients, now_, changed);
        for (const auto& member : members) {
            if (outcome == Outcome::suspected && member.broker->has_settings) {
                member.watch->moved = now_.now;  // The watch has a limit of its own.
            }
        }
        if (outcome == Outcome::failed && acts(operation_.state)) {
            begin_undo(kClientErrors,
                       failure + " (`ballast apply --allow-client-errors` accepts that)");
        }
        return outcome;
    }

    void watch_trial(const Member& member) {
        if (operation_.state != OperationState::running) {
            begin_undo("", "");
            return;
        }
        if (!serves(member) || !member.seen->ready) {
            member.broker->has_settings = false;
        }
        const auto clients = judge({member});
        if (clients == Outcome::failed) {
            return;
        }
        if (member.broker->has_settings && has_lasted(member, kTrialTime) &&
            clients == Outcome::passed) {
            operation_.tell(now_.wall, fmt::format("{} has served with the new settings for {}",
                                                   member.node->name, format_duration(kTrialTime)));
            begin_spread(rollout_);
            note_errors_so_far(operation_, parts_.clients, now_.view);
            begin_client_watch(operation_, parts_.clients);
            begin_phase();
            take_in_hand(row_of(operation_.work.kind).turns, all_waiting(operation_), operation_,
                         parts_.nodes, now_);
            spread(in_progress());
        } else if (!fails(member)) {
            // The repeated request also shows that the broker still answers.
            step_.orders.push_back(TrySettingsOrder{
                .node = member.node->name, .broker = member.seen->id, .settings = rollout_.tried});
            wait_for(member, "is trying the new settings");
        }
    }

    // Returns why the operation does not wait for a node that is not serving, or an empty text.
    std::string tend_absent(const Member& member, bool is_stored) {
        const auto& [node, seen, watch, broker] = member;
        if (broker->should_serve && !rollout_.is_repair) {
            broker->has_settings = false;
            wait_for(member, "has stopped serving");
            return {};
        }
        if (!awaits_start(now_.view, *seen)) {
            watch->held_since.reset();
        } else if (rollout_.is_repair || !watch->taken) {
            auto start = restart_order(operation_, *node);
            if (rollout_.is_repair && node->role == Role::kafka) {
                start.dynamic = with_overrides(operation_.work.document.settings);
            }
            return rollout_.is_repair || is_stored
                       ? start_failing_node(std::move(start), *seen, *watch, now_, step_)
                       : "";
        }
        if (rollout_.is_repair && is_failing(now_.view, *seen) &&
            waited(member) < operation_.progress_deadline) {
            wait_for(member, "is " + state_in_words(*seen));
            return {};
        }
        return "it is not serving and will apply the settings when it is";
    }

    void finish(const Members& members, Turn turn) {
        for (const auto& member : members) {
            member.node->turn = turn;
            member.node->ended = turn == Turn::done ? std::optional(now_.wall) : std::nullopt;
        }
        begin_phase();
    }

    // Whether the brokers themselves have removed all overrides.
    bool have_withdrawn(const Members& members) const {
        return std::ranges::all_of(override_changes(), [&](const auto& one) {
            return !one.value && std::ranges::any_of(members, [&](const Member& member) {
                return member.broker->has_settings && one.broker == std::to_string(member.seen->id);
            });
        });
    }

    void spread(Members members) {
        const auto& settings = operation_.work.document.settings;
        if (settings.empty() && rollout_.overrides.empty()) {
            finish(members, Turn::done);
            return;
        }
        const auto watch =
            rollout_.trial_node.empty() && (rollout_.is_repair || !rollout_.previous.empty())
                ? kTrialTime
                : kWatchAfterTrial;
        const auto has_lasting_settings = [&](const Member& one) {
            return serves(one) && one.broker->has_settings && has_lasted(one, watch);
        };
        const auto lasting = std::ranges::count_if(members, has_lasting_settings);
        auto brokers = std::ranges::count_if(
            members, [](const Member& one) { return one.node->role == Role::kafka; });
        for (const auto& member : members) {
            const bool is_broker = member.node->role == Role::kafka;
            if (const auto absence = serves(member) ? "" : tend_absent(member, lasting > 0);
                !absence.empty()) {
                if (is_broker && --brokers == 0) {
                    begin_undo(kNodeFailed,
                               fmt::format("no broker serves with the new settings; {} is {}",
                                           member.node->name, state_in_words(*member.seen)));
                    return;
                }
                leave_out(operation_, *member.node, now_.wall, absence);
            } else if (!is_broker && serves(member)) {
                member.node->turn = Turn::done;
            } else if (!member.broker->has_settings && fails(member)) {
                return;
            }
        }
        std::erase_if(members, [](const Member& one) { return one.node->turn != Turn::in_hand; });
        const auto clients = members.empty() ? Outcome::passed : judge(members);
        if (clients == Outcome::failed) {
            return;
        }
        send_to_serving(members, settings);
        if (lasting == std::ssize(members) && clients != Outcome::passed) {
            wait_for(members.front(), "is watched for client errors");
        } else if (lasting < std::ssize(members)) {
            // The override that is replaced may be what keeps its broker from answering.
            if ((rollout_.is_repair || !rollout_.replaced.empty()) && is_stuck(members)) {
                store(settings);
            }
        } else if (have_withdrawn(members) || store({})) {
            rollout_.overrides.clear();
            finish(members, Turn::done);
        } else {
            fails(members.front());
        }
    }

    // Whether no broker can be expected to make the change.
    bool is_stuck(const Members& members) const {
        return std::ranges::none_of(members, [&](const Member& one) { return serves(one); }) ||
               std::ranges::any_of(members, [&](const Member& one) {
                   return !one.broker->has_settings && waited(one) >= kBrokerIsSlow;
               });
    }

    // If clients fail without the settings too, the failure is forgotten and the trial repeated.
    bool is_experimenting() {
        const auto outcome = judge_take_back(operation_, parts_.clients, now_);
        if (outcome == Outcome::watching) {
            step_.waits = {{.code = "WATCHING_CLIENTS",
                            .message = "checking whether clients fail without the settings too"}};
        } else if (outcome == Outcome::passed) {
            operation_.tell(now_.wall,
                            "the settings may not be the cause, so they are tried again");
            rollout_.failure = rollout_.failure_code = "";
            rollout_.has_spread = false;
        }
        return outcome == Outcome::watching;
    }

    void undo(const Members& members) {
        const auto settings = restored();
        bool awaits_broker = false;
        for (const auto& member : members) {
            const auto& [node, seen, watch, broker] = member;
            bool may_return =
                node->role == Role::kafka && (serves(member) || is_failing(now_.view, *seen));
            if (may_return && awaits_start(now_.view, *seen)) {
                auto start = restart_order(operation_, *node);
                start.command_id += "-undo";
                start.document.clear();
                start.dynamic = with_overrides(settings);
                may_return =
                    start_failing_node(std::move(start), *seen, *watch, now_, step_).empty();
            } else if (may_return && !serves(member)) {
                wait_for(member, "is " + state_in_words(*seen));
            }
            awaits_broker = awaits_broker || (may_return && !broker->has_settings &&
                                              waited(member) < kUndoAwaitsBroker);
        }
        send_to_serving(members, settings);
        const bool is_back = std::ranges::all_of(
            members, [](const Member& one) { return one.broker->has_settings; });
        const bool is_undone = (is_back && have_withdrawn(members)) ||
                               ((is_back || is_stuck(members)) && store(settings));
        if (is_undone ? awaits_broker : waited(members.front()) < kUndoEnds) {
            return;
        }
        step_.orders.clear();
        if (is_undone && rollout_.failure_code == kClientErrors && is_experimenting()) {
            return;
        }
        rollout_.is_undoing = false;
        const auto outcome = outcome_of_undo(operation_, is_undone) +
                             (is_undone ? note_on_failing_node(operation_, now_.view) : "");
        finish(members, Turn::waiting);
        if (is_undone) {
            rollout_.overrides.clear();
        }
        if (!is_undone || !rollout_.failure.empty()) {
            give_up(operation_, now_.wall,
                    rollout_.failure.empty() ? kNoProgress : rollout_.failure_code,
                    (rollout_.failure.empty() ? "" : rollout_.failure + "; ") + outcome);
        }
    }
};

}  // namespace

bool follow_new_settings(Operation& operation, const SettingsParts& parts, const Situation& now,
                         Step& step) {
    Rollout(operation, parts, now, step).advance();
    return acts(operation.state) &&
           std::ranges::find(operation.nodes, Turn::in_hand, &OperationNode::turn) ==
               operation.nodes.end();
}

}  // namespace ballast::coordinator
