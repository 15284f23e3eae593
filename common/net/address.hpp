// Where a node is found: an IP address, or a name that is looked up at each connection.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace ballast {

class JsonView;

bool is_ipv4(const std::string& address);
// IPv4, or IPv6 with or without a zone.
bool is_ip(const std::string& address);
// An IP address or a host name (RFC 1123, and '_', which names of containers have); no port.
// Errors: invalid.
Result<void> check_address(const std::string& address);
// The member "address" of an object, checked. Errors: invalid.
Result<std::string> address_in(const JsonView& object);
// "127.10.2.1:9092", "kafka-0.example:9092", "[::1]:9092".
std::string with_port(const std::string& address, std::uint16_t port);
struct HostAndPort {
    std::string address;
    std::uint16_t port = 0;
};
// Reads what with_port() writes; the port may be missing. The address passes check_address().
std::optional<HostAndPort> parse_host_and_port(std::string_view text, std::uint16_t default_port);
// As certificates name it: without the dot at the end that keeps search domains out.
std::string certificate_name(std::string address);

// Where a node listens for others: on its IP address. One that is found by a name may get another
// IP address at any time, and listens on all. An IP address, as servers and JVMs want it.
std::string listen_address(const std::string& node_address);
// Where the node itself finds what listens so.
std::string own_address(const std::string& node_address);
// Nobody off this machine gets there.
bool is_loopback(const std::string& address);
// Where it binds what nobody off this machine may reach: the AGENT listener, whose user is a super
// user and in clear, and JMX. The node's own address where that is loopback, so that nodes of one
// machine do not collide; everywhere else 127.0.0.1.
std::string loopback_of(const std::string& node_address);

}  // namespace ballast
