#include "coordinator/api/operation_requests.hpp"

#include <gmock/gmock.h>

#include "tests/unit/coordinator_api/api_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

TEST(PlanRequest, HasDefaults) {
    const auto options = parse_plan_request(R"({"kind":"roll"})");
    ASSERT_TRUE(options);
    EXPECT_EQ(options->role, RollRole::all);
    EXPECT_THAT(options->nodes, IsEmpty());
    EXPECT_FALSE(options->max_parallel);
    EXPECT_EQ(options->policy.spare, 0);
    EXPECT_FALSE(options->policy.allow_unavailable);
}

TEST(PlanRequest, TakesEachMember) {
    const auto options = parse_plan_request(
        R"({"kind":"roll","role":"kafka","nodes":["kafka-1"],"max_parallel":2,"spare":1,)"
        R"("allow_unavailable":true})");
    ASSERT_TRUE(options);
    EXPECT_EQ(options->role, RollRole::kafka);
    EXPECT_THAT(options->nodes, ElementsAre("kafka-1"));
    EXPECT_EQ(options->max_parallel, 2);
    EXPECT_EQ(options->policy.spare, 1);
    EXPECT_TRUE(options->policy.allow_unavailable);
    EXPECT_FALSE(parse_plan_request(R"({"kind":"roll","max_parallel":"auto"})")->max_parallel);
}

TEST(PlanRequest, TakesForAnIntegerWhatJsonSchemaDoes) {
    const auto options = parse_plan_request(R"({"kind":"roll","max_parallel":2.0,"spare":1e1})");
    ASSERT_TRUE(options);
    EXPECT_EQ(options->max_parallel, 2);
    EXPECT_EQ(options->policy.spare, 10);
}

TEST(PlanRequest, SaysWhereItIsWrong) {
    struct Case {
        const char* body;
        int status;
        const char* said;
    };
    const Case cases[] = {
        {"", 400, "not JSON"},
        {"{", 400, "not JSON"},
        {"\"roll\"", 400, "not JSON"},
        {"[]", 422, "expected an object"},
        {"{}", 422, "/kind"},
        {R"({"kind":"scale"})", 422, "/kind: must be roll,"},
        {R"({"kind":["roll"]})", 422, "/kind"},
        {R"({"kind":"roll","rolle":"kafka"})", 422, "/rolle: unknown member"},
        {R"({"kind":"roll","role":"observer"})", 422, "/role"},
        {R"({"kind":"roll","role":null})", 422, "/role: must not be null"},
        {R"({"kind":"roll","nodes":"kafka-1"})", 422, "/nodes"},
        {R"({"kind":"roll","nodes":[1]})", 422, "/nodes"},
        {R"({"kind":"roll","max_parallel":0})", 422, "/max_parallel"},
        {R"({"kind":"roll","max_parallel":"2"})", 422, "/max_parallel"},
        {R"({"kind":"roll","max_parallel":1001})", 422, "/max_parallel"},
        {R"({"kind":"roll","max_parallel":99999999999999999999})", 422, "/max_parallel"},
        {R"({"kind":"roll","spare":-1})", 422, "/spare"},
        {R"({"kind":"roll","spare":0.5})", 422, "/spare"},
        {R"({"kind":"roll","spare":true})", 422, "/spare"},
        {R"({"kind":"roll","spare":1e300})", 422, "/spare"},
        {R"({"kind":"roll","max_parallel":1.5})", 422, "/max_parallel"},
        {R"({"kind":"roll","max_parallel":true})", 422, "/max_parallel"},
        {R"({"kind":"roll","allow_unavailable":"yes"})", 422, "/allow_unavailable"},
    };
    for (const auto& one : cases) {
        const auto options = parse_plan_request(one.body);
        ASSERT_FALSE(options) << one.body;
        EXPECT_EQ(options.error().status, one.status) << one.body;
        EXPECT_THAT(message_of(options.error()), HasSubstr(one.said)) << one.body;
    }
}

const std::string kSha(64, 'a');

TEST(OperationRequest, OfNamedNodesTakesThemOneByOneAndExcusesNothingUnasked) {
    const auto request =
        parse_operation_request(R"({"kind":"restart","nodes":["kafka-1","kafka-0"]})");
    ASSERT_TRUE(request);
    EXPECT_EQ(request->work.kind, OperationKind::restart);
    EXPECT_THAT(request->work.options.nodes, ElementsAre("kafka-1", "kafka-0"));
    EXPECT_EQ(request->work.options.max_parallel, 1);
    EXPECT_FALSE(request->work.options.policy.allow_unavailable);
}

TEST(OperationRequest, OfNewAgentsNamesTheirProgram) {
    const auto request = parse_operation_request(
        R"({"kind":"agent-upgrade","nodes":["kafka-1"],"binary":"/a b","progress_deadline_seconds":5,)"
        R"("sha256":")" +
        kSha + "\"}");
    ASSERT_TRUE(request);
    EXPECT_EQ(request->work.agent, (AgentProgram{.binary = "/a b", .sha256 = kSha}));
    EXPECT_EQ(request->progress_deadline, std::chrono::seconds{5});
}

TEST(OperationRequest, SaysWhereItIsWrong) {
    const std::string upgrade = R"({"kind":"agent-upgrade","nodes":["kafka-1"],"sha256":")" + kSha;
    const std::pair<std::string, const char*> cases[] = {
        {R"({"kind":"shrink"})", "/kind: must be roll, restart, agent-upgrade, apply, rebalance"},
        {R"({"kind":"roll","binary":"/a"})", "/binary: unknown member"},
        {R"({"kind":"restart"})", "/nodes"},
        {R"({"kind":"restart","nodes":[]})", "/nodes"},
        {R"({"kind":"restart","nodes":["kafka-0"],"spare":1})", "/spare: unknown member"},
        {R"({"kind":"restart","nodes":["kafka-0"],"progress_deadline_seconds":5})", "from 30"},
        {upgrade + "\"}", "/binary"},
        {upgrade + R"(","binary":"agent"})", "/binary: must be an absolute path"},
        {upgrade + R"(0","binary":"/agent"})", "/sha256"},
    };
    for (const auto& [body, said] : cases) {
        const auto request = parse_operation_request(body);
        ASSERT_FALSE(request) << body;
        EXPECT_EQ(request.error().status, 422) << body;
        EXPECT_THAT(message_of(request.error()), HasSubstr(said)) << body;
    }
}

}  // namespace
}  // namespace ballast::coordinator::test
