#include "coordinator/api/openapi.hpp"

#include <gmock/gmock.h>
#include <json/json.h>

#include <set>

#include "common/base/text.hpp"
#include "coordinator/web/assets.hpp"
#include "tests/unit/coordinator_api/api_fixture.hpp"
#include "tests/unit/coordinator_api/schema.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;

class OpenApi : public ::testing::Test {
  protected:
    Api api;
    Json::Value document = json(api.get("/openapi.json"));

    // Against the schema that the document gives for this route and status.
    std::vector<std::string> wrong_with(const http::Response& response, const std::string& method,
                                        const std::string& path) const {
        auto answer = document["paths"][path][method]["responses"][std::to_string(response.status)];
        if (answer.isNull()) {
            return {path + ": status " + std::to_string(response.status) + " is not documented"};
        }
        if (answer.isMember("$ref")) {
            const auto target = answer["$ref"].asString();
            answer = document["components"]["responses"][target.substr(target.rfind('/') + 1)];
        }
        return mismatches(document, answer["content"]["application/json"]["schema"], json(response),
                          path);
    }
};

TEST_F(OpenApi, HasEachRouteOfTheApiAndNoOther) {
    std::set<std::string> routes;
    for (const auto& route : make_routes(api.parts)) {
        routes.insert(route.method + " " + route.pattern);
    }
    std::set<std::string> documented;
    for (const auto& path : document["paths"].getMemberNames()) {
        for (const auto& method : document["paths"][path].getMemberNames()) {
            documented.insert(to_upper(method) + " " + path);
        }
    }
    // For a browser, not for programs.
    for (const auto& asset : web::assets()) {
        EXPECT_EQ(routes.erase("GET " + std::string(asset.path)), 1U);
    }
    EXPECT_EQ(routes.erase("GET /login"), 1U);
    EXPECT_EQ(routes.erase("POST /logout"), 1U);
    EXPECT_EQ(routes, documented);
    EXPECT_EQ(document["openapi"], "3.1.0");
    EXPECT_EQ(document["info"]["version"], "1.2.3");
}

TEST_F(OpenApi, ReferencesNothingThatIsNotThere) {
    std::vector<const Json::Value*> todo{&document};
    std::set<std::string> schemas;
    while (!todo.empty()) {
        const auto& value = *todo.back();
        todo.pop_back();
        if (value.isObject() && value.isMember("$ref")) {
            const auto target = value["$ref"].asString();
            const auto name = target.substr(target.rfind('/') + 1);
            const auto part = target.starts_with("#/components/schemas/") ? "schemas" : "responses";
            EXPECT_TRUE(document["components"][part].isMember(name)) << target;
            schemas.insert(name);
        }
        if (value.isObject() || value.isArray()) {
            for (const auto& member : value) {
                todo.push_back(&member);
            }
        }
    }
    for (const auto& name : document["components"]["schemas"].getMemberNames()) {
        EXPECT_TRUE(schemas.contains(name)) << name << " is used nowhere";
    }
}

TEST_F(OpenApi, OperationsHaveTheirOwnIdsAndSecurity) {
    std::set<std::string> ids;
    for (const auto& path : document["paths"]) {
        for (const auto& operation : path) {
            EXPECT_TRUE(ids.insert(operation["operationId"].asString()).second);
            EXPECT_EQ(operation["security"].empty(), operation["x-ballast-role"] == "none");
            EXPECT_FALSE(operation["summary"].asString().empty());
        }
    }
}

