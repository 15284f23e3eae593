#include "coordinator/plan/placement/broker_loads.hpp"

#include <numeric>
#include <unordered_map>

namespace ballast::coordinator {

std::vector<double> partition_traffic(const KafkaView& kafka,
                                      const std::map<std::int32_t, DiskUse>& brokers,
                                      std::span<const std::int64_t> sizes) {
    std::unordered_map<std::string_view, double> of_topics;
    for (const auto& broker : kafka.brokers) {
        const auto use = brokers.find(broker.id);
        if (use == brokers.end() || !use->second.traffic) {
            return {};
        }
        for (const auto& [topic, rate] : *use->second.traffic) {
            of_topics[topic] += rate;
        }
    }
    std::vector<double> traffic(sizes.size());
    for (const auto& topic : kafka.partitions.topics()) {
        const auto own = sizes.subspan(topic.first, topic.count);
        const auto all =
            static_cast<double>(std::accumulate(own.begin(), own.end(), std::int64_t{0}));
        const auto rate = of_topics[topic.name];
        for (std::size_t i = 0; i < own.size() && all > 0; ++i) {
            traffic[topic.first + i] = rate * static_cast<double>(own[i]) / all;
        }
    }
    return traffic;
}

std::vector<RebalancePlan::Broker> broker_loads(const ReassignmentInput& input,
                                                const std::vector<PartitionMove>& moves) {
    const auto& table = input.table;
    std::map<std::pair<std::string_view, std::int32_t>, std::vector<BrokerIndex>> moved;
    for (const auto& move : moves) {
        for (const auto id : move.to) {
            if (const auto broker = table.find_broker(id)) {
                moved[{move.topic, move.partition}].push_back(*broker);
            }
        }
    }
    std::vector<RebalancePlan::Broker> brokers;
    for (const auto id : table.brokers()) {
        brokers.push_back({.id = id});
    }
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        const auto add = [&](std::span<const BrokerIndex> replicas,
                             BrokerLoad RebalancePlan::Broker::* load) {
            for (const auto broker : replicas) {
                (brokers[broker].*load).bytes += input.sizes[place];
            }
            auto& leader = brokers[replicas.front()].*load;
            ++leader.leaders;
            leader.traffic += input.traffic.empty() ? 0 : input.traffic[place];
        };
        const auto partition = table.at(place);
        const auto move = moved.find({table.topics()[partition.topic].name, partition.partition});
        add(partition.replicas, &RebalancePlan::Broker::before);
        add(move == moved.end() ? partition.replicas : move->second, &RebalancePlan::Broker::after);
    }
    return brokers;
}

}  // namespace ballast::coordinator
