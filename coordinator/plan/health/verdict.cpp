#include "coordinator/plan/health/verdict.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <bit>
#include <bitset>
#include <iterator>

#include "common/base/plural.hpp"
#include "coordinator/model/node_symptoms.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/client_errors.hpp"
#include "coordinator/plan/health/disk_findings.hpp"
#include "coordinator/plan/health/evenness.hpp"
#include "coordinator/plan/health/lost_majority.hpp"
#include "coordinator/plan/health/maintenance_advice.hpp"
#include "coordinator/plan/health/node_findings.hpp"
#include "coordinator/plan/health/stray_rules.hpp"
#include "coordinator/plan/health/trouble.hpp"
#include "coordinator/plan/stops/node_rule.hpp"
#include "coordinator/plan/stops/requested_stop.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"

namespace ballast::coordinator {
namespace {

struct TroubleRow {
    Trouble trouble;
    std::string_view code;
    Severity severity;
    bool blocks_restart;
    bool of_min_isr;
    std::string_view words;  // of the partitions
    std::string_view next_step;
};

// The worst first.
constexpr std::array<TroubleRow, kTroubleKinds> kTroubles{{
    {Trouble::offline, "OFFLINE_PARTITIONS", Severity::critical, true, false,
     "there is no leader for {}, so reads and writes fail",
     "start the brokers that host these partitions"},
    {Trouble::under_min_isr, "UNDER_MIN_ISR", Severity::critical, true, true,
     "the ISR of {} is below min.insync.replicas, so writes with acks=all fail",
     "start the brokers that are down and wait until their replicas are in sync"},
    {Trouble::min_isr_unknown, "MIN_ISR_UNKNOWN", Severity::unknown, true, true,
     "min.insync.replicas is not known for {}",
     "check `snapshot.failure` in the response of GET /v1/cluster"},
    {Trouble::at_min_isr, "AT_MIN_ISR", Severity::warning, true, true,
     "the ISR of {} is at min.insync.replicas, so losing one more replica blocks writes with "
     "acks=all",
     "start any broker that is down and wait until the missing replicas are in sync; until then, "
     "none of the brokers in the ISR can be stopped"},
    {Trouble::under_replicated, "UNDER_REPLICATED", Severity::warning, false, false,
     "some replicas of {} are not in sync",
     "start the brokers that are down, or wait for the replicas to catch up"},
    {Trouble::reassigning, "REASSIGNING", Severity::info, false, false,
     "a reassignment is in progress for {}", ""},
    {Trouble::rf_one, "RF_ONE", Severity::info, true, false,
     "the replication factor of {} is 1, so a restart of the broker makes the data unavailable",
     "raise the replication factor, or accept that with `ballast roll --allow-unavailable`"},
    {Trouble::rf_at_min_isr, "RF_AT_MIN_ISR", Severity::info, true, true,
     "the replication factor of {} is not higher than min.insync.replicas, so writes with acks=all "
     "fail whenever one of the brokers restarts",
     "raise the replication factor, or accept that with `ballast roll --allow-unavailable`"},
}};

constexpr const char* kLacksReplicas =
    "lower min.insync.replicas of topics that have fewer replicas than that; for the others, ";

// Kafka counts the in-sync replicas that a reassignment is removing, and Ballast does not.
bool kafka_accepts_writes(const PartitionView& partition, const Troubles& troubles,
                          const MinIsr& min_isr, const BrokerSet& alive) {
    if (has(troubles, Trouble::offline) || min_isr.exceeds_replicas(partition)) {
        return false;
    }
    const auto needed = min_isr.under(partition, static_cast<std::size_t>(partition.leader));
    if (!needed) {
        return false;
    }
    const auto spare = spare_of(partition, *needed, alive);
    return spare.slack() + std::popcount(spare.leaving) >= 0;
}

// `failing` are those of `all` that reject writes now.
std::string under_min_isr_message(const TroubleRow& row, const NamedPartitions& all,
                                  const NamedPartitions& failing) {
    if (failing.count == 0) {
        return fmt::format(
            "writes with acks=all to {} still succeed, but the ISR is below min.insync.replicas "
            "without the replicas that are being removed",
            words(all));
    }
    const auto others = all.count - failing.count;
    return fmt::format(fmt::runtime(row.words), words(failing)) +
           (others == 0 ? ""
                        : fmt::format("; writes to {} more still succeed, but only because of "
                                      "replicas that are being removed",
                                      others));
}

// It may not serve, but nobody can start it.
bool has_running_jvm(const ClusterView& view, const NodeView* node) {
    return node != nullptr && is_fresh(view, node->heard) && !node->incarnation.empty();
}

// Registered brokers, and those that are starting, frozen or stopping.
BrokerSet running_brokers(const ClusterView& view, BrokerSet registered) {
    for (std::size_t i = 0; i < registered.size(); ++i) {
        registered[i] =
            registered[i] ||
            has_running_jvm(view, find_broker(view, view.kafka.partitions.brokers()[i]));
    }
    return registered;
}

// The brokers whose replicas the partitions of one finding lack.
struct MissingBrokers {
    bool is_any_down = false;
    std::optional<std::size_t> running;

