#include "coordinator/plan/health/node_findings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "common/kafka/canary_topic_name.hpp"
#include "common/kafka/state_topics.hpp"
#include "coordinator/model/node_symptoms.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/slow_brokers.hpp"
#include "coordinator/plan/stops/settled.hpp"

namespace ballast::coordinator {
namespace {

using agent_api::Symptom;

// These conditions affect clients or data, or soon will. All others are information.
constexpr std::array<std::pair<std::string_view, Severity>, 11> kHarmfulConditions{{
    {"CERTIFICATE_EXPIRED", Severity::critical},
    {"CERTIFICATE_EXPIRING", Severity::warning},
    {"CORRUPT_INDEX", Severity::warning},
    {"DIRECTORY_NOT_WRITABLE", Severity::warning},
    {"DISK_NEARLY_FULL", Severity::warning},
    {"LISTENER_CERTIFICATE_EXPIRED", Severity::critical},
    {"LISTENER_CERTIFICATE_EXPIRING", Severity::warning},
    {"METRICS_CERTIFICATE_EXPIRING", Severity::warning},
    {"TLS_HANDSHAKE_FAILS", Severity::warning},
    {"TOO_MANY_MEMORY_MAPS", Severity::warning},
    {"VAULT_TOKEN_EXPIRING", Severity::warning},
}};

// Other findings report these.
constexpr std::array<std::string_view, 2> kReportedConditions{"CERTIFICATE_NOT_SERVED",
                                                              "LOG_DIR_OFFLINE"};

Severity severity_of_symptom(const Symptom& symptom) {
    return symptom.severity == agent_api::kCritical  ? Severity::critical
           : symptom.severity == agent_api::kWarning ? Severity::warning
                                                     : Severity::info;
}

std::optional<PartitionView> find_named_partition(const PartitionTable& table,
                                                  const std::string& name) {
    const auto topics = table.topics();
    const auto topic =
        std::ranges::find(topics, name.substr(0, name.rfind('-')), &TopicEntry::name);
    for (std::size_t i = 0; topic != topics.end() && i < topic->count; ++i) {
        if (table.name(topic->first + i) == name) {
            return table.at(topic->first + i);
        }
    }
    return std::nullopt;
}

using DamagedCopies = std::set<std::pair<std::string, std::int32_t>>;

// A copy is replaced by a restart, so what was seen before one is outdated.
bool is_damage_current(const ClusterView& view, const Symptom& symptom) {
    const auto* const holder = find_broker(view, *symptom.damaged_broker);
    return holder != nullptr &&
           (!symptom.last_seen || !holder->symptoms || !holder->symptoms->jvm_started ||
            *holder->symptoms->jvm_started <= *symptom.last_seen);
}

DamagedCopies find_damaged_copies(const ClusterView& view) {
    DamagedCopies copies;
    for (const auto& node : view.nodes) {
        for (const auto& symptom :
             node.symptoms ? std::span(node.symptoms->found) : std::span<const Symptom>()) {
            if (symptom.damaged_broker && is_damage_current(view, symptom)) {
                copies.emplace(symptom.partition, *symptom.damaged_broker);
            }
        }
    }
    return copies;
}

std::string way_out_with_loss(const Symptom& symptom, const std::string& holder) {
    const auto& name = symptom.partition;
    const auto dash = name.rfind('-');
    const auto topic = name.substr(0, dash);
    if (topic == kafka::kCanaryTopic) {
        return fmt::format(
            "run `ballast topic delete {} --allow-internal`; the agents create it again", topic);
    }
    if (kafka::is_state_topic(topic)) {
        return fmt::format(
            "the only way out loses {}: stop the brokers that have a copy, move its directory {} "
            "and the file cleaner-offset-checkpoint out of their log directories and keep both, "
            "and start them",
            topic == "__consumer_offsets"
                ? "the committed offsets of the groups in this partition, which then continue at "
                  "their auto.offset.reset"
            : topic == kafka::kRemoteLogMetadata
                ? "the records in tiered storage that this partition indexes"
                : "the state in this partition",
            name);
    }
    return fmt::format(
        "its records are lost. Copy the readable records to another topic "
        "first. Then `ballast topic truncate {} --partition {}` deletes all records of the "
        "partition, or with --before-offset those up to the end of that batch; a compacted topic "
        "has to be deleted and created again. Finally, restart {} to end this finding",
        topic, name.substr(dash + 1), holder);
}

// A follower that cannot fetch the damaged batch does not have it.
bool is_stuck_at(const ClusterView& view, std::int32_t id, const Symptom& damage) {
    const auto* const follower = find_broker(view, id);
    return follower != nullptr && is_fresh(view, follower->heard) && follower->symptoms &&
           std::ranges::any_of(follower->symptoms->found, [&](const Symptom& own) {
               return own.partition == damage.partition &&
                      own.damaged_broker == damage.damaged_broker && own.last_seen &&
                      view.wall - *own.last_seen < std::chrono::minutes{1};
           });
}

// Returns false if the damaged copy is no longer a replica.
bool advise_on_damage(const ClusterView& view, const Symptom& symptom, const DamagedCopies& damaged,
                      Finding& finding) {
    const auto& table = view.kafka.partitions;
    const auto partition = find_named_partition(table, symptom.partition);
    if (!partition) {
        return !has_fresh_metadata(view);
    }
    bool is_replica = false;
    bool has_sound_copy = false;
    std::string undecided;  // It is not in sync, but may have the batch.
    for (std::size_t i = 0; i < partition->replicas.size(); ++i) {
        const auto id = table.brokers()[partition->replicas[i]];
        is_replica = is_replica || id == symptom.damaged_broker;
        if (damaged.contains({symptom.partition, id})) {
            continue;
        }
        if (is_registered(view.kafka, id) && (partition->isr >> i & 1U) != 0) {
            has_sound_copy = true;
        } else if (!is_stuck_at(view, id, symptom)) {
            undecided = fmt::format("kafka-{}", id);
        }
    }
    const auto holder = fmt::format("kafka-{}", *symptom.damaged_broker);
    finding.nodes = {holder};
    if (has_sound_copy || !has_fresh_metadata(view)) {
        finding.next_step +=
            ", which verifies another copy and replicates it. A plain restart ends this finding "
            "too, but repairs nothing";
    } else if (!undecided.empty()) {
        finding.message += "; no other copy is in sync now";
        finding.next_step = fmt::format(
            "bring {} back in sync, because it may have a sound copy. Delete nothing until then",
            undecided);
    } else {
        finding.message += "; no other replica has a sound copy";
        finding.next_step = fmt::format(
            "check the copies with `ballast node replace-replica {} {} --dry-run`. If none "
            "has the batch, {}",
            holder, symptom.partition, way_out_with_loss(symptom, holder));
    }
    return is_replica;
}

std::optional<std::int32_t> leader_id(const PartitionTable& table, const PartitionView& partition) {
    return partition.leader < 0
               ? std::nullopt
               : std::optional(
                     table.brokers()[partition
                                         .replicas[static_cast<std::size_t>(partition.leader)]]);
}

// It is true in doubt.
bool leads_partition(const ClusterView& view, const NodeView& node, const std::string& name) {
    const auto& table = view.kafka.partitions;
    const auto partition = find_named_partition(table, name);
    return !partition || leader_id(table, *partition).value_or(node.id) == node.id;
}

// Fetches from a leader that is down or sick fail anyway, and that has a finding of its own.
NamedPartitions cut_off_from(const ClusterView& view, const NodeView& follower, std::int32_t id) {
    const auto* const leader = find_broker(view, id);
    const auto& table = view.kafka.partitions;
    const auto broker = table.find_broker(follower.id);
    NamedPartitions behind;
    if (leader == nullptr || !broker || !leader->ready || waits_for_disk(*leader) ||
        view.now - leader->serves_from.value_or(SteadyTime{}) < std::chrono::minutes{1}) {
        return behind;
    }
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        const auto own = std::ranges::find(partition.replicas, *broker);
        if (own != partition.replicas.end() && leader_id(table, partition) == id &&
            (partition.isr >> (own - partition.replicas.begin()) & 1U) == 0) {
            behind.add(table.name(place));
        }
    }
    return behind;
}

std::optional<Finding> finding_of_symptom(const ClusterView& view, const NodeView& node,
                                          const Symptom& symptom, const DamagedCopies& damaged) {
    Finding finding{
        .code = symptom.code,
        .severity = severity_of_symptom(symptom),
        .message =
            (symptom.code == agent_api::kReplicaDamaged ? "" : node.name + ": ") + symptom.reason,
        .next_step = symptom.next_step,
        .nodes = {node.name}};
    if (!symptom.partition.empty()) {
        finding.partitions.add(symptom.partition);
    }
    // Kafka can go on counting a partition that has moved away or was deleted.
    if (symptom.code == agent_api::kReplicationFailed &&
        catching_up(view.kafka.partitions, node.id).count == 0) {
        return std::nullopt;
    }
    if (symptom.unreachable_broker) {
        finding.partitions = cut_off_from(view, node, *symptom.unreachable_broker);
        return finding.partitions.count > 0 ? std::optional(finding) : std::nullopt;
    }
    // Another broker is the coordinator now, and only the damage remains.
    if (symptom.last_seen && symptom.code != agent_api::kReplicaDamaged &&
        !leads_partition(view, node, symptom.partition)) {
        if (!symptom.damaged_broker) {
            return std::nullopt;
        }
        finding.code = agent_api::kReplicaDamaged;
        finding.severity = Severity::warning;
    }
    if (symptom.damaged_broker &&
        (!is_damage_current(view, symptom) || !advise_on_damage(view, symptom, damaged, finding)) &&
        finding.code == agent_api::kReplicaDamaged) {
        return std::nullopt;
    }
    return finding;
}

void add_conditions(const NodeView& node, std::vector<Finding>& findings) {
    for (const auto& condition : node.conditions) {
        if (find_symptom(node, condition.code) != nullptr ||
            std::ranges::count(kReportedConditions, condition.code) > 0 ||
            (!node.ready && node.code == condition.code)) {
            continue;
        }
        const auto* const harmful = std::ranges::find(
            kHarmfulConditions, condition.code, &std::pair<std::string_view, Severity>::first);
        findings.push_back(
            {.code = condition.code,
             .severity = harmful == kHarmfulConditions.end() ? Severity::info : harmful->second,
             .message = node.name + ": " + condition.reason,
             .next_step = condition.next_step,
             .nodes = {node.name}});
    }
}

}  // namespace

