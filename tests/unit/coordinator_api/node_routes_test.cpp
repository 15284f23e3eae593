// The checks before a node is stopped or started. The browser tests use real agents.
#include <gmock/gmock.h>
#include "coordinator/admin/admin_cluster.hpp"
#include "tests/unit/coordinator_api/api_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

class NodeRoutes : public testing::Test {
  protected:
    static boost::asio::awaitable<Result<void>> skip_work(AdminWork /*work*/) {
        co_return Result<void>{};
    }

    NodeRoutes() { api_.parts.administer = skip_work; }

    Api api_;
};

TEST_F(NodeRoutes, RefuseASecondStopBeforeTheViewShowsTheFirst) {
    EXPECT_EQ(api_.order("/v1/nodes/kafka-0/stop", "").status, 202);
    EXPECT_EQ(code_of(api_.order("/v1/nodes/kafka-1/stop", "")), "NOT_SAFE");
    EXPECT_EQ(api_.order("/v1/nodes/kafka-0/start", "").status, 202);
}

TEST_F(NodeRoutes, RefuseAReasonOfTwoLinesBeforeTheyReserveTheStop) {
    const auto refusal = api_.order("/v1/nodes/kafka-0/stop", R"({"reason": "one\ntwo"})");
    EXPECT_EQ(refusal.status, 400);
    EXPECT_EQ(message_of(refusal), "/reason: must be one line of at most 1000 characters");
    EXPECT_EQ(api_.order("/v1/nodes/kafka-1/stop", "").status, 202);
}

// Each of its bytes would reach the agent as a replacement character of three bytes.
TEST_F(NodeRoutes, RefuseAReasonThatIsNotUnicode) {
    EXPECT_EQ(api_.order("/v1/nodes/kafka-0/stop", R"({"reason": "\udc00"})").status, 400);
    EXPECT_EQ(api_.order("/v1/operations", R"({"kind": "roll", "reason": "\udc00"})").status, 422);
}

TEST_F(NodeRoutes, DropAStopThatWaitedForAWorker) {
    api_.parts.administer = [&](const AdminWork& work) {
        if (api_.caught_up > 0) {
            api_.clock.pass(std::chrono::seconds{1});
            EXPECT_EQ(work({}), "");
        }
        return skip_work({});
    };
    EXPECT_THAT(message_of(api_.order("/v1/nodes/kafka-0/stop", "")), testing::HasSubstr("busy"));
    api_.parts.administer = skip_work;
    EXPECT_EQ(api_.order("/v1/nodes/kafka-1/stop", "").status, 202);
}

TEST_F(NodeRoutes, LetNobodyOverrideANo) {
    api_.view() = cluster_of(3, 3, {{"single", 1, {{{0}, {0}}}}}, {"a", "b", "c"});
    EXPECT_THAT(message_of(api_.order("/v1/nodes/kafka-0/stop", "")),
                testing::HasSubstr("only replica"));
    EXPECT_EQ(api_.order("/v1/nodes/kafka-0/stop", R"({"force": true})").status, 400);
    EXPECT_EQ(api_.post("/v1/nodes/kafka-1/stop", "").status, 403);
    EXPECT_EQ(api_.post("/v1/nodes/kafka-1/start", "").status, 403);
}

TEST_F(NodeRoutes, AllowUnavailableExcusesOnlyWhatCanNeverBeSpared) {
    api_.view() =
        cluster_of(3, 3, {{"single", 1, {{{0}, {0}}}}, {"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}},
                   {"a", "b", "c"});
    const auto* const allowed = R"({"allow_unavailable": true})";
    EXPECT_EQ(code_of(api_.order("/v1/nodes/kafka-0/stop", "")), "NOT_SAFE");
    EXPECT_EQ(api_.order("/v1/nodes/kafka-0/stop", allowed).status, 202);
    EXPECT_EQ(code_of(api_.order("/v1/nodes/kafka-1/stop", allowed)), "NOT_SAFE");
}

TEST_F(NodeRoutes, LetOnlyAnOperatorHoldAndReleaseANodeDuringAnOperation) {
    ASSERT_LT(api_.order("/v1/operations", R"({"kind": "roll"})").status, 300);
    for (const auto* const path : {"/v1/nodes/kafka-0/hold", "/v1/nodes/kafka-0/release"}) {
        EXPECT_EQ(api_.post(path, "").status, 403);
        EXPECT_EQ(api_.order(path, R"({"reason": "a heap dump"})").status, 202);
    }
}

TEST_F(NodeRoutes, ReserveAStopForTheCommandLineUnlessAnOperationRestartsNodes) {
    const auto reserve = [&](const char* name) {
        const auto body = fmt::format(R"({{"nodes": ["{}"]}})", name);
        return parse_json(api_.order("/v1/stop-reservations", body).body).value()["may_stop"];
    };
    EXPECT_EQ(api_.post("/v1/stop-reservations", R"({"nodes": ["kafka-0"]})").status, 403);
    EXPECT_EQ(api_.order("/v1/stop-reservations", R"({"nodes": []})").status, 400);
    EXPECT_EQ(reserve("kafka-0")["answer"], "yes");
    EXPECT_EQ(reserve("kafka-1")["answer"], "no");
    EXPECT_EQ(code_of(api_.order("/v1/nodes/kafka-1/stop", "")), "NOT_SAFE");
    ASSERT_LT(api_.order("/v1/operations", R"({"kind": "roll"})").status, 300);
    EXPECT_EQ(reserve("kafka-0")["blockers"][0]["code"], "OPERATION_ACTIVE");
}

TEST_F(NodeRoutes, PreviewTheSameAnswerAsAReservationButReserveNothing) {
    const auto preview = [&](const char* name) {
        const auto body = fmt::format(R"({{"nodes": ["{}"], "dry_run": true}})", name);
        return parse_json(api_.order("/v1/stop-reservations", body).body).value()["may_stop"];
    };
    EXPECT_EQ(preview("kafka-0")["answer"], "yes");
    EXPECT_EQ(preview("kafka-1")["answer"], "yes");
    ASSERT_EQ(api_.order("/v1/stop-reservations", R"({"nodes": ["kafka-0"]})").status, 200);
    EXPECT_EQ(preview("kafka-1")["answer"], "no");
    ASSERT_LT(api_.order("/v1/operations", R"({"kind": "roll"})").status, 300);
    EXPECT_EQ(preview("kafka-0")["blockers"][0]["code"], "OPERATION_ACTIVE");
}

TEST_F(NodeRoutes, ARestartOfNamedNodesNeedsAConsentForWhatCanNeverBeSpared) {
    api_.view() = cluster_of(3, 3, {{"single", 1, {{{0}, {0}}}}}, {"a", "b", "c"});
    const auto refusal =
        api_.order("/v1/operations", R"({"kind": "restart", "nodes": ["kafka-0"]})");
    EXPECT_EQ(code_of(refusal), "NOT_SAFE");
    EXPECT_THAT(refusal.body, testing::HasSubstr("RF_ONE"));
    EXPECT_LT(api_.order("/v1/operations",
                         R"({"kind": "restart", "nodes": ["kafka-0"], "allow_unavailable": true})")
                  .status,
              300);
}

TEST_F(NodeRoutes, StopNothingWhileAnOperationRuns) {
    ASSERT_LT(api_.order("/v1/operations", R"({"kind": "roll"})").status, 300);
    EXPECT_EQ(code_of(api_.order("/v1/nodes/kafka-0/stop", "")), "OPERATION_ACTIVE");
}

}  // namespace
}  // namespace ballast::coordinator::test
