// Condition: a broker has lost logs that the cluster counts on.
//
// Detects: before a start that is no birth, a log dir that the node has used and that has no log
// now, and partitions without a log in any dir for which this broker could be elected.
// Safe action: HELD while there are such partitions, and while that cannot be asked; both are
// looked at again. Where the broker is in no such ISR it starts, and copies all from the others.
// Refuses: to start as an in-sync replica without records: it may be elected, also because it is
// the first of all to come back, and the others would cut theirs to match.
#include <fmt/format.h>

#include <algorithm>

#include "agent/recovery/all_conditions.hpp"
#include "common/base/text.hpp"

namespace ballast::agent {
namespace volume_lost {
namespace {

constexpr std::string_view kCode = "VOLUME_LOST";
constexpr std::chrono::seconds kLookAgain{5};
constexpr std::chrono::seconds kAskAgain{2};

std::string names_of(const ClusterFacts& cluster) {
    auto names = cluster.lost_names;
    if (cluster.lost_in_sync > names.size()) {
        names.push_back(fmt::format("and {} more", cluster.lost_in_sync - names.size()));
    }
    return join(names, ", ");
}

std::optional<StartVerdict> before_start(const StartFacts& facts) {
    const auto& identity = facts.identity;
    const auto& cluster = facts.cluster;
    if (identity.role != Role::kafka || identity.birth || !facts.lacks_logs() ||
        facts.loss_accepted) {
        return std::nullopt;
    }
    const auto place =
        std::ranges::find(facts.dirs, true, &DirFacts::would_be_filled)->path.string();
    if (!cluster.known || !cluster.replicas_known) {
        return StartVerdict{
            .step = StartStep::hold,
            .finding =
                {.code = "START_GUARD_BLIND",
                 .reason =
                     fmt::format("{} contains no partition logs, and Ballast cannot check whether "
                                 "the cluster depends on the data that was there: {}",
                                 place,
                                 cluster.unknown_because.empty()
                                     ? "ZooKeeper did not return the replicas of the partitions"
                                     : cluster.unknown_because),
                 .next_step = fmt::format(
                     "bring the {} back (see `ballast status`); if {} is an unmounted volume, "
                     "mount it. The check is repeated automatically. Only if the directory held no "
                     "data, or its records are permanently lost, run: touch {}",
                     identity.has_left_zookeeper() ? "other brokers" : "ZooKeeper servers", place,
                     facts.loss_file.string())},
            .look_again = kAskAgain};
    }
    if (cluster.lost_in_sync == 0) {
        return std::nullopt;
    }
    const bool one = cluster.lost_in_sync == 1;
    return StartVerdict{
        .step = StartStep::hold,
        .finding =
            {.code = std::string(kCode),
             .reason = fmt::format(
                 "{} contains no partition logs, but the cluster lists this broker as an in-sync "
                 "replica of {} partition{} ({}); if the broker started, it could be elected "
                 "leader, and {} records would be lost on all replicas",
                 place, cluster.lost_in_sync, one ? "" : "s", names_of(cluster),
                 one ? "its" : "their"),
             .next_step = fmt::format(
                 "restore {} (check that it is mounted and is not another node's volume), or first "
                 "start a broker that has these partitions; {} then starts automatically. Only if "
                 "the records are permanently lost, run `ballast node replace {} --accept-loss`, "
                 "or delete the topics, or run on this host: touch {}",
                 place, identity.name, identity.name, facts.loss_file.string())},
        .look_again = kLookAgain};
}

}  // namespace
}  // namespace volume_lost

const Condition kVolumeLost{.before_start = volume_lost::before_start};

}  // namespace ballast::agent
