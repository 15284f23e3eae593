#include <json/value.h>

#include <algorithm>

#include "common/base/collect.hpp"
#include "coordinator/api/answers.hpp"
#include "coordinator/api/json_parts.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/health/partition_counts.hpp"
#include "coordinator/plan/health/verdict.hpp"

namespace ballast::coordinator {
namespace {

// Of a ZooKeeper server, or of who has this id to Kafka.
api::Maybe<std::string> node_name(const ClusterView& view, Role role, int id) {
    for (const auto& node : view.nodes) {
        if ((node.role == Role::zookeeper) == (role == Role::zookeeper) && node.id == id) {
            return node.name;
        }
    }
    return {};
}

// What nobody has looked at yet is null: a zero would say that all is well.
api::Maybe<api::ClusterPartitions> partitions_message(const ClusterView& view) {
    if (!view.kafka.taken) {
        return std::nullopt;
    }
    const auto counts = count_partitions(view);
    return api::ClusterPartitions{.total = as_count(counts.total),
                                  .under_replicated = as_count(counts.under_replicated),
                                  .under_min_isr = as_count(counts.under_min_isr),
                                  .at_min_isr = as_count(counts.at_min_isr),
                                  .offline = as_count(counts.offline),
                                  .reassigning = view.kafka.reassignments_known
                                                     ? api::Maybe(as_count(counts.reassigning))
                                                     : std::nullopt};
}

// Those who keep the metadata; of the other kind there are none.
api::Ensemble members_message(const ClusterView& view, Role role) {
    const bool is_there = role == Role::zookeeper ? !view.zookeeper.empty() : has_controllers(view);
    const auto ensemble = is_there ? ensemble_of(view, role) : Ensemble{};
    return {.wanted = ensemble.wanted,
            .serving = ensemble.serving,
            .unknown = std::ssize(ensemble.doubts),
            .leader = ensemble.leader ? node_name(view, role, *ensemble.leader) : std::nullopt,
            .synced_followers = ensemble.synced_followers};
}

}  // namespace

api::Cluster cluster_answer(const ClusterView& view, Moment moment) {
    const auto& kafka = view.kafka;
    const auto if_known = [&](std::int64_t count) {
        return kafka.taken ? api::Maybe(count) : std::nullopt;
    };
    auto racks = to_set(view.nodes, &NodeView::rack);
    racks.merge(to_set(kafka.brokers, [](const auto& broker) { return broker.rack; }));
    racks.erase("");
    return with_age(
        view, moment,
        api::Cluster{.cluster = view.cluster,
                     .cluster_id = api::if_any(kafka.cluster_id),
                     .controller = kafka.controller
                                       ? node_name(view, Role::kafka, *kafka.controller)
                                       : std::nullopt,
                     .brokers = {std::ranges::count(view.nodes, Role::kafka, &NodeView::role),
                                 if_known(std::ssize(kafka.brokers))},
                     .zookeeper = members_message(view, Role::zookeeper),
                     .controllers = members_message(view, Role::kafka),
                     .partitions = partitions_message(view),
                     .topics = if_known(std::ssize(kafka.partitions.topics())),
                     .racks = to_vector(racks),
                     .snapshot = {api::if_any(kafka.from), api::if_any(kafka.failure),
                                  seconds_since(kafka.taken, moment.steady)}});
}

}  // namespace ballast::coordinator
