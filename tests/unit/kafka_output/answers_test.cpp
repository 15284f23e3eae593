// The readers of error messages in Kafka's responses, and of the output of its tools.
#include <gmock/gmock.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "coordinator/admin/topics/refusals.hpp"
#include "coordinator/agents/setting_rules.hpp"
#include "coordinator/cli/scaling/reassignment_file.hpp"
#include "tests/unit/kafka_output/recordings.hpp"

namespace ballast {
namespace {

constexpr const char* kOldestAttached = "2.8.2-zookeeper";

test::Setups setups_with_attached() {
    auto all = test::kEverySetup;
    all.emplace_back(kOldestAttached);
    return all;
}

KafkaVerdict recorded_answer(const std::string& setup, const char* name) {
    const auto all =
        parse_json(read_file(test::recording_path(setup, "errors.json")).value()).value();
    return {static_cast<std::int16_t>(all[name]["code"].asInt()), all[name]["message"].asString()};
}

TEST(KafkaOutput, ARefusedSettingNeedsARestartOrIsInvalid) {
    using enum coordinator::SettingClass;
    for (const auto& setup : setups_with_attached()) {
        for (const auto& [name, expected] : {std::pair("static_setting", restart),
                                             {"setting_of_one_broker", restart},
                                             {"invalid_setting", refused}}) {
            const auto answer = recorded_answer(setup, name);
            EXPECT_NE(answer.error, 0) << setup << " " << name;
            EXPECT_EQ(coordinator::judge_refusal({}, answer.message).result, expected)
                << setup << " " << name;
        }
    }
}

TEST(KafkaOutput, APendingDeletionIsNoExistingTopic) {
    const auto exists = [](const KafkaVerdict& answer) {
        return is_existing_topic(to_error(answer, Deed::create, "cannot create"));
    };
    for (const auto& setup : setups_with_attached()) {
        EXPECT_TRUE(exists(recorded_answer(setup, "topic_exists"))) << setup;
    }
    for (const auto& setup : test::kWithZooKeeper) {
        EXPECT_EQ(recorded_answer(setup, "deletion_pending").error, 36) << setup;
        EXPECT_FALSE(exists(recorded_answer(setup, "deletion_pending"))) << setup;
    }
    // This is why createTopic also looks for the topic in the metadata.
    EXPECT_TRUE(exists(recorded_answer(kOldestAttached, "deletion_pending")));
}

TEST(KafkaOutput, TheProposedReassignmentIsRead) {
    for (const auto& setup : test::kEverySetup) {
        const auto text = read_file(test::recording_path(setup, "reassignment.txt")).value();
        const auto plan = cli::parse_reassignment_file(text);
        ASSERT_TRUE(plan) << setup;
        EXPECT_EQ((*plan)["partitions"][0]["topic"].asString(), "orders") << setup;
        EXPECT_FALSE(cli::parse_reassignment_file(text.substr(0, text.find("Proposed")))) << setup;
    }
}

}  // namespace
}  // namespace ballast
