#include "coordinator/upkeep/canary_repair.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

// The running brokers fill the list in turn, from the given place on.
void add_running_brokers(const KafkaView& kafka, std::size_t from, std::size_t wanted,
                         std::vector<std::int32_t>& replicas) {
    for (std::size_t i = 0; i < kafka.brokers.size() && replicas.size() < wanted; ++i) {
        const auto id = kafka.brokers[(from + i) % kafka.brokers.size()].id;
        if (std::ranges::count(replicas, id) == 0) {
            replicas.push_back(id);
        }
    }
}

}  // namespace

CanaryRepair plan_canary_repair(const ClusterView& view) {
    const auto& table = view.kafka.partitions;
    const auto* const topic = table.canary();
    CanaryRepair repair;
    if (topic == nullptr || view.agentless || !has_fresh_metadata(view) ||
        !view.kafka.reassignments_known || !check_state_current(view)) {
        return repair;
    }
    const auto members = nodes_of(view, Role::kafka).size();
    for (std::size_t i = 0; i < topic->count; ++i) {
        const auto partition = table.at(topic->first + i);
        std::vector<std::int32_t> replicas;
        bool is_stranded = false;
        for (std::size_t place = 0; place < partition.replicas.size(); ++place) {
            const auto id = table.brokers()[partition.replicas[place]];
            // A move to a broker that is down would not end, and would block that broker's repair.
            if (!is_registered(view.kafka, id)) {
                is_stranded = is_stranded || find_broker(view, id) == nullptr;
            } else if ((partition.removing >> place & 1U) == 0) {
                replicas.push_back(id);
            }
        }
        if (!is_stranded) {
            continue;
        }
        const auto before =
            partition.replicas.size() - static_cast<std::size_t>(std::popcount(partition.adding));
        const auto wanted = std::min(before, members);
        add_running_brokers(view.kafka, i, wanted, replicas);
        if (replicas.empty() || replicas.size() < wanted) {
            continue;  // It waits for a broker that is down.
        }
        const auto most = std::max(wanted - 1, std::size_t{1});
        if (wanted < before && (!topic->min_isr || std::cmp_greater(*topic->min_isr, most) ||
                                topic->min_isr == kOfTheLeader)) {
            repair.min_isr = most;
        }
        if (partition.leader < 0) {
            repair.leaderless.push_back(partition.partition);
        }
        repair.moves.push_back({.index = partition.partition, .replicas = std::move(replicas)});
    }
    return repair;
}

}  // namespace ballast::coordinator
