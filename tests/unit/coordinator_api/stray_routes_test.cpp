// Nodes that run another configuration than the cluster's, as the API treats them.
#include <gmock/gmock.h>

#include "tests/unit/coordinator_api/api_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::HasSubstr;

class StrayRoutes : public ::testing::Test {
  protected:
    Api api{cluster_of(4, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}})};

    document::Document with(const std::string& name, const std::string& value) const {
        auto changed = api.document;
        changed.kafka.config[name] = value;
        return changed;
    }
    void let_stray(const std::string& broker, const std::string& name, const std::string& value) {
        const auto runs = std::make_shared<const document::Document>(with(name, value));
        auto& seen = node(api.view(), broker);
        seen.incarnation = "1:2:boot";
        seen.config_revision = document::revision(*runs);
        api.view().strays.nodes.push_back({.name = broker,
                                           .revision = seen.config_revision,
                                           .runs = runs,
                                           .keys = {"kafka.config." + name}});
    }
    Json::Value diff(const document::Document& wanted) {
        Json::Value body;
        body["document"] = document::to_yaml(wanted);
        return json(api.order("/v1/diff", to_json(body)));
    }
    http::Response apply(const document::Document& wanted, bool accepts_loss = false) {
        Json::Value body;
        body["kind"] = "apply";
        body["document"] = document::to_yaml(wanted);
        body["accept_loss"] = accepts_loss;
        return api.order("/v1/operations", to_json(body));
    }
    // The fixture's runner does not run, so the test ends operations itself.
    Operation& last() { return const_cast<Operation&>(api.operations.book().all().back()); }
};

TEST_F(StrayRoutes, AreAWarningWithoutValuesWhileNoOperationIsActive) {
    let_stray("kafka-0", "ssl.key.password", "hunter2");
    const auto health = api.get("/v1/health");
    EXPECT_EQ(json(health)["verdict"], "DEGRADED");
    EXPECT_EQ(json(health)["findings"][0]["code"], "NODE_CONFIG_DIFFERS");
    EXPECT_THAT(health.body, HasSubstr("kafka.config.ssl.key.password"));
    EXPECT_FALSE((health.body + to_json(diff(api.document))).contains("hunter2"));
    EXPECT_EQ(api.order("/v1/operations", R"({"kind":"roll"})").status, 201);
    api.view().strays.has_operation = true;
    EXPECT_FALSE(api.get("/v1/health").body.contains("NODE_CONFIG_DIFFERS"));
}

TEST_F(StrayRoutes, CountOnlyWhileAJvmRunsThatRevision) {
    let_stray("kafka-0", "queued.max.requests", "601");
    let_stray("kafka-1", "queued.max.requests", "601");
    node(api.view(), "kafka-0").config_revision = document::revision(api.document);
    node(api.view(), "kafka-1").incarnation.clear();
    EXPECT_EQ(code_of(apply(api.document)), "NOTHING_TO_DO");
}

TEST_F(StrayRoutes, AreTheOnlyNodesThatAnUnchangedConfigurationRestarts) {
    let_stray("kafka-1", "queued.max.requests", "601");
    const auto changes = diff(api.document)["changes"];
    ASSERT_EQ(changes.size(), 1U);
    EXPECT_EQ(changes[0]["what"], "on kafka-1: kafka.config.queued.max.requests: 601 -> (default)");
    EXPECT_EQ(changes[0]["restarts"], "kafka");
    ASSERT_EQ(apply(api.document).status, 201);
    EXPECT_THAT(last().work.options.nodes, ::testing::ElementsAre("kafka-1"));
}

TEST_F(StrayRoutes, ArePartOfAnyOtherChange) {
    let_stray("kafka-1", "queued.max.requests", "601");
    auto wanted = api.document;
    wanted.zookeeper.config["maxClientCnxns"] = "9";
    ASSERT_EQ(apply(wanted).status, 201);
    EXPECT_THAT(
        last().work.options.nodes,
        ::testing::UnorderedElementsAre("kafka-1", "zookeeper-1", "zookeeper-2", "zookeeper-3"));
}

TEST_F(StrayRoutes, DoNotGoBackToAnOlderProtocol) {
    api.document = with("inter.broker.protocol.version", "3.8");
    let_stray("kafka-1", "inter.broker.protocol.version", "3.9");
    EXPECT_EQ(code_of(apply(api.document)), "NOT_WHILE_IT_RUNS");
}

