// The API makes the checks of the commands.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/unit/coordinator_api/api_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

Json::Value apply_with(document::Document wanted, const std::string& key,
                       const std::string& first_line = "") {
    wanted.kafka.config[key] = "601";
    Json::Value body;
    body["kind"] = "apply";
    body["document"] = first_line + document::to_yaml(wanted);
    return body;
}

boost::asio::awaitable<Result<std::vector<Revision>>> stored_revisions(
    std::vector<Revision> revisions) {
    co_return revisions;
}

TEST(Gate, AnIdempotencyKeyIsBoundToItsBody) {
    Api api;
    const auto body = apply_with(api.document, "queued.max.requests");
    ASSERT_EQ(api.order("/v1/operations", to_json(body), "key").status, 201);
    EXPECT_EQ(json(api.order("/v1/operations", body.toStyledString(), "key"))["id"], "apply-1");
    EXPECT_EQ(
        code_of(api.order("/v1/operations",
                          to_json(apply_with(api.document, "socket.listen.backlog.size")), "key")),
        "KEY_REUSED");
}

TEST(Gate, AFileThatWouldOverwriteANewerRevisionNeedsAgainst) {
    Api api;
    auto body = apply_with(api.document, "queued.max.requests", "# revision 1\n");
    std::vector<Revision> revisions{{.number = 1, .text = document::to_yaml(api.document)}};
    api.document.kafka.config["socket.listen.backlog.size"] = "60";
    revisions.push_back({.number = 2, .text = document::to_yaml(api.document)});
    api.parts.revisions = [&] { return stored_revisions(revisions); };
    const auto refused = api.order("/v1/operations", to_json(body));
    EXPECT_EQ(code_of(refused), "CHANGED_MEANWHILE");
    EXPECT_THAT(message_of(refused), testing::HasSubstr("socket.listen.backlog.size"));
    body["against"] = 2;
    EXPECT_EQ(api.order("/v1/operations", to_json(body)).status, 201);
}

TEST(Gate, AChangedNodeCountNeedsItsConfirmation) {
    Api api;
    api.document.kafka.config["queued.max.requests"] = "601";
    auto wanted = api.document;
    ++wanted.kafka.replicas;
    const auto refused =
        api.order("/v1/operations", to_json(apply_with(wanted, "queued.max.requests")));
    EXPECT_EQ(code_of(refused), "NOT_WHILE_IT_RUNS");
    EXPECT_THAT(message_of(refused), testing::HasSubstr("/accept_scale"));
}

TEST(Gate, AReplacedCoordinatorNamesItsSuccessor) {
    Api api;
    api.view().nodes.front().placement = {7, "b.example"};
    for (const auto* path : {"/v1/operations", "/v1/topics", "/v1/tokens", "/v1/join-tokens"}) {
        EXPECT_EQ(code_of(api.order(path, "{}")), kCoordinatorReplaced) << path;
    }
    EXPECT_THAT(api.get("/v1/health").body, testing::HasSubstr("replaced by the one on b.example"));
}

}  // namespace
}  // namespace ballast::coordinator::test
