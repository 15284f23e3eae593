#include "coordinator/plan/changes/outdated_clients.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/document/listeners.hpp"

namespace ballast::coordinator {
namespace {

// Brokers from 3.7 to 3.9.0 count more versions as deprecated than Kafka 4 has removed.
// Source: validVersions and deprecatedVersions in Kafka's common/message/*Request.json.
bool is_removed_request(const DeprecatedRequest& sent, const std::string& kafka_version) {
    constexpr int kOldestProduce = 3;
    constexpr std::array<std::string_view, 4> kKept{"Metadata", "DeleteGroups", "FindCoordinator",
                                                    "SaslHandshake"};
    if (sent.request == "Produce") {
        return sent.request_version < kOldestProduce;
    }
    return sent.request == "JoinGroup" ? kafka_version == "4.0.0"
                                       : std::ranges::count(kKept, sent.request) == 0;
}

// Confluent's libraries have the version of the librdkafka that they bundle. A wrapper that can use
// another one appends it: "2.3.0-rdkafka-2.2.0". The result is empty for other libraries.
std::vector<std::int64_t> librdkafka_version(const ConnectedClient& client) {
    constexpr std::string_view kMark = "rdkafka-";
    constexpr std::array<std::string_view, 4> kSameVersion{
        "librdkafka", "confluent-kafka-python", "confluent-kafka-go", "confluent-kafka-dotnet"};
    std::string_view text = client.version;
    if (const auto at = text.rfind(kMark); at != std::string_view::npos) {
        text.remove_prefix(at + kMark.size());
    } else if (std::ranges::count(kSameVersion, client.software) == 0) {
        return {};
    }
    text.remove_prefix(text.starts_with('v') ? 1 : 0);
    std::vector<std::int64_t> numbers;
    for (const auto part : split(text.substr(0, text.find_first_not_of("0123456789.")), '.')) {
        if (const auto number = parse_integer(part)) {
            numbers.push_back(*number);
        }
    }
    return numbers;
}

// Kafka 4 compares the nonce of SCRAM exactly, and these versions send a wrong one.
bool fails_scram(const ConnectedClient& client) {
    const std::vector<std::int64_t> corrected{2, 6, 1};
    const auto version = librdkafka_version(client);
    return !version.empty() && version < corrected;
}

std::string library_name(const std::string& software, const std::string& version) {
    return software.empty() || software == "unknown" ? "a client that does not report its name"
                                                     : software + " " + version;
}

void add_removed_requests(const document::Document& to, std::span<const DeprecatedRequest> requests,
                          std::vector<std::string>& lines) {
    std::map<std::string, std::pair<std::set<std::string>, std::chrono::minutes>> by_library;
    for (const auto& sent : requests) {
        if (is_removed_request(sent, to.kafka.version)) {
            auto& [names, recent_for] = by_library[library_name(sent.software, sent.version)];
            names.insert(fmt::format("{} v{}", sent.request, sent.request_version));
            recent_for = std::max(recent_for, sent.recent_for);
        }
    }
    for (const auto& [library, sent] : by_library) {
        lines.push_back(fmt::format(
            "{} has sent requests that Kafka 4 no longer supports ({}); upgrade or stop it, and "
            "try again {} later",
            library, fmt::join(sent.first, ", "), counted(sent.second.count(), "minute")));
    }
}

void add_failing_logins(const document::Listener& listener,
                        std::span<const ConnectedClient> connected,
                        std::vector<std::string>& lines) {
    const auto logins = document::by_authentication(listener);
    if (std::ranges::none_of(logins, document::uses_scram)) {
        return;
    }
    std::map<std::string, int> connections;
    for (const auto& client : connected) {
        if (client.listener == to_upper(listener.name) && fails_scram(client)) {
            connections[library_name(client.software, client.version)] += client.connections;
        }
    }
    for (const auto& [library, count] : connections) {
        lines.push_back(fmt::format(
            "{} has {} to listener {}, and Kafka 4 rejects its SCRAM authentication{}; upgrade it "
            "to librdkafka 2.6.1 or later",
            library, counted(count, "connection"), listener.name,
            std::ranges::all_of(logins, document::uses_scram)
                ? ""
                : " (brokers do not report whether it uses SCRAM or another mechanism)"));
    }
}

}  // namespace

bool is_upgrade_to_kafka_4(const document::Document& from, const document::Document& to) {
    return document::knows_zookeeper(from.kafka.version) &&
           !document::knows_zookeeper(to.kafka.version);
}

std::vector<std::string> listeners_with_old_clients(std::span<const ConnectedClient> connected) {
    std::set<std::string> listeners;
    for (const auto& client : connected) {
        if (fails_scram(client)) {
            listeners.insert(client.listener);
        }
    }
    return {listeners.begin(), listeners.end()};
}

std::vector<std::string> clients_cut_off_by(const document::Document& to,
                                            std::span<const ConnectedClient> connected,
                                            std::span<const DeprecatedRequest> requests) {
    // Clients choose their own names, so there can be any number of them.
    constexpr std::size_t kMostLines = 20;
    std::vector<std::string> lines;
    add_removed_requests(to, requests, lines);
    add_failing_logins(document::clients_listener(to.kafka), connected, lines);
    for (const auto& listener : document::further_listeners(to.kafka)) {
        add_failing_logins(listener, connected, lines);
    }
    if (lines.size() > kMostLines + 1) {
        lines[kMostLines] = fmt::format("{} more clients are affected", lines.size() - kMostLines);
        lines.resize(kMostLines + 1);
    }
    return lines;
}

}  // namespace ballast::coordinator
