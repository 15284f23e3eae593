// Answers about consumer groups, recorded_group from one of two brokers of Kafka 3.9.2.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/kafka/delete_groups.hpp"
#include "common/kafka/describe_groups.hpp"
#include "common/kafka/list_groups.hpp"
#include "common/kafka/list_offsets.hpp"
#include "common/kafka/offset_commit.hpp"
#include "common/kafka/offset_fetch.hpp"
#include "tests/unit/kafka/fixture.hpp"

namespace ballast::kafka {
namespace {

using namespace std::string_literals;
using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::SizeIs;

std::string recorded_group(const std::string& name) {
    return test::fixture(name + ".bin").substr(5);
}

constexpr std::int16_t kNotCoordinator = 16;

TEST(GroupMessages, AskForManyAtOnce) {
    EXPECT_EQ(encode_list_groups({}), "\x01\0"s);
    EXPECT_EQ(encode_list_groups({"Empty"}),
              "\x02\x06"
              "Empty\0"s);
    EXPECT_EQ(encode_describe_groups({"a", "b"}),
              "\x03\x02"
              "a\x02"
              "b\0\0"s);
    EXPECT_EQ(encode_offset_fetch({"a", "b"}),
              "\x03\x02"
              "a\0\0\x02"
              "b\0\0\0\0"s);
    EXPECT_EQ(encode_list_offsets({{"t", {1}}}, kLatestOffset),
              "\xff\xff\xff\xff\0\x02\x02t\x02\0\0\0\x01\xff\xff\xff\xff"
              "\xff\xff\xff\xff\xff\xff\xff\xff\0\0\0"s);
    EXPECT_EQ(encode_list_log_ends({{"t", {1}}}),
              "\0\0\0\0"s + encode_list_offsets({{"t", {1}}}, kLatestOffset).substr(4));
}

TEST(GroupMessages, TellTheGroupsOfACoordinator) {
    const auto listed = decode_list_groups(recorded_group("list_groups_v4")).value();
    EXPECT_EQ(listed.error, 0);
    EXPECT_THAT(listed.groups, ElementsAre(ListedGroup{"active", "consumer", "Stable"}));
}

TEST(GroupMessages, TellMembersAndWhatTheyRead) {
    const auto groups = decode_describe_groups(recorded_group("describe_groups_v5")).value();
    ASSERT_THAT(groups, SizeIs(3));
    const auto& active = groups[0];
    EXPECT_EQ(active.error, 0);
    EXPECT_EQ(active.name, "active");
    EXPECT_EQ(active.state, "Stable");
    EXPECT_EQ(active.protocol_type, "consumer");
    EXPECT_EQ(active.protocol, "range");
    ASSERT_THAT(active.members, SizeIs(1));
    const auto& member = active.members[0];
    EXPECT_TRUE(member.id.starts_with("first-"));
    EXPECT_EQ(member.instance_id, "first");
    EXPECT_EQ(member.client_id, "console-consumer");
    EXPECT_EQ(member.host, "/127.0.0.1");
    ASSERT_TRUE(member.assigned);
    EXPECT_THAT(*member.assigned, ElementsAre(TopicPartitions{"read", {0, 1}}));
    EXPECT_EQ(groups[1].error, kNotCoordinator);
    EXPECT_THAT(groups[1].members, IsEmpty());
}

// The group's leader makes these bytes, not the broker: only that member is not understood.
TEST(GroupMessages, SurviveAnAssignmentThatIsNone) {
    auto body = recorded_group("describe_groups_v5");
    const auto topic = body.rfind("\0\x04read"s);
    ASSERT_NE(topic, std::string::npos);
    body[topic] = '\x7f';  // the length of its name
    const auto groups = decode_describe_groups(body).value();
    EXPECT_EQ(groups.at(0).members.at(0).instance_id, "first");
    EXPECT_EQ(groups[0].members[0].assigned, std::nullopt);
}

TEST(GroupMessages, TellWhatIsCommittedAndWhereLogsEnd) {
    const auto groups = decode_offset_fetch(recorded_group("offset_fetch_v8")).value();
    ASSERT_THAT(groups, SizeIs(3));
    EXPECT_EQ(groups[0].error, kNotCoordinator);
    EXPECT_EQ(groups[1].group, "stopped");
    EXPECT_THAT(groups[1].partitions,
                ElementsAre(CommittedOffset{"read", 0, 0, 0}, CommittedOffset{"read", 1, 10, 0}));
    EXPECT_EQ(groups[2].error, 0);
    EXPECT_THAT(groups[2].partitions, IsEmpty());

    constexpr std::int16_t kUnknownTopic = 3;
    constexpr std::int16_t kNotLeader = 6;
    EXPECT_THAT(decode_list_offsets(recorded_group("list_offsets_v6")).value(),
                ElementsAre(ListedOffset{"read", 0, 0, 0}, ListedOffset{"read", 1, kNotLeader, -1},
                            ListedOffset{"absent", 0, kUnknownTopic, -1}));
}

TEST(GroupMessages, ChangeGroupsWithoutMembers) {
    EXPECT_EQ(encode_offset_commit("g", {{"t", 1, 5}, {"t", 2, 6}, {"u", 0, 7}}),
              "\x02g\xff\xff\xff\xff\x01\0\x03"
              "\x02t\x03"
              "\0\0\0\x01\0\0\0\0\0\0\0\x05\xff\xff\xff\xff\x01\0"
              "\0\0\0\x02\0\0\0\0\0\0\0\x06\xff\xff\xff\xff\x01\0\0"
              "\x02u\x02"
              "\0\0\0\0\0\0\0\0\0\0\0\x07\xff\xff\xff\xff\x01\0\0\0"s);
    EXPECT_EQ(encode_delete_groups({"a", "b"}),
              "\x03\x02"
              "a\x02"
              "b\0"s);
    constexpr std::int16_t kUnknownTopic = 3;
    constexpr std::int16_t kNoSuchGroup = 69;
    EXPECT_THAT(decode_offset_commit(recorded_group("offset_commit_v8")).value(),
                ElementsAre(OffsetCommitted{"absent", 0, kUnknownTopic},
                            OffsetCommitted{"read", 1, 0}, OffsetCommitted{"read", 0, 0}));
    EXPECT_THAT(decode_delete_groups(recorded_group("delete_groups_v2")).value(),
                ElementsAre(DeletedGroup{"stopped", 0}, DeletedGroup{"gone", kNoSuchGroup}));
}

}  // namespace
}  // namespace ballast::kafka
