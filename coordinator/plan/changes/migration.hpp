// The way from ZooKeeper to controllers, and back: which phases are left, and their gates. Pure.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "common/document/migration.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

enum class MigrationGoal : std::uint8_t { kraft, revert, finalize };
inline constexpr std::array<std::string_view, 3> kMigrationGoals{"kraft", "revert", "finalize"};
std::optional<MigrationGoal> parse_migration_goal(std::string_view word);

struct MigrationPlan {
    std::vector<const document::MigrationPhase*> phases;  // none: it is there
    std::vector<Blocker> refused;
};
// By what the nodes run with, so that it goes on wherever another one ended.
MigrationPlan plan_migration(const document::Document& present, const ClusterView& view,
                             MigrationGoal goal);
// The message for a plan that has neither phases nor refusals.
const char* why_no_phase_is_left(const document::Document& present, MigrationGoal goal);

// Whose JVMs a phase ends.
std::vector<std::string> nodes_of_phase(const ClusterView& view,
                                        const document::MigrationPhase& phase);
bool runs_in_phase(const NodeView& node, const document::MigrationPhase& phase);

// As nodes have to know them; not used where no controller has a node of its own.
KafkaQuorum quorum_in(const ClusterView& view);
// Returns the responding nodes whose list of controllers differs from that quorum's.
std::vector<const NodeView*> nodes_with_outdated_controllers(const ClusterView& view);

// Gates; each is open where it is empty. Before brokers register with the controllers:
std::vector<Blocker> controllers_not_known(const ClusterView& view);
// Before they leave ZooKeeper:
std::vector<Blocker> metadata_not_copied(const ClusterView& view);
// Before the controllers end, on the way back:
std::vector<Blocker> zookeeper_cannot_take_over(const ClusterView& view);

}  // namespace ballast::coordinator
