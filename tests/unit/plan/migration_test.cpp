#include "coordinator/plan/changes/migration.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "coordinator/plan/changes/birth.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/plan/changes/upgrade_notes.hpp"
#include "coordinator/plan/stops/departures.hpp"
#include "coordinator/plan/stops/may_stop.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using document::kCopying;
using document::kFinalized;
using document::kMoved;
using document::kPrepared;
using document::kReverted;
using test::codes;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

struct Migrating {
    document::Document document;
    ClusterView view;

    explicit Migrating(const document::MigrationPhase& phase, std::int32_t third_replica = 2)
        : document(in_phase(with_replicas(document::Document{}, Role::controller, 3), phase)),
          view(test::cluster_of(3, 3,
                                {{"t", 2, {{{0, 1, third_replica}, {0, 1, third_replica}}}}})) {
        std::ranges::copy(test::quorum_of(0, 3, {}, true).nodes, std::back_inserter(view.nodes));
        for (auto& each : view.nodes) {
            each.metadata_from = metadata_from(document, each.role);
            each.controllers = "";
            each.born = each.role != Role::controller;
        }
        node("controller-100").controller = {true, ControllerView::Copy::done, 0, 0};
    }
    NodeView& node(const std::string& name) { return test::node(view, name); }
    auto phases(MigrationGoal goal) const { return plan_migration(document, view, goal).phases; }
    auto refused(MigrationGoal goal) const {
        return codes(plan_migration(document, view, goal).refused);
    }
};

TEST(Migration, HasThePhasesThatAreLeft) {
    EXPECT_THAT(Migrating(kPrepared).phases(MigrationGoal::kraft), ElementsAre(&kCopying, &kMoved));
    EXPECT_THAT(Migrating(kCopying).phases(MigrationGoal::kraft), ElementsAre(&kMoved));
    EXPECT_THAT(Migrating(kMoved).phases(MigrationGoal::kraft), IsEmpty());
    EXPECT_THAT(Migrating(kMoved).phases(MigrationGoal::revert),
                ElementsAre(&kCopying, &kReverted));
    EXPECT_THAT(Migrating(kCopying).phases(MigrationGoal::revert), ElementsAre(&kReverted));
    EXPECT_THAT(Migrating(kFinalized).phases(MigrationGoal::finalize), IsEmpty());
}

TEST(Migration, SaysWhyNoPhaseIsLeft) {
    EXPECT_THAT(why_no_phase_is_left(Migrating(kMoved).document, MigrationGoal::kraft),
                HasSubstr("the brokers already run in KRaft mode"));
    EXPECT_THAT(why_no_phase_is_left(Migrating(kFinalized).document, MigrationGoal::finalize),
                HasSubstr("already finalized"));
    EXPECT_THAT(why_no_phase_is_left(document::Document{}, MigrationGoal::revert),
                HasSubstr("no migration to revert"));
}

TEST(Migration, LetsZooKeeperGoOnlyAfterItsEnd) {
    for (const auto* const phase : {&kMoved, &kFinalized}) {
        Migrating cluster(*phase);
        test::take_down(cluster.view, "zookeeper-3");
        const auto expected = phase == &kFinalized ? Answer::yes : Answer::no;
        Departures departures;
        for (const std::string node : {"zookeeper-2", "zookeeper-1"}) {
            EXPECT_EQ(may_stop(cluster.view, {&node, 1}, {}).answer, expected) << node;
            EXPECT_EQ(departures.ask(cluster.view, node, cluster.view.now).answer, expected)
                << node;
        }
        const std::string broker = "kafka-0";
        EXPECT_EQ(std::ranges::count(codes(may_stop(cluster.view, {&broker, 1}, {}).blockers),
                                     "ZOOKEEPER_NO_SPARE"),
                  phase == &kFinalized ? 0 : 1);
    }
}

TEST(Migration, ThatBeganWithoutPhasesGoesOnByWhatBrokersRunWith) {
    Migrating cluster(kMoved);
    cluster.document.controllers.migration.clear();
    EXPECT_EQ(metadata_from(cluster.document, Role::kafka), std::nullopt);
    EXPECT_THAT(cluster.phases(MigrationGoal::kraft), ElementsAre(&kMoved));
}