TEST_F(OpenApi, AnswersAreAsItSays) {
    auto view = cluster_of(3, 3,
                           {{"orders", 2, {{{0, 1, 2}, {0, 1}}, {{1, 2, 0}, {1}}}},
                            {"lonely", 1, {{{2}, {}}}},
                            {"unknown", std::nullopt, {{{0, 1}, {0, 1}}}}},
                           {"a", "b"});
    take_down(view, "kafka-2");
    node(view, "kafka-2").code = "DISK_FULL";
    node(view, "kafka-0").disk_total_bytes = 100;
    view.zookeeper[0].heard.reset();
    view.zookeeper[1].mode = "";
    Api troubled(view);
    auto unknown_view = cluster_of(1, 1, {});
    unknown_view.kafka = {};
    unknown_view.nodes[0].heard.reset();
    unknown_view.nodes[1].heard.reset();
    unknown_view.zookeeper[0].heard.reset();
    Api unknown(unknown_view);
    Api nothing;
    nothing.view_of_cluster.reset();
    for (auto* one : {&api, &troubled, &unknown, &nothing}) {
        for (const auto* path : {"/v1/cluster", "/v1/health", "/v1/nodes", "/v1/topics"}) {
            EXPECT_THAT(wrong_with(one->get(path), "get", path), IsEmpty());
        }
        EXPECT_THAT(wrong_with(one->get("/v1/may-stop", {}, {{"node", {"kafka-0", "kafka-9"}}}),
                               "get", "/v1/may-stop"),
                    IsEmpty());
        EXPECT_THAT(wrong_with(one->post("/v1/plan", R"({"kind":"roll"})"), "post", "/v1/plan"),
                    IsEmpty());
        EXPECT_THAT(wrong_with(one->post("/v1/plan", R"({"kind":"roll","allow_unavailable":true})"),
                               "post", "/v1/plan"),
                    IsEmpty());
        EXPECT_THAT(wrong_with(one->get("/healthz"), "get", "/healthz"), IsEmpty());
        EXPECT_THAT(wrong_with(one->post("/v1/login-links", ""), "post", "/v1/login-links"),
                    IsEmpty());
    }
    EXPECT_EQ(nothing.get("/v1/health").status, 503);
    EXPECT_THAT(wrong_with(api.get("/openapi.json"), "get", "/openapi.json"), IsEmpty());
}

TEST_F(OpenApi, RefusalsAreAsItSays) {
    EXPECT_THAT(wrong_with(api.call("GET", "/v1/health", {}), "get", "/v1/health"), IsEmpty());
    EXPECT_THAT(wrong_with(api.get("/v1/topics", {{"limit", "0"}}), "get", "/v1/topics"),
                IsEmpty());
    EXPECT_THAT(wrong_with(api.post("/v1/plan", "{"), "post", "/v1/plan"), IsEmpty());
    EXPECT_THAT(wrong_with(api.post("/v1/plan", "{}"), "post", "/v1/plan"), IsEmpty());
}

TEST_F(OpenApi, ABodyThatIsNoObjectIsRefused) {
    for (const auto* path : {"/v1/plan", "/v1/plan/rebalance", "/v1/operations", "/v1/diff"}) {
        for (const auto* body : {"[null]", "7", "\"text\"", "null"}) {
            EXPECT_THAT(api.order(path, body).status, testing::AnyOf(400, 422)) << path << body;
        }
    }
}

TEST_F(OpenApi, SaysThatRequestsMayHaveNoUnknownMembers) {
    const auto& schemas = document["components"]["schemas"];
    for (const auto& name : schemas.getMemberNames()) {
        if (name.ends_with("Request") && schemas[name].isMember("properties")) {
            EXPECT_EQ(schemas[name]["additionalProperties"], false) << name;
        }
    }
}

TEST_F(OpenApi, HasEachKindOfOperation) {
    const auto& kinds = document["components"]["schemas"]["OperationKind"]["enum"];
    for (int kind = 0; kind <= static_cast<int>(OperationKind::recover_quorum); ++kind) {
        const Json::Value name(std::string(to_string(static_cast<OperationKind>(kind))));
        EXPECT_NE(std::find(kinds.begin(), kinds.end(), name), kinds.end()) << name;
    }
}

