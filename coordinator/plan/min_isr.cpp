#include "coordinator/plan/min_isr.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

namespace ballast::coordinator {

MinIsr::MinIsr(const KafkaView& kafka)
    : kafka_(kafka), of_brokers_(kafka.partitions.brokers().size(), kLeadsNothing) {
    for (const auto& broker : kafka.brokers) {
        if (const auto place = kafka.partitions.find_broker(broker.id)) {
            of_brokers_[*place] = broker.min_isr.value_or(kNotKnown);
        }
    }
}

std::optional<MinIsr::Range> MinIsr::range(const PartitionView& partition,
                                           ReplicaSet stopped) const {
    const auto own = of_topic(partition);
    if (!own) {
        return std::nullopt;
    }
    if (*own != kOfTheLeader) {
        return Range{.least = *own, .most = *own};
    }
    std::optional<Range> range;
    for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
        const auto value = of_brokers_[partition.replicas[i]];
        if ((partition.isr & ~stopped & ReplicaSet{1} << i) == 0 || value == kLeadsNothing) {
            continue;
        }
        if (value == kNotKnown) {
            return std::nullopt;
        }
        range = Range{.least = range ? std::min<int>(range->least, value) : value,
                      .most = range ? std::max<int>(range->most, value) : value};
    }
    return range.value_or(Range{});
}

std::optional<int> MinIsr::most(const PartitionView& partition, ReplicaSet stopped) const {
    const auto known = range(partition, stopped);
    return known ? std::optional(known->most) : std::nullopt;
}

std::optional<int> MinIsr::least(const PartitionView& partition) const {
    const auto known = range(partition, 0);
    return known ? std::optional(known->least) : std::nullopt;
}

std::optional<int> MinIsr::under(const PartitionView& partition, std::size_t replica) const {
    const auto own = of_topic(partition);
    if (own != kOfTheLeader) {
        return own;
    }
    const auto value = of_brokers_[partition.replicas[replica]];
    return value > 0 ? std::optional<int>(value) : std::nullopt;
}

bool MinIsr::exceeds_replicas(const PartitionView& partition) const {
    const auto leader = static_cast<std::size_t>(partition.leader);
    if (partition.leader < 0 ||
        under(partition, leader).value_or(0) <= std::ssize(partition.replicas)) {
        return false;
    }
    const auto broker =
        std::ranges::find(kafka_.brokers, kafka_.partitions.brokers()[partition.replicas[leader]],
                          &KafkaView::Broker::id);
    return broker != kafka_.brokers.end() && !broker->caps_min_isr;
}

std::string MinIsr::differences() const {
    std::map<std::int16_t, std::vector<std::int32_t>> by_value;
    for (const auto& broker : kafka_.brokers) {
        by_value[broker.min_isr.value_or(kNotKnown)].push_back(broker.id);
    }
    const auto usual =
        std::ranges::max_element(by_value, {}, [](const auto& one) { return one.second.size(); });
    if (usual == by_value.end() || (by_value.size() == 1 && usual->first != kNotKnown)) {
        return {};
    }
    const auto words = [](std::int16_t value) {
        return value == kNotKnown ? std::string("not known") : std::to_string(value);
    };
    constexpr std::size_t kShown = 5;
    std::vector<std::string> parts;
    for (const auto& [value, brokers] : by_value) {
        for (const auto id : brokers) {
            if (value != usual->first && parts.size() < kShown) {
                parts.push_back(fmt::format("{} on kafka-{}", words(value), id));
            }
        }
    }
    parts.push_back(fmt::format("{} on {}", words(usual->first),
                                by_value.size() == 1 ? "all brokers" : "the others"));
    return fmt::format(" (min.insync.replicas is {})", fmt::join(parts, ", "));
}

}  // namespace ballast::coordinator
