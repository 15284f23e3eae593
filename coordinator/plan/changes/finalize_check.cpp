#include "coordinator/plan/changes/finalize_check.hpp"

#include <fmt/format.h>

#include <map>

#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/partition_counts.hpp"
#include "coordinator/plan/stops/settled.hpp"

namespace ballast::coordinator {
namespace {

std::unexpected<Error> cannot_finalize(const std::string& why, const char* code = "NOT_SAFE") {
    return fail(ErrorKind::refused, "the upgrade cannot be finalized now: " + why, code);
}

}  // namespace

Result<std::string> version_to_finalize(const ClusterView& view) {
    if (const auto missing = missing_facts(view); !missing.empty()) {
        return cannot_finalize(missing.front().message, "NOT_KNOWN");
    }
    // Kafka itself refuses a level that a registered controller lacks.
    const bool kafka_checks = kafka::level_of(view.agentless->features, kafka::kMetadataVersion) >=
                              kafka::kRegistersControllers;
    std::map<std::string, std::vector<std::string>> by_version;
    for (const auto& node : view.nodes) {
        if (!all_serve(view, {node.name}) || has_just_failed(view, node)) {
            return cannot_finalize(node.name + " is not serving; see `ballast health`");
        }
        if (!node.version.empty()) {
            by_version[node.version].push_back(node.name);
        } else if (node.role == Role::kafka || !kafka_checks) {
            return cannot_finalize(
                fmt::format("the version of {} cannot be read; check it yourself, and finalize "
                            "with Kafka's own tools",
                            node.name));
        }
    }
    if (const auto gaps = ensemble_gaps(view); !gaps.empty()) {
        return cannot_finalize(gaps.front().message);
    }
    if (const auto behind = count_partitions(view).under_replicated; behind > 0) {
        return cannot_finalize("replicas of " + counted(behind, "partition") + " are not in sync");
    }
    if (by_version.size() == 1) {
        return by_version.begin()->first;
    }
    std::vector<std::string> groups;
    groups.reserve(by_version.size());
    for (const auto& [version, names] : by_version) {
        groups.push_back(fmt::format("Kafka {} on {}", version, join(names, ", ")));
    }
    return cannot_finalize(fmt::format(
        "the nodes run different versions ({}); finish the upgrade with `ballast upgrade`",
        join(groups, "; ")));
}

}  // namespace ballast::coordinator
