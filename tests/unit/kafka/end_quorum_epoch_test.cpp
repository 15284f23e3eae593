#include "common/kafka/end_quorum_epoch.hpp"

#include <gmock/gmock.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>
#include <deque>

#include "common/kafka/wire.hpp"

namespace ballast::kafka {
namespace {

// Like Kafka, it refuses an older epoch and acts on every other one.
struct FakeVoter final : FrameChannel {
    explicit FakeVoter(QuorumLeader leader) : known(leader) {}

    QuorumLeader known;
    std::vector<std::int32_t> successors;
    Exchange exchange{*this, "test"};

    boost::asio::awaitable<Result<std::string>> raw(std::string frame,
                                                    CallLimit /*limit*/) override {
        Reader request(frame);
        Writer response;
        const auto key = request.int16();
        request.int16();
        response.int32(request.int32());
        request.string();
        response.int16(0);
        if (key == std::to_underlying(ApiKey::api_versions)) {
            response.compact_array(1);
            response.int16(std::to_underlying(ApiKey::end_quorum_epoch));
            response.raw(std::string(10, '\0'));  // versions, tags and throttle time
            co_return response.take();
        }
        EXPECT_EQ(request.string(), "cluster");
        response.int32(request.int32());
        response.string(request.string());
        response.int32(request.int32());
        response.int32(request.int32());
        request.int32();
        const bool is_fenced = request.int32() < known.epoch;
        for (auto count = request.int32(); count > 0; --count) {
            successors.push_back(request.int32());
        }
        EXPECT_EQ(is_fenced, successors.empty());
        response.int16(is_fenced ? 74 : 0);
        response.int32(known.id);
        response.int32(known.epoch);
        co_return response.take();
    }
};

TEST(EndQuorumEpoch, ReachesOnlyTheVotersThatFollowTheDeadLeader) {
    const auto finish = [](auto work) {
        boost::asio::io_context io;
        auto result = boost::asio::co_spawn(io, std::move(work), boost::asio::use_future);
        io.run();
        return result.get();
    };
    const CallLimit limit{.time = std::chrono::seconds{1}};
    const QuorumLeader dead{.id = 9, .epoch = 7};
    std::deque<FakeVoter> fakes;
    std::map<std::int32_t, Exchange*> voters;
    for (const auto known : {dead, dead, {9, 8}, {1, 8}, {1, 7}, {1, 6}, {-1, 0}}) {
        const auto id = static_cast<std::int32_t>(fakes.size());
        voters[id] = &fakes.emplace_back(known).exchange;
        ASSERT_TRUE(finish(voters[id]->negotiate(limit)));
    }
    EXPECT_EQ(finish(resign_for(dead, "cluster", voters, limit)), 2);
    for (const auto& fake : fakes) {
        EXPECT_EQ(fake.successors, fake.known == dead ? std::vector({0, 1}) : std::vector<int>());
    }
}

TEST(EndQuorumEpoch, ReportsErrors) {
    using namespace std::string_view_literals;
    EXPECT_EQ(decode_end_quorum_epoch("\0\x68\0\0\0\0"sv).error().code, "INCONSISTENT_CLUSTER_ID");
    EXPECT_FALSE(decode_end_quorum_epoch("\0\0\0\0\0\0"sv));
    EXPECT_FALSE(decode_end_quorum_epoch(""));
}

}  // namespace
}  // namespace ballast::kafka
