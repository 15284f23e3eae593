// Settings that brokers take while they run.
#include "coordinator/operations/settings/new_settings.hpp"

#include <json/value.h>

#include "common/base/json.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "tests/unit/operations/roll_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

const BrokerSettings kThreads{{"num.io.threads", "9"}};

class NewSettings : public Roll {
  protected:
    void begin_settings(const BrokerSettings& settings = kThreads) {
        begin({.work = {.kind = OperationKind::settings,
                        .options = {.nodes = {"kafka-0", "kafka-1", "kafka-2", "kafka-3"}},
                        .document = {.revision = "new",
                                     .text = "new",
                                     .before = "old",
                                     .settings = settings}},
               .progress_deadline = std::chrono::seconds{30}});
    }
    const Operation& last() const { return book.all().back(); }
};

TEST_F(NewSettings, ReachAllBrokersAndRestartNone) {
    cluster.nodes.at("kafka-2").settings_in = 3;
    begin_settings();
    ASSERT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_THAT(cluster.restarted, IsEmpty());
    for (const auto& node : last().nodes) {
        EXPECT_EQ(cluster.nodes.at(node.name).settings, kThreads) << node.name;
        EXPECT_EQ(cluster.nodes.at(node.name).offered, "new") << "for its next start";
    }
    const auto kept = read_operation(to_json(to_json_value(last())));
    ASSERT_TRUE(kept) << kept.error().message;
    EXPECT_EQ(*kept, last());
}

TEST_F(NewSettings, ThatAreRolledBackDoNotReturnWithTheNextRestart) {
    for (auto& [name, node] : cluster.nodes) {
        node.revision = "new";
        node.offered = "rolled back";
    }
    begin_settings();
    ASSERT_TRUE(run());
    for (const auto& [name, node] : cluster.nodes) {
        EXPECT_EQ(node.offered, "new") << name;
    }
}

TEST_F(NewSettings, EndWithKafkasWords) {
    cluster.nodes.at("kafka-1").refuses = "Invalid value";
    begin_settings();
    ASSERT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::cancelled);
    EXPECT_THAT(last().message, HasSubstr("Invalid value"));
}

TEST_F(NewSettings, EndWhereABrokerDoesNotWorkByThem) {
    cluster.nodes.at("kafka-1").settings_in = 1000;
    begin_settings();
    ASSERT_TRUE(run());
    EXPECT_EQ(last().code, "NO_PROGRESS");
}

TEST_F(NewSettings, WaitForNoBrokerThatIsDown) {
    begin_settings();
    cluster.nodes.at("kafka-3").starts_in = 500;
    ASSERT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_THAT(cluster.nodes.at("kafka-3").settings, IsEmpty());
}

TEST_F(NewSettings, AreKnownUntilAnotherValueIsGiven) {
    EXPECT_THAT(settings_given(book), IsEmpty());
    begin_settings({{"a", "1"}, {"b", "1"}});
    ASSERT_TRUE(run());
    begin_settings({{"a", "2"}, {"b", std::nullopt}});
    ASSERT_TRUE(run());
    EXPECT_THAT(settings_given(book), ElementsAre(BrokerSetting{"a", "2"}));
}

class SettingsTrial : public NewSettings {
  protected:
    const BrokerSettings earlier{{"num.io.threads", "8"}};
    SmallCluster::Node& first = cluster.nodes.at("kafka-1");
    SmallCluster::Node& other = cluster.nodes.at("kafka-2");

    void SetUp() override {
        begin_settings();
        book.worker()->work.document.rollout = {
            .trial_node = "kafka-1", .tried = kThreads, .previous = earlier};
        ASSERT_FALSE(run(6));
        ASSERT_EQ(first.overrides, kThreads);
        ASSERT_THAT(other.settings, IsEmpty());
    }
    void TearDown() override { EXPECT_THAT(first.overrides, IsEmpty()); }

    static void crash(SmallCluster::Node& node, int seconds_down) {
        ++node.life;
        node.has_crashed = true;
        node.starts_in = seconds_down;
    }
    void restart_coordinator() {
        const auto kept = read_operation(to_json(to_json_value(last()))).value();
        EXPECT_EQ(kept, last());
        runtime = {};
        ++epoch;
    }
};

TEST_F(SettingsTrial, ReachesAllBrokersWithinSeconds) {
    ASSERT_TRUE(run(15));
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_EQ(first.settings, kThreads);
    EXPECT_EQ(other.settings, kThreads);
}

