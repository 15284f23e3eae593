#include "agent/symptoms/client_history.hpp"

#include <algorithm>
#include <utility>

#include "common/agent_api/error_table.hpp"
#include "common/base/text.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::minutes kStreakEnds{2};
constexpr std::chrono::seconds kCountsStayValid{30};

std::chrono::seconds whole_seconds(SteadyTime::duration time) {
    return std::chrono::round<std::chrono::seconds>(time);
}

}  // namespace

void ClientHistory::note_rise(Risings& table, std::size_t most, const ErrorCounter& counter,
                              std::int64_t rise, const ClientCounts& counts) {
    if (!table.contains(counter) && table.size() >= most) {
        // Those that keep rising stay, or none of many would ever last.
        const auto oldest = std::ranges::min_element(
            table, {}, [](const auto& entry) { return entry.second.last; });
        if (counts.at - oldest->second.last < kCountsStayValid) {
            return;
        }
        table.erase(oldest);
    }
    const auto [entry, is_new] = table.try_emplace(
        counter,
        Rising{.error = {counter.request, counter.error, counter.topic, counter.listener}});
    auto& [error, first, last, minutes] = entry->second;
    error.rejection = counter.rejection;
    if (is_new || counts.at - last > kStreakEnds) {
        first = counts.at;
        error.since = counts.wall;
        error.streak_count = error.streak_readings = 0;
    }
    last = counts.at;
    error.count += rise;
    error.streak_count += rise;
    ++error.streak_readings;
    if (minutes.empty() || counts.at - minutes.back().first >= std::chrono::minutes{1}) {
        minutes.emplace_back(counts.at, 0);
    }
    minutes.back().second += rise;
    while (counts.at - minutes.front().first > agent_api::kErrorMemory) {
        minutes.pop_front();
    }
}

void ClientHistory::note_throttled(std::vector<agent_api::ThrottledClient> clients,
                                   const ClientCounts& counts) {
    std::ranges::sort(clients, std::greater(), &agent_api::ThrottledClient::delay);
    clients.resize(std::min(clients.size(), kMostThrottled));
    const auto before = std::exchange(throttled_, {});
    for (auto& client : clients) {
        const std::tuple key(client.quota, client.user, client.client_id);
        const auto known = before.find(key);
        const auto first = known == before.end() ? counts.at : known->second.first;
        client.since = known == before.end() ? counts.wall : known->second.client.since;
        client.lasted = whole_seconds(counts.at - first);
        throttled_[key] = {std::move(client), first};
    }
}

void ClientHistory::add(const ClientCounts& counts) {
    ++readings_;
    read_ = counts.at;
    for (auto* const table : {&errors_, &topics_, &rejections_}) {
        std::erase_if(*table, [&](const auto& entry) {
            return counts.at - entry.second.last > agent_api::kErrorMemory;
        });
    }
    std::erase_if(groups_, [&](const auto& entry) {
        return counts.at - entry.second.second > agent_api::kErrorMemory;
    });
    for (const auto& [counter, rise] : counts.rises) {
        if (rise > 0 && counter.topic.empty()) {
            note_rise(errors_, kMostErrors, counter, rise, counts);
        } else if (rise > 0) {
            note_rise(topics_, agent_api::kMostErrorDetails, counter, rise, counts);
        }
    }
    for (const auto& [who, count] : std::exchange(logged_, {})) {
        const auto error = who.principal.empty() ? agent_api::kLoginFailed
                                                 : who.resource + "_AUTHORIZATION_FAILED";
        note_rise(rejections_, agent_api::kMostErrorDetails, {.error = error, .rejection = who},
                  count, counts);
    }
    for (const auto& [error, count] : std::exchange(closed_, {})) {
        note_rise(errors_, kMostErrors, {agent_api::kConnect, error}, count, counts);
    }
    traffic_ = counts.traffic;
    if (counts.throttled) {
        note_throttled(*counts.throttled, counts);
    }
}

