// Condition: the volume of a broker and ZooKeeper do not belong to the same cluster.
//
// Detects: before the start, cluster.id in meta.properties against /cluster/id; a missing znode is
// one, too: a broker that starts would make a new id there. At the end, Kafka's own words.
// Safe action: HELD, and looked at again. After such an end it stays so while ZooKeeper cannot be
// asked.
// Refuses: to start, to edit or delete meta.properties, and to write /cluster/id.
#include <fmt/format.h>

#include <algorithm>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/broker_end.hpp"
#include "common/cluster/roles.hpp"

namespace ballast::agent {
namespace cluster_id_mismatch {
namespace {

constexpr std::string_view kCode = "CLUSTER_ID_MISMATCH";
constexpr std::chrono::seconds kLookAgain{10};

StartVerdict held(std::string reason, std::string next_step) {
    return {.step = StartStep::hold,
            .finding = {.code = std::string(kCode),
                        .reason = std::move(reason),
                        .next_step = std::move(next_step)},
            .look_again = kLookAgain};
}

// All of its nodes know the id from the first start on.
std::optional<StartVerdict> before_start_without_zookeeper(const StartFacts& facts) {
    const auto& wanted = facts.identity.quorum.cluster_id;
    const auto other = std::ranges::find_if(facts.dirs, [&](const DirFacts& dir) {
        return dir.meta && dir.meta->cluster_id != wanted;
    });
    if (other == facts.dirs.end()) {
        return std::nullopt;
    }
    return held(fmt::format("the volume belongs to cluster {}, but this cluster is {} ({})",
                            other->meta->cluster_id, wanted, other->path.string()),
                fmt::format("mount the correct volume on {}; do not edit meta.properties",
                            facts.identity.name));
}

std::optional<StartVerdict> before_start(const StartFacts& facts) {
    const auto& identity = facts.identity;
    const auto& cluster = facts.cluster;
    if (!runs_kafka(identity.role)) {
        return std::nullopt;
    }
    if (identity.has_left_zookeeper() || identity.role == Role::controller) {
        return before_start_without_zookeeper(facts);
    }
    if (identity.birth) {
        return std::nullopt;
    }
    if (!cluster.known) {
        return facts.last_end_code == kCode
                   ? std::optional(
                         held("at the last start, the volume and ZooKeeper had different cluster "
                              "IDs, and ZooKeeper cannot be queried now: " +
                                  cluster.unknown_because,
                              "restore the ZooKeeper servers; the check is repeated automatically"))
                   : std::nullopt;
    }
    const auto other = std::ranges::find_if(facts.dirs, [&](const DirFacts& dir) {
        return dir.meta && !dir.meta->cluster_id.empty() &&
               dir.meta->cluster_id != cluster.cluster_id;
    });
    if (other == facts.dirs.end()) {
        return std::nullopt;
    }
    const auto& own = other->meta->cluster_id;
    if (cluster.cluster_id.empty()) {
        return held(fmt::format("the volume belongs to cluster {}, but ZooKeeper has no cluster "
                                "ID; ZooKeeper has probably lost its data",
                                own),
                    "do not start any broker; restore ZooKeeper's data from the volumes of its "
                    "servers or from a backup of version-2; the brokers then start automatically");
    }
    return held(
        fmt::format("the volume belongs to cluster {}, but this cluster is {} ({})", own,
                    cluster.cluster_id, other->path.string()),
        fmt::format(
            "if only {} reports this, mount its correct volume; if the other brokers report it "
            "too, ZooKeeper has the wrong data and must be restored. Do not edit meta.properties",
            identity.name));
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    // MetaPropertiesEnsemble.verify since Kafka 3.7; KafkaServer before.
    // The look before the next start holds it, and sees when it is put right.
    return restart_if_refused(facts, kCode,
                              {"Invalid cluster.id in: ", "doesn't match stored clusterId"});
}

}  // namespace
}  // namespace cluster_id_mismatch

const Condition kClusterIdMismatch{.before_start = cluster_id_mismatch::before_start,
                                   .after_exit = cluster_id_mismatch::after_exit};

}  // namespace ballast::agent
