#include "coordinator/agents/setting_rules.hpp"

#include <gmock/gmock.h>

namespace ballast::coordinator {
namespace {

using kafka::ConfigEntry;
using kafka::ConfigSource;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

ConfigEntry entry(const std::string& name, std::vector<kafka::ConfigSynonym> synonyms,
                  bool read_only = false) {
    return {.name = name,
            .value = synonyms.empty() ? std::nullopt : synonyms.front().value,
            .read_only = read_only,
            .synonyms = std::move(synonyms)};
}

SettingClass judge(const BrokerSetting& wanted, const ConfigEntry& known,
                   const BrokerSettings& own = {}) {
    return judge_setting(wanted, {known}, own).result;
}

TEST(SettingRules, TakeKafkasWordForWhatARestartTakes) {
    const auto in_file = entry("num.io.threads", {{"num.io.threads", "8", ConfigSource::built_in}});
    EXPECT_EQ(judge({"num.io.threads", "9"}, in_file), SettingClass::live);
    EXPECT_EQ(judge({"num.io.threads", "${secret:x}"}, in_file), SettingClass::restart);
    EXPECT_EQ(judge({"queued.max.requests", "9"}, entry("queued.max.requests", {}, true)),
              SettingClass::restart);
    EXPECT_EQ(judge({"my.plugin.key", "9"}, in_file), SettingClass::restart) << "nobody knows it";
}

TEST(SettingRules, TakeNoValueOutOfAFile) {
    const kafka::ConfigSynonym given{"num.io.threads", "9", ConfigSource::dynamic_broker_default};
    const kafka::ConfigSynonym in_file{"num.io.threads", "9", ConfigSource::static_broker};
    const kafka::ConfigSynonym usual{"num.io.threads", "8", ConfigSource::built_in};
    const BrokerSettings own{{"num.io.threads", "9"}};
    EXPECT_EQ(judge({"num.io.threads", {}}, entry("num.io.threads", {given, usual}), own),
              SettingClass::live);
    EXPECT_EQ(judge({"num.io.threads", {}}, entry("num.io.threads", {in_file, usual}), own),
              SettingClass::restart);
}

TEST(SettingRules, NameWhatSomebodyHasSetByHand) {
    const kafka::ConfigSynonym all{"num.io.threads", "12", ConfigSource::dynamic_broker_default};
    const kafka::ConfigSynonym one{"num.io.threads", "12", ConfigSource::dynamic_broker};
    const auto drift = [](const char* wanted, const kafka::ConfigSynonym& given,
                          const BrokerSettings& own = {}) {
        const auto verdict =
            judge_setting({"num.io.threads", wanted}, {entry("num.io.threads", {given})}, own);
        EXPECT_EQ(verdict.result, SettingClass::live);
        return verdict.drift;
    };
    EXPECT_EQ(drift("9", all), "12");
    EXPECT_EQ(drift("12", all), std::nullopt) << "the document says so from now on";
    EXPECT_EQ(drift("9", all, {{"num.io.threads", "12"}}), std::nullopt) << "it was Ballast";
    EXPECT_EQ(drift("12", one), "12");
}

TEST(SettingRules, KnowTheNameByWhichKafkaTakesIt) {
    const auto taken = [](const char* name, const char* value) {
        return as_kafka_takes_it({name, value});
    };
    EXPECT_EQ(taken("log.retention.hours", "24"), (BrokerSetting{"log.retention.ms", "86400000"}));
    EXPECT_EQ(taken("log.retention.hours", "-1"), (BrokerSetting{"log.retention.ms", "-1"}));
    EXPECT_EQ(taken("log.retention.minutes", "1"), (BrokerSetting{"log.retention.ms", "60000"}));
    EXPECT_EQ(taken("log.roll.hours", "x"), (BrokerSetting{"log.roll.hours", "x"}));
    EXPECT_EQ(taken("num.io.threads", "9"), (BrokerSetting{"num.io.threads", "9"}));

    const BrokerSetting day{"log.retention.hours", "24"};
    const auto in_hours =
        entry("log.retention.ms", {{"log.retention.hours", "168", ConfigSource::static_broker}});
    const auto in_ms =
        entry("log.retention.ms", {{"log.retention.ms", "1000", ConfigSource::static_broker}});
    EXPECT_EQ(judge(day, in_hours), SettingClass::live);
    EXPECT_EQ(judge(day, in_ms), SettingClass::restart) << "which counts more in a file";
}

TEST(SettingRules, TellARefusedValueFromARestart) {
    const SettingVerdict asked{.key = "k", .result = SettingClass::live, .setting = {}, .why = {}};
    EXPECT_EQ(
        judge_refusal(asked, "Cannot update these configs at default cluster level: Set(k)").result,
        SettingClass::restart);
    const auto refused = judge_refusal(asked, "Invalid value x for configuration k");
    EXPECT_EQ(refused.result, SettingClass::refused);
    EXPECT_THAT(refused.why, HasSubstr("Kafka rejects k: Invalid value"));
}

TEST(SettingRules, GoToAnotherNumberOfThreadsInSteps) {
    const auto step = [](const char* name, const char* wanted, const char* present) {
        const auto told = entry(name, {{name, present, ConfigSource::built_in}});
        return next_step({{name, wanted}}, {told}).front().value.value_or("");
    };
    EXPECT_EQ(step("num.io.threads", "9", "8"), "9");
    EXPECT_EQ(step("num.io.threads", "64", "8"), "16");
    EXPECT_EQ(step("num.io.threads", "1", "7"), "4");
    EXPECT_EQ(step("num.io.threads", "-5", "8"), "-5") << "for Kafka to refuse";
    EXPECT_EQ(step("message.max.bytes", "64", "8"), "64");

    const auto back = [](const char* given) {
        const auto told = entry("num.io.threads",
                                {{"num.io.threads", given, ConfigSource::dynamic_broker_default},
                                 {"num.io.threads", "8", ConfigSource::built_in}});
        return next_step({{"num.io.threads", std::nullopt}}, {told}).front().value;
    };
    EXPECT_EQ(back("33"), "17");
    EXPECT_EQ(back("17"), "9");
    EXPECT_EQ(back("9"), std::nullopt) << "from here it can go";
}

TEST(SettingRules, SeeWhetherABrokerWorksByThem) {
    const auto works = [](const char* wanted, const char* told) {
        return is_in_force({{"k", wanted}}, {entry("k", {{"k", told, ConfigSource::unknown}})});
    };
    EXPECT_TRUE(works("9", "9"));
    EXPECT_TRUE(works("1", "1.0"));
    EXPECT_TRUE(works("delete, compact", "delete,compact"));
    EXPECT_TRUE(works("TRUE", "true"));
    EXPECT_FALSE(works("9", "8"));
    EXPECT_FALSE(is_in_force({{"k", "9"}}, {}));
    const BrokerSettings as_in_file{{"k", std::nullopt}};
    EXPECT_TRUE(is_in_force(as_in_file, {entry("k", {{"k", "8", ConfigSource::built_in}})}));
    EXPECT_FALSE(
        is_in_force(as_in_file, {entry("k", {{"k", "9", ConfigSource::dynamic_broker_default}})}));
}

TEST(SettingRules, TakeBackOnlyWhatIsStillAsItWasGiven) {
    const BrokerSettings own{{"a", "1"}, {"b", "2"}, {"c", "3"}};
    const std::vector<ConfigEntry> told{
        entry("a", {{"a", "1", ConfigSource::dynamic_broker_default}}),
        entry("b", {{"b", "7", ConfigSource::dynamic_broker_default}}),  // by hand since
        entry("c", {{"c", "3", ConfigSource::static_broker}})};
    EXPECT_THAT(still_set(own, told), ElementsAre(BrokerSetting{"a", std::nullopt}));
    EXPECT_THAT(still_set({}, told), IsEmpty());
}

TEST(SettingRules, FindWhatNoDocumentSays) {
    const std::vector<ConfigEntry> told{
        entry("own", {{"own", "1", ConfigSource::dynamic_broker_default}}),
        entry("said", {{"said", "1", ConfigSource::dynamic_broker_default}}),
        entry("other", {{"other", "2", ConfigSource::dynamic_broker_default}}),
        entry("one", {{"one", "3", ConfigSource::dynamic_broker}}),
        entry("file", {{"file", "4", ConfigSource::static_broker}})};
    EXPECT_THAT(
        find_drift("kafka-1", told, {{"said", "1.0"}, {"other", "7"}}, {{"own", "1"}}),
        ElementsAre(SettingDrift{"", "other", "2", "7"}, SettingDrift{"kafka-1", "one", "3", ""}));
}

}  // namespace
}  // namespace ballast::coordinator
