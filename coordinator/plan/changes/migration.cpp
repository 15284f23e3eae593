#include "coordinator/plan/changes/migration.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "common/cluster/roles.hpp"
#include "common/document/protocol_version.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

using document::Document;
using document::MigrationPhase;
using Blockers = std::vector<Blocker>;
using Copy = ControllerView::Copy;

Blocker of_node(const char* code, const NodeView& node, std::string_view what) {
    return {.code = code, .message = fmt::format("{} {}", node.name, what), .node = node.name};
}

Blocker no_way_back() {
    return {
        .code = "MIGRATION_FINALIZED",
        .message =
            "the cluster already runs in KRaft mode and cannot be reverted to ZooKeeper; a revert "
            "is possible only during a migration, before `ballast migrate finalize` starts"};
}

bool some_broker_has(const ClusterView& view, MetadataFrom from) {
    return std::ranges::any_of(nodes_of(view, Role::kafka), [from](const NodeView* node) {
        return node->metadata_from == from;
    });
}

bool has_arrived(const Document& present, const ClusterView& view, const MigrationPhase& phase) {
    return present.controllers.migration == phase.name &&
           std::ranges::all_of(nodes_of_phase(view, phase), [&](const std::string& name) {
               return runs_in_phase(*find_node(view, name), phase);
           });
}

void check_agents(const ClusterView& view, Blockers& refused) {
    for (const auto& node : view.nodes) {
        if (runs_kafka(node.role) && !is_fresh(view, node.heard)) {
            refused.push_back(not_heard(node));
        }
    }
}

void check_document(const Document& present, Blockers& refused) {
    const auto protocol = document::protocol_version(present);
    if (document::minor_version(present.kafka.version) != "3.9" || protocol != "3.9") {
        refused.push_back(
            {.code = "OLD_PROTOCOL",
             .message = fmt::format("a migration requires Kafka 3.9 with inter-broker protocol "
                                    "3.9, but this cluster has version {} and protocol {}; run "
                                    "`ballast upgrade --to 3.9.2`, then `ballast upgrade finalize`",
                                    present.kafka.version, protocol)});
        return;
    }
    if (present.security.replication_moves || present.security.zookeeper_moves) {
        refused.push_back({.code = "CHANGE_UNFINISHED",
                           .message = "a change to `tls` is unfinished; apply it again first"});
    }
    const auto at_the_end =
        with_replicas(with_replicas(present, Role::controller, 3), Role::zookeeper, 0);
    for (const auto& problem : document::check(at_the_end)) {
        refused.push_back({.code = "INVALID_DOCUMENT",
                           .message = "the cluster configuration would be invalid in KRaft mode: " +
                                      to_string(problem)});
    }
}

// The controllers wait for every broker that any assignment names, for ever.
void check_brokers(const ClusterView& view, Blockers& refused) {
    for (const auto id : view.kafka.partitions.brokers()) {
        if (find_broker(view, id) == nullptr) {
            refused.push_back(
                {.code = "BROKER_GONE",
                 .message = fmt::format("broker {} has replicas but is not a node of this cluster; "
                                        "reassign them first with `ballast rebalance --plan FILE`",
                                        id)});
        }
    }
    for (const auto* const node : nodes_of(view, Role::kafka)) {
        if (is_fresh(view, node->heard) && !node->ready) {
            refused.push_back(of_node("BROKER_DOWN", *node,
                                      "is not serving, and a migration requires all brokers"));
        } else if (node->offline_log_dirs > 0) {
            refused.push_back(of_node(
                "LOG_DIR_OFFLINE", *node,
                "has an offline log directory, which makes a broker shut down during a migration"));
        }
    }
}

void check_zookeeper_is_level(const ClusterView& view, Blockers& refused) {
    const auto* const leader = leading_controller(view);
    if (leader == nullptr || leader->controller.copy == Copy::not_known) {
        refused.push_back({.code = "CONTROLLERS_LEADER_UNKNOWN",
                           .message = "no controller reports being the leader, so it is not known "
                                      "whether ZooKeeper has all metadata changes",
                           .unknown = true});
    } else if (leader->controller.copy == Copy::done && leader->controller.zookeeper_lag != 0) {
        refused.push_back(
            {.code = "ZOOKEEPER_BEHIND",
             .message =
                 "ZooKeeper has not received the latest metadata changes from the controllers",
             .unknown = true});
    }
}

