#include "agent/canary/canary_topic.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "common/base/text.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "common/kafka/create_partitions.hpp"
#include "common/kafka/create_topics.hpp"
#include "common/kafka/delete_topics.hpp"
#include "common/kafka/describe_configs.hpp"
#include "common/kafka/own_changes.hpp"
#include "common/kafka/replication_factors.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;

constexpr const char* kFactorKey = "default.replication.factor";
constexpr const char* kMinIsrKey = "min.insync.replicas";
constexpr const char* kCordonedKey = "cordoned.log.dirs";
constexpr std::int16_t kTopicExists = 36;
constexpr std::int16_t kInvalidPartitions = 37;  // somebody else has added them
constexpr std::int16_t kInvalidAssignment = 39;
constexpr std::int16_t kNotController = 41;

// Of a topic's partitions.
struct Defaults {
    std::size_t replicas = 0;
    std::size_t min_isr = 0;
};

Result<std::size_t> find_number(const std::vector<kafka::ResourceConfig>& configs,
                                std::string_view key) {
    for (const auto& config : configs) {
        for (const auto& entry : config.entries) {
            const auto number = parse_integer(entry.value.value_or(""));
            if (entry.name == key && number && *number >= 1) {
                return static_cast<std::size_t>(*number);
            }
        }
    }
    return fail(ErrorKind::refused, fmt::format("the broker did not report its {}", key));
}

std::unexpected<Error> no_partition_while_cordoned() {
    return fail(ErrorKind::refused, "the broker is cordoned, so it gets no canary partition");
}

// The broker's, but such that the canary can write while a broker restarts. A cordoned broker fails
// here, because Kafka would count its attempts among the errors of clients.
net::awaitable<Result<Defaults>> read_defaults(kafka::Exchange& exchange, std::int32_t broker,
                                               kafka::CallLimit limit) {
    kafka::DescribeConfigs request;
    request.resources.push_back({{kafka::ResourceType::broker, std::to_string(broker)},
                                 std::vector<std::string>{kFactorKey, kMinIsrKey, kCordonedKey}});
    CO_TRY(const auto configs, co_await exchange.ask(kafka::ApiKey::describe_configs,
                                                     kafka::encode_describe_configs(request),
                                                     kafka::decode_describe_configs, limit));
    for (const auto& config : configs) {
        if (std::ranges::any_of(config.entries, [](const auto& entry) {
                return entry.name == kCordonedKey && entry.value == "*";
            })) {
            co_return no_partition_while_cordoned();
        }
    }
    Defaults defaults;
    CO_TRY(defaults.replicas, find_number(configs, kFactorKey));
    CO_TRY(defaults.min_isr, find_number(configs, kMinIsrKey));
    defaults.replicas = std::max(defaults.replicas, std::size_t{2});
    defaults.min_isr = std::min(defaults.min_isr, defaults.replicas - 1);
    co_return defaults;
}

net::awaitable<Result<std::int16_t>> create(kafka::Exchange& exchange,
                                            std::vector<Replicas> partitions, std::size_t min_isr,
                                            kafka::CallLimit limit) {
    kafka::CreatableTopic topic{
        .name = kafka::kCanaryTopic,
        // No default of the brokers may reject the canary's records, or keep them.
        .configs = {{"cleanup.policy", "delete"},
                    {"max.message.bytes", "1048588"},
                    {"message.timestamp.type", "LogAppendTime"},
                    {"retention.ms", "3600000"},
                    {"segment.ms", "3600000"},
                    {kMinIsrKey, std::to_string(min_isr)}}};
    for (auto& replicas : partitions) {
        topic.assignments[static_cast<std::int32_t>(topic.assignments.size())] =
            std::move(replicas);
    }
    const kafka::CreateTopics request{.topics = {std::move(topic)}, .timeout = limit.time};
    CO_TRY(const auto body, approve_own(kafka::OwnPurpose::canary, request));
    CO_TRY(const auto created, co_await exchange.ask(kafka::ApiKey::create_topics, body,
                                                     kafka::decode_create_topics, limit));
    co_return created.empty() ? std::int16_t{-1} : created.front().error;
}

net::awaitable<Result<std::int16_t>> extend(kafka::Exchange& exchange, std::size_t there,
                                            std::vector<Replicas> partitions,
                                            kafka::CallLimit limit) {
    const kafka::CreatePartitions request{
        .topic = kafka::kCanaryTopic,
        .count = static_cast<std::int32_t>(there + partitions.size()),
        .assignments = std::move(partitions),
        .timeout = limit.time};
    CO_TRY(const auto body, approve_own(kafka::OwnPurpose::canary, request));
    CO_TRY(const auto created, co_await exchange.ask(kafka::ApiKey::create_partitions, body,
                                                     kafka::decode_create_partitions, limit));
    co_return created.empty() ? std::int16_t{-1} : created.front().error;
}

// Kafka refuses a whole request that names a cordoned broker. This finds such brokers by validating
// one topic on each, which creates nothing.
net::awaitable<Result<std::vector<kafka::Broker>>> without_cordoned(
    kafka::Exchange& exchange, std::vector<kafka::Broker> brokers, kafka::CallLimit limit) {
    const auto trial_of = [](const kafka::Broker& broker) {
        return fmt::format("{}_trial_{}", kafka::kCanaryTopic, broker.id);
    };
    kafka::CreateTopics request{.timeout = limit.time, .validate_only = true};
    for (const auto& broker : brokers) {
        request.topics.push_back({.name = trial_of(broker), .assignments = {{0, {broker.id}}}});
    }
    CO_TRY(const auto body, approve_own(kafka::OwnPurpose::canary, request));
    CO_TRY(const auto results, co_await exchange.ask(kafka::ApiKey::create_topics, body,
                                                     kafka::decode_create_topics, limit));
    std::erase_if(brokers, [&](const kafka::Broker& broker) {
        const auto result =
            std::ranges::find(results, trial_of(broker), &kafka::CreatedTopic::name);
        return result != results.end() && result->error == kInvalidAssignment;
    });
    co_return brokers;
}

