#include "coordinator/plan/health/rack_failure.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <set>

#include "common/base/display_width.hpp"
#include "common/base/plural.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/partition_counts.hpp"

namespace ballast::coordinator {
namespace {

using Racks = std::map<std::string, std::string>;  // by node; one whose rack is unknown is absent

Racks racks_of_nodes(const ClusterView& view, std::map<std::string, std::string> hosts) {
    Racks racks;
    std::map<std::string, std::set<std::string>> shared;  // the racks of an address's brokers
    for (const auto* const node : nodes_of(view, Role::kafka)) {
        const auto listed = std::ranges::find(view.kafka.brokers, node->id, &KafkaView::Broker::id);
        const auto& rack = listed == view.kafka.brokers.end() ? node->rack : listed->rack;
        if (!rack.empty()) {
            racks[node->name] = rack;
            shared[node->address].insert(rack);
        }
    }
    for (const auto& [address, known] : shared) {
        if (known.size() == 1) {
            hosts.try_emplace(address, *known.begin());
        }
    }
    for (const auto& node : view.nodes) {
        if (const auto host = hosts.find(node.address); host != hosts.end()) {
            racks.try_emplace(node.name, host->second);
        }
    }
    return racks;
}

Blocker unknown_rack(const std::string& node) {
    return {.code = "RACK_UNKNOWN",
            .message = fmt::format("the rack of {} is not known", node),
            .node = node,
            .unknown = true};
}

Blocker no_such_rack(const std::string& rack, const Racks& racks) {
    const auto values = std::views::values(racks);
    const std::set<std::string> known(values.begin(), values.end());
    return {.code = "NO_SUCH_RACK",
            .message = fmt::format("no node is known to be in the rack {}; {}", printable(rack),
                                   known.empty()
                                       ? std::string("the brokers have no racks")
                                       : fmt::format("the racks are {}", fmt::join(known, ", "))),
            .unknown = true};
}

void check_quorum(const Ensemble& ensemble, const Racks& racks, const std::string& rack,
                  std::vector<Blocker>& blockers) {
    int left = 0;
    for (const auto& member : ensemble.members) {
        const auto known = racks.find(member);
        if (known == racks.end()) {
            blockers.push_back(unknown_rack(member));
        } else if (known->second == rack) {
            continue;
        }
        left += std::ranges::count(ensemble.down, member) == 0 ? 1 : 0;
    }
    for (const auto& doubt : ensemble.doubts) {
        if (const auto known = racks.find(doubt.node);
            known == racks.end() || known->second != rack) {
            blockers.push_back(doubt);
        }
    }
    if (!ensemble.members.empty() && left < ensemble.majority()) {
        blockers.push_back(
            {.code = ensemble.code("NO_MAJORITY"),
             .message = fmt::format(
                 "without the rack {}, at most {} of {} {}s would serve, but a quorum needs {}",
                 rack, left, ensemble.wanted, ensemble.words->member, ensemble.majority())});
    }
}

}  // namespace

MayStop may_lose_rack(const ClusterView& view, const std::string& rack,
                      std::map<std::string, std::string> hosts, const StopPolicy& policy) {
    const auto racks = racks_of_nodes(view, std::move(hosts));
    MayStop result{.nodes = {}, .blockers = missing_facts(view), .costs = {}};
    std::vector<const NodeView*> brokers;
    for (const auto& node : view.nodes) {
        const auto known = racks.find(node.name);
        if (known != racks.end() && known->second == rack) {
            result.nodes.push_back(node.name);
            if (node.role == Role::kafka) {
                brokers.push_back(&node);
            }
        } else if (known == racks.end() && node.role == Role::kafka &&
                   is_registered(view.kafka, node.id) && find_voter(view, node.id) == nullptr) {
            result.blockers.push_back(unknown_rack(node.name));
        }
    }
    if (result.nodes.empty()) {
        result.blockers = {no_such_rack(rack, racks)};
    } else if (missing_facts(view).empty()) {
        const bool harms_none = judge_partitions(view, brokers, weigh(view), policy, result);
        if (const auto below = count_partitions(view).under_min_isr; harms_none && below > 0) {
            result.blockers.push_back(
                {.code = "UNDER_MIN_ISR",
                 .message = fmt::format(
                     "{} would stay below min.insync.replicas; `ballast health` has the cause",
                     counted(below, "partition"))});
        }
        for (const auto& ensemble : ensembles_of(view)) {
            check_quorum(ensemble, racks, rack, result.blockers);
        }
    }
    return conclude(std::move(result));
}

}  // namespace ballast::coordinator
