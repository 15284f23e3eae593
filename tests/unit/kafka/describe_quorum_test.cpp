#include "common/kafka/describe_quorum.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/kafka/describe_cluster.hpp"
#include "tests/unit/kafka/fixture.hpp"

namespace ballast::kafka {
namespace {

using ::testing::ElementsAre;

TEST(DescribeQuorum, ReadsARealAnswer) {
    const auto frame = test::fixture("describe_quorum_v2.bin");
    const auto quorum =
        decode_describe_quorum(decode_response_header(ApiKey::describe_quorum, 2, 7, frame).value())
            .value();
    EXPECT_EQ(quorum.error, 0);
    EXPECT_EQ(quorum.leader, 101);
    std::vector<std::int32_t> voters;
    std::vector<std::int32_t> observers;
    for (const auto& replica : quorum.voters) {
        voters.push_back(replica.id);
        EXPECT_GT(replica.caught_up, 0);
        EXPECT_EQ(replica.directory.text().size(), 22U);
    }
    for (const auto& replica : quorum.observers) {
        observers.push_back(replica.id);
    }
    EXPECT_THAT(voters, ElementsAre(100, 101, 102));
    EXPECT_THAT(observers, ::testing::UnorderedElementsAre(0, 1, 2));
    EXPECT_EQ(quorum.listeners.size(), 3U);
    EXPECT_EQ(quorum.listeners.at(101).at(0).name, "CONTROLLER");
}

TEST(DescribeQuorum, AsksForTheMetadataLog) {
    EXPECT_EQ(encode_describe_quorum(),
              std::string("\x02\x13__cluster_metadata\x02\0\0\0\0\0\0\0", 28));
}

}  // namespace
}  // namespace ballast::kafka
