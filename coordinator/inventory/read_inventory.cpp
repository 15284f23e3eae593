#include "coordinator/inventory/read_inventory.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <utility>

#include "common/base/collect.hpp"
#include "common/kafka/broker_questions.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "common/kafka/describe_configs.hpp"
#include "common/kafka/replication_factors.hpp"
#include "common/kafka/scram_users.hpp"
#include "coordinator/inventory/group_settings.hpp"
#include "coordinator/inventory/temporary_quota.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;
using kafka::ApiKey;

namespace {

constexpr std::size_t kTopicsAtOnce = 500;
constexpr std::int16_t kUnknownTopic = 3;

std::map<std::string, InventoryTopic> topics_in(const kafka::Metadata& metadata,
                                                const kafka::ReplicationFactors& targets) {
    std::map<std::string, InventoryTopic> topics;
    for (const auto& topic : metadata.topics) {
        if (!kafka::is_internal(topic) && !topic.partitions.empty()) {
            topics[topic.name] = {.partitions = static_cast<std::int32_t>(topic.partitions.size()),
                                  .replicas = kafka::replication_factor(topic, targets),
                                  .config = {}};
        }
    }
    return topics;
}

// What was set there, and is no secret.
std::map<std::string, std::string> settings_from(const kafka::ResourceConfig& resource,
                                                 kafka::ConfigSource source) {
    std::map<std::string, std::string> settings;
    for (const auto& entry : resource.entries) {
        if (entry.source == source && entry.value && !is_throttle(entry.name)) {
            settings[entry.name] = *entry.value;
        }
    }
    return settings;
}

net::awaitable<Result<void>> read_topic_configs(kafka::Exchange& exchange, kafka::CallLimit limit,
                                                std::map<std::string, InventoryTopic>& topics) {
    const auto names = to_vector(std::views::keys(topics));
    for (std::size_t begin = 0; begin < names.size(); begin += kTopicsAtOnce) {
        kafka::DescribeConfigs request;
        for (auto i = begin; i < std::min(begin + kTopicsAtOnce, names.size()); ++i) {
            request.resources.push_back(
                {.resource = {kafka::ResourceType::topic, names[i]}, .keys = std::nullopt});
        }
        CO_TRY(const auto answer, co_await ask_configs(exchange, std::move(request), limit));
        for (const auto& resource : answer) {
            const auto topic = topics.find(resource.resource.name);
            if (resource.error == kUnknownTopic) {  // deleted meanwhile
                topics.erase(resource.resource.name);
            } else if (resource.error != 0) {
                co_return fail(
                    ErrorKind::refused,
                    fmt::format("cannot read the configuration of topic {}: {}",
                                resource.resource.name,
                                resource.message.empty() ? kafka::error_name(resource.error)
                                                         : resource.message),
                    kafka::error_name(resource.error));
            } else if (topic != topics.end()) {
                topic->second.config = settings_from(resource, kafka::ConfigSource::topic);
            }
        }
    }
    co_return Result<void>{};
}

}  // namespace

net::awaitable<Result<void>> add_topics(kafka::Exchange& exchange, const kafka::Metadata& metadata,
                                        Inventory& inventory, kafka::CallLimit limit) {
    CO_TRY(const auto targets,
           co_await kafka::ask_target_factors(exchange, metadata.topics, limit));
    auto topics = topics_in(metadata, targets);
    CO_TRY_VOID(co_await read_topic_configs(exchange, limit, topics));
    inventory.topics.merge(topics);
    co_return Result<void>{};
}

void set_factors(Inventory& inventory, const std::map<std::string, std::int32_t>& factors) {
    for (const auto& [name, factor] : factors) {
        if (const auto topic = inventory.topics.find(name); topic != inventory.topics.end()) {
            topic->second.replicas = factor;
        }
    }
}

net::awaitable<Result<void>> add_access(kafka::Exchange& exchange, Inventory& inventory,
                                        kafka::CallLimit limit) {
    CO_TRY(const auto quotas, co_await exchange.ask(ApiKey::describe_client_quotas,
                                                    kafka::encode_describe_client_quotas(),
                                                    kafka::decode_describe_client_quotas, limit));
    for (const auto& quota : split_quotas(quotas).real) {
        inventory.quotas[quota.entity] = quota.values;
    }
    CO_TRY(const auto acls,
           co_await exchange.ask(ApiKey::describe_acls, kafka::encode_describe_acls(),
                                 kafka::decode_describe_acls, limit));
    if (acls) {
        inventory.acls.emplace(acls->begin(), acls->end());
    }
    CO_TRY(const auto users, co_await exchange.ask(ApiKey::describe_user_scram_credentials,
                                                   kafka::encode_describe_scram_users(),
                                                   kafka::decode_describe_scram_users, limit));
    for (const auto& user : users) {
        for (const auto mechanism : user.mechanisms) {
            inventory.logins.insert(kafka::scram_login_name(user.name, mechanism));
        }
    }
    co_return Result<void>{};
}

net::awaitable<Result<Inventory>> read_inventory(kafka::Exchange& exchange,
                                                 kafka::CallLimit limit) {
    Inventory inventory;
    CO_TRY(const auto metadata,
           co_await kafka::ask_metadata(exchange, {.all = true, .names = {}}, limit));
    CO_TRY_VOID(co_await add_topics(exchange, metadata, inventory, limit));
    CO_TRY(
        const auto brokers,
        co_await ask_configs(
            exchange,
            {.resources = {{.resource = {kafka::ResourceType::broker, ""}, .keys = std::nullopt}}},
            limit));
    for (const auto& resource : brokers) {
        inventory.brokers = settings_from(resource, kafka::ConfigSource::dynamic_broker_default);
    }
    CO_TRY_VOID(co_await add_access(exchange, inventory, limit));
    CO_TRY_VOID(co_await add_groups(exchange, inventory, limit));
    co_return inventory;
}

net::awaitable<Result<ElrState>> read_elr_state(kafka::Exchange& exchange, kafka::CallLimit limit) {
    ElrState state{.is_enabled = kafka::level_of(exchange.api_versions().features,
                                                 kafka::kEligibleLeaders) > 0};
    if (!state.is_enabled) {
        co_return state;
    }
    CO_TRY(const auto metadata,
           co_await kafka::ask_metadata(exchange, {.all = true, .names = {}}, limit));
    for (const auto& topic : metadata.topics) {
        // The canary's records are disposable, and its replicas may be on removed brokers.
        if (topic.name != kafka::kCanaryTopic &&
            std::ranges::any_of(topic.partitions, [](const auto& one) { return one.leader < 0; })) {
            state.offline_topics.insert(topic.name);
        }
    }
    co_return state;
}

}  // namespace ballast::coordinator
