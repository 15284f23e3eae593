// What the agents, Kafka and ZooKeeper report to the coordinator.
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "common/agent_api/symptoms.hpp"
#include "tests/sim/operator/cluster_model.hpp"
#include "tests/sim/operator/listener_model.hpp"

namespace ballast::sim::operators {

using namespace coordinator;

void ClusterModel::add_quorum(ClusterView& view) const {
    const bool has_leader = has_majority();
    const auto leader = std::ranges::find_if(voters_, [&](int id) { return is_voter_up(id); });
    if (quorum_ == Quorum::kraft) {
        if (view.kafka.taken) {
            view.kafka.controller = *leader;
            view.kafka.quorum = {.taken = now_, .leader = *leader};
            for (const int id : voters_) {
                view.kafka.quorum.voters.push_back({.id = id, .follows = is_voter_up(id)});
            }
        }
        return;
    }
    for (const auto& node : view.nodes) {
        if (node.role != Role::zookeeper) {
            continue;
        }
        ZooKeeperView server{.id = node.id, .heard = node.heard, .serving = node.ready};
        if (node.ready && has_leader && node.id == *leader) {
            server.mode = "leader";
            server.synced_followers =
                std::ranges::count_if(voters_, [&](int id) { return is_voter_up(id); }) - 1;
        } else if (node.ready) {
            server.mode = voters_.contains(node.id) ? "follower" : "observer";
        }
        view.zookeeper.push_back(std::move(server));
    }
}

void ClusterModel::add_metadata(KafkaView& kafka) const {
    PartitionTableBuilder table;
    for (const auto& [id, left] : sessions_) {
        table.add_broker(id);
        kafka.brokers.push_back({.id = id, .min_isr = 1});
    }
    for (const auto& [name, partitions] : topics_) {
        table.begin_topic(name, false, static_cast<std::int16_t>(replication_factor_ - 1));
        std::int32_t number = 0;
        for (const auto& partition : partitions) {
            const std::vector<std::int32_t> isr(partition.isr.begin(), partition.isr.end());
            table
                .add_partition({.partition = number++,
                                .replicas = partition.replicas,
                                .isr = isr,
                                .adding = partition.adding,
                                .removing = partition.removing,
                                .leader = partition.leader})
                .value();
        }
    }
    kafka.partitions = std::move(table).build();
    kafka.cluster_id = "demo";
    kafka.taken = now_;
    kafka.controller = sessions_.begin()->first;
    kafka.reassignments_known = true;
}

ClusterView ClusterModel::view() const {
    ClusterView view{.cluster = files_.document.name, .now = now_, .wall = wall()};
    const bool has_leader = has_majority();
    view.own = {.placement = files_.placement,
                .generation = files_.generation,
                .revision = files_.revision};
    view.nodes.reserve(files_.listed.size());
    for (const auto& name : files_.listed) {
        if (!nodes_.contains(name)) {
            continue;  // An outdated coordinator lists nodes that were removed since.
        }
        const auto& node = nodes_.at(name);
        auto& seen =
            view.nodes.emplace_back(NodeView{.name = name, .role = node.role, .id = node.id});
        seen.address = std::to_string(node.id);
        if (!node.runs) {
            seen.silence = "connection refused";
            continue;
        }
        if (quorum_role_ == Role::kafka) {
            seen.controllers = fmt::to_string(fmt::join(node.controllers, ","));
        }
        seen.heard = now_;
        seen.ready = node.is_up() && has_leader;
        seen.state = seen.ready ? "SERVING" : node.stops_in > 0 ? "DRAINING" : "STARTING";
        seen.intent = "running";
        seen.incarnation = std::to_string(node.incarnation);
        seen.crashed = node.crash.at;
        seen.crash = node.crash.at ? "OUT_OF_MEMORY" : "";
        seen.document_refused = node.crash.has_refused ? "OUT_OF_MEMORY" : "";
        if (node.crash.has_no_jvm()) {
            seen.state = node.crash.is_held ? "HELD" : "BACKOFF";
            seen.incarnation.clear();
        }
        if (node.is_stopped) {
            seen.state = "STOPPED";
            seen.intent = "stopped";
            seen.incarnation.clear();
            seen.stopped_for = node.stopped_for;
            seen.next_step = "ballast node start " + name;  // An older agent always says this.
        }
        if (!node.damaged_topic.empty()) {
            seen.symptoms = std::make_shared<agent_api::Symptoms>(agent_api::Symptoms{
                .found = {{.code = agent_api::kReplicationFailed,
                           .severity = agent_api::kWarning,
                           .reason = "it has stopped replicating",
                           .next_step = "ballast node replace-replica " + name}}});
        }
        seen.drains_digest = node.drains_digest;
        seen.epoch = node.epoch;
        seen.config_revision = node.revision;
        seen.generation = node.generation;
        seen.desired_revision = node.desired_revision;
        seen.placement.number = node.placement;
        seen.clients_wait = std::chrono::milliseconds{0};
    }
    if (has_leader && !sessions_.empty()) {
        add_metadata(view.kafka);
    }
    add_quorum(view);
    if (listeners) {
        listeners->add_to(view);
    }
    return view;
}

std::map<std::int32_t, DiskUse> ClusterModel::disks() const {
    constexpr std::int64_t kReplicaBytes = 1 << 20;
    std::map<std::int32_t, DiskUse> disks;
    for (const auto& [id, left] : sessions_) {
        auto& disk = disks[id];
        if (cordoned_.contains(id)) {
            disk.directories.directories.push_back({.is_cordoned = true});
        }
        for (const auto& [name, partitions] : topics_) {
            for (const auto& partition : partitions) {
                const auto bytes = partition.isr.contains(id) ? kReplicaBytes : 0;
                disk.partitions[name].push_back(
                    std::ranges::count(partition.replicas, id) > 0 ? bytes : -1);
                disk.bytes += bytes;
            }
        }
    }
    return disks;
}

}  // namespace ballast::sim::operators