TEST_F(OpenApi, OperationsAreAsItSays) {
    const std::string one = "/v1/operations/roll-1";
    EXPECT_THAT(wrong_with(api.get("/v1/operations"), "get", "/v1/operations"), IsEmpty());
    EXPECT_THAT(wrong_with(api.get_as_operator("/v1/journal"), "get", "/v1/journal"), IsEmpty());
    EXPECT_THAT(wrong_with(api.get(one), "get", "/v1/operations/{id}"), IsEmpty());
    for (const auto* body : {"{", R"({"kind":"roll","spare":-1})", R"({"kind":"roll","spare":1})",
                             R"({"kind":"restart","nodes":["kafka-9"]})",
                             R"({"kind":"agent-upgrade","nodes":["kafka-0"]})",
                             R"({"kind":"roll","reason":"new kernel"})", R"({"kind":"roll"})"}) {
        EXPECT_THAT(wrong_with(api.order("/v1/operations", body), "post", "/v1/operations"),
                    IsEmpty())
            << body;
    }
    EXPECT_THAT(wrong_with(api.get("/v1/operations"), "get", "/v1/operations"), IsEmpty());
    EXPECT_THAT(wrong_with(api.get(one), "get", "/v1/operations/{id}"), IsEmpty());
    api.parts.inventory = [](const std::string&) -> boost::asio::awaitable<Result<std::string>> {
        co_return R"({"topics":{},"brokers":{},"quotas":[]})";
    };
    EXPECT_THAT(
        wrong_with(api.get_as_operator(one + "/inventory"), "get", "/v1/operations/{id}/inventory"),
        IsEmpty());
    EXPECT_EQ(api.get_as_operator("/v1/operations/roll-9/inventory").status, 404);
    for (const std::string verb : {"pause", "resume", "cancel", "pause"}) {
        EXPECT_THAT(
            wrong_with(api.order(one + "/" + verb, "{}"), "post", "/v1/operations/{id}/" + verb),
            IsEmpty())
            << verb;
    }
}

TEST_F(OpenApi, DocumentsAreAsItSays) {
    EXPECT_THAT(wrong_with(api.get_as_operator("/v1/document"), "get", "/v1/document"), IsEmpty());
    EXPECT_EQ(api.get("/v1/document").status, 403) << "it may have secrets";
    const auto diff = [&](const std::string& text) {
        const auto body = R"({"document":"apiVersion: ballast/v1\n)" + text + "\"}";
        const auto response = api.order("/v1/diff", body);
        EXPECT_THAT(wrong_with(response, "post", "/v1/diff"), IsEmpty());
        return json(response);
    };
    EXPECT_TRUE(diff("kafka: {replicas: 3}")["changes"].empty());
    EXPECT_EQ(diff("kafka: {memory: 2Gi}")["nodes"].size(), 3U);
    EXPECT_EQ(diff("kafka: {replicas: 5}")["refused"].size(), 1U);
    EXPECT_EQ(diff("kafka: {replica: 5}")["error"]["code"], "INVALID_DOCUMENT");
}

TEST_F(OpenApi, EachChangeOfADiffHasKeyOldAndNewValue) {
    api.document.name = "demo";
    api.document.kafka.config = {
        {"num.io.threads", "8"}, {"num.network.threads", "4"}, {"plugin.password", "hunter2"}};
    auto wanted = api.document;
    wanted.kafka.config = {{"num.io.threads", "16"},
                           {"num.partitions", "6"},
                           {"plugin.password", "hunter4"},
                           {"plugin.token", "hunter5"}};
    Json::Value request;
    request["document"] = ballast::document::to_yaml(wanted);
    const auto response = api.order("/v1/diff", to_json(request));
    ASSERT_EQ(response.status, 200) << response.body;
    EXPECT_THAT(wrong_with(response, "post", "/v1/diff"), IsEmpty());
    EXPECT_THAT(response.body, testing::Not(HasSubstr("hunter")));

    using Values = std::pair<Json::Value, Json::Value>;
    std::map<std::string, Values> values;
    const auto answer = json(response);
    for (const auto& change : answer["changes"]) {
        values[change["key"].asString()] = {change["old"], change["new"]};
    }
    const Json::Value absent;
    EXPECT_EQ(values["kafka.config.num.io.threads"], Values("8", "16"));
    EXPECT_EQ(values["kafka.config.num.network.threads"], Values("4", absent));
    EXPECT_EQ(values["kafka.config.num.partitions"], Values(absent, "6"));
    EXPECT_EQ(values["kafka.config.plugin.password"], Values("(a secret)", "(a secret)"));
    EXPECT_EQ(values["kafka.config.plugin.token"], Values(absent, "(a secret)"));
}

