#include "agent/symptoms/connections.hpp"

#include <arpa/inet.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>
#include <limits>
#include <ranges>

#include "common/base/text.hpp"

namespace ballast::agent {
namespace {

constexpr const char* kTotalKey = "max.connections";
constexpr const char* kPerAddressKey = "max.connections.per.ip";
constexpr const char* kOverridesKey = "max.connections.per.ip.overrides";

// Kafka's default is the largest value, which means no limit.
std::optional<std::int64_t> limit_in(const std::map<std::string, std::string>& settings,
                                     const std::string& key) {
    const auto found = settings.find(key);
    const auto limit = found == settings.end() ? std::nullopt : parse_integer(trim(found->second));
    return limit && *limit >= 0 && *limit < std::numeric_limits<std::int32_t>::max() ? limit
                                                                                     : std::nullopt;
}

// Splits each "TEXT:NUMBER" of a list.
std::vector<std::pair<std::string_view, std::int64_t>> numbered_in(
    const std::map<std::string, std::string>& settings, const std::string& key) {
    std::vector<std::pair<std::string_view, std::int64_t>> found;
    if (const auto list = settings.find(key); list != settings.end()) {
        for (const auto entry : split(list->second, ',')) {
            const auto colon = entry.rfind(':');
            if (const auto number = parse_integer(trim(entry.substr(colon + 1)));
                number && *number >= 0 && *number <= std::numeric_limits<std::int32_t>::max() &&
                colon != std::string_view::npos) {
                found.emplace_back(trim(entry.substr(0, colon)), *number);
            }
        }
    }
    return found;
}

// An IPv4 address that is mapped to IPv6, as Java binds it, is printed as IPv4.
std::string address_text(const in6_addr& address) {
    constexpr std::size_t kIpv4At = 12;
    std::array<char, INET6_ADDRSTRLEN> text{};
    const bool is_ipv4 = IN6_IS_ADDR_V4MAPPED(&address);
    ::inet_ntop(is_ipv4 ? AF_INET : AF_INET6, address.s6_addr + (is_ipv4 ? kIpv4At : 0),
                text.data(), text.size());
    return text.data();
}

// It is empty for a host name, and for the address that stands for all.
std::string normal_address(std::string_view host) {
    std::string text(host);
    std::erase_if(text, [](char c) { return c == '[' || c == ']'; });
    in6_addr address{};
    const auto mapped = text.contains(':') ? text : "::ffff:" + text;
    text = ::inet_pton(AF_INET6, mapped.c_str(), &address) == 1 ? address_text(address) : "";
    return text == "0.0.0.0" || text == "::" ? "" : text;
}

std::uint32_t hexadecimal(std::string_view digits) {
    constexpr int kBase = 16;
    std::uint32_t value = 0;
    std::from_chars(digits.begin(), digits.end(), value, kBase);
    return value;
}

// The tables print an address as 32-bit words in the host's byte order.
std::string address_in_table(std::string_view endpoint) {
    constexpr std::size_t kDigits = 8;
    const auto digits = endpoint.substr(0, endpoint.find(':'));
    std::array<std::uint32_t, 4> words{0, 0, htonl(0xffff), hexadecimal(digits)};
    for (std::size_t i = 0; digits.size() == words.size() * kDigits && i < words.size(); ++i) {
        words.at(i) = hexadecimal(digits.substr(i * kDigits, kDigits));
    }
    in6_addr address{};
    std::memcpy(&address, words.data(), sizeof address);
    return address_text(address);
}

using ByAddress = std::map<std::string, std::int64_t>;

struct LimitUse {
    std::string subject;
    std::string key;
    std::int64_t limit = 0;
    bool locks_all_out = true;
    bool is_harmless = false;  // Only one client is affected, and the limit is there for that.
};

// Only the cluster's own nodes use the inter-broker listener.
bool is_member_address(const ConnectionCounts& counts, const std::string& address) {
    return std::ranges::any_of(counts, [&](const auto& listener) {
        return (listener.first.starts_with("REPLICATION") || listener.first == "AGENT") &&
               listener.second.contains(address);
    });
}

void add_if_near(const LimitUse& use, const ByAddress& clients,
                 std::vector<agent_api::Symptom>& found) {
    std::int64_t open = 0;
    for (const auto count : clients | std::views::values) {
        open += count;
    }
    if (use.limit == 0 || open * 10 < use.limit * 9) {
        return;  // A limit of 0 shuts clients out on purpose.
    }
    const auto& [address, most] =
        *std::ranges::max_element(clients, {}, &ByAddress::value_type::second);
    const bool is_reached = open >= use.limit;
    found.push_back(
        {.code = is_reached ? agent_api::kConnectionLimitReached : "CONNECTIONS_NEAR_LIMIT",
         .severity = use.is_harmless                   ? agent_api::kInformation
                     : is_reached && use.locks_all_out ? agent_api::kCritical
                                                       : agent_api::kWarning,
         .reason = fmt::format(
             "{} has {} of the {} connections that {} allows{}{}", use.subject,
             std::min(open, use.limit), use.limit, use.key,
             !is_reached         ? ""
             : use.locks_all_out ? ", so no further client can connect"
                                 : ", so it cannot open another",
             use.locks_all_out ? fmt::format("; {} are from {}", std::min(most, use.limit), address)
                               : ""),
         .next_step =
             fmt::format("if a client on {} leaks connections, restart it. Otherwise, ", address) +
             (use.key == kOverridesKey ? "raise its limit in " + use.key
                                       : fmt::format("run `ballast apply --set kafka.config.{}={}`",
                                                     use.key, 2 * use.limit))});
}

}  // namespace

std::string ConnectionLimits::Listener::key() const {
    return fmt::format("listener.name.{}.{}", to_lower(name), kTotalKey);
}

bool ConnectionLimits::has_any() const {
    return total || per_address || !of_addresses.empty() ||
           std::ranges::any_of(listeners, [](const auto& one) { return one.limit.has_value(); });
}

std::vector<std::string> ConnectionLimits::keys() const {
    std::vector<std::string> all{"listeners", kTotalKey, kPerAddressKey, kOverridesKey};
    for (const auto& listener : listeners) {
        all.push_back(listener.key());
    }
    return all;
}

ConnectionLimits read_connection_limits(const std::map<std::string, std::string>& settings) {
    ConnectionLimits limits{.listeners = {},
                            .total = limit_in(settings, kTotalKey),
                            .per_address = limit_in(settings, kPerAddressKey)};
    for (const auto& [start, port] : numbered_in(settings, "listeners")) {
        constexpr std::string_view kSeparator = "://";
        const auto end = start.find(kSeparator);
        // The controller of a combined node counts its connections by itself.
        if (end != std::string_view::npos && !start.starts_with("CONTROLLER")) {
            auto& listener =
                limits.listeners.emplace_back(std::string(start.substr(0, end)),
                                              normal_address(start.substr(end + kSeparator.size())),
                                              static_cast<std::uint16_t>(port));
            listener.limit = limit_in(settings, listener.key());
        }
    }
    for (const auto& [host, limit] : numbered_in(settings, kOverridesKey)) {
        limits.of_addresses[normal_address(host)] = limit;
    }
    return limits;
}

void count_connections(std::string_view table, const ConnectionLimits& limits,
                       ConnectionCounts& counts) {
    constexpr std::string_view kListening = "0A";
    constexpr std::size_t kInode = 9;
    for (const auto line : split(table, '\n')) {
        // The columns are: sl local remote st tx:rx tr:when retrnsmt uid timeout inode.
        auto fields = split(line, ' ');
        std::erase(fields, "");
        // A socket has no inode before it is accepted, and after it is closed.
        if (fields.size() <= kInode || fields[3] == kListening || fields[kInode] == "0") {
            continue;
        }
        const auto port = hexadecimal(fields[1].substr(fields[1].find(':') + 1));
        for (const auto& listener : limits.listeners) {
            if (listener.port == port &&
                (listener.address.empty() || listener.address == address_in_table(fields[1]))) {
                ++counts[listener.name][address_in_table(fields[2])];
            }
        }
    }
}

std::vector<agent_api::Symptom> find_connection_limits(const ConnectionLimits& limits,
                                                       const ConnectionCounts& counts) {
    constexpr std::size_t kMostFound = 8;
    std::vector<agent_api::Symptom> found;
    ByAddress all;
    for (const auto& listener : limits.listeners) {
        const auto clients = counts.find(listener.name);
        if (clients == counts.end()) {
            continue;
        }
        for (const auto& [address, count] : clients->second) {
            all[address] += count;
        }
        add_if_near({"the listener " + listener.name, listener.key(), listener.limit.value_or(0)},
                    clients->second, found);
    }
    add_if_near({"the broker", kTotalKey, limits.total.value_or(0)}, all, found);
    // An override for a host name could apply to any address, so the default is then not known.
    const auto others = limits.of_addresses.contains("") ? 0 : limits.per_address.value_or(0);
    for (const auto& [address, count] : all) {
        const auto own = limits.of_addresses.find(address);
        const bool has_own = own != limits.of_addresses.end();
        if (found.size() < kMostFound) {
            add_if_near(
                {"the address " + address, has_own ? kOverridesKey : kPerAddressKey,
                 has_own ? own->second : others, false, !is_member_address(counts, address)},
                {{address, count}}, found);
        }
    }
    return found;
}

}  // namespace ballast::agent
