#include "agent/relay/relay_routes.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <memory>
#include <utility>

#include "agent/relay/kafka_relay.hpp"
#include "agent/relay/zookeeper_login.hpp"
#include "agent/relay/zookeeper_relay.hpp"
#include "common/agent_api/node_report.hpp"
#include "common/cluster/ports.hpp"
#include "common/http/envelope.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;
using http::Request;
using http::Response;

constexpr std::chrono::milliseconds kWordLimit{1000};
constexpr std::size_t kMaxRequest = std::size_t{1} << 20U;
constexpr const char* kFrames = "application/octet-stream";

net::awaitable<Response> refuse(std::string name, Role wanted) {
    co_return http::error_response(
        {ErrorKind::refused, fmt::format("{} does not have the role {}", name, to_string(wanted)),
         "WRONG_ROLE"});
}

net::awaitable<Response> post_kafka(std::shared_ptr<KafkaRelay> relay, Request request) {
    auto answer = co_await relay->forward(std::move(request.body), request.peer.role);
    if (!answer) {
        co_return http::error_response(answer.error());
    }
    co_return Response{.content_type = kFrames, .body = *std::move(answer)};
}

net::awaitable<Response> get_zookeeper(std::string address) {
    const auto status = co_await ask_zookeeper(std::move(address), ports::kZooKeeper, kWordLimit);
    co_return status ? http::json_response(agent_api::to_json_value(*status))
                     : http::error_response(status.error());
}

http::Handler kafka_handler(const NodeIdentity& identity) {
    if (identity.role != Role::kafka) {
        return [name = identity.name](const Request&) { return refuse(name, Role::kafka); };
    }
    auto relay = std::make_shared<KafkaRelay>(BrokerLogin::of(identity));
    return [relay](Request request) { return post_kafka(relay, std::move(request)); };
}

http::Handler zookeeper_handler(const NodeIdentity& identity) {
    if (identity.role != Role::zookeeper) {
        return [name = identity.name](const Request&) { return refuse(name, Role::zookeeper); };
    }
    return [identity](const Request&) { return get_zookeeper(own_server(identity)); };
}

}  // namespace

std::vector<http::Route> make_relay_routes(const NodeIdentity& identity) {
    return {{.method = "POST",
             .pattern = "/v1/kafka",
             .least = http::Role::viewer,
             .handler = kafka_handler(identity),
             .body_limit = kMaxRequest,
             .takes = kFrames,
             .only_reads = true},  // as far as it asks for no more: the relay looks at each
            {.method = "GET",
             .pattern = "/v1/zookeeper",
             .least = http::Role::viewer,
             .handler = zookeeper_handler(identity)}};
}

}  // namespace ballast::agent