TEST_F(OpenApi, AMigrationOfAKraftClusterSaysThatItAlreadyRunsInKraftMode) {
    api.document.zookeeper.replicas = 0;
    api.view() = quorum_of(3, 3, {});
    const auto* const already = "the cluster already runs in KRaft mode";
    const auto plans = api.get_as_operator("/v1/migration");
    EXPECT_THAT(wrong_with(plans, "get", "/v1/migration"), IsEmpty());
    EXPECT_EQ(json(plans)["kraft"]["nothing_to_do"], already);
    EXPECT_EQ(json(plans)["finalize"]["nothing_to_do"], already);
    EXPECT_FALSE(json(plans)["revert"].isMember("nothing_to_do"));
    EXPECT_THAT(json(plans)["revert"]["refused"][0].asString(), HasSubstr(already));

    const auto refusal = api.order("/v1/operations", R"({"kind":"migrate","goal":"kraft"})");
    EXPECT_EQ(code_of(refusal), "NOTHING_TO_DO");
    EXPECT_EQ(message_of(refusal), already);
}

TEST_F(OpenApi, DriftIsAsItSays) {
    api.parts.drift = [](const BrokerSettings& documented)
        -> boost::asio::awaitable<Result<std::vector<SettingDrift>>> {
        EXPECT_TRUE(documented.empty());
        co_return std::vector<SettingDrift>{{"kafka-1", "num.io.threads", "12", ""}};
    };
    const auto response = api.get_as_operator("/v1/drift");
    EXPECT_THAT(wrong_with(response, "get", "/v1/drift"), IsEmpty());
    EXPECT_EQ(json(response)["settings"][0]["value"], "12");
}

TEST_F(OpenApi, SettingsAreAsItSays) {
    api.document.kafka.config["num.io.threads"] = "9";
    api.parts.setting =
        [](const std::string& node,
           const std::string& name) -> boost::asio::awaitable<Result<SettingInForce>> {
        if (node != "kafka-1") {
            co_return fail(ErrorKind::not_found, "no broker");
        }
        co_return SettingInForce{
            .value = name == "ssl.key.password" ? std::nullopt : std::optional("8"),
            .is_secret = name == "ssl.key.password",
            .source = "cluster",
            .verdict = {.key = name, .result = SettingClass::live},
            .explanation = ""};
    };
    const auto ask = [&](const std::string& path) {
        const auto response = api.get_as_operator("/v1/nodes/" + path);
        EXPECT_THAT(wrong_with(response, "get", "/v1/nodes/{name}/settings/{setting}"), IsEmpty());
        return json(response);
    };
    const auto threads = ask("kafka-1/settings/num.io.threads");
    EXPECT_EQ(threads["value"], "8");
    EXPECT_EQ(threads["document"], "9");
    EXPECT_EQ(threads["changes"], "live");
    EXPECT_EQ(ask("kafka-1/settings/broker.id")["changes"], "refused") << "that is Ballast's";
    EXPECT_TRUE(ask("kafka-1/settings/ssl.key.password")["value"].isNull());
    EXPECT_EQ(ask("kafka-2/settings/broker.id")["error"]["code"], "NOT_FOUND");
}

TEST_F(OpenApi, RevisionsAreAsItSays) {
    auto before = api.document;
    api.document.kafka.config["num.partitions"] = "2";
    const std::vector<Revision> known{
        {.number = 3,
         .id = document::revision(before),
         .note = {.at = "2026-01-31T09:00:00Z", .by = "up", .reason = "ballast up"},
         .text = document::to_yaml(before)},
        {.number = 4,
         .id = document::revision(api.document),
         .note = {.at = "2026-02-01T09:00:00Z", .by = "ann", .reason = "apply-1"},
         .text = document::to_yaml(api.document)}};
    api.parts.revisions = [&]() -> boost::asio::awaitable<Result<std::vector<Revision>>> {
        co_return known;
    };
    const auto all = api.get_as_operator("/v1/revisions");
    EXPECT_THAT(wrong_with(all, "get", "/v1/revisions"), IsEmpty());
    EXPECT_EQ(json(all)["revisions"][0]["number"], 4) << "the one in force";
    const auto one = api.get_as_operator("/v1/revisions/3");
    EXPECT_THAT(wrong_with(one, "get", "/v1/revisions/{number}"), IsEmpty());
    EXPECT_EQ(json(one)["text"], known.front().text);
    for (const auto* absent : {"5", "x", "0"}) {
        const auto none = api.get_as_operator(std::string("/v1/revisions/") + absent);
        EXPECT_THAT(message_of(none), HasSubstr("3 to 4 are available"));
    }
    EXPECT_EQ(json(api.get_as_operator("/v1/document"))["number"], 4);
}