// Returns Kafka's error code.
net::awaitable<Result<std::int16_t>> add_missing(kafka::Exchange& exchange,
                                                 std::vector<kafka::Broker> brokers,
                                                 kafka::Topic topic, Defaults wanted,
                                                 kafka::CallLimit limit) {
    if (brokers.size() < wanted.replicas) {
        co_return fail(ErrorKind::refused,
                       fmt::format("{} is not created until {} brokers are running, because it "
                                   "would have too few replicas",
                                   kafka::kCanaryTopic, wanted.replicas));
    }
    auto missing = missing_partitions(std::move(brokers), wanted.replicas, topic);
    if (missing.empty()) {
        co_return std::int16_t{0};
    }
    if (topic.partitions.empty()) {
        co_return co_await create(exchange, std::move(missing), wanted.min_isr, limit);
    }
    co_return co_await extend(exchange, topic.partitions.size(), std::move(missing), limit);
}

net::awaitable<Result<std::int16_t>> delete_canary_topic(kafka::Exchange& exchange,
                                                         kafka::CallLimit limit) {
    const kafka::DeleteTopics request{.names = {kafka::kCanaryTopic}, .timeout = limit.time};
    CO_TRY(const auto body, approve_own(kafka::OwnPurpose::canary, request));
    CO_TRY(const auto deleted, co_await exchange.ask(kafka::ApiKey::delete_topics, body,
                                                     kafka::decode_delete_topics, limit));
    co_return deleted.empty() ? std::int16_t{-1} : deleted.front().error;
}

Result<void> judge_answer(std::int16_t error) {
    if (error == 0 || error == kTopicExists || error == kInvalidPartitions) {
        return {};
    }
    const auto name = kafka::error_name(error);
    return fail(ErrorKind::refused,
                error == kNotController
                    ? fmt::format("{} is missing partitions, and only the controller's agent can "
                                  "create them; the canary must be enabled on that node",
                                  kafka::kCanaryTopic)
                    : fmt::format("the broker did not create {}: {}", kafka::kCanaryTopic, name),
                name);
}

}  // namespace

std::int32_t partition_led_by(std::int32_t broker, const kafka::Topic& topic) {
    const auto own = std::ranges::find_if(topic.partitions, [&](const auto& partition) {
        return !partition.replicas.empty() && partition.replicas.front() == broker;
    });
    return own == topic.partitions.end() ? -1 : own->index;
}

std::vector<Replicas> missing_partitions(std::vector<kafka::Broker> brokers,
                                         std::size_t replication_factor,
                                         const kafka::Topic& topic) {
    std::ranges::sort(brokers, {}, &kafka::Broker::id);
    std::vector<Replicas> partitions;
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        if (partition_led_by(brokers[i].id, topic) >= 0) {
            continue;
        }
        // From this broker on, so that followers are spread as evenly as leaders.
        auto rest = brokers;
        std::ranges::rotate(rest, rest.begin() + static_cast<std::ptrdiff_t>(i));
        std::map<std::string, int> in_rack;
        auto& replicas = partitions.emplace_back();
        while (replicas.size() < replication_factor && !rest.empty()) {
            const auto next = std::ranges::min_element(
                rest, {}, [&](const auto& broker) { return in_rack[broker.rack]; });
            replicas.push_back(next->id);
            ++in_rack[next->rack];
            rest.erase(next);
        }
    }
    return partitions;
}

net::awaitable<Result<void>> make_canary_topic(BrokerLogin login, std::int32_t broker,
                                               std::chrono::milliseconds limit,
                                               bool is_only_broker) {
    CO_TRY(auto connection, co_await log_in(std::move(login), "ballast-canary", limit));
    CO_TRY(auto metadata, co_await connection.metadata({.names = {kafka::kCanaryTopic}}, limit));
    const kafka::CallLimit call{.time = limit};
    const auto topic = metadata.topics.empty() ? kafka::Topic() : std::move(metadata.topics[0]);
    auto& exchange = connection.exchange();
    CO_TRY(auto wanted, co_await read_defaults(exchange, broker, call));
    if (!topic.partitions.empty()) {
        // Kafka takes a further partition only with as many replicas as the first one has.
        wanted.replicas = static_cast<std::size_t>(kafka::replica_count(topic));
        if (wanted.replicas == 1 && metadata.brokers.size() > 1) {
            CO_TRY(const auto error, co_await delete_canary_topic(exchange, call));
            co_return judge_answer(error);
        }
    } else if (is_only_broker) {
        wanted = {.replicas = 1, .min_isr = 1};
    }
    CO_TRY(auto error, co_await add_missing(exchange, metadata.brokers, topic, wanted, call));
    if (error == kInvalidAssignment) {
        CO_TRY(auto usable, co_await without_cordoned(exchange, std::move(metadata.brokers), call));
        if (std::ranges::count(usable, broker, &kafka::Broker::id) == 0) {
            co_return no_partition_while_cordoned();
        }
        CO_TRY(error, co_await add_missing(exchange, std::move(usable), topic, wanted, call));
    }
    co_return judge_answer(error);
}

}  // namespace ballast::agent
