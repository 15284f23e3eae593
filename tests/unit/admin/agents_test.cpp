#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <filesystem>
#include <thread>

#include "common/agent_api/at_once.hpp"
#include "common/http/envelope.hpp"
#include "common/http/server.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/admin/support/agent_log_source.hpp"
#include "coordinator/pki/certificates.hpp"
#include "tests/unit/cli/fake_agents.hpp"

namespace ballast {
namespace {

namespace net = boost::asio;
using agent_api::Verb;

NodeIdentity kafka_node() {
    NodeIdentity node;
    node.cluster = "demo";
    node.name = "kafka-0";
    node.address = "127.0.0.1";
    return node;
}

net::awaitable<http::Response> answer_command(http::Request request) {
    if (request.body.contains("restart")) {
        co_return http::error_response({ErrorKind::refused, "on hold", "ON_HOLD"},
                                       {"alice looks at it"});
    }
    co_return http::Response{.status = 202, .body = R"({"id":"7","state":"accepted"})"};
}

NodeIdentity node_at(std::uint16_t port) {
    auto node = kafka_node();
    node.ports.control = port;
    return node;
}

// A cluster's folder with real certificates and, on a thread, what answers as kafka-0's agent.
class Agents : public testing::Test {
  protected:
    std::filesystem::path folder_;
    net::io_context io_{1};
    std::unique_ptr<http::Server> server_;
    std::jthread thread_;
    std::map<std::string, std::string> asked_;
    std::string body_;

    void SetUp() override {
        std::string name = testing::TempDir() + "ballast-agents-XXXXXX";
        ASSERT_NE(::mkdtemp(name.data()), nullptr);
        folder_ = name;
        const ClusterFolder cluster{folder_};
        ASSERT_TRUE(write_node(cluster, kafka_node()));
        const auto made = ensure_certificates(cluster, "demo", {kafka_node()});
        ASSERT_TRUE(made) << made.error().message;
    }

    void TearDown() override {
        if (server_) {
            net::post(io_, [this] { server_->stop(); });
            thread_.join();
        }
        std::filesystem::remove_all(folder_);
    }

    std::uint16_t serve() {
        const NodeFolder node = ClusterFolder{folder_}.node("kafka-0");
        const auto context = tls::server_context(
            {.ca = node.ca_certificate(), .certificate = node.certificate(), .key = node.key()});
        const http::Handler answer = [](http::Request) -> net::awaitable<http::Response> {
            co_return http::Response{.body = test::report(0, "SERVING")};
        };
        const http::StreamHandler logs =
            // NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines): kept there
            [this](http::Request request, http::BodyWriter& body) -> net::awaitable<Result<void>> {
            asked_ = request.query;
            if (request.query["grep"] == "(") {
                co_return fail(ErrorKind::invalid, "grep: missing )");
            }
            CO_TRY_VOID(co_await body.write("one\ntw"));
            CO_TRY_VOID(co_await body.write("o\n\n"));
            if (request.query.contains("follow")) {
                net::steady_timer forever(io_, std::chrono::hours(1));
                co_await forever.async_wait(net::use_awaitable);
            }
            co_return Result<void>{};
        };
        const http::Handler take = [this](http::Request request) {
            body_ = request.body;
            return answer_command(std::move(request));
        };
        const http::Handler state = [](http::Request request) -> net::awaitable<http::Response> {
            if (request.parameters["id"] != "7") {
                co_return http::error_response({ErrorKind::not_found, "no such command", {}});
            }
            co_return http::Response{.body = R"({"state":"failed","message":"why"})"};
        };
        const auto router = std::make_shared<http::Router>(std::vector<http::Route>{
            {.method = "GET",
             .pattern = "/v1/node",
             .least = tls::Role::operator_,
             .handler = answer},
            {.method = "POST",
             .pattern = "/v1/commands",
             .least = tls::Role::operator_,
             .handler = take},
            {.method = "GET",
             .pattern = "/v1/commands/{id}",
             .least = tls::Role::viewer,
             .handler = state},
            {.method = "GET", .pattern = "/v1/logs", .least = tls::Role::viewer, .handler = logs}});
        server_ = std::make_unique<http::Server>(io_.get_executor(), router, context.value());
        EXPECT_TRUE(server_->listen("127.0.0.1", 0));
        thread_ = std::jthread([this] { io_.run(); });
        return server_->port();
    }

