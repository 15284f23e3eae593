#include "agent/relay/controller_ports.hpp"

#include "agent/relay/peer_login.hpp"
#include "common/base/files.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/document/controller_listeners.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {

boost::asio::awaitable<Result<agent_api::ControllerPorts>> test_controller_ports(
    NodeFolder folders, boost::asio::thread_pool& disk) {
    constexpr std::chrono::seconds kLoginLimit{3};
    CO_TRY(const auto properties, co_await run_blocking(disk, [folders] {
               return read_file(folders.config() / file_name::kServerProperties);
           }));
    const auto open = document::controller_listeners_in(properties);
    agent_api::ControllerPorts ports{.used = open.empty() ? 0 : open.front().port};
    if (open.size() < 2) {
        co_return ports;
    }
    CO_TRY(const auto identity,
           co_await run_blocking(disk, [folders] { return read_identity(folders); }));
    CO_TRY(const auto login, co_await run_blocking(disk, [folders, other = open.back()] {
               return PeerLogin::for_brokers(folders, other);
           }));
    for (const auto& [id, address] : identity.quorum.controllers) {
        if (const auto connection = co_await log_in_as_peer(login, address, address, kLoginLimit);
            !connection) {
            ports.failed.push_back({.controller = id, .reason = connection.error().message});
        }
    }
    ports.tested = login.port;
    co_return ports;
}

}  // namespace ballast::agent
