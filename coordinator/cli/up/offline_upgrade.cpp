#include "coordinator/cli/up/offline_upgrade.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "common/cluster/roles.hpp"
#include "common/kafka/stored_metadata.hpp"
#include "coordinator/plan/changes/upgrade_notes.hpp"
#include "coordinator/plan/changes/version_check.hpp"
#include "coordinator/state/revisions.hpp"

namespace ballast::cli {
namespace {

Result<kafka::StoredMetadata> read_metadata_on_disks(const ClusterFolder& folder,
                                                     const document::Document& present) {
    TRY(const auto nodes, read_nodes(folder));
    std::vector<std::filesystem::path> log_dirs;
    for (const auto& node : nodes) {
        for (const auto& dir : present.kafka.storage_dirs) {
            // Only the voters' copies count. An absolute directory replaces the volume's path.
            if (runs_kafka(node.role) && node.quorum.has_controller(node.id)) {
                log_dirs.push_back(folder.node(node.name).volume() / dir);
            }
        }
    }
    return kafka::StoredMetadata::read(log_dirs);
}

}  // namespace

OfflineUpgrade check_offline_upgrade(const ClusterFolder& folder, const document::Document& present,
                                     const document::Document& wanted) {
    OfflineUpgrade result;
    if (present.kafka.version == wanted.kafka.version) {
        return result;
    }
    result.notes = coordinator::upgrade_notes(present, wanted);
    std::vector<kafka::DynamicConfig> dynamic;
    if (!has_zookeeper(present)) {
        if (const auto stored = read_metadata_on_disks(folder, present)) {
            result.is_finalized = coordinator::is_finalized_beyond(stored->features(), wanted);
            dynamic = stored->configs();
        } else {
            result.notes.push_back(
                fmt::format("the topic configurations and feature levels were not checked: {}",
                            stored.error().message));
        }
    }
    auto check = coordinator::check_version_change(present, wanted, dynamic);
    std::ranges::move(check.notes, std::back_inserter(result.notes));
    result.refusals = std::move(check.refusals);
    if (!result.refusals.empty()) {
        result.refusals.push_back(fmt::format(
            "These commands need a running cluster: `ballast up` without options starts it with "
            "Kafka {}.",
            present.kafka.version));
    }
    return result;
}

std::string downgrade_advice(const ClusterFolder& folder, const document::Document& present) {
    const auto revisions = read_revisions(folder);
    if (!revisions || revisions->size() < 2) {
        return {};
    }
    const auto previous = document::read_accepted(revisions->at(revisions->size() - 2).text, "");
    if (!previous || previous->kafka.version == present.kafka.version) {
        return {};
    }
    auto reverted = present;
    reverted.kafka.version = previous->kafka.version;
    const auto check = check_offline_upgrade(folder, present, reverted);
    if (!document::forbidden_changes(present, reverted, check.is_finalized).empty()) {
        return {};
    }
    return fmt::format(
        "The cluster ran Kafka {0} before. To go back to it, run `ballast down`, then `ballast up "
        "--kafka {0}`.",
        previous->kafka.version);
}

}  // namespace ballast::cli
