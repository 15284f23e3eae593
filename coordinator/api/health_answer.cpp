#include <json/value.h>

#include <algorithm>

#include "coordinator/api/answers.hpp"
#include "coordinator/api/json_parts.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/causes.hpp"
#include "coordinator/plan/health/verdict.hpp"

namespace ballast::coordinator {
namespace {

Json::Value finding_value(const Finding& finding, std::optional<std::size_t> cause) {
    Json::Value out;
    out["code"] = finding.code;
    out["severity"] = std::string(to_string(finding.severity));
    out["message"] = finding.message;
    out["next_step"] = finding.next_step;
    out["blocks_restart"] = finding.blocks_restart;
    out["nodes"] = text_array(finding.nodes);
    out["partitions"] = text_array(finding.partitions.names);
    out["partition_count"] = count_value(finding.partitions.count);
    const auto application = finding.application.value_or(Application{});
    out["about_application"] = finding.application.has_value();
    out["topics"] = text_array(application.topics);
    out["groups"] = text_array(application.groups);
    out["caused_by"] = cause ? count_value(*cause) : Json::Value();
    return out;
}

}  // namespace

std::optional<double> age_seconds(const ClusterView& view, SteadyTime now) {
    auto oldest = view.kafka.taken;
    const auto take = [&](const std::optional<SteadyTime>& heard) {
        if (heard) {
            oldest = oldest ? std::min(*oldest, *heard) : *heard;
        }
    };
    for (const auto& node : view.nodes) {
        take(node.heard);
    }
    for (const auto& server : view.zookeeper) {
        take(server.heard);
    }
    return oldest ? std::optional(seconds_between(*oldest, now)) : std::nullopt;
}

Json::Value features_value(const std::vector<kafka::FeatureLevel>& levels) {
    Json::Value out(Json::objectValue);
    for (const auto& feature : levels) {
        out[feature.name] = feature.level;
    }
    return out;
}
void put_age(const ClusterView& view, Moment moment, Json::Value& answer) {
    const auto age = age_seconds(view, moment.steady);
    if (view.agentless) {
        answer["not_checked"] = not_checked(*view.agentless);
    }
    answer["age_seconds"] = age ? Json::Value(*age) : Json::Value();
    answer["as_of"] =
        age ? Json::Value(to_rfc3339(moment.wall - std::chrono::duration_cast<WallTime::duration>(
                                                       std::chrono::duration<double>(*age)),
                                     true))
            : Json::Value();
}

Json::Value health_answer(const ClusterView& view, Moment moment, const PlannedRestarts& planned) {
    const auto health = judge(view, planned);
    Json::Value out;
    out["cluster"] = view.cluster;
    out["verdict"] = std::string(to_string(health.verdict));
    put_age(view, moment, out);
    out["restart_blocked"] = health.restart_blocked();
    out["restart_blockers"] = blockers_value(health.restart_blockers);
    out["findings"] = Json::Value(Json::arrayValue);
    const auto causes = find_causes(view, health.findings);
    for (std::size_t i = 0; i < causes.size(); ++i) {
        out["findings"].append(finding_value(health.findings[i], causes[i]));
    }
    return out;
}

}  // namespace ballast::coordinator
