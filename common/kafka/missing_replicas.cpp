#include "common/kafka/missing_replicas.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/clock.hpp"
#include "common/base/time_left.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "common/kafka/describe_topic_partitions.hpp"

namespace ballast::kafka {
namespace {

bool has_empty_isr(const Partition& partition) {
    return partition.isr.empty();
}

void add_eligible_leaders(const TopicPartitionsPage& page, EligibleLeaders& eligible) {
    for (const auto& topic : page.topics) {
        for (const auto& [partition, replicas, last_known] : topic.partitions) {
            // The ISR counts too: a leader may have been elected since the Metadata answer.
            auto& brokers = eligible[fmt::format("{}-{}", topic.name, partition.index)];
            for (const auto* const more : {&partition.isr, &replicas, &last_known}) {
                brokers.insert(brokers.end(), more->begin(), more->end());
            }
        }
    }
}

const std::vector<std::int32_t>& electable_brokers(const std::string& name,
                                                   const Partition& partition,
                                                   const EligibleLeaders& eligible) {
    if (!has_empty_isr(partition)) {
        return partition.isr;
    }
    const auto known = eligible.find(name);
    return known == eligible.end() || known->second.empty() ? partition.replicas : known->second;
}

}  // namespace

boost::asio::awaitable<Result<EligibleLeaders>> ask_eligible_leaders(Exchange& exchange,
                                                                     const Metadata& metadata,
                                                                     CallLimit limit) {
    const auto until = SystemClock().steady() + limit.time;
    DescribeTopicPartitions request;
    for (const auto& topic : metadata.topics) {
        if (std::ranges::any_of(topic.partitions, has_empty_isr)) {
            request.topics.push_back(topic.name);
        }
    }
    EligibleLeaders eligible;
    for (bool has_more = !request.topics.empty(); has_more; has_more = request.cursor.has_value()) {
        limit.time = time_left(until);
        if (limit.time <= std::chrono::milliseconds{0}) {
            co_return fail(ErrorKind::timed_out,
                           "the broker did not list all eligible leader replicas in time");
        }
        CO_TRY(const auto page, co_await exchange.ask(ApiKey::describe_topic_partitions,
                                                      encode_describe_topic_partitions(request),
                                                      decode_describe_topic_partitions, limit));
        add_eligible_leaders(page, eligible);
        request.cursor = page.next;
    }
    co_return eligible;
}

std::vector<MissingReplica> find_missing_replicas(const Metadata& metadata,
                                                  const EligibleLeaders& eligible,
                                                  std::int32_t broker,
                                                  const std::set<std::string>& logs) {
    std::vector<MissingReplica> missing;
    for (const auto& topic : metadata.topics) {
        for (const auto& partition : topic.partitions) {
            auto name = fmt::format("{}-{}", topic.name, partition.index);
            const auto& electable = electable_brokers(name, partition, eligible);
            if (std::ranges::find(electable, broker) != electable.end() && !logs.contains(name) &&
                topic.name != kCanaryTopic) {
                missing.push_back(
                    {.name = std::move(name), .topic = topic.name, .partition = partition});
            }
        }
    }
    return missing;
}

}  // namespace ballast::kafka
