#include "coordinator/cli/scaling/reassignment_file.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast::cli {
namespace {

std::string assignment_on(int broker) {
    return R"({"version":1,"partitions":[{"topic":"a","partition":0,"replicas":[)" +
           std::to_string(broker) + "]}]}";
}

TEST(ReassignmentFile, TakesTheProposedAssignment) {
    for (const auto& text :
         {assignment_on(2),
          "Current partition replica assignment\n" + assignment_on(1) +
              "\n\nProposed partition reassignment configuration\n" + assignment_on(2) + "\n",
          "Proposed partition reassignment configuration\r\n" + assignment_on(2) + "\r\n"}) {
        const auto plan = parse_reassignment_file(text);
        ASSERT_TRUE(plan) << text;
        EXPECT_EQ((*plan)["partitions"][0]["replicas"][0].asInt(), 2) << text;
    }
}

TEST(ReassignmentFile, SaysWhyThereIsNoPlan) {
    const auto current = "Current partition replica assignment\n" + assignment_on(1) + "\n";
    const std::vector<std::pair<std::string, std::string>> cases{
        {"", "the file is empty"},
        {" \r\n", "the file is empty"},
        {current, "no proposed one"},
        {current + "\nProposed partition reassignment configuration\n", "ends before the proposed"},
        {"orders 1,2,3", "not valid JSON"}};
    for (const auto& [text, words] : cases) {
        const auto plan = parse_reassignment_file(text);
        ASSERT_FALSE(plan) << text;
        EXPECT_THAT(plan.error().message, testing::HasSubstr(words));
    }
}

}  // namespace
}  // namespace ballast::cli
