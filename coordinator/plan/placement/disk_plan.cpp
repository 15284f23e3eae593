#include "coordinator/plan/placement/disk_plan.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/placement/disk_level.hpp"

namespace ballast::coordinator {
namespace {

NamedPartitions left_behind(const kafka::LogDir& directory, const std::vector<DiskMove>& moves) {
    std::set<std::pair<std::string_view, std::int32_t>> moved;
    for (const auto& move : moves) {
        moved.emplace(move.topic, move.partition);
    }
    NamedPartitions left;
    for (const auto& topic : directory.topics) {
        for (const auto& partition : topic.partitions) {
            if (!moved.contains({topic.name, partition.index})) {
                left.add(fmt::format("{}-{}", topic.name, partition.index));
            }
        }
    }
    return left;
}

void plan_broker(const NodeView& node, const kafka::LogDirs& directories,
                 const RebalanceOptions& options, RebalancePlan& plan) {
    const auto refuse = [&](const char* code, std::string_view why, NamedPartitions named = {}) {
        plan.refused.push_back({.code = code,
                                .message = fmt::format("{}: {}", node.name, why),
                                .node = node.name,
                                .partitions = std::move(named)});
    };
    if (is_copying(directories)) {
        refuse("REASSIGNING",
               "replicas are already moving between its log directories; wait until they have "
               "finished");
        return;
    }
    auto moves = level_disks(directories, options.empty, options.exclude);
    if (const auto* const emptied = find_directory(directories, options.empty)) {
        for (const auto& name : left_behind(*emptied, {}).names) {
            plan.held.add(name);
        }
        if (emptied->error != 0) {
            refuse("LOG_DIR_OFFLINE",
                   emptied->path + " is offline, so its replicas cannot be read");
        } else if (const auto left = left_behind(*emptied, moves); left.count > 0) {
            refuse("NO_PLACE",
                   fmt::format("{} would stay in {}, because no other log directory is uncordoned "
                               "and has enough "
                               "space, or the topic is excluded",
                               words(left), emptied->path),
                   left);
        }
    }
    for (auto& move : moves) {
        move.broker = node.id;
        plan.disk_moves.push_back(std::move(move));
    }
}

Blocker no_such_directory(const std::map<std::int32_t, DiskUse>& disks, const std::string& name) {
    std::string paths;
    for (const auto& directory : disks.begin()->second.directories.directories) {
        paths += (paths.empty() ? "" : ", ") + directory.path;
    }
    return {.code = "NO_SUCH_DIRECTORY",
            .message = fmt::format("no broker has the log directory {}; kafka-{} has {}", name,
                                   disks.begin()->first, paths)};
}

}  // namespace

RebalancePlan plan_disks(const ClusterView& view, const std::map<std::int32_t, DiskUse>& disks,
                         const RebalanceOptions& options) {
    RebalancePlan plan;
    bool is_found = options.empty.empty();
    for (const auto* const node : nodes_of(view, Role::kafka)) {
        const auto use = disks.find(node->id);
        if (use == disks.end()) {
            plan.refused.push_back(
                {.code = "BROKER_DOWN",
                 .message = node->name + " did not report the contents of its log directories",
                 .node = node->name,
                 .unknown = node->state == node_state::kServing});
        } else if (options.empty.empty() ||
                   find_directory(use->second.directories, options.empty) != nullptr) {
            is_found = true;
            plan_broker(*node, use->second.directories, options, plan);
        }
    }
    if (!is_found && !disks.empty()) {
        plan.refused.push_back(no_such_directory(disks, options.empty));
    }
    auto& moves = plan.disk_moves;
    if (moves.size() > kMostMoves) {
        std::ranges::sort(moves, std::greater{}, &DiskMove::bytes);
        plan.later = moves.size() - kMostMoves;
        moves.resize(kMostMoves);
    }
    std::set<std::int32_t> brokers;
    for (const auto& move : moves) {
        plan.bytes += move.bytes;
        if (brokers.insert(move.broker).second) {
            plan.nodes.push_back(find_broker(view, move.broker)->name);
        }
    }
    return plan;
}

}  // namespace ballast::coordinator