    void add(const PartitionView& partition, const BrokerSet& alive) {
        for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
            const auto broker = partition.replicas[i];
            is_any_down = is_any_down || !alive[broker];
            if (!running && (partition.leader < 0 || ((partition.isr >> i) & 1U) == 0)) {
                running = broker;
            }
        }
    }

    std::string next_step(const ClusterView& view, const TroubleRow& row) const {
        if (is_any_down || !running || row.severity == Severity::info ||
            row.severity == Severity::unknown) {
            return std::string(row.next_step);
        }
        const auto id = view.kafka.partitions.brokers()[*running];
        return "the brokers of these partitions are running; if this persists, look for disk or "
               "replication errors " +
               (view.agentless ? fmt::format("in the log of broker {}", id)
                               : fmt::format("with `ballast logs kafka-{} --level WARN`", id));
    }
};

void add_partitions(const ClusterView& view, std::vector<Finding>& findings) {
    const auto alive = registered_brokers(view.kafka);
    const auto running = running_brokers(view, alive);
    const auto& table = view.kafka.partitions;
    const MinIsr min_isr(view.kafka);
    std::array<NamedPartitions, kTroubles.size()> found;
    std::bitset<kTroubles.size()> by_brokers;  // some get their min.insync.replicas from leaders
    std::bitset<kTroubles.size()>
        with_leaving;  // some have an in-sync replica that is being removed
    std::array<MissingBrokers, kTroubles.size()> missing;
    NamedPartitions failing;
    bool lacks_replicas = false;
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        const auto troubles = troubles_of(partition, min_isr, alive);
        for (std::size_t i = 0; i < troubles.size(); ++i) {
            if (troubles.test(i)) {
                found.at(i).add(table.name(place));
                missing.at(i).add(partition, running);
            }
        }
        if (has(troubles, Trouble::under_min_isr) &&
            !kafka_accepts_writes(partition, troubles, min_isr, alive)) {
            failing.add(table.name(place));
            lacks_replicas = lacks_replicas || min_isr.exceeds_replicas(partition);
        }
        if (table.topics()[partition.topic].min_isr == kOfTheLeader) {
            by_brokers |= troubles;
        }
        if ((partition.isr & partition.removing) != 0) {
            with_leaving |= troubles;
        }
    }
    for (const auto& row : kTroubles) {
        const auto kind = static_cast<std::size_t>(row.trouble);
        auto& partitions = found.at(kind);
        if (partitions.count > 0) {
            const bool differs = by_brokers.test(kind) && row.of_min_isr;
            const bool counts_isr =
                row.trouble == Trouble::at_min_isr || row.trouble == Trouble::under_min_isr;
            const auto* const note = counts_isr && with_leaving.test(kind)
                                         ? "; replicas that a reassignment is removing are not "
                                           "counted, although Kafka still lists them in the ISR"
                                         : "";
            const auto message = row.trouble == Trouble::under_min_isr
                                     ? under_min_isr_message(row, partitions, failing)
                                     : fmt::format(fmt::runtime(row.words), words(partitions));
            findings.push_back(
                {.code = std::string(row.code),
                 .severity = row.severity,
                 .message = message + (differs ? min_isr.differences() : "") + note,
                 .next_step =
                     (lacks_replicas && row.trouble == Trouble::under_min_isr ? kLacksReplicas
                                                                              : "") +
                     missing.at(kind).next_step(view, row),
                 .blocks_restart = row.blocks_restart,
                 .nodes = {},
                 .partitions = std::move(partitions)});
        }
    }
}

