// Which ports of a broker the canary may probe without a login. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace ballast::agent {

struct ClientPort {
    std::uint16_t port = 0;
    bool has_tls = false;
    bool operator==(const ClientPort&) const = default;
};

// It leaves out the ports of brokers, controllers and the agent, and those that require a client
// certificate, where Kafka would count the probe as a failed login.
std::vector<ClientPort> find_client_ports(const std::map<std::string, std::string>& settings);

}  // namespace ballast::agent