TEST_F(SettingsTrial, IsTakenBackEvenIfTheBrokerNeverReturns) {
    crash(first, 10'000);
    restart_coordinator();
    ASSERT_FALSE(run(2));
    restart_coordinator();
    ASSERT_TRUE(run());
    EXPECT_EQ(last().code, "NODE_FAILED");
    EXPECT_THAT(last().message, HasSubstr("no other broker got them; kafka-1 is still down"));
    EXPECT_THAT(other.settings, IsEmpty());
}

TEST_F(SettingsTrial, RestoresTheEarlierValueIfAnotherBrokerCrashes) {
    while (other.settings.empty()) {
        ASSERT_FALSE(run(1));
    }
    crash(other, 5);
    ASSERT_TRUE(run());
    EXPECT_EQ(last().code, "NODE_FAILED");
    EXPECT_EQ(first.settings, earlier);
    EXPECT_EQ(other.settings, earlier);
}

TEST_F(SettingsTrial, IsTakenBackByACancel) {
    ASSERT_TRUE(book.steer(last().id, OperationEvent::cancel, "operator", {}));
    ASSERT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::cancelled);
    EXPECT_THAT(other.settings, IsEmpty());
}

TEST_F(SettingsTrial, StartsOverAfterAPause) {
    ASSERT_TRUE(book.steer(last().id, OperationEvent::pause, "operator", {}));
    run(10);
    EXPECT_EQ(last().state, OperationState::paused);
    EXPECT_THAT(first.overrides, IsEmpty());
    ASSERT_TRUE(book.steer(last().id, OperationEvent::resume, "operator", {}));
    ASSERT_FALSE(run(6));
    EXPECT_THAT(other.settings, IsEmpty());
    ASSERT_TRUE(run());
    EXPECT_EQ(other.settings, kThreads);
}

TEST_F(SettingsTrial, IsNotDoneIfABrokerStopsServingWithoutAReportedExit) {
    while (other.settings.empty()) {
        ASSERT_FALSE(run(1));
    }
    other.starts_in = 60;
    ASSERT_TRUE(run());
    EXPECT_EQ(last().code, "NO_PROGRESS");
    EXPECT_EQ(first.settings, earlier);
}

TEST_F(SettingsTrial, IsNotResumedOnABrokerThatCanNoLongerBeSpared) {
    ASSERT_TRUE(book.steer(last().id, OperationEvent::pause, "operator", {}));
    run(10);
    cluster.nodes.at("kafka-0").stopped = true;
    ASSERT_TRUE(book.steer(last().id, OperationEvent::resume, "operator", {}));
    ASSERT_TRUE(run());
    EXPECT_THAT(last().message, HasSubstr("nothing was changed"));
}

// Somebody has set another value by hand on the trial's broker and on one more.
class ReplacedOverrides : public NewSettings {
  protected:
    const BrokerSettings by_hand{{"num.io.threads", "5"}};
    SmallCluster::Node& first = cluster.nodes.at("kafka-1");
    SmallCluster::Node& other = cluster.nodes.at("kafka-2");

    void SetUp() override {
        first.overrides = other.overrides = by_hand;
        begin_settings();
        book.worker()->work.document.rollout = {
            .trial_node = "kafka-1",
            .tried = kThreads,
            .previous = {{"num.io.threads", "8"}},
            .replaced = {{"1", "num.io.threads", "5"}, {"2", "num.io.threads", "5"}}};
        ASSERT_FALSE(run(6));
        ASSERT_EQ(other.overrides, by_hand);
        EXPECT_EQ(read_operation(to_json(to_json_value(last()))), last());
    }
    void expect_return_after_crash(SmallCluster::Node& node) {
        ++node.life;
        node.has_crashed = true;
        node.starts_in = 5;
        ASSERT_TRUE(run());
        EXPECT_EQ(last().code, "NODE_FAILED");
        EXPECT_EQ(first.overrides, by_hand);
        EXPECT_EQ(other.overrides, by_hand);
    }
};

TEST_F(ReplacedOverrides, GoOnlyAfterTheTrial) {
    ASSERT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_THAT(first.overrides, IsEmpty());
    EXPECT_THAT(other.overrides, IsEmpty());
}

TEST_F(ReplacedOverrides, AreRemovedInTheQuorumIfTheirBrokerDoesNotAnswer) {
    other.is_silenced_by_override = true;
    ASSERT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_THAT(other.overrides, IsEmpty());
}

TEST_F(ReplacedOverrides, ReturnIfTheTrialFails) {
    expect_return_after_crash(first);
}

TEST_F(ReplacedOverrides, ReturnIfAnotherBrokerCrashes) {
    while (!other.overrides.empty()) {
        ASSERT_FALSE(run(1));
    }
    expect_return_after_crash(other);
}

}  // namespace
}  // namespace ballast::coordinator::test
