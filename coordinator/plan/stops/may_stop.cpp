#include "coordinator/plan/stops/may_stop.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/controller_rule.hpp"
#include "coordinator/plan/stops/node_rule.hpp"
#include "coordinator/plan/stops/partition_rule.hpp"
#include "coordinator/plan/stops/server_rule.hpp"

namespace ballast::coordinator {
namespace {

struct StopHarm {
    Harm forbidden;
    Harm allowed;  // by the policy
};

StopHarm harm_of(const PartitionTable& table, const MinIsr& min_isr, const BrokerSet& stopped,
                 const BrokerSet& alive, const StopPolicy& policy) {
    StopHarm harm;
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        if (std::ranges::none_of(partition.replicas,
                                 [&](auto broker) { return stopped[broker]; })) {
            continue;
        }
        const auto code = harm_to(partition, min_isr, stopped, alive, policy.spare);
        if (!code.empty()) {
            (policy.excuses(code) ? harm.allowed : harm.forbidden).add(code, table, place);
        }
    }
    return harm;
}

void append(std::vector<Blocker>& to, std::vector<Blocker> more) {
    std::ranges::move(more, std::back_inserter(to));
}

// Its agent is gone, and Kafka says that it serves: whether it can be spared is seen without its
// agent, as far as all others are known. A ZooKeeper server is asked by its own agent only.
bool kafka_speaks_for(const ClusterView& view, const NodeView& node) {
    return node.role == Role::kafka && !is_fresh(view, node.heard) && has_fresh_metadata(view) &&
           is_registered(view.kafka, node.id);
}

// What stands against it by its agent's last word, however old that is.
std::vector<Blocker> blockers_by_kafka(const ClusterView& view, NodeView node) {
    node.heard = view.now;
    node.state = node_state::kServing;
    return node_blockers(view, node);
}

MayStop may_stop_brokers(const ClusterView& view, const std::vector<const NodeView*>& nodes,
                         MayStop result, const StopPolicy& policy) {
    append(result.blockers, missing_facts(view));
    if (!result.blockers.empty()) {
        return conclude(std::move(result));
    }
    for (auto& blocker : broker_blockers(view, policy.by_role)) {
        if (std::ranges::find(result.nodes, blocker.node) == result.nodes.end()) {
            result.blockers.push_back(std::move(blocker));  // else the stop itself may mend that
        }
    }
    for (const auto* const node : nodes) {
        if (auto blockers = remote_index_blockers(view, *node); !blockers.empty()) {
            append(result.blockers, std::move(blockers));
            break;
        }
    }
    auto controllers = may_stop_controllers(view, result.nodes, policy);
    append(result.blockers, std::move(controllers.blockers));
    const bool by_kafka = nodes.size() == 1 && kafka_speaks_for(view, *nodes.front());
    if (judge_partitions(view, nodes, weigh(view, by_kafka ? nodes.front() : nullptr), policy,
                         result)) {
        append(result.costs, std::move(controllers.costs));
    }
    return conclude(std::move(result));
}

}  // namespace

bool StopPolicy::excuses(std::string_view code) const {
    return allow_unavailable && is_excusable(code);
}

MayStop conclude(MayStop result) {
    result.answer = result.blockers.empty()                                   ? Answer::yes
                    : std::ranges::all_of(result.blockers, &Blocker::unknown) ? Answer::unknown
                                                                              : Answer::no;
    return result;
}

bool judge_partitions(const ClusterView& view, std::span<const NodeView* const> brokers,
                      const Evidence& evidence, const StopPolicy& policy, MayStop& result) {
    const auto& table = view.kafka.partitions;
    BrokerSet stopped(table.brokers().size());
    std::vector<std::string_view> names;
    for (const auto* node : brokers) {
        names.emplace_back(node->name);
        if (const auto broker = table.find_broker(node->id)) {
            stopped[*broker] = true;
        }
    }
    const MinIsr min_isr(view.kafka);
    const auto words = fmt::format("{}", fmt::join(names, ", "));
    const auto harm = harm_of(table, min_isr, stopped, evidence.alive, policy);
    if (harm.forbidden.empty()) {
        result.costs = harm.allowed.blockers(words, min_isr);
    } else if (!evidence.doubts.empty() &&
               harm_of(table, min_isr, stopped, evidence.perhaps_alive, policy)
                   .forbidden.is_unknown()) {
        // It could be allowed if those of whom nothing sure is known were well.
        append(result.blockers, evidence.doubts);
    } else {
        append(result.blockers, harm.forbidden.blockers(words, min_isr));
    }
    return harm.forbidden.empty();
}

std::string_view to_string(Answer answer) {
    switch (answer) {
        case Answer::yes:
            return "yes";
        case Answer::no:
            return "no";
        case Answer::unknown:
            return "unknown";
    }
    return "unknown";
}

MayStop may_stop(const ClusterView& view, std::span<const std::string> names,
                 const StopPolicy& policy) {
    MayStop result{.nodes = {names.begin(), names.end()}, .blockers = {}, .costs = {}};
    std::vector<const NodeView*> nodes;
    for (const auto& name : names) {
        const auto* node = find_node(view, name);
        if (node == nullptr) {
            result.blockers.push_back({.code = "NO_SUCH_NODE",
                                       .message = fmt::format("there is no node {}", name),
                                       .node = name});
            continue;
        }
        append(result.blockers, names.size() == 1 && kafka_speaks_for(view, *node)
                                    ? blockers_by_kafka(view, *node)
                                    : node_blockers(view, *node, policy.has_new_configuration));
        nodes.push_back(node);
    }
    const auto servers =
        std::ssize(nodes) - std::ranges::count(nodes, Role::kafka, &NodeView::role);
    const auto server =
        std::ranges::find_if(nodes, [](const NodeView* node) { return node->role != Role::kafka; });
    const auto& [prefix, member] = words_of(server == nodes.end() ? Role::kafka : (*server)->role);
    if (servers > 0 && servers < std::ssize(nodes)) {
        result.blockers.push_back(
            {.code = fmt::format("BROKERS_AND_{}_TOGETHER", prefix),
             .message =
                 fmt::format("a broker and a {} cannot be stopped at the same time", member)});
    } else if (servers > 1) {
        result.blockers.push_back(
            {.code = fmt::format("{}_NO_SPARE", prefix),
             .message = fmt::format("only one {} can be stopped at a time", member)});
    }
    if (nodes.empty() || std::ranges::any_of(result.blockers, [](const Blocker& blocker) {
            return !blocker.unknown;
        })) {
        return conclude(std::move(result));
    }
    if (servers == 0) {
        return may_stop_brokers(view, nodes, std::move(result), policy);
    }
    auto stop = may_stop_server(
        view, *nodes.front(),
        policy.by_role ? std::vector<Blocker>() : brokers_object(view, nodes.front()->role),
        policy);
    append(result.blockers, std::move(stop.blockers));
    result.costs = std::move(stop.costs);
    return conclude(std::move(result));
}

}  // namespace ballast::coordinator