TEST_F(StrayRoutes, IncludeADynamicSettingThatWasLeft) {
    api.view().strays.settings["num.io.threads"] = "9";
    EXPECT_THAT(api.get("/v1/health").body, HasSubstr("kafka.config.num.io.threads"));
    EXPECT_EQ(diff(api.document)["changes"][0]["what"],
              "kafka.config.num.io.threads: 9 -> (default)");
    EXPECT_EQ(diff(with("num.io.threads", "9"))["changes"][0]["what"],
              "kafka.config.num.io.threads: (default) -> 9");
}

TEST_F(StrayRoutes, GoBackByARollbackOfTheCancelledApplyOnceItIsConfirmed) {
    ASSERT_EQ(apply(with("log.retention.hours", "1000"), true).status, 201);
    last().state = OperationState::cancelled;
    const auto* const rollback = "/v1/operations/apply-1/rollback";
    EXPECT_EQ(code_of(api.order(rollback, "")), "NOTHING_TO_DO") << "no node has taken it";
    let_stray("kafka-0", "log.retention.hours", "1000");
    const auto refused = api.order(rollback, "");
    EXPECT_EQ(refused.status, 409);
    EXPECT_EQ(code_of(refused), "MAY_LOSE_RECORDS");
    EXPECT_THAT(message_of(refused), HasSubstr("log.retention.hours: 1000 -> (default)"));
    EXPECT_EQ(api.order(rollback, R"({"accept":true})").status, 422);
    ASSERT_EQ(api.order(rollback, R"({"accept_loss":true})").status, 201);
    EXPECT_THAT(last().work.options.nodes, ::testing::ElementsAre("kafka-0"));
}

TEST_F(StrayRoutes, ARollbackThatWeakensSecurityNeedsItsOwnConfirmation) {
    auto secured = api.document;
    secured.security.replication_tls = true;
    ASSERT_EQ(apply(with("queued.max.requests", "601")).status, 201);
    last().state = OperationState::done;
    last().work.document.revision = document::revision(secured);
    api.document = secured;
    const auto* const rollback = "/v1/operations/apply-1/rollback";
    EXPECT_EQ(code_of(api.order(rollback, R"({"accept_loss":true})")), "LESS_SECURITY");
    EXPECT_EQ(api.order(rollback, R"({"accept_less_security":true})").status, 201);
}

TEST_F(StrayRoutes, ARollbackMayReturnToASettingThatIsRefusedWhenItIsNew) {
    const auto corrected = with("queued.max.requests", "601");
    const auto misspelled = with("queued.max.request", "601");
    EXPECT_EQ(code_of(apply(misspelled)), "INVALID_DOCUMENT");
    api.document = misspelled;
    EXPECT_THAT(diff(misspelled)["validation_warnings"][0].asString(), HasSubstr("did you mean"));
    ASSERT_EQ(apply(corrected).status, 201);
    last().state = OperationState::done;
    api.document = corrected;
    EXPECT_EQ(
        api.order("/v1/operations/apply-1/rollback", R"({"allow_client_errors":true})").status,
        201);
    EXPECT_FALSE(last().work.options.allow_client_errors) << "the check of traffic goes on";
}

TEST_F(StrayRoutes, AreNamedInThePreviewWithTheOtherNodesThatRestart) {
    let_stray("kafka-1", "queued.max.requests", "601");
    auto wanted = api.document;
    wanted.zookeeper.config["maxClientCnxns"] = "9";
    const auto answer = diff(wanted);
    EXPECT_THAT(
        JsonView(answer).strings("restarted_nodes").value(),
        ::testing::UnorderedElementsAre("kafka-1", "zookeeper-1", "zookeeper-2", "zookeeper-3"));
}

TEST_F(StrayRoutes, ARaisedProtocolNeedsItsConfirmation) {
    api.document = with("inter.broker.protocol.version", "3.8");
    const auto raised = with("inter.broker.protocol.version", "3.9");
    EXPECT_THAT(diff(raised)["irreversible"].asString(), HasSubstr("cannot be downgraded"));
    EXPECT_EQ(code_of(apply(raised, true)), "IRREVERSIBLE");
    Json::Value body;
    body["kind"] = "apply";
    body["document"] = document::to_yaml(raised);
    body["accept_irreversible"] = true;
    EXPECT_EQ(api.order("/v1/operations", to_json(body)).status, 201);
}

}  // namespace
}  // namespace ballast::coordinator::test
