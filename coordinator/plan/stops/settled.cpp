#include "coordinator/plan/stops/settled.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <utility>

#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/min_isr.hpp"

namespace ballast::coordinator {
namespace {

// The replica's bit in a partition's sets; 0: it has none there.
ReplicaSet bit_of(const PartitionView& partition, BrokerIndex broker) {
    const auto at = std::ranges::find(partition.replicas, broker);
    return at == partition.replicas.end() ? 0 : ReplicaSet{1} << (at - partition.replicas.begin());
}

// With all replicas in sync it does, whatever the minimum is.
bool takes_writes(const PartitionView& partition, std::optional<int> min_isr) {
    const auto in_sync = std::popcount(partition.isr);
    return in_sync == std::ssize(partition.replicas) || (min_isr && in_sync >= *min_isr);
}

// A canary whose own partition lacks replicas says nothing about other clients.
bool is_canary_blocked(const KafkaView& kafka, std::int32_t broker) {
    const auto& table = kafka.partitions;
    const auto* const topic = table.canary();
    for (std::size_t i = 0; topic != nullptr && i < topic->count; ++i) {
        const auto partition = table.at(topic->first + i);
        if (!partition.replicas.empty() && table.brokers()[partition.replicas.front()] == broker) {
            return partition.leader < 0 || !takes_writes(partition, topic->min_isr.value_or(1));
        }
    }
    return false;
}

}  // namespace

NamedPartitions catching_up(const PartitionTable& table, std::int32_t broker, bool with_canary) {
    NamedPartitions found;
    const auto index = table.find_broker(broker);
    for (std::size_t place = 0; index && place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        const auto bit = bit_of(partition, *index);
        if ((bit & ~(partition.isr | partition.adding | partition.removing)) != 0 &&
            (!partition.is_canary || with_canary)) {
            found.add(table.name(place));
        }
    }
    return found;
}

std::vector<std::size_t> led_by_others(const KafkaView& kafka, std::int32_t broker) {
    std::vector<std::size_t> found;
    const auto& table = kafka.partitions;
    const MinIsr min_isr(kafka);
    const auto index = table.find_broker(broker);
    for (std::size_t place = 0; index && place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        const bool preferred = !partition.replicas.empty() && partition.replicas.front() == *index;
        if (preferred && partition.leader > 0 && (partition.isr & 1U) != 0 &&
            takes_writes(partition, min_isr.under(partition, 0))) {
            found.push_back(place);
        }
    }
    return found;
}

bool leads_what_it_should(const PartitionTable& table, std::int32_t broker) {
    const auto index = table.find_broker(broker);
    for (std::size_t place = 0; index && place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        if (!partition.replicas.empty() && partition.replicas.front() == *index &&
            partition.leader > 0) {
            return false;
        }
    }
    return true;
}

const NodeView* find_longest_wait(const ClusterView& view) {
    const NodeView* found = nullptr;
    for (const auto& node : view.nodes) {
        if (is_fresh(view, node.heard) && node.clients_wait &&
            (found == nullptr || *node.clients_wait > *found->clients_wait) &&
            !is_canary_blocked(view.kafka, node.id)) {
            found = &node;
        }
    }
    return found;
}

std::optional<Blocker> clients_waiting(const ClusterView& view, std::chrono::milliseconds limit) {
    const auto* const node = find_longest_wait(view);
    if (node == nullptr || *node->clients_wait < limit) {
        return std::nullopt;
    }
    return Blocker{.code = "CLIENTS_WAIT",
                   .message = fmt::format(
                       "a record written by the canary of {} has been waiting for {:.1f} s",
                       node->name, std::chrono::duration<double>(*node->clients_wait).count()),
                   .node = node->name};
}

std::optional<Blocker> just_gone_silent(const ClusterView& view) {
    const auto blocker = [&](const std::string& name, const auto& one) -> std::optional<Blocker> {
        if (one.silence.empty() || !is_fresh(view, one.heard)) {
            return std::nullopt;
        }
        return Blocker{
            .code = "NODE_SILENT",
            .message = fmt::format("{} has just stopped responding: {}", name, one.silence),
            .node = name,
            .unknown = true};
    };
    for (const auto& node : view.nodes) {
        if (auto found = blocker(node.name, node)) {
            return found;
        }
    }
    for (const auto& server : view.zookeeper) {
        if (auto found = blocker(fmt::format("zookeeper-{}", server.id), server)) {
            return found;
        }
    }
    return std::nullopt;
}

std::vector<Blocker> ensemble_gaps(const ClusterView& view) {
    std::vector<Blocker> gaps;
    for (const auto& ensemble : ensembles_of(view)) {
        auto of_one = ensemble_blockers(ensemble);
        if (auto behind = of_one.empty() ? followers_behind(ensemble) : std::nullopt) {
            of_one.push_back(*std::move(behind));
        }
        std::ranges::move(of_one, std::back_inserter(gaps));
    }
    return gaps;
}

bool all_serve(const ClusterView& view, const std::vector<std::string>& names) {
    return std::ranges::all_of(names, [&](const std::string& name) {
        const auto* const node = find_node(view, name);
        return node != nullptr && is_fresh(view, node->heard) &&
               node->state == node_state::kServing &&
               (node->role != Role::kafka || is_registered(view.kafka, node->id));
    });
}

}  // namespace ballast::coordinator