void plan_forward(const Document& present, const ClusterView& view, MigrationPlan& plan) {
    const auto& phase = present.controllers.migration;
    if (phase == document::kFinalized.name || has_arrived(present, view, document::kMoved)) {
        return;
    }
    if (phase == document::kReverted.name) {
        plan.refused.push_back({.code = "MIGRATION_REVERTED",
                                .message = "the previous migration is being reverted; finish it "
                                           "with `ballast migrate revert` first"});
    }
    check_document(present, plan.refused);
    check_brokers(view, plan.refused);
    if (!is_migrating(present)) {
        plan.phases.push_back(&document::kPrepared);
    }
    if (some_broker_has(view, MetadataFrom::zookeeper)) {
        plan.phases.push_back(&document::kCopying);
    }
    plan.phases.push_back(&document::kMoved);
}

void plan_back(const Document& present, const ClusterView& view, MigrationPlan& plan) {
    // The controllers know it, too, where the document is of an old archive.
    const bool has_ended =
        std::ranges::any_of(nodes_of(view, Role::controller), [](const NodeView* node) {
            return runs_in_phase(*node, document::kFinalized) ||
                   node->controller.copy == Copy::ended;
        });
    if (has_ended || present.controllers.migration == document::kFinalized.name) {
        plan.refused.push_back(no_way_back());
    } else if (is_migrating(present)) {
        if (some_broker_has(view, MetadataFrom::controllers)) {
            plan.phases.push_back(&document::kCopying);
        }
        plan.phases.push_back(&document::kReverted);
    }
}

// Kafka itself does not look whether all brokers have left (KAFKA-20960).
void plan_end(const Document& present, const ClusterView& view, MigrationPlan& plan) {
    if (has_arrived(present, view, document::kFinalized)) {
        return;
    }
    plan.phases.push_back(&document::kFinalized);
    if (present.controllers.migration == document::kFinalized.name) {
        return;  // it is decided
    }
    if (!has_arrived(present, view, document::kMoved)) {
        plan.refused.push_back(
            {.code = "BROKERS_WITH_ZOOKEEPER",
             .message = "not all brokers are in KRaft mode yet; run `ballast migrate kraft` first",
             .unknown = !plan.refused.empty()});
        return;
    }
    check_brokers(view, plan.refused);
    check_zookeeper_is_level(view, plan.refused);
    if (const auto* const leader = leading_controller(view);
        leader != nullptr && leader->controller.zookeeper_brokers != 0) {
        plan.refused.push_back({.code = "BROKERS_WITH_ZOOKEEPER",
                                .message = "the controllers still report brokers in ZooKeeper mode",
                                .unknown = true});
    }
}

}  // namespace

std::optional<MigrationGoal> parse_migration_goal(std::string_view word) {
    const auto* const at = std::ranges::find(kMigrationGoals, word);
    return at == kMigrationGoals.end()
               ? std::nullopt
               : std::optional(static_cast<MigrationGoal>(at - kMigrationGoals.begin()));
}

MigrationPlan plan_migration(const Document& present, const ClusterView& view, MigrationGoal goal) {
    MigrationPlan plan;
    if (has_zookeeper(present)) {
        constexpr std::array kPlanners{plan_forward, plan_back, plan_end};
        check_agents(view, plan.refused);
        kPlanners.at(static_cast<std::size_t>(goal))(present, view, plan);
    } else if (goal == MigrationGoal::revert) {
        plan.refused.push_back(no_way_back());
    } else if (goal == MigrationGoal::finalize &&
               std::ranges::count(view.nodes, std::optional(MetadataFrom::both),
                                  &NodeView::metadata_from) > 0) {
        plan.refused.push_back({.code = "CONTROLLERS_WITH_ZOOKEEPER",
                                .message = "the controllers still write to ZooKeeper; run `ballast "
                                           "roll --role controller` first"});
    }
    return plan;
}