void ClientHistory::add_log_message(std::string_view message, SteadyTime now) {
    if (auto latest = agent_api::parse_rebalance(message);
        latest && (groups_.size() < kMostGroups || groups_.contains(latest->group))) {
        auto& [group, seen] = groups_[latest->group];
        latest->count = group.count + 1;
        // Why a member has left says more than that it has come back.
        if (group.count > 0 && latest->reason.starts_with("Adding new member")) {
            latest->reason = group.reason;
        }
        group = *std::move(latest);
        seen = now;
    }
    if (const auto who = agent_api::parse_rejection(message);
        who && (logged_.size() < agent_api::kMostErrorDetails || logged_.contains(*who))) {
        ++logged_[*who];
    }
    if (message.contains("address already has the configured maximum of")) {
        ++closed_[agent_api::kTooManyConnections];
    }
}

// Kafka takes the first four bytes of TLS, text or a PROXY header on a plaintext port for a size
// too, which is above 160 MiB.
void ClientHistory::add_warning(std::string_view message, std::string_view stack) {
    constexpr std::string_view kSize = "InvalidReceiveException: Invalid receive (size = ";
    constexpr std::int64_t kLargestRequest = 0x0A000000;
    if (!message.contains("; closing connection")) {
        return;
    }
    if (stack.contains("during SASL handshake")) {
        ++closed_[agent_api::kLoginMissing];
    }
    const auto at = stack.find(kSize);
    if (at == std::string_view::npos) {
        return;
    }
    const auto rest = stack.substr(at + kSize.size());
    if (const auto size = parse_integer(rest.substr(0, rest.find(' ')));
        size && *size > 0 && *size < kLargestRequest) {
        ++closed_[agent_api::kRequestTooLarge];
    }
}

std::vector<std::string> ClientHistory::topics_with_large_batches() const {
    constexpr std::size_t kMostAsked = 5;
    std::vector<std::string> topics;
    for (const auto& [counter, rising] : topics_) {
        if (counter.error == agent_api::kBatchTooLarge && topics.size() < kMostAsked &&
            read_ - rising.last < kCountsStayValid) {
            topics.push_back(counter.topic);
        }
    }
    return topics;
}

void ClientHistory::set_batch_limit(const std::string& topic, std::optional<std::int64_t> bytes) {
    if (const auto found = topics_.find({"Produce", agent_api::kBatchTooLarge, topic});
        found != topics_.end()) {
        found->second.error.limit = bytes;
    }
}

std::optional<agent_api::ClientErrors> ClientHistory::report(SteadyTime now) const {
    if (readings_ == 0 || now - read_ > kCountsStayValid) {
        return std::nullopt;
    }
    agent_api::ClientErrors out{.reading = readings_, .traffic = traffic_};
    for (const auto* const table : {&errors_, &topics_, &rejections_}) {
        for (const auto& [counter, rising] : *table) {
            auto& error = out.errors.emplace_back(rising.error);
            error.lasted = whole_seconds(rising.last - rising.first);
            error.quiet = whole_seconds(read_ - rising.last);
            for (const auto& [began, count] : rising.minutes) {
                error.recent += count;
            }
        }
    }
    for (const auto& [key, throttled] : throttled_) {
        out.throttled.push_back(throttled.client);
    }
    std::vector<const decltype(groups_)::mapped_type*> groups;
    for (const auto& [name, entry] : groups_) {
        if (entry.first.count > 1) {
            groups.push_back(&entry);
        }
    }
    std::ranges::sort(groups, std::greater(), [](const auto* entry) { return entry->first.count; });
    groups.resize(std::min(groups.size(), kMostGroupsReported));
    for (const auto* const entry : groups) {
        out.rebalancing.emplace_back(entry->first).quiet = whole_seconds(now - entry->second);
    }
    return out;
}

}  // namespace ballast::agent
