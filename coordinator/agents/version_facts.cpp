#include "coordinator/agents/version_facts.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <span>
#include <utility>

#include "common/base/json.hpp"
#include "common/http/target.hpp"
#include "common/kafka/broker_questions.hpp"
#include "coordinator/agents/broker_channel.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;
using DynamicConfigs = std::vector<kafka::DynamicConfig>;
using ConfigResources = std::vector<kafka::DescribeConfigs::Resource>;

constexpr std::size_t kResourcesPerRequest = 500;
constexpr std::int16_t kTopicIsGone = 3;  // UNKNOWN_TOPIC_OR_PARTITION

kafka::ConfigSource own_source(const kafka::ConfigResource& resource) {
    if (resource.type == kafka::ResourceType::topic) {
        return kafka::ConfigSource::topic;
    }
    return resource.name.empty() ? kafka::ConfigSource::dynamic_broker_default
                                 : kafka::ConfigSource::dynamic_broker;
}

Result<void> add_own_values(const kafka::ResourceConfig& described, DynamicConfigs& configs) {
    if (described.error != kTopicIsGone) {
        TRY_VOID(kafka::check_error(described.error, described.message));
    }
    for (const auto& entry : described.entries) {
        if (entry.source == own_source(described.resource) && entry.value) {
            configs.push_back(
                {.resource = described.resource, .name = entry.name, .value = *entry.value});
        }
    }
    return {};
}

net::awaitable<Result<DynamicConfigs>> describe_own_values(kafka::Exchange& exchange,
                                                           ConfigResources resources,
                                                           kafka::CallLimit limit) {
    DynamicConfigs configs;
    for (std::span rest(resources); !rest.empty();) {
        const auto some = rest.first(std::min(kResourcesPerRequest, rest.size()));
        rest = rest.subspan(some.size());
        kafka::DescribeConfigs request{.resources = ConfigResources(some.begin(), some.end())};
        CO_TRY(const auto answer, co_await kafka::ask_configs(exchange, std::move(request), limit));
        for (const auto& described : answer) {
            CO_TRY_VOID(add_own_values(described, configs));
        }
    }
    co_return configs;
}

Result<std::vector<kafka::FeatureLevel>> parse_stored_features(const std::string& body) {
    TRY(const auto root, parse_json(body));
    TRY(const auto entries, JsonView(root).objects("features"));
    std::vector<kafka::FeatureLevel> levels;
    for (const auto& entry : entries) {
        TRY(auto name, entry.string("name"));
        TRY(const auto level, entry.integer("level"));
        if (!std::in_range<std::int16_t>(level)) {
            return fail(ErrorKind::invalid, fmt::format("{} is not a feature level", level));
        }
        levels.push_back({.name = std::move(name), .level = static_cast<std::int16_t>(level)});
    }
    return levels;
}

}  // namespace

net::awaitable<Result<DynamicConfigs>> read_cluster_configs(agent_api::Agent& agent,
                                                            std::chrono::milliseconds limit) {
    const kafka::CallLimit call{.time = limit, .response_bytes = kafka::kMaxMetadataFrame};
    BrokerChannel channel(agent);
    kafka::Exchange exchange(channel, "ballast-coordinator");
    CO_TRY_VOID(co_await exchange.negotiate(call));
    CO_TRY(const auto metadata,
           co_await kafka::ask_metadata(exchange, {.all = true, .names = {}}, call));
    ConfigResources resources{{.resource = {kafka::ResourceType::broker, ""}, .keys = {}}};
    for (const auto& topic : metadata.topics) {
        resources.push_back({.resource = {kafka::ResourceType::topic, topic.name}, .keys = {}});
    }
    co_return co_await describe_own_values(exchange, std::move(resources), call);
}

net::awaitable<Result<DynamicConfigs>> read_broker_configs(agent_api::Agent& agent,
                                                           std::int32_t broker,
                                                           std::chrono::milliseconds limit) {
    BrokerChannel channel(agent);
    kafka::Exchange exchange(channel, "ballast-coordinator");
    CO_TRY_VOID(co_await exchange.negotiate({.time = limit}));
    ConfigResources own{
        {.resource = {kafka::ResourceType::broker, std::to_string(broker)}, .keys = {}}};
    co_return co_await describe_own_values(exchange, std::move(own), {.time = limit});
}

net::awaitable<Result<void>> check_installed(agent_api::Agent& agent, std::string version,
                                             std::chrono::milliseconds limit) {
    CO_TRY_VOID(co_await agent.ask(
        {.target = http::make_target("/v1/kafka-versions/" + version, {})}, limit));
    co_return Result<void>{};
}

net::awaitable<Result<std::vector<kafka::FeatureLevel>>> read_stored_features(
    agent_api::Agent& agent, std::chrono::milliseconds limit) {
    CO_TRY(const auto body, co_await agent.ask({.target = "/v1/stored-features"}, limit));
    co_return parse_stored_features(body);
}

}  // namespace ballast::coordinator