Finding finding_of_notice(const Notice& notice) {
    Finding finding{.code = notice.code,
                    .severity = notice.is_critical ? Severity::critical
                                : notice.degrades  ? Severity::warning
                                                   : Severity::info,
                    .message = notice.message,
                    .next_step = notice.next_step,
                    .nodes = notice.nodes,
                    .application = notice.application};
    for (const auto& partition : notice.partitions) {
        finding.partitions.add(partition);
    }
    return finding;
}

std::string crash_before_start(const NodeView& node) {
    const bool starts =
        node.state == node_state::kStarting || node.state == node_state::kRecovering;
    return starts && node.crashed ? fmt::format("; it exited unexpectedly at {} ({})",
                                                to_rfc3339(*node.crashed), node.crash)
                                  : "";
}

bool is_outdated_notice(const ClusterView& view, const Finding& finding) {
    const auto* const broker = finding.code == "DEAD_BROKER_REPLICAS" && !finding.nodes.empty()
                                   ? find_node(view, finding.nodes.front())
                                   : nullptr;
    // Other findings describe a broker that runs or starts, and it needs no new host.
    return broker != nullptr &&
           (is_registered(view.kafka, broker->id) ||
            !describe_fenced_leader(view, *broker).empty() ||
            (is_fresh(view, broker->heard) && !crash_before_start(*broker).empty()));
}

