// The decisions before a dynamic change, and those that take one back.
#include "coordinator/upkeep/settings_repair.hpp"

#include <gmock/gmock.h>

#include "common/base/units.hpp"
#include "coordinator/plan/changes/settings_trial.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class DynamicChange : public testing::Test {
  protected:
    // Only kafka-2 may stop, because "thin" needs both of the others.
    ClusterView view = test::cluster_of(
        3, 3,
        {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}, {"thin", kOfTheLeader, {{{0, 1, 2}, {0, 1}}}}});
    document::Document present = document::new_document("3.9.2");

    void SetUp() override {
        test::set_min_isr(view, {2, 2, 2});
        present.kafka.replicas = 3;
        present.kafka.jvm.heap = 256 * kMebi;
    }
    document::Document with(const std::string& key, const std::string& value) const {
        auto changed = present;
        changed.kafka.config[key] = value;
        return changed;
    }
    void crash(const std::string& name, const std::string& cause) {
        test::take_down(view, name);
        test::node(view, name).state = "BACKOFF";
        test::node(view, name).crash = cause + ": it exited";
    }
};

TEST_F(DynamicChange, IsTriedOnABrokerThatMayStopAndWarnsIfThereIsNone) {
    const auto planned = [&] {
        DocumentChange change;
        plan_trial(change,
                   {{.setting = {"num.io.threads", "9"},
                     .node = choose_trial_broker(view)->name,
                     .trial_value = "9"}},
                   view);
        return change;
    };
    EXPECT_EQ(planned().rollout.trial_node, "kafka-2");
    EXPECT_THAT(planned().warnings, IsEmpty());
    test::take_down(view, "kafka-2");
    EXPECT_THAT(planned().warnings, ElementsAre(HasSubstr("no broker can be spared")));
}

TEST_F(DynamicChange, NeverReturnsByItselfToAShorterRetention) {
    DocumentChange change;
    plan_trial(change, {{.setting = {"log.retention.ms", "-1"}, .previous = "1000"}}, view);
    EXPECT_THAT(change.rollout.previous, IsEmpty());
}

TEST_F(DynamicChange, RefusesOnlyANewMismatchOfBufferAndHeap) {
    const auto fitting = with("log.cleaner.dedupe.buffer.size", "134217728");
    auto smaller_heap = fitting;
    smaller_heap.kafka.jvm.heap = 128 * kMebi;
    EXPECT_FALSE(buffer_blocker(present, fitting, view));
    EXPECT_TRUE(buffer_blocker(present, with("offsets.load.buffer.size", " 268435456"), view));
    EXPECT_TRUE(buffer_blocker(fitting, smaller_heap, view));
    EXPECT_FALSE(buffer_blocker(smaller_heap, smaller_heap, view));
}

TEST_F(DynamicChange, AdvisesTheHeapKeyThatAppliesToTheBroker) {
    const auto advice = [&] {
        const auto large = with("offsets.load.buffer.size", "134217728");
        return buffer_blocker(present, large, view).value_or(Blocker{}).message;
    };
    present.kafka.replicas = 2;
    present.kafka.pools = {{.name = "small", .first_id = 2, .replicas = 1}};
    present.kafka.pools[0].heap = 128 * kMebi;
    EXPECT_THAT(advice(), testing::EndsWith("raise kafka.pools.small.jvm.heap"));
    present.kafka.jvm.heap = 128 * kMebi;
    EXPECT_THAT(advice(), testing::EndsWith("raise kafka.jvm.heap"));
}

TEST_F(DynamicChange, AResetReturnsToTheConfiguredValueAndLeavesOtherKeys) {
    const auto change = plan_reset({"num.io.threads"},
                                   {{"", "num.io.threads", "99"},
                                    {"1", "num.io.threads", "98"},
                                    {"1", "background.threads", "7"}},
                                   with("num.io.threads", "9"), view)
                            .value();
    EXPECT_THAT(change.settings, ElementsAre(BrokerSetting{"num.io.threads", "9"}));
    EXPECT_THAT(change.rollout.replaced,
                ElementsAre(agent_api::DynamicSetting{"1", "num.io.threads", "98"}));
    EXPECT_FALSE(change.may_lose());
}

TEST_F(DynamicChange, AResetSkipsTheTrialOnlyWhileBrokersCrash) {
    const agent_api::DynamicSettings stored{{"", "num.io.threads", "8"},
                                            {"", "background.threads", "5"},
                                            {"1", "background.threads", "7"}};
    present.kafka.config["background.threads"] = "5";
    const auto reset = [&] {
        return plan_reset({"num.io.threads", "background.threads"}, stored,
                          with("num.io.threads", "99"), view)
            .value();
    };
    auto change = reset();
    EXPECT_FALSE(change.rollout.is_repair);
    std::vector<SettingVerdict> verdicts;
    for (const auto& setting : settings_after_reset(change, stored)) {
        verdicts.push_back(
            {.setting = setting, .node = "kafka-2", .trial_value = setting.value, .previous = "8"});
    }
    plan_reset_trial(change, verdicts, view);
    EXPECT_THAT(change.rollout.tried, ElementsAre(BrokerSetting{"num.io.threads", "99"},
                                                  BrokerSetting{"background.threads", "5"}));
    EXPECT_THAT(change.rollout.previous, ElementsAre(BrokerSetting{"num.io.threads", "8"}));
    test::node(view, "kafka-1").crashed = view.wall;
    test::node(view, "kafka-1").crash = "OUT_OF_MEMORY: it exited";
    EXPECT_FALSE(reset().rollout.is_repair) << "it serves again";
    crash("kafka-1", "DISK_FULL");
    EXPECT_FALSE(reset().rollout.is_repair);
    crash("kafka-1", "OUT_OF_MEMORY");
    EXPECT_EQ(reset().rollout,
              (SettingsRollout{.is_repair = true, .overrides = {{"1", "background.threads"}}}));
}

