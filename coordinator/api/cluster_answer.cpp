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
Json::Value node_name(const ClusterView& view, Role role, int id) {
    for (const auto& node : view.nodes) {
        if ((node.role == Role::zookeeper) == (role == Role::zookeeper) && node.id == id) {
            return node.name;
        }
    }
    return {};
}

// What nobody has looked at yet is null: a zero would say that all is well.
Json::Value partitions_value(const ClusterView& view) {
    if (!view.kafka.taken) {
        return {};
    }
    const auto counts = count_partitions(view);
    Json::Value out;
    out["total"] = count_value(counts.total);
    out["under_replicated"] = count_value(counts.under_replicated);
    out["under_min_isr"] = count_value(counts.under_min_isr);
    out["at_min_isr"] = count_value(counts.at_min_isr);
    out["offline"] = count_value(counts.offline);
    out["reassigning"] =
        view.kafka.reassignments_known ? count_value(counts.reassigning) : Json::Value();
    return out;
}

Json::Value brokers_value(const ClusterView& view) {
    Json::Value out;
    out["wanted"] = count_value(
        static_cast<std::size_t>(std::ranges::count(view.nodes, Role::kafka, &NodeView::role)));
    out["registered"] = view.kafka.taken ? count_value(view.kafka.brokers.size()) : Json::Value();
    return out;
}

// Those who keep the metadata; of the other kind there are none.
Json::Value members_value(const ClusterView& view, Role role) {
    const bool is_there = role == Role::zookeeper ? !view.zookeeper.empty() : has_controllers(view);
    const auto ensemble = is_there ? ensemble_of(view, role) : Ensemble{};
    Json::Value out;
    out["wanted"] = ensemble.wanted;
    out["serving"] = ensemble.serving;
    out["unknown"] = count_value(ensemble.doubts.size());
    out["leader"] = ensemble.leader ? node_name(view, role, *ensemble.leader) : Json::Value();
    out["synced_followers"] = ensemble.synced_followers
                                  ? Json::Value(Json::Int64{*ensemble.synced_followers})
                                  : Json::Value();
    return out;
}

Json::Value racks_value(const ClusterView& view) {
    auto racks = to_set(view.nodes, &NodeView::rack);
    for (const auto& broker : view.kafka.brokers) {
        racks.insert(broker.rack);
    }
    racks.erase("");
    return text_array({racks.begin(), racks.end()});
}

}  // namespace

Json::Value cluster_answer(const ClusterView& view, Moment moment) {
    const auto& kafka = view.kafka;
    Json::Value out;
    out["cluster"] = view.cluster;
    out["cluster_id"] = text_or_null(kafka.cluster_id);
    put_age(view, moment, out);
    out["controller"] =
        kafka.controller ? node_name(view, Role::kafka, *kafka.controller) : Json::Value();
    out["brokers"] = brokers_value(view);
    out["zookeeper"] = members_value(view, Role::zookeeper);
    out["controllers"] = members_value(view, Role::kafka);
    out["partitions"] = partitions_value(view);
    out["topics"] = kafka.taken ? count_value(kafka.partitions.topics().size()) : Json::Value();
    out["racks"] = racks_value(view);
    out["snapshot"]["from"] = text_or_null(kafka.from);
    out["snapshot"]["failure"] = text_or_null(kafka.failure);
    out["snapshot"]["age_seconds"] = seconds_since(kafka.taken, moment.steady);
    return out;
}

}  // namespace ballast::coordinator
