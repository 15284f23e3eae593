#include "coordinator/plan/health/slow_brokers.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "coordinator/model/node_symptoms.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/trouble.hpp"
#include "coordinator/plan/stops/may_stop.hpp"

namespace ballast::coordinator {
namespace {

constexpr auto kSlowSyncMs = static_cast<double>(kSlowSync.count());
constexpr double kSlowRequestMs = 100;
constexpr double kTimesSlower = 10;
constexpr std::size_t kLeastComparedBrokers = 2;
constexpr const char* kCheckTheDisk =
    "check the disk (dmesg, iostat -x, the status of the storage system)";

const agent_api::DiskTiming* slowest_disk(const NodeView& node) {
    if (!node.symptoms || node.symptoms->disks.empty()) {
        return nullptr;
    }
    const auto& disk =
        *std::ranges::max_element(node.symptoms->disks, {}, &agent_api::DiskTiming::shortest);
    return disk.shortest ? &disk : nullptr;
}

std::optional<double> sync_ms(const NodeView& node) {
    const auto* const disk = slowest_disk(node);
    return disk == nullptr ? std::nullopt
                           : std::optional(static_cast<double>(disk->shortest->count()));
}

std::optional<double> request_ms(const NodeView& node) {
    return node.symptoms ? node.symptoms->produce_ms : std::nullopt;
}

std::vector<double> of_other_brokers(const ClusterView& view, const NodeView& node,
                                     std::optional<double> (*measure)(const NodeView&)) {
    std::vector<double> values;
    for (const auto* const other : nodes_of(view, Role::kafka)) {
        if (const auto value = measure(*other);
            other != &node && value && is_fresh(view, other->heard)) {
            values.push_back(*value);
        }
    }
    std::ranges::sort(values);
    return values;
}

bool takes_part_in_reassignment(const PartitionTable& table, std::int32_t id) {
    const auto broker = table.find_broker(id);
    for (std::size_t place = 0; broker && place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        const auto position = std::ranges::find(partition.replicas, *broker);
        const auto index = position - partition.replicas.begin();
        if (position != partition.replicas.end() && partition.adding != 0 &&
            (index == partition.leader || (partition.adding >> index & 1U) != 0)) {
            return true;
        }
    }
    return false;
}

// It reads or writes as fast as it can then, and so has the slowest disk. The kernel writes the
// last of that back for a while.
bool copies_replicas(const ClusterView& view, const NodeView& node) {
    constexpr std::chrono::seconds kWriteback{60};
    return node.role == Role::kafka &&
           ((node.caught_up && view.now - *node.caught_up < kWriteback) ||
            find_symptom(node, agent_api::kMovingBetweenDisks) != nullptr ||
            takes_part_in_reassignment(view.kafka.partitions, node.id));
}

// A sync also waits long on a busy file system. Only an idle device proves at once that it hangs.
bool holds_up_requests(const ClusterView& view, const NodeView& node) {
    constexpr std::chrono::minutes kLongestBusySync{1};
    constexpr std::chrono::minutes kLongestSyncWhileCopying{5};
    if (node.role != Role::kafka || node.state != node_state::kServing ||
        node.symptoms->disks.empty()) {
        return true;
    }
    const auto& disk =
        *std::ranges::max_element(node.symptoms->disks, {}, &agent_api::DiskTiming::waiting);
    return disk.is_idle || (copies_replicas(view, node) ? disk.waiting >= kLongestSyncWhileCopying
                                                        : !node.symptoms->completes_writes ||
                                                              disk.waiting >= kLongestBusySync);
}

// With several disks, the partitions on the others work until the broker is frozen.
bool blocks_all_partitions(const ClusterView& view, const NodeView& node) {
    return find_symptom(node, agent_api::kDiskHung) != nullptr && holds_up_requests(view, node) &&
           (node.state == node_state::kFrozen ||
            std::ranges::count(node.symptoms->found, agent_api::kDiskHung,
                               &agent_api::Symptom::code) >= std::ssize(node.symptoms->disks));
}

// Partitions that can never spare this broker are no obstacle once its disk blocks them anyway.
MayStop judge_removal(const ClusterView& view, const NodeView& node) {
    auto assumed = view;
    auto& self = *std::ranges::find(assumed.nodes, node.name, &NodeView::name);
    self.state = node_state::kServing;
    self.symptoms.reset();
    self.next_start_held.clear();
    for (auto& voter : assumed.kafka.quorum.voters) {
        voter.follows = voter.follows || voter.id == node.id;
    }
    auto verdict =
        may_stop(assumed, {&node.name, 1},
                 {.allow_unavailable = blocks_all_partitions(view, node), .by_role = true});
    std::ranges::copy_if(verdict.costs, std::back_inserter(verdict.blockers),
                         [](const Blocker& cost) { return cost.partitions.count == 0; });
    return verdict;
}

std::string cost_of_removal(const ClusterView& view, const NodeView& node) {
    NamedPartitions blocked;
    for (const auto& cost : judge_removal(view, node).costs) {
        for (const auto& name : cost.partitions.names) {
            blocked.add(name);
        }
        blocked.count += cost.partitions.count - cost.partitions.names.size();
    }
    return blocked.count == 0
               ? ""
               : fmt::format(
                     ". Writes to {} stay blocked until the broker is back, because they "
                     "have no replica to spare, and those with one replica cannot be read",
                     words(blocked));
}

// Stopping is what helps. After a drain, the broker is still in the ISRs and answers clients with
// outdated metadata.
std::string way_out_of_slowness(const ClusterView& view, const NodeView& node) {
    if (node.role != Role::kafka || node.incarnation.empty()) {
        return kCheckTheDisk;
    }
    const auto obstacle = obstacle_to_removal(view, node);
    if (!obstacle.empty()) {
        return fmt::format("{}. Do not stop the broker, because {}", kCheckTheDisk, obstacle);
    }
    if (node.intent == "stopped") {
        return fmt::format(
            "{}. The broker is stopping, and cannot finish before the disk responds. If clients "
            "still fail, run `ballast node stop {} --force-after 1s --no-wait`, which costs a log "
            "recovery at its next start",
            kCheckTheDisk, node.name);
    }
    return fmt::format(
        "run `ballast node stop {} --no-wait`, so that the other brokers take over; a drain is not "
        "enough. Then {}{}",
        node.name, kCheckTheDisk, cost_of_removal(view, node));
}

}  // namespace

std::string describe_slowness(const ClusterView& view, const NodeView& node) {
    if (const auto* const hung = find_symptom(node, agent_api::kDiskHung)) {
        return holds_up_requests(view, node) ? hung->reason : "";
    }
    const auto sync = sync_ms(node).value_or(0);
    const auto request = request_ms(node).value_or(0);
    if (sync < kSlowSyncMs || request < kSlowRequestMs) {
        return {};
    }
    const auto syncs = of_other_brokers(view, node, sync_ms);
    const auto requests = of_other_brokers(view, node, request_ms);
    if (syncs.size() < kLeastComparedBrokers || sync < kTimesSlower * syncs[syncs.size() / 2] ||
        (!requests.empty() && request < kTimesSlower * requests[requests.size() / 2]) ||
        copies_replicas(view, node)) {
        return {};
    }
    return fmt::format(
        "a synced write in {} takes {:.0f} ms (other brokers: {:.0f} ms), and a Produce request "
        "{:.0f} ms",
        slowest_disk(node)->path, sync, syncs[syncs.size() / 2], request);
}

// The broker's own count is read every 5 s, so it must outlast that. One that waits for its disk
// takes no writes.
std::string describe_fenced_leader(const ClusterView& view, const NodeView& node) {
    constexpr std::chrono::seconds kFencingShows{8};
    if (node.leaders == 0 || !node.fenced_since || !has_fresh_metadata(view) ||
        *view.kafka.taken - *node.fenced_since < kFencingShows || waits_for_disk(node) ||
        node.state == node_state::kFrozen) {
        return {};
    }
    return fmt::format("Kafka has fenced it, but it still takes writes as the leader of {}",
                       counted(node.leaders, "partition"));
}

std::vector<Finding> find_fenced_leader(const ClusterView& view, const NodeView& node) {
    const auto words = describe_fenced_leader(view, node);
    if (words.empty()) {
        return {};
    }
    return {{.code = kFencedLeader,
             .severity = Severity::critical,
             .message = fmt::format("{}: {}; records that it acknowledges with acks=0 or acks=1 "
                                    "are lost when it returns",
                                    node.name, words),
             .next_step = fmt::format(
                 "run `ballast node stop {0} --force-after 5s`, because it cannot shut down in "
                 "order without {1}. Repair its connection there, and then run `ballast node start "
                 "{0}`",
                 node.name, has_controllers(view) ? "the controllers" : "ZooKeeper"),
             .nodes = {node.name}}};
}

std::string obstacle_to_removal(const ClusterView& view, const NodeView& node) {
    for (const auto& other : view.nodes) {
        if (&other != &node && other.role == Role::kafka && has_sick_disk(other)) {
            return fmt::format("the disk of {} is slow too", other.name);
        }
    }
    const auto verdict = judge_removal(view, node);
    return verdict.blockers.empty() ? "" : verdict.blockers.front().message;
}

std::optional<Notice> find_obstacles_to_healing(const ClusterView& view) {
    constexpr std::size_t kShownTopics = 5;
    const auto& table = view.kafka.partitions;
    const auto registered = registered_brokers(view.kafka);
    const MinIsr min_isr(view.kafka);
    std::vector<std::string> names;
    for (const auto& topic : table.topics()) {
        for (std::size_t i = 0; i < topic.count; ++i) {
            const auto troubles = troubles_of(table.at(topic.first + i), min_isr, registered);
            if (has(troubles, Trouble::rf_one) || has(troubles, Trouble::rf_at_min_isr)) {
                names.push_back(topic.name);
                break;
            }
        }
    }
    const auto all = names.size();
    if (all == 0) {
        return std::nullopt;
    }
    names.resize(std::min(all, kShownTopics));
    return Notice{.code = "SLOW_BROKER_HEALING_LIMITED",
                  .message = fmt::format(
                      "self-healing will not stop a slow broker that has a replica of {} "
                      "without a replica to spare ({}{}), unless its disks hang",
                      counted(all, "topic"), join(names, ", "), all > names.size() ? ", ..." : ""),
                  .next_step =
                      "raise their replication factor above min.insync.replicas with `ballast "
                      "rebalance --topic TOPIC --replication-factor N`"};
}

std::vector<Finding> find_slow_disks(const ClusterView& view, const NodeView& node) {
    const auto slowness = describe_slowness(view, node);
    if (slowness.empty()) {
        if (!has_sick_disk(node)) {
            return {};
        }
        const auto* const excuse = copies_replicas(view, node)
                                       ? "it is copying replicas; unless that explains it, "
                                       : "unless the host is merely busy, ";
        if (const auto* const hung = find_symptom(node, agent_api::kDiskHung)) {
            return {{.code = agent_api::kDiskHung,
                     .severity = Severity::warning,
                     .message = fmt::format("{}: {}, which may be due to the load", node.name,
                                            hung->reason),
                     .next_step = std::string(excuse) + kCheckTheDisk,
                     .nodes = {node.name}}};
        }
        if (sync_ms(node).value_or(0) < kSlowSyncMs) {
            return {};
        }
        return {{.code = "DISK_SLOW",
                 .message = fmt::format("{}: a synced write in {} takes {:.0f} ms", node.name,
                                        slowest_disk(node)->path, *sync_ms(node)),
                 .next_step = std::string(excuse) + kCheckTheDisk,
                 .nodes = {node.name}}};
    }
    const bool is_hung = find_symptom(node, agent_api::kDiskHung) != nullptr;
    const bool fails_clients =
        is_hung && node.role == Role::kafka && is_registered(view.kafka, node.id);
    return {{.code = is_hung ? agent_api::kDiskHung : kBrokerSlow,
             .severity = fails_clients ? Severity::critical : Severity::warning,
             .message = fmt::format("{}: {}{}", node.name, slowness,
                                    !fails_clients ? ""
                                    : node.symptoms->completes_writes
                                        ? ", so requests that need this disk hang"
                                        : ", so requests to this broker hang"),
             .next_step = way_out_of_slowness(view, node),
             .nodes = {node.name}}};
}

}  // namespace ballast::coordinator
