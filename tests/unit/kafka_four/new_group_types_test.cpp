// The fixtures are response bodies of Kafka 4.4.0 about three running groups: "billing" (consumer
// protocol), "queue" (a share group of two members) and "words" (Kafka Streams, which reads
// "orders" with two partitions and "returns" with one, and repartitions them).
#include <gmock/gmock.h>

#include "common/base/files.hpp"
#include "common/kafka/describe_new_groups.hpp"
#include "common/kafka/share_group_offsets.hpp"
#include "coordinator/admin/groups/end_offsets.hpp"
#include "coordinator/admin/groups/group_questions.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "tests/unit/coordinator_agents/fake_cluster.hpp"

namespace ballast::cli {
namespace {

using kafka::ApiKey;
using kafka::GroupType;
using ::testing::Contains;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::SizeIs;

std::string recorded_group_body(const std::string& name) {
    return read_file(std::filesystem::path(GROUP_FIXTURES) / (name + ".bin")).value();
}

// An agent of a Ballast that does not know ShareGroupDescribe yet.
class ChannelWithoutShareGroups final : public kafka::FrameChannel {
  public:
    explicit ChannelWithoutShareGroups(kafka::FrameChannel& others) : others_(others) {}

    boost::asio::awaitable<Result<std::string>> raw(std::string frame,
                                                    kafka::CallLimit limit) override {
        if (kafka::Reader(frame).int16() == std::to_underlying(ApiKey::share_group_describe)) {
            co_return fail(ErrorKind::refused, "the agent is older", "API_NOT_ALLOWED");
        }
        co_return co_await others_.raw(std::move(frame), limit);
    }

  private:
    kafka::FrameChannel& others_;
};

boost::asio::awaitable<void> read_recorded_groups(kafka::FrameChannel& channel,
                                                  Result<ToldGroups>& told) {
    const kafka::CallLimit limit{.time = std::chrono::seconds{5}};
    kafka::Exchange exchange(channel, "test");
    EXPECT_TRUE(co_await exchange.negotiate(limit));
    Names names{"billing", "queue", "words"};
    told = co_await ask_groups(exchange, std::move(names), limit);
}

class NewGroupTypes : public ::testing::Test {
  protected:
    NewGroupTypes() {
        for (const auto& [key, name] :
             {std::pair{ApiKey::list_groups, "list_groups_v4"},
              std::pair{ApiKey::describe_groups, "describe_groups_v5"},
              std::pair{ApiKey::offset_fetch, "offset_fetch_v8"},
              std::pair{ApiKey::consumer_group_describe, "consumer_group_describe_v0"},
              std::pair{ApiKey::share_group_describe, "share_group_describe_v1"},
              std::pair{ApiKey::streams_group_describe, "streams_group_describe_v0"},
              std::pair{ApiKey::describe_share_group_offsets, "describe_share_offsets_v1"}}) {
            agent_.bodies[std::to_underlying(key)] = recorded_group_body(name);
        }
    }

    static ToldGroups read(kafka::FrameChannel& channel) {
        boost::asio::io_context io;
        Result<ToldGroups> told;
        test::run(io, read_recorded_groups(channel, told));
        EXPECT_TRUE(told) << told.error().message;
        return told.value();
    }

    Group group(std::size_t index) {
        const auto told = read(relay_);
        return make_group(told.groups.at(index), told.offsets.at(index), "kafka-0");
    }

    test::FakeKafka kafka_;
    test::FakeAgent agent_{kafka_, 0};
    BrokerChannel relay_{agent_};
};

TEST_F(NewGroupTypes, AConsumerGroupHasItsMembersAndOffsets) {
    const auto billing = group(0);
    EXPECT_EQ(billing.type, GroupType::consumer);
    EXPECT_EQ(billing.state, "Stable");
    ASSERT_THAT(billing.members, SizeIs(1));
    ASSERT_THAT(billing.partitions, SizeIs(2));
    EXPECT_EQ(billing.partitions[0].committed, 20);
    EXPECT_EQ(billing.partitions[0].member, billing.members[0].id);
}

TEST_F(NewGroupTypes, AShareGroupHasSeveralMembersOnAPartitionAndKafkasOwnLag) {
    auto queue = group(1);
    EXPECT_EQ(queue.type, GroupType::share);
    ASSERT_THAT(queue.partitions, SizeIs(1));
    auto& partition = queue.partitions[0];
    EXPECT_EQ(partition.committed, 0) << "the stored start offset trails the acknowledgements";
    EXPECT_THAT(partition.other_members, SizeIs(1));
    partition.end = 9;
    EXPECT_EQ(lag_of(partition).records, 0);

    // Kafka 4.1 reports no lag, so everything after the start offset counts.
    const auto older =
        kafka::decode_describe_share_offsets(0, recorded_group_body("describe_share_offsets_v0"));
    partition = make_group({}, older.value().at(0), "").partitions.at(0);
    partition.end = 9;
    EXPECT_EQ(lag_of(partition).records, 9);
}

TEST_F(NewGroupTypes, AStreamsGroupReadsThePartitionsOfItsTasksThatExist) {
    std::vector groups{group(2)};
    const auto& words = groups.front();
    EXPECT_EQ(words.type, GroupType::streams);
    EXPECT_THAT(words.partitions,
                Contains(Field(&GroupPartition::topic, HasSubstr("repartition"))));
    Offsets ends;
    for (const auto& partition : words.partitions) {
        EXPECT_EQ(partition.member, words.members.at(0).id) << partition.topic;
        ends.emplace(std::pair(partition.topic, partition.partition), 30);
    }
    ends.at({"returns", 1}) = fail(ErrorKind::not_found, "there is no such partition");
    add_ends(ends, groups);
    EXPECT_THAT(words.partitions, SizeIs(ends.size() - 1));
    EXPECT_FALSE(lag_of(words).unknown);
}

TEST_F(NewGroupTypes, ARefusedRequestIsAnErrorOfThoseGroupsOnly) {
    ChannelWithoutShareGroups older(relay_);
    const auto told = read(older);
    EXPECT_EQ(told.groups.at(0).error, 0);
    EXPECT_NE(told.groups.at(1).error, 0);
    EXPECT_EQ(told.groups.at(1).message, "the agent is older");
    EXPECT_EQ(told.groups.at(2).error, 0);
}

TEST_F(NewGroupTypes, TruncatedResponsesAreErrors) {
    for (const auto& [name, decode] :
         {std::pair{"consumer_group_describe_v0", &kafka::decode_consumer_group_describe},
          std::pair{"share_group_describe_v1", &kafka::decode_share_group_describe},
          std::pair{"streams_group_describe_v0", &kafka::decode_streams_group_describe}}) {
        const auto body = recorded_group_body(name);
        for (std::size_t size = 0; size < body.size(); ++size) {
            EXPECT_FALSE(decode(std::string_view(body).substr(0, size))) << name << " " << size;
        }
    }
}

}  // namespace
}  // namespace ballast::cli
