#include "coordinator/cli/node/lost_replicas.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "common/base/text.hpp"

namespace ballast::cli {
namespace {

constexpr std::size_t kMostNames = 20;

std::string lines(std::span<const std::string> names, std::string_view why) {
    std::string out;
    for (const auto& name : names.first(std::min(names.size(), kMostNames))) {
        out += fmt::format("  {}: {}\n", name, why);
    }
    if (names.size() > kMostNames) {
        out += fmt::format("  and {} more\n", names.size() - kMostNames);
    }
    return out;
}

void add_partition(const kafka::MissingReplica& missing, std::vector<kafka::TopicPartitions>& to) {
    if (to.empty() || to.back().topic != missing.topic) {
        to.push_back({.topic = missing.topic, .partitions = {}});
    }
    to.back().partitions.push_back(missing.partition.index);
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
            add_partition(missing, lost.behind);
        } else {
            lost.alone.push_back(missing.name);
            if (partition.replicas.size() > 1) {
                add_partition(missing, lost.abandoned);
            }
        }
    }
    lost.away_brokers.assign(away.begin(), away.end());
    return lost;
}

std::string lost_replicas_page(const LostReplicas& lost) {
    std::vector<std::string> behind;
    for (const auto& topic : lost.behind) {
        for (const auto partition : topic.partitions) {
            behind.push_back(fmt::format("{}-{}", topic.topic, partition));
        }
    }
    return lines(lost.alone, "no other replica survives, so all of its records are lost") +
           lines(behind, "the other replicas are out of sync and lack its latest records") +
           lines(lost.away, "a replica that may have its latest records is offline");
}

}  // namespace ballast::cli
