#include "coordinator/operations/clients/client_readings.hpp"

#include <algorithm>
#include <utility>

#include "common/agent_api/symptoms.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/client_errors.hpp"

namespace ballast::coordinator {
namespace {

using agent_api::ClientErrors;
using agent_api::ClientTraffic;
using agent_api::TopicWrites;

// A reading that arrives sooner after a dynamic change also has requests from before it.
constexpr std::chrono::milliseconds kReadingSpan{1500};
constexpr std::chrono::seconds kStreakEnds{10};

bool is_of_applications(const std::string& topic) {
    return !topic.starts_with("__");
}

const TopicWrites* find_writes(const ClientTraffic& traffic, const std::string& topic) {
    const auto found = std::ranges::lower_bound(traffic.topics, topic, {}, &TopicWrites::topic);
    return found != traffic.topics.end() && found->topic == topic ? &*found : nullptr;
}

// Returns the partitions that the broker leads, for each topic that `wanted` accepts.
std::map<std::string, std::vector<std::int32_t>> led_partitions(const PartitionTable& table,
                                                                std::int32_t id, auto wanted) {
    std::map<std::string, std::vector<std::int32_t>> led;
    for (const auto& topic : table.topics()) {
        const std::size_t count = wanted(topic.name) ? topic.count : 0;
        for (std::size_t i = 0; i < count; ++i) {
            const auto partition = table.at(topic.first + i);
            if (partition.leader >= 0 &&
                table.brokers()[partition.replicas[static_cast<std::size_t>(partition.leader)]] ==
                    id) {
                led[topic.name].push_back(partition.partition);
            }
        }
    }
    return led;
}

void note_usual_writes(ClientWatch::Broker& broker, const ClientTraffic& traffic,
                       const PartitionTable& table, std::int32_t id) {
    auto usual = std::make_shared<std::map<std::string, ClientWatch::UsualWrites>>();
    const auto is_written = [&](const std::string& topic) {
        const auto* const writes = find_writes(traffic, topic);
        return writes != nullptr && writes->request_rate > 0 && writes->bytes > 0 &&
               is_of_applications(topic);
    };
    for (auto& [topic, partitions] : led_partitions(table, id, is_written)) {
        (*usual)[topic] = {find_writes(traffic, topic)->request_rate, std::move(partitions)};
    }
    broker.usual = std::move(usual);
}

void note_error_rises(ClientWatch::Broker& broker, const ClientErrors& before,
                      const ClientErrors& clients, SteadyTime now) {
    ErrorCounts known;
    for (const auto& error : before.errors) {
        known[error_key(error)] = error.count;
    }
    for (const auto& error : clients.errors) {
        const auto key = error_key(error);
        if (const auto more = error.count - known[key]; more > 0) {
            auto& rise = broker.rises.try_emplace(key, 0, 0, now, now).first->second;
            if (now - rise.last > kStreakEnds) {
                rise = {.count = rise.count, .first = now};
            }
            rise.count += more;
            ++rise.readings;
            rise.last = now;
        }
    }
}

void note_successes(ClientWatch& watch, const std::string& name, const ClientTraffic& before,
                    const ClientTraffic& traffic, bool has_change, SteadyTime now) {
    auto& broker = watch.brokers[name];
    for (const auto& writes : traffic.topics) {
        const auto* const known = find_writes(before, writes.topic);
        const auto base = known == nullptr || known->bytes > writes.bytes ? TopicWrites() : *known;
        if (writes.bytes == base.bytes || !is_of_applications(writes.topic) ||
            (known == nullptr && !before.is_complete)) {
            continue;
        }
        if (watch.written.size() < 10 * agent_api::kMostWrittenTopics ||
            watch.written.contains(writes.topic)) {
            auto& written = watch.written[writes.topic];
            written.requests += writes.requests - base.requests;
            written.bytes += writes.bytes - base.bytes;
            written.together +=
                written.broker != name && now - written.last <= kReadingSpan ? 1 : 0;
            written.broker = name;
            written.last = now;
        }
        if (has_change) {
            broker.awaited.erase(writes.topic);
            watch.has_traffic = true;
        }
    }
    const bool has_committed = traffic.commits > before.commits;
    broker.committed = has_committed ? now : broker.committed;
    watch.has_traffic = watch.has_traffic || (has_change && has_committed);
    watch.has_commit = watch.has_commit || (has_change && has_committed);
    watch.has_login = watch.has_login || (has_change && traffic.logins > before.logins);
}

// A silence counts only while the broker leads what it led before, and would report a write.
void restart_silences(ClientWatch& watch, ClientWatch::Broker& broker, const ClientErrors& clients,
                      const PartitionTable& table, std::int32_t id, SteadyTime now) {
    if (broker.awaited.empty()) {
        return;
    }
    auto led = led_partitions(
        table, id, [&](const std::string& topic) { return broker.awaited.contains(topic); });
    for (auto& [topic, awaited] : broker.awaited) {
        if (awaited.since == SteadyTime{} || now - *broker.changed < kReadingSpan ||
            !clients.traffic ||
            (!clients.traffic->is_complete && find_writes(*clients.traffic, topic) == nullptr) ||
            !std::ranges::includes(led[topic], broker.usual->at(topic).partitions)) {
            const auto written = watch.written.find(topic);
            awaited = {now,
                       written == watch.written.end() ? ClientWatch::Writes() : written->second};
        }
    }
}

}  // namespace

std::span<const agent_api::ClientError> errors_of(const ClusterView& view, const NodeView& node) {
    const auto* const clients = client_errors_of(view, node);
    return clients == nullptr ? std::span<const agent_api::ClientError>() : clients->errors;
}

void note_changed(ClientWatch::Broker& broker, SteadyTime now) {
    if (broker.changed) {
        return;
    }
    broker.changed = now;
    broker.awaited.clear();
    if (broker.usual) {
        for (const auto& [topic, usual] : *broker.usual) {
            broker.awaited[topic] = {};
        }
    }
}

void take_client_readings(ClientWatch& watch, const ClusterView& view, SteadyTime now,
                          std::span<const std::string> restarted) {
    watch.began = watch.began.value_or(now);
    const ClientErrors nothing{.traffic = ClientTraffic()};
    for (const auto& node : view.nodes) {
        const bool is_restarted = std::ranges::count(restarted, node.name) > 0;
        const auto* const clients = client_errors_of(view, node);
        if (clients == nullptr && !is_restarted) {
            continue;
        }
        auto& broker = watch.brokers[node.name];
        if (std::exchange(broker.incarnation, node.incarnation) != node.incarnation) {
            broker.last.reset();
            broker.rises.clear();
            broker.changed = is_restarted ? std::nullopt : broker.changed;
        }
        if (is_restarted) {
            note_changed(broker, now);
        }
        if (clients == nullptr ||
            (broker.last && broker.last->clients->reading == clients->reading)) {
            continue;
        }
        const auto last = std::exchange(broker.last, node.symptoms);
        const auto* const before = last ? &*last->clients : is_restarted ? &nothing : nullptr;
        broker.read = now;
        if (before != nullptr && before->reading < clients->reading) {
            note_error_rises(broker, *before, *clients, now);
            if (before->traffic && clients->traffic) {
                note_successes(
                    watch, node.name, *before->traffic, *clients->traffic,
                    is_restarted || (broker.changed && now - *broker.changed >= kReadingSpan), now);
            }
        }
        if (!broker.usual && !broker.changed && clients->traffic && has_fresh_metadata(view)) {
            note_usual_writes(broker, *clients->traffic, view.kafka.partitions, node.id);
            watch.had_commits = watch.had_commits || clients->traffic->commits > 0;
        }
        restart_silences(watch, broker, *clients, view.kafka.partitions, node.id, now);
    }
}

}  // namespace ballast::coordinator
