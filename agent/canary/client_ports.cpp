#include "agent/canary/client_ports.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/text.hpp"
#include "common/document/brokers_listeners.hpp"

namespace ballast::agent {

std::vector<ClientPort> find_client_ports(const std::map<std::string, std::string>& settings) {
    const auto value = [&](const std::string& key) {
        const auto found = settings.find(key);
        return found == settings.end() ? std::string_view() : std::string_view(found->second);
    };
    const auto protocols = split(value("listener.security.protocol.map"), ',');
    std::vector<ClientPort> ports;
    for (const auto entry : split(value("listeners"), ',')) {
        const auto listener = trim(entry);
        const auto name = listener.substr(0, listener.find(':'));
        const auto port = parse_integer(listener.substr(listener.rfind(':') + 1));
        const auto protocol = std::ranges::find_if(protocols, [&](std::string_view one) {
            return trim(one).starts_with(fmt::format("{}:", name));
        });
        if (!port || !std::in_range<std::uint16_t>(*port) || protocol == protocols.end() ||
            document::is_own_listener(name)) {
            continue;
        }
        const bool has_tls = trim(*protocol).ends_with("SSL");
        const auto own = fmt::format("listener.name.{}.ssl.client.auth", to_lower(name));
        const auto certificate = value(settings.contains(own) ? own : "ssl.client.auth");
        if (!has_tls || certificate == "none" || certificate == "requested") {
            ports.push_back({.port = static_cast<std::uint16_t>(*port), .has_tls = has_tls});
        }
    }
    return ports;
}

}  // namespace ballast::agent
