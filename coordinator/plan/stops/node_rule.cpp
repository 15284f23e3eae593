#include "coordinator/plan/stops/node_rule.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <bit>

#include "coordinator/model/node_symptoms.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::string_view kMinIsrUnknown = "MIN_ISR_UNKNOWN";

struct HarmRow {
    std::string_view code;
    bool excusable;
    bool of_min_isr;
    std::string_view words;  // of: nodes, partitions
};

constexpr std::array<HarmRow, 6> kHarm{{
    {"UNDER_MIN_ISR", false, true,
     "without {}, {} would fall or stay below min.insync.replicas, and writes with acks=all would "
     "fail"},
    {"SPARE_NOT_KEPT", false, true,
     "without {}, {} would not tolerate the requested number of additional failures"},
    {"LAST_IN_SYNC_REPLICA", false, false, "{} has the last in-sync replica of {}"},
    {"RF_ONE", true, false, "{} has the only replica of {}"},
    {"RF_AT_MIN_ISR", true, true,
     "without {}, {} would reject writes with acks=all, because the replication factor is not "
     "higher than min.insync.replicas"},
    {kMinIsrUnknown, false, true,
     "it is not known whether {} can be stopped, because min.insync.replicas of {} is not known"},
}};

const HarmRow* find_row(std::string_view code) {
    for (const auto& row : kHarm) {
        if (row.code == code) {
            return &row;
        }
    }
    return nullptr;
}

std::string_view why_not_stopped(const NodeView& node) {
    if (node.state == node_state::kFrozen) {
        return "its JVM does not respond, so it cannot shut down gracefully";
    }
    return node.state == node_state::kDraining
               ? "its JVM is already shutting down"
               : "Ballast does not stop a JVM that is still starting, even if the start is slow";
}

}  // namespace

std::vector<Blocker> node_blockers(const ClusterView& view, const NodeView& node,
                                   bool has_new_configuration) {
    std::vector<Blocker> blockers;
    if (!is_fresh(view, node.heard)) {
        blockers.push_back({.code = "NODE_SILENT",
                            .message = describe_silence(view, node),
                            .node = node.name,
                            .unknown = true});
    } else if (node.on_hold) {
        blockers.push_back(
            {.code = "NODE_ON_HOLD",
             .message = fmt::format("{} is on hold: {}", node.name,
                                    node.reason.empty() ? "release it first" : node.reason),
             .node = node.name});
    } else if (!node.incarnation.empty() && node.state != node_state::kServing &&
               (node.state != node_state::kFrozen ||
                find_symptom(node, agent_api::kDiskHung) == nullptr)) {
        blockers.push_back(
            {.code = "NODE_NOT_SERVING",
             .message = fmt::format("{} is {}; {}", node.name, node.state, why_not_stopped(node)),
             .node = node.name});
    } else if (!node.next_start_held.empty() && node.state == node_state::kServing &&
               !has_new_configuration) {
        blockers.push_back(
            {.code = kCannotStartAgain,
             .message = fmt::format("{} is running, but its next start would be blocked: {}",
                                    node.name, node.next_start_held),
             .node = node.name});
    }
    return blockers;
}

std::vector<Blocker> broker_blockers(const ClusterView& view, bool by_role) {
    if (auto missing = missing_facts(view); !missing.empty()) {
        return missing;
    }
    std::vector<Blocker> blockers;
    for (const auto& ensemble : ensembles_of(view)) {
        const auto* const member =
            ensemble.members.empty() ? nullptr : find_node(view, ensemble.members.front());
        const bool is_enough = by_role && member != nullptr && member->role != Role::kafka &&
                               ensemble.leader && ensemble.serving >= ensemble.majority();
        if (!is_enough) {
            std::ranges::move(ensemble_blockers(ensemble), std::back_inserter(blockers));
        }
    }
    if (!view.kafka.controller) {
        blockers.push_back({.code = "CONTROLLER_UNKNOWN",
                            .message = "no active controller is known, so leadership may not move "
                                       "away from a broker that stops",
                            .unknown = true});
    }
    return blockers;
}

std::vector<Blocker> remote_index_blockers(const ClusterView& view, const NodeView& broker) {
    std::vector<Blocker> blockers;
    for (const auto& other : view.nodes) {
        // Once the symptom is a warning, Kafka has let the broker live long past its own limit.
        const auto* const loading = find_symptom(other, agent_api::kRemoteIndexLoading);
        if (loading != nullptr && loading->severity == agent_api::kInformation &&
            other.state == node_state::kServing && find_symptom(broker, loading->code) == nullptr) {
            blockers.push_back(
                {.code = loading->code,
                 .message = fmt::format("{} has not loaded the index of tiered storage yet, and "
                                        "Kafka ends a broker that cannot reach that index",
                                        other.name),
                 .node = other.name,
                 .unknown = true});
        }
    }
    return blockers;
}

std::string_view harm_to(const PartitionView& partition, const MinIsr& min_isr,
                         const BrokerSet& stopped, const BrokerSet& alive, int spare) {
    if (partition.is_canary) {
        return {};
    }
    ReplicaSet lost = 0;
    for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
        lost |= stopped[partition.replicas[i]] ? ReplicaSet{1} << i : 0;
    }
    const auto minimum = min_isr.most(partition, lost);
    if (!minimum) {
        return kMinIsrUnknown;
    }
    const auto counted = spare_of(partition, *minimum, alive);
    const int allowed = may_be_down(counted, spare);
    const int down = std::popcount(lost & counted.in_sync);
    if (allowed >= 0 ? down <= allowed : lost == 0) {
        return {};
    }
    if (settled_replicas(partition) == 1) {
        return "RF_ONE";
    }
    if ((lost & (counted.in_sync | counted.leaving)) != 0 && (counted.in_sync & ~lost) == 0) {
        return "LAST_IN_SYNC_REPLICA";
    }
    if (never_spares(partition, *minimum)) {
        return "RF_AT_MIN_ISR";
    }
    if (spare > 0 && harm_to(partition, min_isr, stopped, alive, 0).empty()) {
        return "SPARE_NOT_KEPT";
    }
    return "UNDER_MIN_ISR";
}

bool is_excusable(std::string_view code) {
    const auto* row = find_row(code);
    return row != nullptr && row->excusable;
}

void Harm::add(std::string_view code, const PartitionTable& table, std::size_t place) {
    auto& harmed = by_code_[std::string(code)];
    harmed.partitions.add(table.name(place));
    harmed.by_brokers |= table.topics()[table.at(place).topic].min_isr == kOfTheLeader;
}

bool Harm::is_unknown() const {
    return std::ranges::all_of(by_code_,
                               [](const auto& harmed) { return harmed.first == kMinIsrUnknown; });
}

std::vector<Blocker> Harm::blockers(std::string_view nodes, const MinIsr& min_isr) const {
    std::vector<Blocker> blockers;
    for (const auto& [code, harmed] : by_code_) {
        const auto& row = *find_row(code);
        blockers.push_back(
            {.code = code,
             .message = fmt::format(fmt::runtime(row.words), nodes, words(harmed.partitions)) +
                        (harmed.by_brokers && row.of_min_isr ? min_isr.differences() : ""),
             .node = {},
             .partitions = harmed.partitions,
             .unknown = code == kMinIsrUnknown});
    }
    return blockers;
}

}  // namespace ballast::coordinator
