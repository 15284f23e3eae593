#include "agent/relay/zookeeper_login.hpp"

#include <cstdint>
#include <filesystem>
#include <utility>
#include <vector>

#include "agent/config/zookeeper_security.hpp"
#include "common/base/files.hpp"
#include "common/cluster/ports.hpp"
#include "common/net/address.hpp"
#include "common/zookeeper/four_letter_word.hpp"

namespace ballast::agent {

namespace net = boost::asio;

namespace {

// The files lie in memory, so this does not block. Without a user: the servers have no TLS.
Result<zookeeper::Access> read_access(const NodeIdentity& identity) {
    auto password = read_file(identity.secrets_dir / kZooKeeperPassword);
    if (!password && password.error().kind == ErrorKind::not_found) {
        return zookeeper::Access{};
    }
    if (!password) {
        return std::unexpected(std::move(password).error());
    }
    TRY(auto context, tls::client_context({.ca = identity.secrets_dir / kOwnStore.authority}));
    return zookeeper::Access{
        .tls = std::move(context), .user = kZooKeeperUser, .password = *std::move(password)};
}

std::uint16_t port_of(const zookeeper::Access& access) {
    return access.tls ? ports::kZooKeeperTls : ports::kZooKeeper;
}

}  // namespace

net::awaitable<Result<zookeeper::Session>> open_session(NodeIdentity identity,
                                                        std::chrono::milliseconds limit) {
    CO_TRY(auto access, read_access(identity));
    std::vector<zookeeper::ServerAddress> servers;
    for (const auto& peer : identity.zookeepers) {
        servers.push_back({peer.address, port_of(access)});
    }
    co_return co_await zookeeper::Session::open(std::move(servers), limit, std::move(access));
}

net::awaitable<Result<zookeeper::Session>> open_session_with(NodeIdentity identity,
                                                             std::string address,
                                                             std::chrono::milliseconds limit) {
    CO_TRY(auto access, read_access(identity));
    const auto port = port_of(access);
    co_return co_await zookeeper::Session::open({{std::move(address), port}}, limit,
                                                std::move(access));
}

net::awaitable<Result<zookeeper::Session>> open_own_session(NodeIdentity identity,
                                                            std::chrono::milliseconds limit) {
    CO_TRY(auto access, read_access(identity));
    access.tls.reset();  // the port in clear is on loopback
    co_return co_await zookeeper::Session::open({{own_server(identity), ports::kZooKeeper}}, limit,
                                                std::move(access));
}

net::awaitable<Result<zookeeper::ServerStatus>> ask_server(NodeIdentity identity,
                                                           std::string address,
                                                           std::chrono::milliseconds limit) {
    CO_TRY(auto access, read_access(identity));
    const auto port = port_of(access);
    co_return co_await zookeeper::srvr(std::move(address), port, limit, std::move(access.tls));
}

std::string own_server(const NodeIdentity& identity) {
    std::error_code error;
    return std::filesystem::exists(identity.secrets_dir / kZooKeeperAlone, error)
               ? loopback_of(identity.address)
               : own_address(identity.address);
}

}  // namespace ballast::agent