TEST_F(DynamicChange, ReplacesAValueThatWasSetByHandUnlessItNeedsARestart) {
    const std::string key = "log.cleaner.delete.retention.ms";
    const std::vector<SettingVerdict> verdicts{{.key = key,
                                                .result = SettingClass::live,
                                                .setting = {key, "90000000"},
                                                .drift = "80000000"}};
    auto wanted = with(key, "90000000");
    const auto planned = [&](const agent_api::DynamicSettings& stored) {
        auto change = compare_documents(present, wanted, view);
        judge_change(change, verdicts, view);
        replace_drift(change, verdicts, stored, view);
        return change;
    };
    EXPECT_THAT(planned({}).refused, IsEmpty());
    EXPECT_FALSE(planned({}).may_lose());
    const auto change = planned({{"1", key, "99000000"}, {"7", key, "1"}, {"1", "other", "1"}});
    EXPECT_TRUE(change.may_lose());
    EXPECT_THAT(change.rollout.replaced,
                ElementsAre(agent_api::DynamicSetting{"1", key, "99000000"}));
    wanted.kafka.config["queued.max.requests"] = "9";
    EXPECT_THAT(planned({}).refused.at(0).message, HasSubstr("`ballast drift reset " + key));
}

TEST_F(DynamicChange, ThatLimitsTheIndexOfTieredStorageNamesTheLoss) {
    present.kafka.config["remote.log.storage.system.enable"] = "true";
    for (const auto* const key :
         {"log.retention.bytes", "rlmm.config.remote.log.metadata.topic.retention.ms"}) {
        const auto change = compare_documents(present, with(key, "60000"), view);
        EXPECT_TRUE(change.may_lose());
        EXPECT_THAT(change.differences.at(0).what, HasSubstr("__remote_log_metadata"));
    }
}

TEST_F(DynamicChange, AResetThatCanDoHarmNeedsAConsent) {
    const auto reset = [&](const std::string& key, const std::string& value) {
        return plan_reset({key}, {{"1", key, value}}, present, view);
    };
    EXPECT_TRUE(reset("log.retention.ms", "-1").value().may_lose());
    EXPECT_TRUE(reset("log.cleanup.policy", "compact").value().may_lose());
    EXPECT_TRUE(reset("ssl.client.auth", "required").value().differences.at(0).less_secure);
    EXPECT_EQ(reset("min.insync.replicas", "1").error().code, "SETTING_REFUSED");
}

TEST_F(DynamicChange, IsSuspectedOnlyIfItCanHaveCausedTheCrash) {
    const auto advice = [&](const std::string& broker, const std::string& key) {
        return suspect_settings({{broker, key, "9"}}, with("num.io.threads", "9"), view)
            .value_or(Notice{})
            .next_step;
    };
    crash("kafka-1", "DISK_FULL");
    EXPECT_EQ(advice("", "background.threads"), "");
    crash("kafka-1", "OUT_OF_MEMORY");
    EXPECT_THAT(advice("", "background.threads"), HasSubstr("drift reset background.threads`"));
    EXPECT_THAT(advice("1", "a; b"), HasSubstr("drift reset KEY`"));
    EXPECT_THAT(advice("", "num.io.threads"), HasSubstr("restore the earlier one"));
    EXPECT_EQ(advice("2", "background.threads"), "");
    EXPECT_EQ(advice("", "log.retention.ms"), "");
}

TEST_F(DynamicChange, GoesBackWithoutATrialOnlyAfterACrashThatItCanHaveCaused) {
    const auto earlier = with("num.io.threads", "9");
    const OperationBook book(
        {Operation{.work = {.document = {.before = document::to_yaml(earlier),
                                         .settings = {{"num.io.threads", "99"}}}}}});
    const auto skips_trial = [&](const std::string& value) {
        DocumentChange change{.settings = {{"num.io.threads", value}}};
        change.rollout.previous = {{"num.io.threads", "99"}};
        plan_settings_repair(change, with("num.io.threads", "99"), with("num.io.threads", value),
                             view, book);
        return change.rollout.is_repair;
    };
    test::node(view, "kafka-1").crashed = view.wall;
    crash("kafka-1", "DISK_FULL");
    EXPECT_FALSE(skips_trial("9"));
    crash("kafka-1", "OUT_OF_MEMORY");
    EXPECT_TRUE(skips_trial("9"));
    EXPECT_FALSE(skips_trial("10"));
}

}  // namespace
}  // namespace ballast::coordinator
