#include "agent/facts/taken_ports.hpp"

#include <poll.h>

#include <cerrno>

#include "agent/facts/other_process.hpp"
#include "agent/facts/socket_owner.hpp"
#include "common/base/descriptor.hpp"
#include "common/net/address.hpp"

namespace ballast::agent {
namespace {

bool is_taken(const SocketAddress& address) {
    const Descriptor probe(::socket(address.storage.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0));
    const int on = 1;
    return probe.is_open() &&
           ::setsockopt(probe.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0 &&
           ::bind(probe.get(), address.get(), address.size) != 0 && errno == EADDRINUSE;
}

// A process that ends is not to be seen any more a while before its last socket is closed.
bool stays_taken(const SocketAddress& address) {
    constexpr int kLooks = 20;
    constexpr int kBetween = 50;  // ms
    for (int look = 0; look < kLooks; ++look) {
        if (!is_taken(address)) {
            return false;
        }
        ::poll(nullptr, 0, kBetween);
    }
    return true;
}

}  // namespace

std::vector<TakenPort> find_taken_ports(const std::string& address,
                                        std::span<const ListenPort> ports,
                                        const std::filesystem::path& config_folder) {
    std::vector<TakenPort> taken;
    if (address.empty()) {
        return taken;
    }
    for (const auto& [port, purpose, loopback] : ports) {
        const auto where = loopback ? loopback_of(address) : listen_address(address);
        const auto place = parse_socket_address(where.c_str(), port);
        if (!place || !is_taken(*place)) {
            continue;
        }
        TakenPort found{.address = where, .port = port, .purpose = std::string(purpose)};
        if (const auto pid = find_socket_owner(*place)) {
            found.holder = look_at_process(*pid, config_folder);
        } else if (!stays_taken(*place)) {
            continue;
        }
        taken.push_back(std::move(found));
    }
    return taken;
}

}  // namespace ballast::agent
