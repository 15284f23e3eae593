#include <gmock/gmock.h>

#include "tests/unit/coordinator_api/api_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::HasSubstr;

constexpr const char* kRoll = R"({"kind":"roll","reason":"new kernel"})";

TEST(OperationRoutes, AreForOperatorsWhereTheyChangeSomething) {
    Api api;
    EXPECT_EQ(api.post("/v1/operations", kRoll).status, 403) << "a viewer's";
    ASSERT_EQ(api.order("/v1/operations", kRoll).status, 201);
    EXPECT_EQ(api.get("/v1/operations/roll-1").status, 200);
    EXPECT_EQ(api.post("/v1/operations/roll-1/pause", "{}").status, 403);
}

TEST(OperationRoutes, SayWhoAskedAndWhatMayBeDone) {
    Api api;
    const auto begun = json(api.order("/v1/operations", kRoll));
    EXPECT_EQ(begun["id"], "roll-1");
    EXPECT_EQ(begun["state"], "RUNNING");
    EXPECT_EQ(begun["nodes_total"], 6);
    EXPECT_EQ(begun["reason"], "new kernel");
    EXPECT_FALSE(begun["by"].asString().empty());
    EXPECT_EQ(begun["may"].size(), 2U);
    const auto paused = json(api.order("/v1/operations/roll-1/pause", "{}"));
    EXPECT_EQ(paused["state"], "PAUSING");
    EXPECT_EQ(json(api.get("/v1/operations"))["operations"][0]["state"], "PAUSING");
}

TEST(OperationRoutes, RefuseASecondOneWithTheFirstOnesId) {
    Api api;
    api.order("/v1/operations", kRoll, "once");
    EXPECT_EQ(json(api.order("/v1/operations", kRoll, "once"))["id"], "roll-1") << "the same key";
    const auto second = api.order("/v1/operations", kRoll);
    EXPECT_EQ(second.status, 409);
    EXPECT_EQ(code_of(second), "OPERATION_ACTIVE");
    EXPECT_EQ(json(second)["error"]["details"]["operation"], "roll-1");
    EXPECT_EQ(api.order("/v1/operations", kRoll, "not a key").status, 400);
}

TEST(OperationRoutes, NameThePartitionsThatForbidIt) {
    Api api(cluster_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1}}}}}));
    const auto refused = api.order("/v1/operations", kRoll);
    EXPECT_EQ(refused.status, 409);
    EXPECT_EQ(code_of(refused), "NOT_SAFE");
    EXPECT_THAT(json(refused)["error"]["blockers"][0].asString(), HasSubstr("orders-0"));
}

TEST(OperationRoutes, TakeAReasonOfOneLineInAnyScript) {
    const auto roll_for = [](const std::string& reason) {
        Api api;
        return api.order("/v1/operations", R"({"kind":"roll","reason":")" + reason + "\"}").status;
    };
    std::string euros;
    for (int i = 0; i < 1000; ++i) {
        euros += "€";
    }
    EXPECT_EQ(roll_for(euros), 201);
    EXPECT_EQ(roll_for(euros + "€"), 422);
    EXPECT_EQ(roll_for("two\\nlines"), 422);
}

TEST(OperationRoutes, KnowOnlyOperationsThatThereAre) {
    Api api;
    EXPECT_EQ(api.get("/v1/operations/roll-9").status, 404);
    EXPECT_EQ(api.order("/v1/operations/roll-9/cancel", "{}").status, 404);
}

TEST(OperationRoutes, ServeNoMoreWatchersThanThePage) {
    Api api;
    ASSERT_EQ(api.order("/v1/operations", kRoll).status, 201);
    std::vector<Events::Subscription> others;
    for (std::size_t i = 0; i < Events::kMostSubscribers; ++i) {
        others.push_back(*api.events.subscribe());
    }
    EXPECT_EQ(api.get("/v1/operations/roll-1/events").status, 400);
}

TEST(OperationAnswer, GuessesTheTimeLeftByTheBatchesThatAreDone) {
    using std::chrono::seconds;
    const WallTime began = WallTime{} + std::chrono::days{20000};
    const WallTime resumed = began + std::chrono::hours{10};
    Operation operation{.expected = seconds{100}, .expected_left = seconds{50}};
    for (const auto* name : {"kafka-0", "kafka-1"}) {  // one batch
        operation.nodes.push_back(
            {.name = name, .turn = Turn::done, .began = began, .ended = began + seconds{80}});
    }
    operation.nodes.push_back({.name = "kafka-2", .turn = Turn::in_hand, .began = resumed});
    const Moment moment{{}, resumed + seconds{30}};
    EXPECT_EQ(api::write(operation_answer(operation, {}, moment))["eta_seconds"], 80 - 30);
    const Moment overdue{{}, resumed + seconds{81}};
    EXPECT_TRUE(api::write(operation_answer(operation, {}, overdue))["eta_seconds"].isNull());
    for (const auto state :
         {OperationState::pausing, OperationState::paused, OperationState::cancelling}) {
        operation.state = state;
        EXPECT_TRUE(api::write(operation_answer(operation, {}, moment))["eta_seconds"].isNull());
    }
}

TEST(OperationAnswer, GivesNoTimeLeftFromTheFirstBytesOfAReassignment) {
    Operation operation;
    operation.state = OperationState::running;
    operation.moves.all = std::make_shared<const std::vector<PartitionMove>>();
    Step step;
    step.moved.bytes = {.all = 900'000'000, .done = 400};
    step.moved.rate = 50;
    EXPECT_TRUE(api::write(operation_answer(operation, step, {}))["eta_seconds"].isNull());
    step.moved.bytes.done = 100'000'000;
    step.moved.rate = 10'000'000;
    EXPECT_EQ(api::write(operation_answer(operation, step, {}))["eta_seconds"], 80);
    step.moved.bytes.all = 800'100'000'000;
    EXPECT_EQ(api::write(operation_answer(operation, step, {}))["eta_seconds"], 80'000);
}

}  // namespace
}  // namespace ballast::coordinator::test