TEST_F(OpenApi, WhatSomebodyChangedMeanwhileIsNotTakenBack) {
    const auto before = api.document;
    api.document.kafka.config["num.partitions"] = "2";
    api.parts.revisions = [&]() -> boost::asio::awaitable<Result<std::vector<Revision>>> {
        co_return std::vector<Revision>{
            {.number = 3, .id = "a", .note = {}, .text = document::to_yaml(before)},
            {.number = 4,
             .id = "b",
             .note = {.at = "noon", .by = "ann", .reason = "apply-1"},
             .text = document::to_yaml(api.document)}};
    };
    const auto ask = [&](const std::string& path, const std::string& more) {
        return api.order(
            path, R"({"document":"apiVersion: ballast/v1\nkafka: {memory: 2Gi}")" + more + "}");
    };
    for (const auto* path : {"/v1/diff", "/v1/operations"}) {
        const std::string kind = path == std::string_view("/v1/diff") ? "" : R"(,"kind":"apply")";
        const auto refused = ask(path, kind + R"(,"against":3)");
        EXPECT_THAT(wrong_with(refused, "post", path), IsEmpty());
        EXPECT_EQ(code_of(refused), "CHANGED_MEANWHILE");
        EXPECT_THAT(message_of(refused),
                    HasSubstr("the current revision is 4, applied at noon (apply-1, by ann)"));
        EXPECT_EQ(json(refused)["error"]["blockers"][0],
                  "kafka.config.num.partitions: (default) -> 2");
        EXPECT_LT(ask(path, kind + R"(,"against":4)").status, 300);
    }
    EXPECT_EQ(ask("/v1/diff", R"(,"against":0)").status, 400);
}

TEST_F(OpenApi, AnApplyIsRefusedWhereItCannotBeDone) {
    const auto apply = [&](const std::string& text, const std::string& more) {
        return api.order(
            "/v1/operations",
            R"({"kind":"apply","document":"apiVersion: ballast/v1\n)" + text + "\"" + more + "}");
    };
    EXPECT_EQ(code_of(apply("kafka: {replicas: 3}", "")), "NOTHING_TO_DO");
    EXPECT_EQ(code_of(apply("kafka: {replicas: 5}", "")), "NOT_WHILE_IT_RUNS");
    const auto* const shorter = "kafka: {config: {log.retention.hours: 1}}";
    EXPECT_EQ(code_of(apply(shorter, "")), "MAY_LOSE_RECORDS");
}

TEST_F(OpenApi, EachDocumentedParameterIsCheckedAndNoOtherTaken) {
    for (const auto& operation : make_api_operations(api.parts)) {
        if (operation.route.method != "GET") {
            continue;
        }
        const auto& path = operation.route.pattern;
        Json::Value documented(Json::arrayValue);
        for (const auto& parameter : document["paths"][path]["get"]["parameters"]) {
            if (parameter["in"] == "query") {
                documented.append(parameter);
            }
        }
        ASSERT_EQ(documented.size(), operation.query.size()) << path;
        EXPECT_EQ(api.get_as_operator(path, {{"no_such", "1"}}).status, 400) << path;
        for (const auto& parameter : documented) {
            const auto type = parameter["schema"]["type"].asString();
            if (type == "boolean" || type == "integer") {
                const auto refused =
                    api.get_as_operator(path, {{parameter["name"].asString(), "x"}});
                EXPECT_EQ(refused.status, 400) << path;
            }
            if (parameter["required"].asBool()) {
                EXPECT_EQ(api.get_as_operator(path).status, 400) << path;
            }
        }
    }
}

}  // namespace
}  // namespace ballast::coordinator::test
