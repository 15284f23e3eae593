#include "agent/health/kafka_probe.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/this_coro.hpp>
#include <filesystem>

#include "agent/config/client_gate.hpp"
#include "agent/config/listener_security.hpp"
#include "agent/relay/broker_login.hpp"
#include "common/kafka/connection.hpp"
#include "common/net/address.hpp"
#include "common/net/deadline.hpp"

namespace ballast::agent {

namespace net = boost::asio;

namespace {

bool clients_log_in(const NodeIdentity& node) {
    std::error_code error;  // the folder is in memory
    return !node.secrets_dir.empty() &&
           std::filesystem::exists(node.secrets_dir / kClientsLogIn, error);
}

// By its own way in, whose address in the answer stands for that of clients.
net::awaitable<Result<kafka::Metadata>> ask_as_agent(ProbeTarget target,
                                                     std::chrono::milliseconds limit) {
    CO_TRY(auto connection, co_await log_in(BrokerLogin::of(target.node), "ballast-agent", limit));
    CO_TRY(auto metadata, co_await connection.metadata({}, limit));
    for (auto& broker : metadata.brokers) {
        if (broker.host == agent_listener_name(target.node)) {
            broker.host = target.address;
            broker.port = target.port;
        }
    }
    co_return metadata;
}

net::awaitable<Result<kafka::Metadata>> ask(ProbeTarget target, std::chrono::milliseconds limit) {
    if (clients_log_in(target.node) || is_client_gate_closed(target.node)) {
        co_return co_await ask_as_agent(std::move(target), limit);
    }
    kafka::Connection connection(co_await net::this_coro::executor, "ballast-agent");
    CO_TRY_VOID(co_await connection.connect(own_address(target.address), target.port, limit));
    co_return co_await connection.metadata({}, limit);
}

}  // namespace

Readiness judge_kafka(const kafka::Metadata& metadata, const ProbeTarget& target) {
    const auto self = std::ranges::find(metadata.brokers, target.id, &kafka::Broker::id);
    if (self == metadata.brokers.end()) {
        return {.serving = false,
                .registered = false,
                .code = "NOT_REGISTERED",
                .reason = fmt::format("broker {} responds, but the controller has not yet "
                                      "confirmed that it is a member of the cluster",
                                      target.id)};
    }
    if (self->host != target.address || self->port != target.port) {
        return {.serving = false,
                .registered = false,
                .code = "WRONG_ADDRESS",
                .reason = fmt::format("broker {} is registered at {}, but this node is at {}; "
                                      "check whether another broker has the same ID",
                                      target.id,
                                      with_port(self->host, static_cast<std::uint16_t>(self->port)),
                                      with_port(target.address, target.port))};
    }
    if (metadata.cluster_id.empty()) {
        return {.serving = false,
                .registered = true,
                .code = "NO_CLUSTER_ID",
                .reason = fmt::format("broker {} does not know the cluster ID yet", target.id)};
    }
    return {.serving = true,
            .registered = true,
            .reason = fmt::format("serving clients on {} as broker {}",
                                  with_port(target.address, target.port), target.id)};
}

net::awaitable<Readiness> probe_kafka(ProbeTarget target, std::chrono::milliseconds limit) {
    const auto metadata = co_await with_deadline(ask(target, limit), limit);
    co_return metadata ? judge_kafka(*metadata, target) : judge_failure(metadata.error(), target);
}

}  // namespace ballast::agent
