// The checks before an upgrade of an attached cluster, and before it is finalized.
#include <gmock/gmock.h>

#include "common/base/collect.hpp"
#include "coordinator/doctor/audit.hpp"
#include "coordinator/plan/changes/finalize_check.hpp"
#include "tests/unit/existing/attached_cluster.hpp"

namespace ballast::coordinator::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

AuditFacts upgrade_facts(const std::string& runs, const std::string& target,
                         std::int16_t level = 21) {
    return {.view = attached_cluster(runs, level),
            .brokers = {{0, {}}, {1, {}}, {2, {}}},
            .features = {{"metadata.version", level}},
            .target = target};
}

std::set<std::string> upgrade_blockers(const AuditFacts& facts, bool allows_client_errors = true) {
    return to_set(check_upgrade(facts, {.allow_client_errors = allows_client_errors}).blockers,
                  &Blocker::code);
}

TEST(AttachedUpgrade, IsRefusedByTheRulesThatApplyToItsTarget) {
    for (const auto& [target, codes] : std::map<std::string, std::set<std::string>>{
             {"3.9.2", {}},
             {"4.0.1", {}},
             {"4.2.0", {"NOT_AT_ONCE", "SEGMENTS_TOO_SMALL"}},
             {"4.4.0", {"SEGMENTS_TOO_SMALL"}},
             {"3.8.1", {"ALREADY_FINALIZED"}}}) {
        auto facts = upgrade_facts("3.9", target);
        facts.topics["orders"] = {.values = {{"segment.bytes", "500000"}},
                                  .changed = {"segment.bytes"}};
        EXPECT_EQ(upgrade_blockers(facts), codes) << target;
    }
}

TEST(AttachedUpgrade, NeedsAConsentOnlyWhereItCanCutOffClients) {
    EXPECT_THAT(upgrade_blockers(upgrade_facts("3.9", "4.4.0"), false),
                ElementsAre("CLIENT_ERRORS"));
    EXPECT_THAT(upgrade_blockers(upgrade_facts("4.1", "4.4.0"), false), IsEmpty());
    EXPECT_THAT(upgrade_blockers(upgrade_facts("4.4", "3.9.2"), false), IsEmpty());
}

TEST(AttachedUpgrade, IsRefusedWhileAnythingWasNotRead) {
    auto facts = upgrade_facts("3.9", "4.4.0");
    facts.brokers.erase(1);
    EXPECT_THAT(upgrade_blockers(facts), ElementsAre("NOT_KNOWN"));
    facts = upgrade_facts("3.9", "4.4.0");
    facts.gaps = {"cannot read the topic settings"};
    EXPECT_THAT(upgrade_blockers(facts), ElementsAre("NOT_KNOWN"));
}

TEST(AttachedUpgrade, RestartsOnlyTheNodesThatMayNeedIt) {
    auto facts = upgrade_facts("4.4", "4.4.0");
    EXPECT_EQ(check_upgrade(facts, {}).nodes.size(), 6U) << "it may be the way back from 4.4.1";
    facts.migrating_controllers = {"controller-100"};
    EXPECT_THAT(upgrade_blockers(facts), ElementsAre("MIGRATION_UNFINISHED"));
    facts.target = "4.4.1";
    EXPECT_EQ(check_upgrade(facts, {}).nodes.size(), 6U);
    node(facts.view, "kafka-2").version = "3.9";
    node(facts.view, "controller-100").version.clear();
    EXPECT_THAT(check_upgrade(facts, {}).nodes, ElementsAre("kafka-2", "controller-100"));
    EXPECT_THAT(check_upgrade(facts, {.role = RollRole::kafka}).nodes, ElementsAre("kafka-2"));
}

TEST(AttachedUpgrade, IsFinalizedOnlyIfAllNodesServeInSyncWithOneVersion) {
    EXPECT_EQ(version_to_finalize(attached_cluster("4.4")).value(), "4.4");
    const std::map<std::string, std::function<void(ClusterView&)>> faults{
        {"Kafka 3.9 on controller-101",
         [](ClusterView& view) { node(view, "controller-101").version = "3.9"; }},
        {"kafka-1 is not serving", [](ClusterView& view) { take_down(view, "kafka-1"); }},
        {"version of kafka-1", [](ClusterView& view) { node(view, "kafka-1").version.clear(); }},
        {"controller-102", [](ClusterView& view) { view.kafka.quorum.voters[2].follows = false; }},
        {"not in sync", [](ClusterView& view) {
             view.kafka.partitions =
                 cluster_of(3, 0, {{"orders", 2, {{{0, 1, 2}, {0, 1}}}}}).kafka.partitions;
         }}};
    for (const auto& [words, fault] : faults) {
        auto view = attached_cluster("4.4");
        fault(view);
        const auto version = version_to_finalize(view);
        ASSERT_FALSE(version) << words;
        EXPECT_THAT(version.error().message, HasSubstr(words));
    }
}

TEST(AttachedUpgrade, LeavesAControllerOfUnknownVersionToKafkaOnlyIfThatChecksIt) {
    for (const std::int16_t level : {std::int16_t{14}, std::int16_t{15}}) {
        auto view = attached_cluster("3.9", level);
        node(view, "controller-101").version.clear();
        EXPECT_EQ(version_to_finalize(view).has_value(), level == 15);
    }
}

TEST(AttachedUpgrade, KnowsAReleaseByItsHighestMetadataVersion) {
    for (const auto& [level, release] : std::map<std::int16_t, std::string>{
             {0, ""}, {7, "3.3"}, {21, "3.9"}, {23, "3.9"}, {33, "4.4"}, {34, ""}}) {
        EXPECT_EQ(kafka::release_of(std::vector<kafka::FeatureLevel>{{"metadata.version", level}}),
                  release);
    }
}

}  // namespace
}  // namespace ballast::coordinator::test
