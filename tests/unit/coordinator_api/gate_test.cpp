// The API makes the checks of the commands.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/version.hpp"
#include "common/cluster/version_floor.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/operations/journal/outdated.hpp"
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

TEST(Gate, TheFloorIsThePreviousRelease) {
    const auto minor = [](std::string_view text) { return std::stoi(std::string(text.substr(2))); };
    EXPECT_EQ(minor(kPreviousRelease) + 1, minor(version()));
}

TEST(Gate, AnAgentBelowTheFloorLetsOnlyItsReplacementBegin) {
    Api api;
    api.view().own.deployment = Deployment::kubernetes;
    api.view().nodes.at(1).agent_version = "0.3.0";
    const auto apply = to_json(apply_with(api.document, "queued.max.requests"));
    const auto refused = api.order("/v1/operations", apply);
    EXPECT_EQ(code_of(refused), kVersionTooOld);
    EXPECT_THAT(message_of(refused), testing::HasSubstr("kafka-1 runs Ballast 0.3.0"));
    EXPECT_THAT(message_of(refused), testing::HasSubstr("`ballast roll`"));
    EXPECT_EQ(code_of(api.order("/v1/stop-reservations", R"({"nodes":["kafka-1"]})")),
              kVersionTooOld);
    EXPECT_EQ(api.order("/v1/operations", R"({"kind":"roll"})").status, 201);
}

TEST(Gate, AnAgentOfThePreviousReleaseOrOneThatIsDownHoldsNothingUp) {
    Api api;
    for (auto& node : api.view().nodes) {
        node.agent_version = kPreviousRelease;
    }
    auto down = api.view().nodes.front();
    down.agent_version = "0.3.0";
    down.heard = api.view().now - std::chrono::minutes{1};
    EXPECT_TRUE(check_agent_version(down, api.view()));
    const auto apply = to_json(apply_with(api.document, "queued.max.requests"));
    EXPECT_EQ(api.order("/v1/operations", apply).status, 201);
}

TEST(Gate, OnlyClientsOfTheApiAreToldWhichMemberConfirms) {
    Api api;
    const auto refused =
        api.order("/v1/operations", to_json(apply_with(api.document, "log.retention.ms")));
    EXPECT_THAT(message_of(refused), testing::EndsWith("anyway, use /accept_loss"));
    EXPECT_THAT(http::to_error(refused).message, testing::EndsWith(")"));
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