// A node that restarts as planned has only what would not pass.
void add_node(const ClusterView& view, const NodeView& node, bool is_planned,
              std::vector<Finding>& findings) {
    const auto add = [&](std::string_view code, Severity severity, bool blocks, std::string message,
                         std::string next_step) {
        findings.push_back({.code = std::string(code),
                            .severity = severity,
                            .message = std::move(message),
                            .next_step = std::move(next_step),
                            .blocks_restart = blocks,
                            .nodes = {node.name},
                            .partitions = {}});
    };
    if (!is_fresh(view, node.heard)) {
        add("NODE_SILENT", Severity::warning, true, describe_silence(view, node),
            view.agentless ? "check that this host can reach the address that the node advertises"
                           : "check that its host is up and reachable, and run `ballast status` to "
                             "check whether the agent is running");
        return;
    }
    if (node.on_hold) {
        add("NODE_ON_HOLD", Severity::info, true, fmt::format("{} is on hold", node.name),
            fmt::format("ballast node release {}", node.name));
    }
    if (!node.next_start_held.empty() && node.state == node_state::kServing) {
        add(kCannotStartAgain, Severity::warning, true,
            fmt::format("{} is running, but its next start would be blocked: {}", node.name,
                        node.next_start_held),
            fmt::format("fix this before the node restarts; run `ballast node show {}` for details",
                        node.name));
    }
    const bool is_stuck = node.state == node_state::kHeld || node.state == node_state::kBackoff ||
                          node.state == node_state::kFrozen;
    if (is_planned && !is_stuck) {
        return;
    }
    if (!node.ready) {
        const bool held = node.state == node_state::kHeld;
        add(held ? "NODE_HELD" : "NODE_NOT_READY", Severity::warning, true,
            fmt::format("{} is {}{}{}{}", node.name, node.state, node.reason.empty() ? "" : ": ",
                        node.reason, crash_before_start(node)),
            node.next_step.empty() ? fmt::format("ballast node show {}", node.name)
                                   : node.next_step);
    }
    if (node.state == node_state::kServing && node.offline_log_dirs > 0 &&
        find_symptom(node, "LOG_DIR_OFFLINE") == nullptr) {
        add("LOG_DIR_OFFLINE", Severity::warning, false,
            fmt::format("{} has taken {} of its log directories offline, and does not serve the "
                        "replicas there",
                        node.name, node.offline_log_dirs),
            view.agentless
                ? "repair the disk that the broker's log names, then restart the broker"
                : fmt::format(
                      "repair the disk that `ballast node show {}` names, then restart the node",
                      node.name));
    }
    const bool registered = is_registered(view.kafka, node.id);
    if (node.role == Role::kafka && has_fresh_metadata(view) && node.ready && !registered) {
        add("BROKER_NOT_REGISTERED", Severity::warning, true, describe_disagreement(view, node),
            view.agentless
                ? "if this persists, check the broker's log"
                : fmt::format("if this persists, check its session with {} in `ballast logs {}`",
                              has_controllers(view) ? "the controllers" : "ZooKeeper", node.name));
    }
    if (node.role == Role::kafka && has_fresh_metadata(view) &&
        node.state != node_state::kServing && registered) {
        add("EVIDENCE_DISAGREES", Severity::warning, true, describe_disagreement(view, node),
            view.agentless
                ? "this clears when the broker has stopped, or its restart command has ended"
                : fmt::format("this clears when its session with {} expires",
                              has_controllers(view) ? "the controllers" : "ZooKeeper"));
    }
}

void add_lost_votes(const ClusterView& view, std::vector<Finding>& findings) {
    for (const auto& node : view.nodes) {
        const auto* const voter =
            node.role == Role::zookeeper ? nullptr : find_voter(view, node.id);
        const bool only_observes =
            voter == nullptr && should_vote(view, node) && has_fresh_quorum(view);
        if (only_observes || (voter != nullptr && voter->has_left)) {
            findings.push_back(
                {.code = "CONTROLLER_WITHOUT_VOTE",
                 .severity = Severity::warning,
                 .message =
                     node.name + (only_observes
                                      ? " is an observer, not a voter, in the controller quorum"
                                      : " has a different metadata directory than the one "
                                        "registered for its voter in the controller quorum"),
                 .next_step = view.agentless ? "replace the voter with kafka-metadata-quorum"
                                             : "ballast node replace " + node.name,
                 .blocks_restart = !only_observes,
                 .nodes = {node.name},
                 .partitions = {}});
        }
    }
}

