#include <json/value.h>

#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "coordinator/api/answers.hpp"
#include "coordinator/api/json_parts.hpp"

namespace ballast::coordinator {
namespace {

Json::Value blocker_value(const Blocker& blocker) {
    Json::Value out;
    out["code"] = blocker.code;
    out["message"] = blocker.message;
    out["node"] = blocker.node;
    // The first one, for those who show one line a blocker.
    out["partition"] =
        blocker.partitions.names.empty() ? std::string() : blocker.partitions.names.front();
    out["partitions"] = text_array(blocker.partitions.names);
    out["count"] = count_value(blocker.partitions.count);
    out["unknown"] = blocker.unknown;
    return out;
}

Json::Value batches_value(const std::vector<Batch>& batches) {
    Json::Value out(Json::arrayValue);
    for (const auto& batch : batches) {
        out.append(json_object({{"number", static_cast<int>(out.size()) + 1},
                                {"nodes", text_array(batch.nodes)},
                                {"why", batch.why},
                                {"expected_seconds", Json::Int64{batch.expected.count()}}}));
    }
    return out;
}

}  // namespace

Json::Value blockers_value(const std::vector<Blocker>& blockers) {
    return json_array(blockers, blocker_value);
}

Json::Value may_stop_answer(const ClusterView& view, Moment moment, const MayStop& result) {
    Json::Value out;
    out["answer"] = std::string(to_string(result.answer));
    out["nodes"] = text_array(result.nodes);
    out["blockers"] = blockers_value(result.blockers);
    out["costs"] = blockers_value(result.costs);
    put_age(view, moment, out);
    return out;
}

Json::Value plan_answer(const ClusterView& view, Moment moment, const RollOptions& options,
                        const UpgradeCheck& upgrade) {
    auto chosen = options;
    chosen.nodes = options.kafka_version.empty() ? options.nodes : upgrade.nodes;
    auto plan = options.kafka_version.empty() || !chosen.nodes.empty() ? plan_roll(view, chosen)
                                                                       : RollPlan();
    plan.refused.insert(plan.refused.begin(), upgrade.blockers.begin(), upgrade.blockers.end());
    Json::Value out;
    if (!options.kafka_version.empty()) {
        out["kafka_version"] = options.kafka_version;
    }
    for (const auto& note : upgrade.notes) {
        out["notes"].append(note);
    }
    if (view.agentless && view.agentless->uses_zookeeper && options.kafka_version.empty()) {
        out["notes"].append("Ballast neither checks nor restarts the ZooKeeper servers");
    }
    out["kind"] = "roll";
    out["batches"] = batches_value(plan.batches);
    if (!plan.last.empty()) {
        out["last"]["node"] = plan.last;
        out["last"]["why"] = plan.last_why;
    } else {
        out["last"] = Json::Value();
    }
    out["refused"] = blockers_value(plan.refused);
    out["costs"] = blockers_value(plan.costs);
    out["expected_seconds"] = Json::Int64{plan.expected.count()};
    put_age(view, moment, out);
    return out;
}

}  // namespace ballast::coordinator