std::vector<Finding> find_node_symptoms(const ClusterView& view) {
    const auto damaged = find_damaged_copies(view);
    std::vector<Finding> findings;
    for (const auto& node : view.nodes) {
        if (!is_fresh(view, node.heard)) {
            continue;
        }
        add_conditions(node, findings);
        std::ranges::move(find_fenced_leader(view, node), std::back_inserter(findings));
        if (!node.symptoms) {
            continue;
        }
        std::ranges::move(find_slow_disks(view, node), std::back_inserter(findings));
        for (const auto& symptom : node.symptoms->found) {
            // These two have findings of their own, which know more.
            auto finding =
                symptom.code == agent_api::kDiskHung || symptom.code == agent_api::kTransactionLate
                    ? std::nullopt
                    : finding_of_symptom(view, node, symptom, damaged);
            // Every follower reports the damage of its leader.
            const auto is_same_copy = [&](const Finding& other) {
                return other.code == agent_api::kReplicaDamaged && other.code == finding->code &&
                       other.nodes == finding->nodes &&
                       other.partitions.names == finding->partitions.names;
            };
            if (finding && std::ranges::none_of(findings, is_same_copy)) {
                findings.push_back(*std::move(finding));
            }
        }
    }
    return findings;
}

}  // namespace ballast::coordinator