void add_snapshot(const ClusterView& view, std::vector<Finding>& findings) {
    for (auto& missing : missing_facts(view)) {
        findings.push_back(
            {.code = missing.code,
             .severity = Severity::unknown,
             .message = missing.message,
             .next_step = "partition information may be missing or outdated until this clears",
             .blocks_restart = true,
             .nodes = {},
             .partitions = {}});
    }
    if (has_fresh_metadata(view) && !view.kafka.controller) {
        findings.push_back(
            {.code = "CONTROLLER_UNKNOWN",
             .severity = Severity::warning,
             .message = view.kafka.quorum.failure.empty()
                            ? "Kafka has no active controller"
                            : "the active controller is unknown: " + view.kafka.quorum.failure,
             .next_step = view.agentless ? "if this persists, check the logs of the controllers"
                                         : "this clears when a controller is elected; if it "
                                           "persists, run `ballast logs --grep controller`",
             .blocks_restart = true,
             .nodes = {},
             .partitions = {}});
    }
}

std::string describe_members(const Ensemble& ensemble) {
    if (ensemble.doubts.empty()) {
        return fmt::format("{} of {} {}s are serving", ensemble.serving, ensemble.wanted,
                           ensemble.words->member);
    }
    return fmt::format("{} of {} {}s {} down, and the state of {} is unknown", ensemble.down.size(),
                       ensemble.wanted, ensemble.words->member,
                       ensemble.down.size() == 1 ? "is" : "are", ensemble.doubts.size());
}

void add_ensemble(const ClusterView& view, const Ensemble& ensemble,
                  std::vector<Finding>& findings) {
    const auto add = [&](std::string_view code, Severity severity, std::string message,
                         std::string next_step) {
        findings.push_back({.code = std::string(code),
                            .severity = severity,
                            .message = std::move(message),
                            .next_step = std::move(next_step),
                            .blocks_restart = true,
                            .nodes = ensemble.down,
                            .partitions = {}});
    };
    const auto& member = ensemble.words->member;
    const int possible = ensemble.serving + static_cast<int>(ensemble.doubts.size());
    auto stopped = ensemble.down;
    std::erase_if(stopped,
                  [&](const auto& name) { return has_running_jvm(view, find_node(view, name)); });
    const auto look_at_running =
        !stopped.empty() || ensemble.down.empty() ? ""
        : view.agentless
            ? fmt::format("check in the log of {} why it does not take part", ensemble.down.front())
            : fmt::format(
                  "run `ballast node show {}` to see why its running JVM does not take part",
                  ensemble.down.front());
    if (possible < ensemble.majority()) {
        add(ensemble.code("NO_MAJORITY"), Severity::critical,
            fmt::format("{}, but a quorum needs {}", describe_members(ensemble),
                        ensemble.majority()),
            !look_at_running.empty()
                ? look_at_running
                : fmt::format("start the {}s that are down; never start them with empty volumes",
                              ensemble.words == &words_of(Role::zookeeper) ? "server" : "node"));
        return;
    }
    if (!ensemble.down.empty()) {
        add(ensemble.code("NO_SPARE"), Severity::warning, describe_members(ensemble),
            stopped.empty() ? look_at_running + "; no other node can be stopped meanwhile"
                            : fmt::format("start {}; until then, no other node can be stopped",
                                          fmt::join(stopped, ", ")));
    }
    for (const auto& doubt : ensemble.doubts) {
        const auto* const node = find_node(view, doubt.node);
        // Else told of the node: silent, or not ready.
        if (node != nullptr && is_fresh(view, node->heard) && node->state == node_state::kServing) {
            add(doubt.code, Severity::warning, doubt.message,
                view.agentless ? "check the log of " + doubt.node
                               : "run `ballast node show " + doubt.node +
                                     "` to see what the server itself reports");
        }
    }
    if (!ensemble.doubts.empty()) {
        return;
    }
    if (ensemble.down.empty() && ensemble.wanted - 1 < ensemble.majority()) {
        add(ensemble.code("FEW_SERVERS"), Severity::info,
            fmt::format(
                "the quorum has only {}, so it is unavailable during each restart of a member",
                counted(ensemble.wanted, member)),
            "run three members, or accept the downtime with "
            "`ballast roll --allow-unavailable`");
    }
    if (!ensemble.leader) {
        add(ensemble.code("LEADER_UNKNOWN"), Severity::warning,
            fmt::format("no {} reports being the leader, or more than one does", member),
            "this clears when a leader is elected");
    } else if (!ensemble.standalone && ensemble.synced_followers != ensemble.serving - 1) {
        add(ensemble.code("FOLLOWERS_NOT_SYNCED"), Severity::warning,
            fmt::format("{} of {} followers are in sync", ensemble.synced_followers.value_or(0),
                        ensemble.serving - 1),
            "wait until all followers are in sync");
    }
}

