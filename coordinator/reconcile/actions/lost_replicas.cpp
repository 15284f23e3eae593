#include "coordinator/reconcile/actions/lost_replicas.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "common/base/text.hpp"

namespace ballast {
namespace {

constexpr std::size_t kMostLostNames = 20;

std::string loss_lines(std::span<const std::string> names, std::string_view why) {
    std::string out;
    for (const auto& name : names.first(std::min(names.size(), kMostLostNames))) {
        out += fmt::format("  {}: {}\n", name, why);
    }
    if (names.size() > kMostLostNames) {
        out += fmt::format("  and {} more\n", names.size() - kMostLostNames);
    }
    return out;
}

void add_partition(const std::string& topic, std::int32_t index,
                   std::vector<kafka::TopicPartitions>& to) {
    if (to.empty() || to.back().topic != topic) {
        to.push_back({.topic = topic, .partitions = {}});
    }
    to.back().partitions.push_back(index);
}

std::vector<std::string> partition_names(const std::vector<kafka::TopicPartitions>& topics) {
    std::vector<std::string> names;
    for (const auto& topic : topics) {
        for (const auto partition : topic.partitions) {
            names.push_back(fmt::format("{}-{}", topic.topic, partition));
        }
    }
    return names;
}

}  // namespace

Result<std::set<std::int32_t>> lost_broker_ids(const std::vector<std::string>& names) {
    constexpr std::string_view kPrefix = "kafka-";
    std::set<std::int32_t> ids;
    for (const std::string_view name : names) {
        const auto id = parse_integer(name.substr(name.starts_with(kPrefix) ? kPrefix.size() : 0));
        if (!id || *id < 0 || !std::in_range<std::int32_t>(*id)) {
            return fail(ErrorKind::invalid,
                        fmt::format("--also-lost {}: must be a broker, such as kafka-2", name));
        }
        ids.insert(static_cast<std::int32_t>(*id));
    }
    return ids;
}

LostReplicas find_lost_replicas(const kafka::Metadata& metadata, std::int32_t broker,
                                const Survivors& survivors) {
    LostReplicas lost;
    std::set<std::int32_t> away;
    for (const auto& missing :
         kafka::find_missing_replicas(metadata, survivors.eligible, broker, survivors.logs)) {
        const auto& partition = missing.partition;
        if (partition.isr.size() > 1) {
            continue;  // another replica has all records
        }
        bool any_online = false;
        bool any_away = false;
        for (const auto id : partition.replicas) {
            if (id == broker) {
                continue;
            }
            if (std::ranges::count(metadata.brokers, id, &kafka::Broker::id) != 0 &&
                std::ranges::count(partition.offline, id) == 0) {
                any_online = true;
            } else if (!survivors.also_lost.contains(id)) {
                any_away = true;
                away.insert(id);
            }
        }
        if (any_away) {
            lost.away.push_back(missing.name);
        } else if (any_online) {
            add_partition(missing.topic, partition.index, lost.behind);
        } else {
            lost.alone.push_back(missing.name);
        }
    }
    lost.away_brokers.assign(away.begin(), away.end());
    return lost;
}

std::vector<std::string> partitions_losing_records(const LostReplicas& lost) {
    auto names = partition_names(lost.behind);
    names.insert(names.end(), lost.alone.begin(), lost.alone.end());
    std::ranges::sort(names);
    return names;
}

std::vector<kafka::TopicPartitions> find_abandoned_partitions(
    const kafka::Metadata& metadata, std::int32_t broker, const std::set<std::int32_t>& also_lost,
    const std::set<std::string>& accepted) {
    const auto is_lost = [&](std::int32_t id) { return id == broker || also_lost.contains(id); };
    std::vector<kafka::TopicPartitions> abandoned;
    for (const auto& topic : metadata.topics) {
        for (const auto& partition : topic.partitions) {
            if (partition.leader < 0 && std::ranges::all_of(partition.replicas, is_lost) &&
                accepted.contains(fmt::format("{}-{}", topic.name, partition.index))) {
                add_partition(topic.name, partition.index, abandoned);
            }
        }
    }
    return abandoned;
}

std::string lost_replicas_page(const LostReplicas& lost) {
    const auto behind = partition_names(lost.behind);
    return loss_lines(lost.alone, "no other replica survives, so all of its records are lost") +
           loss_lines(behind, "the other replicas are out of sync and lack its latest records") +
           loss_lines(lost.away, "a replica that may have its latest records is offline");
}

}  // namespace ballast
