#include "coordinator/inventory/inventory_json.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <json/value.h>

#include "common/base/json.hpp"
#include "tests/unit/inventory/full_inventory.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::HasSubstr;

std::string refusal(const std::string& text) {
    const auto inventory = parse_inventory(text);
    return inventory ? "" : inventory.error().message;
}

TEST(InventoryJson, IsReadAsItWasWritten) {
    for (const auto& inventory : {test::full_inventory(), Inventory{}}) {
        const auto read = parse_inventory(to_json(to_json_value(inventory), true));
        ASSERT_TRUE(read) << read.error().message;
        EXPECT_EQ(*read, inventory);
    }
}

TEST(InventoryJson, HasTheWordsOfKafkasOwnTools) {
    const auto text = to_json(to_json_value(test::full_inventory()));
    for (const auto* words :
         {R"("operation":"READ")", R"("pattern":"PREFIXED")", R"("resource":"TOPIC")",
          R"("user":"<default>")", R"("client":"report")"}) {
        EXPECT_THAT(text, HasSubstr(words));
    }
}

TEST(InventoryJson, TakesValuesWithoutQuotes) {
    const auto read = parse_inventory(
        R"({"topics":{"a":{"partitions":1,"replicas":1,"config":{"retention.ms":1,"preallocate":true}}}})");
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(read->topics.at("a").config.at("retention.ms"), "1");
    EXPECT_EQ(read->topics.at("a").config.at("preallocate"), "true");
    EXPECT_EQ(read->acls, std::nullopt) << "of which it says nothing";
}

TEST(InventoryJson, WritesWholeNumbersWithoutAFraction) {
    const auto read = parse_inventory(
        R"({"topics":{"a":{"partitions":1.0,"replicas":1,"config":{"retention.ms":8.64e7}}}})");
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(read->topics.at("a").config.at("retention.ms"), "86400000");
}

TEST(InventoryJson, RefusesANumberThatMayHaveBeenRounded) {
    const auto with_retention = [](const std::string& value) {
        return R"({"topics":{"a":{"partitions":1,"replicas":1,"config":{"retention.ms":)" + value +
               "}}}}";
    };
    for (const auto* value : {"9007199254740993.0", "-9007199254740993.0", "9.3e18"}) {
        EXPECT_THAT(refusal(with_retention(value)),
                    HasSubstr("/topics/a/config/retention.ms: must be a string"))
            << value;
    }
    const auto read = parse_inventory(with_retention("9223372036854775807"));
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(read->topics.at("a").config.at("retention.ms"), "9223372036854775807");
}

TEST(InventoryJson, SaysWhereItIsWrong) {
    EXPECT_THAT(refusal("{}"), HasSubstr("/topics"));
    EXPECT_THAT(refusal(R"({"topics":{},"topic":{}})"), HasSubstr("topic"));
    EXPECT_THAT(refusal(R"({"topics":{"a":{"replicas":1}}})"), HasSubstr("/topics/a/partitions"));
    EXPECT_THAT(refusal(R"({"topics":{"a":{"partitions":0,"replicas":1}}})"),
                HasSubstr("/topics/a/partitions: must be 1 or more"));
    EXPECT_THAT(refusal(R"({"topics":{"a":{"partitions":1,"replicas":1,"config":{"b":[]}}}})"),
                HasSubstr("/topics/a/config/b"));
    EXPECT_THAT(refusal(R"({"topics":{},"brokers":[]})"), HasSubstr("/brokers"));
    EXPECT_THAT(refusal(R"({"topics":{},"quotas":[{"quotas":{}}]})"),
                HasSubstr("/quotas/0: must name a user"));
    EXPECT_THAT(refusal(R"({"topics":{},"quotas":[{"user":"a","quotas":{"b":"c"}}]})"),
                HasSubstr("/quotas/0/quotas/b: must be a number"));
    EXPECT_THAT(refusal(R"({"topics":{},"acls":[{"name":"a","principal":"User:b","resource":"TOPIC",
        "pattern":"LITERAL","operation":"REED","permission":"ALLOW"}]})"),
                HasSubstr("/acls/0/operation: 'REED' is not a value that Kafka knows"));
}

}  // namespace
}  // namespace ballast::coordinator
