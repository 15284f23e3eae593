#include "common/net/address.hpp"

#include <arpa/inet.h>
#include <fmt/format.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "common/base/text.hpp"

namespace ballast {
namespace {

constexpr std::size_t kNameLimit = 253;
constexpr std::size_t kLabelLimit = 63;

bool is_label(std::string_view label) {
    constexpr std::string_view kAllowed =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";
    return !label.empty() && label.size() <= kLabelLimit && label.front() != '-' &&
           label.back() != '-' && label.find_first_not_of(kAllowed) == std::string_view::npos;
}

// A last part of digits only makes it an IP address with a typing error (RFC 3696, section 2).
bool is_host_name(std::string_view name) {
    if (name.ends_with('.')) {
        name.remove_suffix(1);
    }
    const auto labels = split(name, '.');
    return name.size() <= kNameLimit && std::ranges::all_of(labels, is_label) &&
           !std::ranges::all_of(labels.back(), is_digit);
}

}  // namespace

bool is_ipv4(const std::string& address) {
    in_addr binary{};
    return ::inet_pton(AF_INET, address.c_str(), &binary) == 1;
}

bool is_ip(const std::string& address) {
    in6_addr binary{};
    const auto without_zone = address.substr(0, address.find('%'));
    return is_ipv4(address) || ::inet_pton(AF_INET6, without_zone.c_str(), &binary) == 1;
}

Result<void> check_address(const std::string& address) {
    if (is_ip(address) || is_host_name(address)) {
        return {};
    }
    return fail(ErrorKind::invalid, fmt::format("'{}' is neither an IP address (like 10.0.0.7) nor "
                                                "a host name (like kafka-0.example.com)",
                                                address));
}

Result<std::string> address_in(const JsonView& object) {
    TRY(auto address, object.string("address"));
    const auto checked = check_address(address);
    return checked ? Result<std::string>(std::move(address))
                   : std::unexpected(in_context(checked.error(), "address"));
}

std::string with_port(const std::string& address, std::uint16_t port) {
    return address.contains(':') ? fmt::format("[{}]:{}", address, port)
                                 : fmt::format("{}:{}", address, port);
}

std::optional<HostAndPort> parse_host_and_port(std::string_view text, std::uint16_t default_port) {
    std::int64_t port = default_port;
    if (text.contains(':') && !text.ends_with(']')) {
        port = parse_integer(text.substr(text.rfind(':') + 1)).value_or(0);
        text = text.substr(0, text.rfind(':'));
    }
    if (text.starts_with('[') && text.ends_with(']')) {
        text = text.substr(1, text.size() - 2);
    }
    if (port < 1 || port > UINT16_MAX || !check_address(std::string(text))) {
        return std::nullopt;
    }
    return HostAndPort{.address = std::string(text), .port = static_cast<std::uint16_t>(port)};
}

std::string certificate_name(std::string address) {
    if (address.ends_with('.')) {
        address.pop_back();
    }
    return address;
}

std::string listen_address(const std::string& node_address) {
    return is_ip(node_address) ? node_address : "0.0.0.0";
}

std::string own_address(const std::string& node_address) {
    return is_ip(node_address) ? node_address : "127.0.0.1";
}

bool is_loopback(const std::string& address) {
    in6_addr v6{};
    return (is_ipv4(address) && address.starts_with("127.")) ||
           (::inet_pton(AF_INET6, address.c_str(), &v6) == 1 && IN6_IS_ADDR_LOOPBACK(&v6));
}

std::string loopback_of(const std::string& node_address) {
    return is_ipv4(node_address) && is_loopback(node_address) ? node_address : "127.0.0.1";
}

}  // namespace ballast
