#include <json/value.h>

#include <tuple>
#include "common/base/collect.hpp"
#include "coordinator/api/answers.hpp"

namespace ballast::coordinator {

std::vector<api::Blocker> blocker_messages(const std::vector<Blocker>& blockers) {
    return to_vector(blockers, [](const Blocker& blocker) {
        const auto& [names, count] = std::tie(blocker.partitions.names, blocker.partitions.count);
        return api::Blocker{.code = blocker.code,
                            .message = blocker.message,
                            .node = blocker.node,
                            .partition = names.empty() ? "" : names.front(),
                            .partitions = names,
                            .count = static_cast<std::int64_t>(count),
                            .unknown = blocker.unknown};
    });
}

api::MayStop may_stop_answer(const ClusterView& view, Moment moment, const MayStop& result) {
    return with_age(view, moment,
                    api::MayStop{.answer = std::string(to_string(result.answer)),
                                 .nodes = result.nodes,
                                 .blockers = blocker_messages(result.blockers),
                                 .costs = blocker_messages(result.costs)});
}

api::Plan plan_answer(const ClusterView& view, Moment moment, const RollOptions& options,
                      const UpgradeCheck& upgrade) {
    auto chosen = options;
    chosen.nodes = options.kafka_version.empty() ? options.nodes : upgrade.nodes;
    auto plan = options.kafka_version.empty() || !chosen.nodes.empty() ? plan_roll(view, chosen)
                                                                       : RollPlan();
    plan.refused.insert(plan.refused.begin(), upgrade.blockers.begin(), upgrade.blockers.end());
    api::Plan answer{.kafka_version = api::if_any(options.kafka_version),
                     .notes = api::if_any(upgrade.notes),
                     .refused = blocker_messages(plan.refused),
                     .costs = blocker_messages(plan.costs),
                     .expected_seconds = plan.expected.count()};
    if (view.agentless && view.agentless->uses_zookeeper && options.kafka_version.empty()) {
        answer.notes.edit().emplace_back(
            "Ballast neither checks nor restarts the ZooKeeper servers");
    }
    for (const auto& [nodes, why, expected] : plan.batches) {
        answer.batches.push_back({std::ssize(answer.batches) + 1, nodes, why, expected.count()});
    }
    if (!plan.last.empty()) {
        answer.last = api::PlanLast{plan.last, plan.last_why};
    }
    return with_age(view, moment, std::move(answer));
}

}  // namespace ballast::coordinator