const char* why_no_phase_is_left(const Document& present, MigrationGoal goal) {
    if (!has_zookeeper(present)) {
        return "the cluster already runs in KRaft mode";
    }
    if (goal == MigrationGoal::revert) {
        return "the cluster runs in ZooKeeper mode, so there is no migration to revert";
    }
    return present.controllers.migration == document::kFinalized.name
               ? "the migration to KRaft is already finalized"
               : "the brokers already run in KRaft mode; run `ballast migrate finalize` to "
                 "complete the migration";
}

std::vector<std::string> nodes_of_phase(const ClusterView& view, const MigrationPhase& phase) {
    const bool of_brokers = &phase != &document::kFinalized;
    const bool of_controllers = !of_brokers || &phase == &document::kReverted;
    std::vector<std::string> names;
    for (const auto& node : view.nodes) {
        if (ByRole<bool>{
                .kafka = of_brokers, .zookeeper = false, .controller = of_controllers}[node.role]) {
            names.push_back(node.name);
        }
    }
    return names;
}

bool runs_in_phase(const NodeView& node, const MigrationPhase& phase) {
    return node.metadata_from == (node.role == Role::kafka ? phase.brokers : phase.controllers);
}

KafkaQuorum quorum_in(const ClusterView& view) {
    KafkaQuorum quorum{.cluster_id = view.kafka.cluster_id};
    for (const auto& node : view.nodes) {
        if (runs_kafka(node.role)) {
            (node.role == Role::kafka ? quorum.brokers : quorum.controllers)
                .push_back({node.id, node.address});
        }
    }
    // A broker has the controller role only if it is in this list, so no voter may be left out.
    if (quorum.controllers.empty() ||
        (view.zookeeper.empty() && view.kafka.quorum.voters.empty())) {
        return {};
    }
    for (const auto& broker : quorum.brokers) {
        if (find_voter(view, broker.id) != nullptr) {
            quorum.controllers.push_back(broker);
        }
    }
    return quorum;
}

std::vector<const NodeView*> nodes_with_outdated_controllers(const ClusterView& view) {
    const auto quorum = quorum_in(view);
    const auto addresses = quorum.controller_addresses();
    std::vector<const NodeView*> nodes;
    for (const auto& node : view.nodes) {
        if (quorum.is_used() && is_fresh(view, node.heard) &&
            node.controllers.value_or(addresses) != addresses) {
            nodes.push_back(&node);
        }
    }
    return nodes;
}

Blockers controllers_not_known(const ClusterView& view) {
    const auto addresses = quorum_in(view).controller_addresses();
    Blockers waits;
    for (const auto& node : view.nodes) {
        if (node.role == Role::kafka && node.controllers != addresses) {
            waits.push_back(of_node("CONTROLLERS_UNKNOWN", node,
                                    "has not received the addresses of the controllers yet"));
        } else if (node.role == Role::controller && !node.ready) {
            waits.push_back(
                of_node("CONTROLLERS_NO_SPARE", node, "is not serving: " + node.reason));
        }
    }
    return waits;
}

Blockers metadata_not_copied(const ClusterView& view) {
    const auto* const leader = leading_controller(view);
    if (leader != nullptr && leader->controller.copy == Copy::done) {
        return {};
    }
    return {{.code = "METADATA_NOT_COPIED",
             .message = "the controllers have not copied the metadata from ZooKeeper yet; if this "
                        "persists, run `ballast logs --grep KRaftMigrationDriver`"}};
}

Blockers zookeeper_cannot_take_over(const ClusterView& view) {
    auto waits = ensemble_blockers(ensemble_of(view, Role::zookeeper));
    check_agents(view, waits);
    for (const auto& node : view.nodes) {
        if (node.role == Role::kafka && node.metadata_from == MetadataFrom::controllers) {
            waits.push_back(
                of_node("BROKER_WITHOUT_ZOOKEEPER", node,
                        "is still in KRaft mode and cannot run without the controllers"));
        }
    }
    // Without a broker they have copied nothing; who has stopped all of them accepts what it lacks.
    if (has_controllers(view) && some_broker_has(view, MetadataFrom::both)) {
        check_zookeeper_is_level(view, waits);
    }
    return waits;
}

}  // namespace ballast::coordinator