TEST(Migration, NamesWhatHoldsItUp) {
    EXPECT_THAT(Migrating(kPrepared).refused(MigrationGoal::kraft), IsEmpty());
    Migrating cluster(kPrepared, 7);
    cluster.document.kafka.config["inter.broker.protocol.version"] = "3.8";
    cluster.node("kafka-1").offline_log_dirs = 1;
    test::take_down(cluster.view, "kafka-2");
    EXPECT_THAT(cluster.refused(MigrationGoal::kraft),
                ElementsAre("OLD_PROTOCOL", "BROKER_GONE", "LOG_DIR_OFFLINE", "BROKER_DOWN"));
}

TEST(Migration, EndsOnlyWhereBothSidesSayThatAllBrokersHaveLeft) {
    Migrating cluster(kMoved);
    EXPECT_THAT(cluster.refused(MigrationGoal::finalize), IsEmpty());
    cluster.node("controller-100").controller.zookeeper_brokers = 1;
    EXPECT_THAT(cluster.refused(MigrationGoal::finalize), ElementsAre("BROKERS_WITH_ZOOKEEPER"));
    cluster = Migrating(kMoved);
    cluster.node("kafka-1").metadata_from = MetadataFrom::both;
    EXPECT_THAT(cluster.refused(MigrationGoal::finalize), ElementsAre("BROKERS_WITH_ZOOKEEPER"));
}

TEST(Migration, HasNoWayBackByTheDocumentOrByAController) {
    Migrating cluster(kMoved);
    cluster.document = in_phase(cluster.document, kFinalized);
    EXPECT_THAT(cluster.refused(MigrationGoal::revert), ElementsAre("MIGRATION_FINALIZED"));
    cluster = Migrating(kMoved);
    cluster.node("controller-102").metadata_from = MetadataFrom::controllers;
    EXPECT_THAT(cluster.refused(MigrationGoal::revert), ElementsAre("MIGRATION_FINALIZED"));
}

TEST(Migration, StopsNoBrokerOfZooKeeperWhileAControllerIsDown) {
    Migrating cluster(kCopying);
    const std::vector<std::string> broker{"kafka-1"};
    EXPECT_EQ(may_stop(cluster.view, broker, {}).answer, Answer::yes);
    cluster.node("controller-101").ready = false;
    EXPECT_THAT(codes(may_stop(cluster.view, broker, {}).blockers),
                Contains("CONTROLLERS_NO_SPARE"));
}

TEST(Migration, KeepsItsPhaseAndVersionWhateverAFileSays) {
    const Migrating cluster(kCopying);
    auto wanted =
        document::read(to_yaml(in_phase(cluster.document, kFinalized)), "file", &cluster.document)
            .value()
            .document;
    EXPECT_EQ(wanted.controllers.migration, "copying");
    wanted.kafka.version = "3.9.3";
    EXPECT_THAT(codes(compare_documents(cluster.document, wanted, cluster.view).refused),
                ElementsAre("NOT_WHILE_IT_RUNS"));
}

TEST(Birth, OfControllersIsOverOnceABrokerHasServedWithThem) {
    EXPECT_EQ(judge_birth(Migrating(kPrepared).view, Role::controller), true);
    EXPECT_EQ(judge_birth(Migrating(kMoved).view, Role::controller), false);
    Migrating cluster(kPrepared);
    cluster.node("kafka-0") = {.name = "kafka-0"};
    EXPECT_EQ(judge_birth(cluster.view, Role::controller).error().code, "BIRTH_UNKNOWN");
}

TEST(UpgradeWithoutZooKeeper, GoesBackUntilFeaturesAreRaised) {
    const auto newer = document::new_document("4.4.0");
    const auto older = document::new_document("4.0.2");
    EXPECT_THAT(compare_documents(newer, older, {}, false).refused, IsEmpty());
    EXPECT_THAT(codes(compare_documents(newer, older, {}, true).refused),
                ElementsAre("NOT_WHILE_IT_RUNS"));
}

TEST(UpgradeWithoutZooKeeper, TellsNewDefaultsThatTheDocumentLeavesOpen) {
    auto four = document::new_document("4.4.0");
    EXPECT_THAT(upgrade_notes({}, four), Contains(HasSubstr("timestamp.after")));
    four.kafka.config["log.message.timestamp.after.max.ms"] = "1000";
    EXPECT_THAT(upgrade_notes({}, four), testing::Not(Contains(HasSubstr("timestamp.after"))));
    EXPECT_THAT(upgrade_notes(document::new_document("4.0.2"), four), IsEmpty());
}

}  // namespace
}  // namespace ballast::coordinator
