#include "common/agent_api/agent.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <utility>

#include "common/base/json.hpp"
#include "common/http/target.hpp"

namespace ballast::agent_api {

namespace net = boost::asio;
using std::chrono::milliseconds;

net::awaitable<Result<NodeReport>> ask_node(Agent& agent, NodeIdentity asked, milliseconds limit) {
    CO_TRY(const auto json, co_await agent.ask({.target = "/v1/node"}, limit));
    co_return read_node_report(json, asked);
}

net::awaitable<Result<zookeeper::ServerStatus>> ask_zookeeper(Agent& agent, milliseconds limit) {
    CO_TRY(const auto json, co_await agent.ask({.target = "/v1/zookeeper"}, limit));
    co_return read_zookeeper_report(json);
}

net::awaitable<Result<CommandState>> give(Agent& agent, Command command, milliseconds limit) {
    CO_TRY(const auto json, co_await agent.ask({.method = "POST",
                                                .target = "/v1/commands",
                                                .body = to_json(command),
                                                .only_reads = true},  // as far as repeating goes
                                               limit));
    co_return read_command_state(json);
}

net::awaitable<Result<void>> offer_document(Agent& agent, std::string command, std::string document,
                                            milliseconds limit) {
    Json::Value body;
    body["command"] = std::move(command);
    body["document"] = std::move(document);
    CO_TRY_VOID(co_await agent.ask({.method = "POST",
                                    .target = "/v1/next-document",
                                    .body = ballast::to_json(body),
                                    .only_reads = true},  // as far as repeating goes
                                   limit));
    co_return Result<void>{};
}

net::awaitable<Result<CommandState>> ask_command(Agent& agent, std::string id, milliseconds limit) {
    CO_TRY(const auto json,
           co_await agent.ask({.target = http::make_target("/v1/commands/" + id, {})}, limit));
    co_return read_command_state(json);
}

net::awaitable<Result<std::string>> run_canary(Agent& agent, std::chrono::seconds lease,
                                               bool judges_change, milliseconds limit) {
    co_return co_await agent.ask({.method = "POST",
                                  .target = "/v1/canary",
                                  .body = fmt::format(R"({{"seconds":{},"judges_change":{}}})",
                                                      lease.count(), judges_change),
                                  .only_reads = true},
                                 limit);
}

net::awaitable<Result<std::string>> relay(Agent& agent, std::string frame, bool only_reads,
                                          milliseconds limit) {
    co_return co_await agent.ask({.method = "POST",
                                  .target = "/v1/kafka",
                                  .body = std::move(frame),
                                  .content_type = "application/octet-stream",
                                  .only_reads = only_reads},
                                 limit);
}

net::awaitable<Result<void>> tell_peers(Agent& agent, Peers peers, milliseconds limit) {
    CO_TRY_VOID(co_await agent.ask({.method = "POST",
                                    .target = "/v1/peers",
                                    .body = to_json(peers),
                                    .only_reads = true},  // as far as repeating goes
                                   limit));
    co_return Result<void>{};
}

net::awaitable<Result<DesiredState>> ask_desired_state(Agent& agent, milliseconds limit) {
    CO_TRY(const auto json, co_await agent.ask({.target = "/v1/desired-state"}, limit));
    co_return parse_desired_state(json);
}

net::awaitable<Result<void>> tell_desired_state(Agent& agent, DesiredState state,
                                                milliseconds limit) {
    CO_TRY_VOID(co_await agent.ask({.method = "POST",
                                    .target = "/v1/desired-state",
                                    .body = ballast::to_json(to_json_value(state)),
                                    .only_reads = true},  // It is safe to repeat.
                                   limit));
    co_return Result<void>{};
}

}  // namespace ballast::agent_api
