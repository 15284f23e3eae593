#include "coordinator/plan/stops/server_rule.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <bit>
#include <ranges>

#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/min_isr.hpp"

namespace ballast::coordinator {
namespace {

// Brokers that are down, or may be.
std::vector<Blocker> brokers_down(const ClusterView& view, const EnsembleWords& words) {
    std::vector<Blocker> blockers;
    for (const auto& node : view.nodes) {
        const bool heard = is_fresh(view, node.heard);
        if (node.role != Role::kafka || (heard && node.state == node_state::kServing)) {
            continue;
        }
        blockers.push_back(
            {.code = heard ? fmt::format("BROKERS_AND_{}_TOGETHER", words.prefix) : "NODE_SILENT",
             .message = heard ? fmt::format("{} is {}; no {} can be stopped while a broker is down",
                                            node.name, node.state, words.member)
                              : fmt::format("the state of {} is not known", node.name),
             .node = node.name,
             .unknown = !heard});
    }
    return blockers;
}

// One replica that is not in sync can come back: ZooKeeper has to note that. Whether it is missed
// depends on the minimum; empty: that is not known.
std::optional<bool> waits_for_a_replica(const PartitionView& partition, std::optional<int> min_isr,
                                        const BrokerSet& alive) {
    const auto spare = spare_of(partition, min_isr.value_or(1), alive);
    const auto in_sync = spare.in_sync | spare.leaving;
    const auto may_return = [&](std::size_t i) {
        return (in_sync & ReplicaSet{1} << i) == 0 && alive[partition.replicas[i]];
    };
    const auto places = std::views::iota(std::size_t{0}, partition.replicas.size());
    if (!std::ranges::any_of(places, may_return)) {
        return false;
    }
    return std::popcount(in_sync) < spare.min_isr ? std::optional(true)
           : min_isr                              ? std::optional(false)
                                                  : std::nullopt;
}

std::vector<Blocker> partitions_that_wait(const ClusterView& view, const EnsembleWords& server) {
    const auto& table = view.kafka.partitions;
    const auto alive = weigh(view).alive;
    const MinIsr min_isr(view.kafka);
    NamedPartitions waiting;
    NamedPartitions unknown;
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        const auto waits = waits_for_a_replica(partition, min_isr.most(partition), alive);
        if (waits.value_or(true) && !partition.is_canary) {
            (waits ? waiting : unknown).add(table.name(place));
        }
    }
    std::vector<Blocker> blockers;
    if (waiting.count > 0) {
        blockers.push_back({.code = "UNDER_MIN_ISR",
                            .message = fmt::format(
                                "{} {} below min.insync.replicas; no {} can be stopped until "
                                "enough replicas are back in sync",
                                words(waiting), waiting.count == 1 ? "is" : "are", server.member),
                            .partitions = waiting});
    }
    if (unknown.count > 0) {
        blockers.push_back({.code = "MIN_ISR_UNKNOWN",
                            .message = fmt::format("min.insync.replicas of {} is not known, and "
                                                   "not all their replicas are in sync",
                                                   words(unknown)),
                            .partitions = unknown,
                            .unknown = true});
    }
    return blockers;
}

}  // namespace

std::vector<Blocker> brokers_object(const ClusterView& view, Role server) {
    const auto& words = words_of(server);
    auto blockers = brokers_down(view, words);
    if (blockers.empty() &&
        std::ranges::find(view.nodes, Role::kafka, &NodeView::role) != view.nodes.end()) {
        blockers = missing_facts(view);
    }
    return blockers.empty() ? partitions_that_wait(view, words) : blockers;
}

ServerStop may_stop_server(const ClusterView& view, const NodeView& server,
                           const std::vector<Blocker>& of_brokers, const StopPolicy& policy) {
    if (server.role == Role::zookeeper && !needs_zookeeper(view)) {
        return {};
    }
    const auto ensemble = ensemble_of(view, server.role);
    auto stop = may_stop_members(ensemble, {&server.name, 1}, policy);
    if (!ensemble.doubts.empty()) {
        return stop;
    }
    std::ranges::copy(of_brokers, std::back_inserter(stop.blockers));
    return stop;
}

}  // namespace ballast::coordinator
