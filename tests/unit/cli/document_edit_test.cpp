#include "coordinator/cli/config/document_edit.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast::cli {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

document::Document set(const std::vector<std::string>& assignments) {
    document::Document document;
    document.kafka.config["compression.type"] = "a, \"b\"";
    const auto changed = with_values(document, assignments);
    EXPECT_TRUE(changed) << changed.error().message;
    return changed ? changed->document : document;
}

TEST(DocumentEdit, ChangesOneKeyAndNoOther) {
    const auto changed = set({"kafka.config.num.io.threads=16", "kafka.jvm.options=[-Xss1m, -Da=b]",
                              "kafka.memory=2Gi", "zookeeper.config.maxClientCnxns=7"});
    EXPECT_EQ(changed.kafka.config.at("num.io.threads"), "16");
    EXPECT_EQ(changed.kafka.config.at("compression.type"), "a, \"b\"");
    EXPECT_THAT(changed.kafka.jvm.options, ElementsAre("-Xss1m", "-Da=b"));
    EXPECT_EQ(changed.kafka.memory, std::int64_t{2} << 30U);
    EXPECT_EQ(changed.zookeeper.config.at("maxClientCnxns"), "7");
    EXPECT_EQ(changed.kafka.replicas, 3);
}

TEST(DocumentEdit, AnEmptyValueIsTheDefault) {
    const auto changed = set({"kafka.config.num.io.threads=16",
                              "kafka.config.num.io.threads=", "kafka.memory=2Gi", "kafka.memory="});
    EXPECT_FALSE(changed.kafka.config.contains("num.io.threads"));
    EXPECT_FALSE(changed.kafka.memory);
}

TEST(DocumentEdit, TakesWhatNeedsAnotherInAnyOrder) {
    const auto changed = set({"tls.zookeeper=true", "zookeeper.version=3.8.6"});
    EXPECT_TRUE(changed.security.zookeeper_tls);
}

TEST(DocumentEdit, WarnsOfWhatWasSetAlone) {
    const auto with = [](const document::Document& document, std::string assignment) {
        return with_values(document, std::vector{std::move(assignment)});
    };
    const auto odd = with({}, "kafka.config.nonsense=1");
    ASSERT_TRUE(odd) << odd.error().message;
    ASSERT_EQ(odd->warnings.size(), 1U);
    EXPECT_THAT(document::to_string(odd->warnings.front()),
                HasSubstr("--set kafka.config.nonsense=1: kafka.config.nonsense: "));
    const auto more = with(odd->document, "kafka.config.num.io.threads=9");
    ASSERT_TRUE(more) << more.error().message;
    EXPECT_TRUE(more->warnings.empty());
}

TEST(DocumentEdit, SaysWhatIsWrong) {
    const auto says = [](const std::string& assignment) {
        const auto changed = with_values({}, std::vector{assignment});
        return changed ? std::string() : changed.error().message;
    };
    EXPECT_THAT(says("num.io.threads"), HasSubstr("expected KEY=VALUE"));
    EXPECT_THAT(says("=3"), HasSubstr("expected KEY=VALUE"));
    EXPECT_THAT(says("kafka.replica=3"), HasSubstr("did you mean"));
    EXPECT_THAT(says("log.retention.ms=1"), HasSubstr("write kafka.config.log.retention.ms"));
    EXPECT_THAT(says("kafka.replicas=many"), HasSubstr("kafka.replicas"));
    EXPECT_THAT(says("kafka.jvm.options=["), HasSubstr("--set"));
    EXPECT_THAT(says("kafka.memroy=1Gi"), HasSubstr("--set kafka.memroy=1Gi: kafka.memroy: "));
}

}  // namespace
}  // namespace ballast::cli
