#include "coordinator/operations/clients/client_check.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/agent_api/symptoms.hpp"
#include "common/base/first_few.hpp"
#include "common/base/text.hpp"
#include "common/document/document.hpp"
#include "coordinator/operations/clients/client_evidence.hpp"
#include "coordinator/operations/clients/client_readings.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/client_errors.hpp"

namespace ballast::coordinator {
namespace {

using Outcome = ClientVerdict::Outcome;

// The first broker is watched longest. It stays under watch while the others get the change.
constexpr std::chrono::milliseconds kFirstWatch{8000};
constexpr std::chrono::milliseconds kLaterWatch{1500};
constexpr std::chrono::seconds kReadingPeriod{1};
constexpr std::chrono::seconds kLongestWatch{20};
constexpr ProofTimes kTrialProof{.error = std::chrono::seconds{1},
                                 .silence = std::chrono::seconds{3}};
constexpr ProofTimes kRollProof{.error = std::chrono::seconds{5},
                                .silence = std::chrono::seconds{60}};
constexpr std::size_t kShownFailures = 5;

// A broker that was down when its turn came has the change too.
std::vector<std::string> restarted_brokers(const Operation& operation, const ClusterView& view) {
    std::vector<std::string> names;
    for (const auto& node : operation.nodes) {
        const auto* const seen =
            node.role == Role::kafka && node.began && node.turn != Turn::waiting
                ? find_node(view, node.name)
                : nullptr;
        if (operation.work.kind == OperationKind::apply && seen != nullptr &&
            !seen->incarnation.empty() && seen->incarnation != node.incarnation &&
            seen->config_revision == operation.work.document.revision) {
            names.push_back(node.name);
        }
    }
    return names;
}

std::vector<std::string> changed_settings(const Work& work) {
    constexpr std::string_view kConfig = "kafka.config.";
    std::vector<std::string> names;
    if (work.kind != OperationKind::apply) {
        for (const auto& setting : work.document.settings) {
            names.push_back(setting.name);
        }
        return work.kind == OperationKind::settings ? names : std::vector<std::string>();
    }
    const auto before = document::read_accepted(work.document.before, "");
    const auto after = document::read_accepted(work.document.text, "");
    for (const auto& change :
         before&& after ? document::changes(*before, *after) : std::vector<document::Change>()) {
        if (!change.key.starts_with(kConfig)) {
            return {};
        }
        names.push_back(change.key.substr(kConfig.size()));
    }
    return names;
}

// Such settings affect only new connections.
bool concerns_logins(const ClientWatch& watch) {
    constexpr std::array kWords{"connection", "sasl", "ssl"};
    return watch.settings && std::ranges::any_of(*watch.settings, [&](const std::string& name) {
               return std::ranges::any_of(kWords, [&](auto word) { return name.contains(word); });
           });
}

void tell_what_is_unproven(Operation& operation, const ClientWatch& watch,
                           const ClientEvidence& evidence, WallTime at) {
    if (!evidence.remarks.empty()) {
        operation.tell(at, "warning: these errors are new, but do not count against the change: " +
                               first_few(evidence.remarks, kShownFailures));
    }
    std::set<std::string> unwritten;
    bool is_known = false;
    for (const auto& [name, broker] : watch.brokers) {
        is_known = is_known || (broker.changed && broker.last && broker.last->clients->traffic);
        for (const auto& [topic, awaited] : broker.awaited) {
            const bool is_tested = std::ranges::any_of(watch.brokers, [&](const auto& other) {
                return other.second.changed && other.second.usual &&
                       other.second.usual->contains(topic) && !other.second.awaited.contains(topic);
            });
            if (!is_tested) {
                unwritten.insert(topic);
            }
        }
    }
    if (!is_known) {
        return;
    }
    if (!watch.has_traffic) {
        operation.tell(at,
                       "no application wrote to a changed broker or committed there, so the "
                       "change is not tested");
    } else if (!unwritten.empty()) {
        operation.tell(at, fmt::format("the change is not tested for {}, whose writes have not "
                                       "come back so far",
                                       first_few(unwritten, kShownFailures)));
    }
    if (watch.has_traffic && watch.had_commits && !watch.has_commit) {
        operation.tell(at,
                       "no commit has succeeded on a changed broker so far, so the change is not "
                       "tested for commits");
    }
    if (concerns_logins(watch) && !watch.has_login) {
        operation.tell(at,
                       "no client logged in to a changed broker, so the change is not tested for "
                       "new connections");
    }
}

struct WatchRule {
    std::chrono::milliseconds length;
    ProofTimes proof;
    bool is_last;
};

ClientVerdict judge_clients(Operation& operation, ClientWatch& watch, const Situation& now,
                            const WatchRule& rule) {
    auto& check = operation.clients;
    check.accepted.merge(std::exchange(check.blamed, {}));
    const auto since = *(watch.since = watch.since.value_or(now.now));
    auto evidence = weigh_clients(check, watch, now.view, now.now, rule.proof);
    if (watch.failure.empty() && !evidence.failures.empty()) {
        evidence.failures.resize(std::min(evidence.failures.size(), kShownFailures));
        watch.failure = "with the new configuration, " + join(evidence.failures, " and ");
        watch.blamed = std::move(evidence.blamed);
    }
    if (!watch.failure.empty()) {
        return {.outcome = Outcome::failed, .failure = watch.failure};
    }
    const auto watched = now.now - since;
    if ((evidence.is_pending && watched < kLongestWatch + rule.proof.silence) ||
        (evidence.is_undecided && watched < kLongestWatch)) {
        return {.outcome = Outcome::suspected};
    }
    if (check.has_passed) {
        return {.outcome = Outcome::passed};
    }
    const auto unread = std::ranges::find_if(now.view.nodes, [&](const NodeView& node) {
        const auto seen = watch.brokers.find(node.name);
        return seen != watch.brokers.end() && seen->second.changed &&
               node.state == node_state::kServing &&
               seen->second.read < since + rule.length - kReadingPeriod;
    });
    if (watched < rule.length || (unread != now.view.nodes.end() && watched < kLongestWatch)) {
        return {};
    }
    if (unread != now.view.nodes.end()) {
        operation.tell(now.wall, fmt::format("warning: the errors that {} returns to clients could "
                                             "not be read, so they are not checked",
                                             unread->name));
    }
    if (rule.is_last) {
        tell_what_is_unproven(operation, watch, evidence, now.wall);
    }
    check.has_passed = true;
    return {.outcome = Outcome::passed};
}

void halt_for_clients(Operation& operation, const ClientWatch& watch, WallTime at,
                      std::string_view way_back) {
    apply(operation, OperationEvent::lost, at,
          fmt::format("{0}. To accept these errors, run `ballast operations "
                      "resume {1}`. {2}",
                      watch.failure, operation.id, way_back));
    operation.code = kClientErrors;
    operation.clients.blamed = watch.blamed;
    // Whoever accepts the errors also accepts that these writes are missing.
    for (const auto& [topic, writes] : watch.written) {
        const auto is_awaited = [&](const auto& broker) {
            return broker.second.awaited.contains(topic);
        };
        const auto is_named = [&](const std::string& key) { return key.ends_with(" " + topic); };
        if (std::ranges::any_of(watch.brokers, is_awaited) ||
            std::ranges::any_of(watch.blamed, is_named)) {
            operation.clients.blamed.insert(silence_key(topic));
        }
    }
}

// Whether what that key names has gone on in two readings since the settings were taken back.
bool goes_on(const ClientWatch& watch, const std::string& key) {
    return std::ranges::any_of(watch.brokers, [&](const auto& entry) {
        const auto& broker = entry.second;
        const auto rise = broker.rises.find(key);
        return rise != broker.rises.end() && rise->second.readings >= 2;
    });
}

bool is_still_silent(const ClientWatch& watch, const std::string& key) {
    return std::ranges::any_of(watch.brokers, [&](const auto& entry) {
        return std::ranges::any_of(entry.second.awaited, [&](const auto& awaited) {
            return silence_key(awaited.first) == key;
        });
    });
}

}  // namespace

// An operation that 0.5.0 has started can have a consent to all client errors.
bool is_judged(const Operation& operation, const ClusterView& view) {
    const auto& work = operation.work;
    const auto& rollout = work.document.rollout;
    const bool changes_settings =
        !work.document.settings.empty() || !rollout.replaced.empty() || !rollout.overrides.empty();
    return (work.kind == OperationKind::apply ||
            (row_of(work.kind).turns.procedure == Procedure::settings && changes_settings)) &&
           !work.options.allow_client_errors && !rollout.is_repair &&
           std::ranges::any_of(view.nodes, [](const NodeView& node) {
               return node.role == Role::kafka && node.symptoms;
           });
}

void observe_clients(const Operation& operation, ClientWatch& watch, const Situation& now) {
    if (!is_judged(operation, now.view)) {
        return;
    }
    if (watch.operation != operation.id) {
        watch = {.operation = operation.id};
    }
    if (!watch.settings) {
        watch.settings = changed_settings(operation.work);
    }
    const auto restarted = restarted_brokers(operation, now.view);
    if (operation.work.kind == OperationKind::apply) {
        // With each further step of the configuration, all brokers are unchanged again.
        for (auto& [name, broker] : watch.brokers) {
            const auto node = std::ranges::find(operation.nodes, name, &OperationNode::name);
            if (broker.changed && (node == operation.nodes.end() || node->turn == Turn::waiting)) {
                broker.changed.reset();
                broker.awaited.clear();
            }
        }
    }
    take_client_readings(watch, now.view, now.now, restarted);
}

bool awaits_usual_traffic(const Operation& operation, const ClientWatch& watch,
                          const Situation& now, Step& step) {
    constexpr std::chrono::seconds kFirstReading{2};
    const auto lacks_traffic = [&](const NodeView& node) {
        const auto* const clients = client_errors_of(now.view, node);
        return node.role == Role::kafka && node.state == node_state::kServing &&
               (clients == nullptr || !clients->traffic);
    };
    if (!is_judged(operation, now.view) ||
        now.now - watch.began.value_or(now.now) >= kFirstReading ||
        std::ranges::none_of(now.view.nodes, lacks_traffic)) {
        return false;
    }
    step.waits = {{.code = "WATCHING_CLIENTS", .message = "noting which topics are written"}};
    return true;
}

void note_errors_so_far(Operation& operation, ClientWatch& watch, const ClusterView& view) {
    if (is_judged(operation, view)) {
        note_earlier_errors(operation.clients.earlier, watch, view);
    }
    for (auto& [name, broker] : watch.brokers) {
        if (!broker.changed) {
            broker.rises.clear();
        }
    }
}

void begin_client_watch(Operation& operation, ClientWatch& watch) {
    operation.clients.has_passed = false;
    watch.since.reset();
}

ClientVerdict judge_trial(Operation& operation, ClientWatch& watch, const Situation& now,
                          std::span<const std::string> changed) {
    const auto& rollout = operation.work.document.rollout;
    // A cancel after a halt does not accept the errors, which count against the next attempt too.
    if (!is_judged(operation, now.view) ||
        (operation.state != OperationState::running && !operation.clients.blamed.empty())) {
        return {.outcome = Outcome::passed};
    }
    if (changed.empty()) {
        watch.since.reset();
        return {};
    }
    for (const auto& name : changed) {
        note_changed(watch.brokers[name], now.now);
    }
    const bool has_been_tried = rollout.has_spread && !rollout.trial_node.empty();
    auto verdict = judge_clients(operation, watch, now,
                                 {.length = has_been_tried ? kLaterWatch : kFirstWatch,
                                  .proof = rollout.is_protective ? kRollProof : kTrialProof,
                                  .is_last = rollout.has_spread});
    if (verdict.outcome == Outcome::failed) {
        operation.clients.blamed = watch.blamed;
    }
    if (verdict.outcome == Outcome::failed && rollout.is_protective) {
        halt_for_clients(
            operation, watch, now.wall,
            fmt::format("The change is not taken back, because it tightens security or protects "
                        "records; `ballast operations cancel {}` {}",
                        operation.id,
                        rollout.has_spread ? "ends the operation, and `ballast apply` then brings "
                                             "the previous settings back"
                                           : "removes it from that broker"));
    }
    return verdict;
}

Outcome judge_take_back(Operation& operation, ClientWatch& watch, const Situation& now) {
    // The first readings still have requests from before.
    constexpr std::chrono::seconds kTakeBackShows{2};
    constexpr std::chrono::seconds kExperiment{12};
    auto& check = operation.clients;
    if (check.is_repeated || check.blamed.empty() || operation.state != OperationState::running) {
        return Outcome::failed;
    }
    const auto passed = now.now - *(watch.taken_back = watch.taken_back.value_or(now.now));
    if (passed <= kTakeBackShows) {
        for (auto& [name, broker] : watch.brokers) {
            broker.rises.clear();
        }
        return Outcome::watching;
    }
    const bool is_over = passed >= kExperiment;
    if (!std::ranges::all_of(check.blamed, [&](const std::string& key) {
            // Writes may also come back because a redeployment has ended, so only a second trial
            // tells.
            return key.starts_with(silence_key("")) ? is_over || !is_still_silent(watch, key)
                                                    : goes_on(watch, key);
        })) {
        return is_over ? Outcome::failed : Outcome::watching;
    }
    // The errors are among the earlier ones at the next trial, so other topics still count.
    for (const auto& key : std::exchange(check.blamed, {})) {
        check.suspects.erase(key);
        if (is_still_silent(watch, key)) {
            check.accepted.insert(key);
        }
    }
    check.is_repeated = true;
    watch = watch.rested();
    for (auto& [name, broker] : watch.brokers) {
        broker.changed.reset();
        broker.awaited.clear();
    }
    return Outcome::passed;
}

ClientVerdict judge_restarted(Operation& operation, ClientWatch& watch, const Situation& now,
                              Step& step) {
    if (operation.work.kind != OperationKind::apply || !is_judged(operation, now.view)) {
        return {.outcome = Outcome::passed};
    }
    // A pause or a cancel ends the watch, but must not turn a suspicion into a success.
    if (operation.state != OperationState::running) {
        const auto evidence =
            weigh_clients(operation.clients, watch, now.view, now.now, kRollProof);
        return {.outcome = evidence.is_pending || !evidence.failures.empty() ? Outcome::suspected
                                                                             : Outcome::passed};
    }
    const auto is_done = [&](const std::string& name) {
        const auto node = std::ranges::find(operation.nodes, name, &OperationNode::name);
        return node->turn == Turn::done && !node->incarnation.empty();
    };
    const auto restarted = restarted_brokers(operation, now.view);
    const auto done = std::ranges::count_if(restarted, is_done);
    if (done == 0) {
        return {.outcome = Outcome::passed};
    }
    const bool is_last = std::ranges::all_of(
        operation.nodes, [](const OperationNode& node) { return node.turn == Turn::done; });
    auto verdict = judge_clients(
        operation, watch, now,
        {.length = done == 1 ? kFirstWatch : kLaterWatch, .proof = kRollProof, .is_last = is_last});
    if (verdict.outcome == Outcome::watching || verdict.outcome == Outcome::suspected) {
        step.waits.push_back({.code = "WATCHING_CLIENTS",
                              .message = fmt::format(
                                  "checking that the clients of {} work with the new configuration",
                                  first_few(restarted, kShownFailures))});
        verdict.outcome = done == 1 ? Outcome::suspected : verdict.outcome;
    }
    return verdict;
}

void halt_rolling_change(Operation& operation, const ClientWatch& watch, WallTime at) {
    halt_for_clients(
        operation, watch, at,
        fmt::format(fmt::runtime(operation.parent.empty()
                                     ? "To go back, run `ballast operations cancel {0}` and then "
                                       "`ballast operations rollback {0}`, which needs "
                                       "--allow-less-security if this change tightened security"
                                     : "To stop here, run `ballast operations cancel {0}`"),
                    operation.id));
}

ErrorKeys find_suspect_errors(const std::deque<Operation>& operations, const ClusterView& view,
                              WallTime now) {
    constexpr std::chrono::seconds kUndoShows{15};
    ErrorKeys suspects;
    for (const auto& operation : operations) {
        const auto& document = operation.work.document;
        const auto has_change = [&](const NodeView& node) {
            return operation.work.kind == OperationKind::apply &&
                   node.config_revision == document.revision;
        };
        const auto ended = operation.ended.value_or(now);
        if (now - ended > agent_api::kErrorMemory && std::ranges::none_of(view.nodes, has_change)) {
            continue;
        }
        auto blamed = operation.clients.blamed;
        // An error that has gone on without the change has another cause.
        for (const auto& node : view.nodes) {
            for (const auto& error : errors_of(view, node)) {
                if (!has_change(node) && now - error.quiet > ended + kUndoShows) {
                    blamed.erase(error_key(error));
                }
            }
        }
        suspects.merge(blamed);
    }
    return suspects;
}

}  // namespace ballast::coordinator