    Result<std::vector<std::string>> read_log(std::uint16_t port, const LogQuery& query,
                                              std::stop_source stop = {},
                                              std::size_t wanted = 100) {
        TRY(const auto source, make_agent_log_source({folder_}, "/v1/logs"));
        std::vector<std::string> lines;
        TRY_VOID(source->read(
            node_at(port), query,
            [&](std::string_view line) {
                lines.emplace_back(line);
                if (query.follow && lines.size() == 2) {
                    stop.request_stop();
                }
                return lines.size() < wanted;
            },
            stop.get_token()));
        return lines;
    }
};

TEST_F(Agents, AreAskedWithTheOperatorsCertificate) {
    const auto node = node_at(serve());
    const auto agents = agents_of({folder_});
    ASSERT_TRUE(agents) << agents.error().message;
    const auto reports = agent_api::ask_nodes(*agents, {node, node});
    ASSERT_EQ(reports.size(), 2U);
    for (const auto& report : reports) {
        ASSERT_TRUE(report) << report.error().message;
        EXPECT_EQ(report->state, "SERVING");
    }
}

TEST_F(Agents, TakeCommands) {
    const auto node = node_at(serve());
    const auto agents = agents_of({folder_});
    ASSERT_TRUE(agents) << agents.error().message;
    agent_api::NodeOrder order{.node = node,
                               .command = agent_api::make_command(Verb::stop, "disk")};
    order.command.id = "7";
    const auto given = agent_api::give_orders(*agents, {order});
    ASSERT_TRUE(given.at(0)) << given[0].error().message;
    EXPECT_EQ(given[0]->state, "accepted");
    const auto taken = agent_api::parse_command(body_).value();
    EXPECT_EQ(taken.reason, "disk");
    const auto left = taken.expires.value() - SystemClock().wall();
    EXPECT_GT(left, agent_api::kCommandLife - std::chrono::seconds(10));
    EXPECT_LE(left, agent_api::kCommandLife);
    const auto states = agent_api::ask_orders(*agents, {order});
    ASSERT_TRUE(states.at(0)) << states[0].error().message;
    EXPECT_EQ(states[0]->state, "failed");
    EXPECT_EQ(states[0]->message, "why");
    order.command.id = "8";
    EXPECT_EQ(agent_api::ask_orders(*agents, {order}).at(0).error().kind, ErrorKind::not_found);
}

TEST_F(Agents, RefuseCommandsWithCodeAndBlockers) {
    const auto node = node_at(serve());
    const auto agents = agents_of({folder_});
    ASSERT_TRUE(agents);
    const auto given = agent_api::give_orders(
        *agents, {{.node = node, .command = agent_api::make_command(Verb::restart, "")}});
    ASSERT_FALSE(given.at(0));
    EXPECT_EQ(given[0].error().kind, ErrorKind::refused);
    EXPECT_EQ(given[0].error().code, "ON_HOLD");
    EXPECT_EQ(given[0].error().message, "on hold; alice looks at it");
}

TEST_F(Agents, ThatDoNotListenAreUnreachable) {
    const auto agents = agents_of({folder_});
    ASSERT_TRUE(agents);
    const auto reports = agent_api::ask_nodes(*agents, {node_at(1)});
    ASSERT_FALSE(reports.at(0));
    EXPECT_EQ(reports[0].error().kind, ErrorKind::unreachable);
}

TEST_F(Agents, NeedTheClustersCertificates) {
    std::filesystem::remove(ClusterFolder{folder_}.operator_key());
    EXPECT_FALSE(agents_of({folder_}));
    EXPECT_FALSE(make_agent_log_source({folder_}, "/v1/logs"));
}

TEST_F(Agents, StreamTheirLog) {
    const auto lines =
        read_log(serve(), {.since = "5m", .grep = "a b&c", .level = "WARN", .tail = 7});
    ASSERT_TRUE(lines) << lines.error().message;
    EXPECT_THAT(*lines, testing::ElementsAre("one", "two"));
    EXPECT_THAT(asked_, testing::UnorderedElementsAre(
                            testing::Pair("since", "5m"), testing::Pair("grep", "a b&c"),
                            testing::Pair("level", "WARN"), testing::Pair("tail", "7")));
}

TEST_F(Agents, StreamOnUntilStopped) {
    const auto lines = read_log(serve(), {.follow = true});
    ASSERT_TRUE(lines) << lines.error().message;
    EXPECT_EQ(lines->size(), 2U);
}

TEST_F(Agents, StreamNoMoreThanWanted) {
    const auto lines = read_log(serve(), {}, {}, 1);
    ASSERT_TRUE(lines);
    EXPECT_EQ(lines->size(), 1U);
}

TEST_F(Agents, SayWhatIsWrongWithAQuery) {
    const auto lines = read_log(serve(), {.grep = "("});
    ASSERT_FALSE(lines);
    EXPECT_EQ(lines.error().kind, ErrorKind::invalid);
    EXPECT_TRUE(lines.error().message.contains("missing )"));
}

}  // namespace
}  // namespace ballast