Verdict verdict_of(const std::vector<Finding>& findings) {
    const auto has = [&](Severity severity) {
        return std::ranges::any_of(
            findings, [&](const Finding& finding) { return finding.severity == severity; });
    };
    return has(Severity::critical)  ? Verdict::unsafe
           : has(Severity::unknown) ? Verdict::unknown
           : has(Severity::warning) ? Verdict::degraded
                                    : Verdict::ok;
}

}  // namespace

std::string_view to_string(Verdict verdict) {
    switch (verdict) {
        case Verdict::ok:
            return "OK";
        case Verdict::degraded:
            return "DEGRADED";
        case Verdict::unsafe:
            return "UNSAFE";
        case Verdict::unknown:
            return "UNKNOWN";
    }
    return "UNKNOWN";
}

Health judge(const ClusterView& view, const PlannedRestarts& planned) {
    auto found = find_lost_majority(view);
    add_snapshot(view, found);
    for (const auto& ensemble : ensembles_of(view)) {
        add_ensemble(view, ensemble, found);
    }
    add_disconnected_voters(view, found);
    add_lost_votes(view, found);
    add_partitions(view, found);
    std::ranges::move(find_unevenness(view), std::back_inserter(found));
    std::ranges::move(find_disk_troubles(view), std::back_inserter(found));
    std::ranges::move(stray_findings(view), std::back_inserter(found));
    for (const auto& node : view.nodes) {
        add_node(view, node, planned.contains(node), found);
    }
    std::ranges::move(find_node_symptoms(view), std::back_inserter(found));
    std::ranges::move(coordinator_findings(view), std::back_inserter(found));
    for (const auto& node : view.nodes) {
        if (is_fresh(view, node.heard) && !node.unserved_certificate.empty()) {
            found.push_back(
                {.code = "CERTIFICATE_NOT_SERVED",
                 .severity = Severity::warning,
                 .message = node.name + ": " + node.unserved_certificate,
                 .next_step = fmt::format("run `ballast node show {}` for the remedy", node.name),
                 .nodes = {node.name}});
        }
    }
    std::ranges::transform(view.notices, std::back_inserter(found), finding_of_notice);
    // A notice is refreshed less often than the view.
    std::erase_if(found, [&](const Finding& finding) { return is_outdated_notice(view, finding); });
    advise_on_maintenance(view, found);
    std::ranges::move(find_client_errors(view), std::back_inserter(found));
    excuse_planned(planned, found);
    add_consents_to_advice(view, found, planned.ends_jvms ? planned.operation : "");
    Health health{
        .findings = tell_planned(view, planned),
        .restart_blockers = view.nodes.empty() ? missing_facts(view) : restart_blockers(view)};
    for (const auto severity :
         {Severity::critical, Severity::warning, Severity::unknown, Severity::info}) {
        std::ranges::copy_if(found, std::back_inserter(health.findings),
                             [&](const Finding& finding) {
                                 return finding.severity == severity && !finding.application;
                             });
    }
    std::ranges::copy_if(found, std::back_inserter(health.findings),
                         [](const Finding& finding) { return finding.application.has_value(); });
    health.verdict = verdict_of(health.findings);
    for (auto& finding : health.findings) {
        finding.blocks_restart = finding.blocks_restart && health.restart_blocked();
    }
    return health;
}

}  // namespace ballast::coordinator
