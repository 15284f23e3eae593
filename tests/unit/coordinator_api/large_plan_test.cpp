// Reassignment plans that are larger than any other request for an operation.
#include <gmock/gmock.h>

#include <boost/asio/detached.hpp>

#include "coordinator/reconcile/gate/round_planner.hpp"
#include "tests/unit/coordinator_api/api_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::HasSubstr;

constexpr int kPartitions = 10'500;

std::string topic_name() {
    return "orders-" + std::string(60, 'x');
}

boost::asio::awaitable<std::map<std::int32_t, DiskUse>> no_disk_use() {
    co_return std::map<std::int32_t, DiskUse>{};
}

// Moves the third replica of each partition to `target`.
Json::Value request_for(const std::string& topic, int target) {
    Json::Value request;
    request["kind"] = "rebalance";
    for (int partition = 0; partition < kPartitions; ++partition) {
        Json::Value entry;
        entry["topic"] = topic;
        entry["partition"] = partition;
        for (const int id : {0, 1, target}) {
            entry["replicas"].append(id);
        }
        request["plan"]["partitions"].append(std::move(entry));
    }
    return request;
}

ClusterView large_cluster() {
    TopicOf topic{.name = topic_name(), .min_isr = 2, .partitions = {}};
    topic.partitions.assign(kPartitions, {{0, 1, 2}, {0, 1, 2}});
    return cluster_of(5, 3, {topic});
}

class LargePlan : public ::testing::Test {
  protected:
    LargePlan() { api.parts.disk_use = no_disk_use; }

    http::Response start(const Json::Value& request, const std::string& key = {}) {
        const auto body = to_json(request);
        EXPECT_GT(body.size(), JsonLimits{}.bytes);
        return api.order("/v1/operations", body, key);
    }

    Api api{large_cluster()};
};

TEST_F(LargePlan, StartsAndSaysHowManyMovesRemain) {
    const auto begun = start(request_for(topic_name(), 3));
    ASSERT_EQ(begun.status, 201) << message_of(begun);
    EXPECT_EQ(api.operations.book().active()->moves.all->size(), kMostMoves);
    EXPECT_EQ(json(begun)["moves"]["later"], 500);
}

TEST_F(LargePlan, PlansItsNextRoundFromMetadataThatHasTheLastOne) {
    const auto id = json(start(request_for(topic_name(), 3)))["id"].asString();
    const auto& operation = *api.operations.book().find(id);
    auto moved = TopicOf{.name = topic_name(), .min_isr = 2, .partitions = {}};
    moved.partitions.assign(kPartitions, {{0, 1, 2}, {0, 1, 2}});
    for (const auto& move : *operation.moves.all) {
        moved.partitions[static_cast<std::size_t>(move.partition)] = {{0, 1, 3}, {0, 1, 3}};
    }
    RoundPlanner planner(api.parts);
    const auto run = [](auto work) {
        boost::asio::io_context loop;
        boost::asio::co_spawn(loop, std::move(work), boost::asio::detached);
        loop.run();
    };
    run(api.operations.change(id, [](Operation& stored) {
        for (auto& node : stored.nodes) {
            node.turn = Turn::done;
        }
    }));
    api.clock.steady_time = api.view().kafka.taken.value() + std::chrono::seconds{1};
    run(planner.look());
    EXPECT_EQ(operation.moves.round, 1);

    api.view() = cluster_of(5, 3, {moved});
    api.view().kafka.taken = api.view().now = api.clock.steady_time;
    run(planner.look());
    EXPECT_EQ(operation.moves.round, 2) << operation.message;
    EXPECT_EQ(operation.moves.count(), 500U);
    EXPECT_EQ(operation.moves.later, 0U);
}

TEST_F(LargePlan, IsToldApartFromAnotherWithTheSameIdempotencyKey) {
    ASSERT_EQ(start(request_for(topic_name(), 3), "once").status, 201);
    EXPECT_EQ(start(request_for(topic_name(), 3), "once").status, 201);
    EXPECT_NE(start(request_for(topic_name(), 4), "once").status, 201);
}

TEST_F(LargePlan, OfAnotherClusterIsRefusedInAFewLines) {
    for (const auto& request : {request_for(topic_name() + "2", 3), request_for(topic_name(), 9)}) {
        const auto refused = start(request);
        EXPECT_EQ(code_of(refused), "NOT_SAFE");
        const auto blockers = json(refused)["error"]["blockers"];
        ASSERT_EQ(blockers.size(), 21U);
        EXPECT_THAT(blockers[20].asString(), HasSubstr("has 10480 more errors"));
    }
}

TEST_F(LargePlan, NamesOnlyTheFirstUnknownTopicsToExclude) {
    auto request = request_for(topic_name(), 3);
    for (int i = 0; i < 1'000; ++i) {
        request["exclude"].append(fmt::format("gone-{}", i));
    }
    EXPECT_EQ(json(start(request))["error"]["blockers"].size(), 21U);
}

TEST_F(LargePlan, DoesNotRaiseTheLimitOfOtherOperations) {
    Json::Value request;
    request["kind"] = "apply";
    request["document"] = std::string(JsonLimits{}.bytes, '#');
    const auto refused = start(request);
    EXPECT_EQ(refused.status, 400);
    EXPECT_THAT(message_of(refused), HasSubstr("larger than 1048576 bytes"));
}

}  // namespace
}  // namespace ballast::coordinator::test
