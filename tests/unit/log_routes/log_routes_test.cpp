// The routes for logs, events, log levels and support bundles.
#include "coordinator/api/log_routes.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <cstdio>
#include <fstream>

#include "common/base/text.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/support/log_source.hpp"
#include "coordinator/admin/temporary_folder.hpp"
#include "coordinator/event_log.hpp"
#include "tests/unit/cli/fake_agents.hpp"
#include "tests/unit/coordinator_api/api_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using testing::HasSubstr;
using testing::Not;
using Query = std::map<std::string, std::string>;

std::string entry_at(int second, const std::string& message) {
    return fmt::format(R"({{"level":"INFO","message":"{}","ts":"2026-01-31T09:00:{:02}.000Z"}})",
                       message, second) +
           '\n';
}

// An agent on a loopback port. Its log is `chunks`, and it refuses any `grep`.
class RelayedLog : public testing::Test {
  protected:
    Api api;
    std::vector<std::string> chunks;
    Query asked;
    CollectedBody client;
    std::vector<ApiOperation> rows = make_log_rows(api.parts);
    boost::asio::io_context loop{1};
    http::Server agent{loop.get_executor(), agent_routes(), nullptr};

    void SetUp() override {
        ASSERT_TRUE(agent.listen("127.0.0.1", 0));
        api.parts.agent_endpoint = [port = agent.port()](const std::string& node) {
            return node == "kafka-0" ? std::optional(http::Endpoint{"127.0.0.1", port})
                                     : std::nullopt;
        };
    }

    boost::asio::awaitable<Result<void>> send_chunks(http::Request request,
                                                     http::BodyWriter& body) {
        asked = request.query;
        if (asked.contains("grep")) {
            co_return fail(ErrorKind::invalid, "grep: the expression is invalid");
        }
        for (const auto& chunk : chunks) {
            CO_TRY_VOID(co_await body.write(chunk));
        }
        co_return Result<void>{};
    }

    std::shared_ptr<const http::Router> agent_routes() {
        const http::StreamHandler handler = [this](http::Request request, http::BodyWriter& body) {
            return send_chunks(std::move(request), body);
        };
        return std::make_shared<http::Router>(std::vector<http::Route>{{.method = "GET",
                                                                        .pattern = "/v1/logs",
                                                                        .least = http::Role::none,
                                                                        .handler = handler}});
    }

    // Starts `count` requests at once and returns their results in the order in which they end.
    std::vector<Result<void>> read_at_once(int count, const std::string& node, const Query& query) {
        std::vector<Result<void>> results;
        const auto& handler = std::get<http::StreamHandler>(rows.front().route.handler);
        for (int i = 0; i < count; ++i) {
            boost::asio::co_spawn(loop,
                                  handler({.query = query, .parameters = {{"name", node}}}, client),
                                  [&](const std::exception_ptr& failure, Result<void> result) {
                                      EXPECT_FALSE(failure);
                                      results.push_back(std::move(result));
                                  });
        }
        loop.restart();
        while (std::ssize(results) < count && loop.run_one_for(std::chrono::seconds{10}) > 0) {
        }
        return results;
    }
    Result<void> read(const std::string& node, const Query& query = {}) {
        return read_at_once(1, node, query).at(0);
    }
};

TEST_F(RelayedLog, HasWholeEntriesWithoutSecrets) {
    const auto first = entry_at(1, "started");
    chunks = {first.substr(0, 20), first.substr(20),
              entry_at(2, "ssl.key.password=hunter2hunter2")};
    const Query query{{"since", "5m"}, {"tail", "7"}};
    ASSERT_TRUE(read("kafka-0", query));
    EXPECT_EQ(asked, query);
    const auto text = join(client.pieces, "");
    EXPECT_TRUE(text.starts_with(first)) << text;
    EXPECT_THAT(text, HasSubstr("09:00:02"));
    EXPECT_THAT(text, Not(HasSubstr("hunter2")));
}

TEST_F(RelayedLog, PassesOnTheKeepAlive) {
    chunks = {"\n"};
    ASSERT_TRUE(read("kafka-0"));
    EXPECT_EQ(join(client.pieces, ""), "\n");
}

TEST_F(RelayedLog, FailsBeforeItSendsAnything) {
    EXPECT_EQ(read("kafka-9").error().kind, ErrorKind::not_found);
    EXPECT_EQ(read("kafka-0", {{"grep", "(("}}).error().code, "INVALID");
    EXPECT_TRUE(client.pieces.empty());
}

TEST_F(RelayedLog, EndsForAFollowerAfterItsTimeLimit) {
    chunks.assign(2000, entry_at(1, "started"));
    client.on_write = [this] { api.clock.pass(std::chrono::minutes{15}); };
    ASSERT_TRUE(read("kafka-0", {{"follow", "true"}}));
    const auto text = join(client.pieces, "");
    EXPECT_LT(text.size(), chunks.size() * chunks.front().size());
    EXPECT_TRUE(text.ends_with('\n'));
}

TEST_F(RelayedLog, IsRefusedWhileTooManyAreOpen) {
    chunks = {entry_at(1, "started")};
    const auto results = read_at_once(kMostLogStreams + 1, "kafka-0", {});
    EXPECT_EQ(std::ranges::count_if(results,
                                    [](const auto& result) {
                                        return !result &&
                                               result.error().code == "TOO_MANY_LOG_STREAMS";
                                    }),
              1);
    EXPECT_TRUE(read("kafka-0"));
}

