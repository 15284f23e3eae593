#include "coordinator/plan/health/planned_restarts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string_view>

#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

// Findings that each restart brings, and that the operation itself waits for.
constexpr std::array<std::string_view, 10> kPass{
    "AT_MIN_ISR",           "UNDER_REPLICATED",           "CONTROLLER_UNKNOWN",
    "ZOOKEEPER_NO_SPARE",   "ZOOKEEPER_LEADER_UNKNOWN",   "ZOOKEEPER_FOLLOWERS_NOT_SYNCED",
    "CONTROLLERS_NO_SPARE", "CONTROLLERS_LEADER_UNKNOWN", "CONTROLLERS_FOLLOWERS_NOT_SYNCED",
    "CONTROLLERS_SILENT"};

}  // namespace

std::vector<Finding> tell_planned(const ClusterView& view, const PlannedRestarts& planned) {
    std::vector<Finding> findings;
    for (const auto& [name, place] : planned.nodes) {
        const auto* const node = find_node(view, name);
        const bool is_up = node != nullptr && node->ready;
        findings.push_back(
            {.code = "PLANNED_RESTART",
             .severity = is_up ? Severity::info : Severity::warning,
             .message = fmt::format("{} {} as planned, {} of {} ({})", name, planned.does, place,
                                    planned.total, planned.operation),
             .next_step =
                 planned.trouble
                     ? "run `ballast operations explain`"
                     : "no action is needed; run `ballast operations watch` to follow the progress",
             .blocks_restart = true,
             .nodes = {name},
             .partitions = {}});
    }
    std::ranges::sort(findings, {}, [&](const Finding& finding) {
        return planned.nodes.find(finding.nodes.front())->second;
    });
    if (planned.trouble) {
        findings.push_back(*planned.trouble);
    }
    return findings;
}

void excuse_planned(const PlannedRestarts& planned, std::vector<Finding>& findings) {
    for (auto& finding : findings) {
        if (!planned.nodes.empty() && std::ranges::find(kPass, finding.code) != kPass.end()) {
            finding.next_step = fmt::format(
                "no action is needed yet; {} waits until this has cleared", planned.operation);
        }
    }
}

}  // namespace ballast::coordinator
