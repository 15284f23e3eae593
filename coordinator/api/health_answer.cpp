#include <json/value.h>

#include <algorithm>

#include "coordinator/api/answers.hpp"
#include "coordinator/api/json_parts.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/causes.hpp"
#include "coordinator/plan/health/verdict.hpp"

namespace ballast::coordinator {
namespace {

api::Finding finding_message(const Finding& finding, std::optional<std::size_t> cause) {
    const auto application = finding.application.value_or(Application{});
    return {.code = finding.code,
            .severity = std::string(to_string(finding.severity)),
            .message = finding.message,
            .next_step = finding.next_step,
            .blocks_restart = finding.blocks_restart,
            .caused_by = cause.transform(as_count),
            .about_application = finding.application.has_value(),
            .topics = application.topics,
            .groups = application.groups,
            .nodes = finding.nodes,
            .partitions = finding.partitions.names,
            .partition_count = as_count(finding.partitions.count)};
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
Age age_of(const ClusterView& view, Moment moment) {
    const auto seconds = age_seconds(view, moment.steady);
    const auto as_of = [&](double age) {
        return to_rfc3339(moment.wall - std::chrono::duration_cast<WallTime::duration>(
                                            std::chrono::duration<double>(age)),
                          true);
    };
    return {.as_of = seconds.transform(as_of),
            .seconds = seconds,
            .not_checked = view.agentless ? api::Maybe<std::string>(not_checked(*view.agentless))
                                          : std::nullopt};
}

api::Health health_answer(const ClusterView& view, Moment moment, const PlannedRestarts& planned) {
    const auto health = judge(view, planned);
    api::Health out{.cluster = view.cluster,
                    .verdict = std::string(to_string(health.verdict)),
                    .restart_blocked = health.restart_blocked(),
                    .restart_blockers = blocker_messages(health.restart_blockers)};
    const auto causes = find_causes(view, health.findings);
    for (std::size_t i = 0; i < causes.size(); ++i) {
        out.findings.push_back(finding_message(health.findings[i], causes[i]));
    }
    return with_age(view, moment, std::move(out));
}

}  // namespace ballast::coordinator