// The agent of kafka-1 is down.
class SupportRoutes : public testing::Test {
  protected:
    TemporaryFolder temporary;
    ballast::test::ScriptedAgents agents;
    AdminCluster cluster{.name = "demo",
                         .folder = {temporary.path()},
                         .nodes = {ballast::test::broker(0), ballast::test::broker(1)},
                         .agents = std::ref(agents),
                         .document = [] { return Result<document::Document>(); }};

    void record(int second, const std::string& message) const {
        EventLog(cluster.folder.coordinator().log())
            .add(*parse_rfc3339("2026-01-31T09:00:00Z") + std::chrono::seconds{second}, message);
    }

    Result<AdminAnswer> call(const std::string& id, const http::Request& request) const {
        const auto routes = support_routes();
        const auto route =
            std::ranges::find_if(routes, [&](const AdminRoute& one) { return one.api.id == id; });
        return call_route(*route, cluster, request);
    }

    // The contents of all files in the archive.
    std::string unpack(const std::string& archive) const {
        const auto file = temporary.path() / "answer.tar.gz";
        std::ofstream(file, std::ios::binary) << archive;
        FILE* pipe = ::popen(("tar -xzOf " + file.string()).c_str(), "r");
        std::string out;
        std::array<char, 65536> buffer{};
        while (const std::size_t size = std::fread(buffer.data(), 1, buffer.size(), pipe)) {
            out.append(buffer.data(), size);
        }
        ::pclose(pipe);
        return out;
    }
};

TEST_F(SupportRoutes, CoordinatorEventsResumeAtATime) {
    record(1, "created topic a (by alice)");
    record(2, "created topic b (by bob)");
    const auto answer =
        call("getCoordinatorEvents", {.query = {{"since", "2026-01-31T09:00:02.000Z"}}});
    ASSERT_TRUE(answer);
    EXPECT_THAT(answer->bytes, HasSubstr("(by bob)"));
    EXPECT_THAT(answer->bytes, Not(HasSubstr("alice")));
    EXPECT_EQ(call("getCoordinatorEvents", {.query = {{"level", "LOUD"}}}).error().kind,
              ErrorKind::invalid);
}

TEST_F(SupportRoutes, ClusterEventsAreTheNewestOfAllAndNameWhatIsMissing) {
    record(1, "oldest");
    record(3, "third");
    agents.nodes["kafka-0"].states = {entry_at(2, "second") + entry_at(4, "fourth")};
    const auto answer = call("listClusterEvents", {.query = {{"tail", "3"}}});
    ASSERT_TRUE(answer);
    std::vector<std::string> events;
    for (const auto& event : answer->body["events"]) {
        events.push_back(event["node"].asString() + " " + event["message"].asString());
    }
    EXPECT_THAT(events,
                testing::ElementsAre("kafka-0 second", "coordinator third", "kafka-0 fourth"));
    ASSERT_EQ(answer->body["missing"].size(), 1U);
    EXPECT_EQ(answer->body["missing"][0]["node"].asString(), "kafka-1");
}

TEST_F(SupportRoutes, ALogLevelIsCheckedBeforeABrokerIsAsked) {
    cluster.nodes.back().role = Role::zookeeper;
    const auto set = [&](const std::string& node, const std::string& body) {
        return call("setLogLevel", {.parameters = {{"name", node}}, .body = body}).error();
    };
    EXPECT_EQ(set("kafka-0", R"({"logger":"root","level":"LOUD"})").kind, ErrorKind::invalid);
    EXPECT_EQ(set("kafka-0", R"({"logger":"root","level":"INFO","x":1})").kind, ErrorKind::invalid);
    EXPECT_EQ(set("kafka-9", R"({"logger":"root","level":"INFO"})").kind, ErrorKind::not_found);
    EXPECT_EQ(set("kafka-1", R"({"logger":"root","level":"info"})").code, "WRONG_ROLE");
}

TEST_F(SupportRoutes, ABundleHasRemoteLogsAndNoSecrets) {
    record(1, "saw hiddenOfApi");
    std::ofstream(cluster.folder.coordinator_token()) << "operator:hiddenOfApi\n";
    agents.nodes["kafka-0"] = {.reports = {ballast::test::report(0, "SERVING")},
                               .sends = {},
                               .states = {entry_at(2, "remote hiddenOfApi")}};
    const auto answer = call("createSupportBundle", {});
    ASSERT_TRUE(answer) << answer.error().message;
    EXPECT_EQ(answer->event, "created a support bundle for all nodes");
    const auto text = unpack(answer->bytes);
    EXPECT_THAT(text, HasSubstr("saw [masked]"));
    EXPECT_THAT(text, HasSubstr("remote [masked]"));
    EXPECT_THAT(text, HasSubstr("Unreachable: kafka-1\n"));
    EXPECT_THAT(text, Not(HasSubstr("hiddenOfApi")));
}

TEST_F(SupportRoutes, ABundleOfALargeClusterNeedsAChoiceOfNodes) {
    for (int id = 2; id <= 20; ++id) {
        cluster.nodes.push_back(ballast::test::broker(id));
    }
    EXPECT_EQ(call("createSupportBundle", {}).error().code, "BUNDLE_TOO_LARGE");
    EXPECT_TRUE(call("createSupportBundle", {.body = R"({"nodes":["kafka-20"]})"}));
}

}  // namespace
}  // namespace ballast::coordinator::test
