#include "coordinator/admin/support/broker_loggers.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/kafka/describe_configs.hpp"
#include "common/kafka/incremental_alter_configs.hpp"
#include "common/kafka/own_changes.hpp"
#include "coordinator/admin/support/log_entry.hpp"
#include "coordinator/agents/broker_channel.hpp"

namespace ballast {

namespace net = boost::asio;
using kafka::ApiKey;

namespace {

constexpr kafka::CallLimit kLoggerLimit{.time = std::chrono::seconds{10}};

kafka::ConfigResource loggers_of(std::int32_t broker) {
    return {kafka::ResourceType::broker_logger, std::to_string(broker)};
}

Result<void> check(std::int16_t error, const std::string& message) {
    if (error == 0) {
        return {};
    }
    return fail(ErrorKind::refused, message.empty() ? "the broker rejected the request" : message,
                kafka::error_name(error));
}

}  // namespace

Result<std::string> check_logger_level(const std::string& word) {
    auto level = to_upper(word);
    if (level != "DEFAULT" && std::ranges::find(kLogLevels, level) == kLogLevels.end()) {
        return fail(ErrorKind::invalid,
                    fmt::format("'{}' is not a log level; the levels are {}, DEFAULT", word,
                                fmt::join(kLogLevels, ", ")));
    }
    return level;
}

net::awaitable<Result<Loggers>> read_loggers(agent_api::Agent& agent, std::int32_t broker) {
    BrokerChannel channel(agent, BrokerChannel::Use::reads);
    kafka::Exchange exchange(channel, "ballast");
    CO_TRY_VOID(co_await exchange.negotiate(kLoggerLimit));
    const kafka::DescribeConfigs request{
        .resources = {{.resource = loggers_of(broker), .keys = std::nullopt}}};
    CO_TRY(const auto answer,
           co_await exchange.ask(ApiKey::describe_configs, kafka::encode_describe_configs(request),
                                 kafka::decode_describe_configs, kLoggerLimit));
    Loggers loggers;
    for (const auto& resource : answer) {
        CO_TRY_VOID(check(resource.error, resource.message));
        for (const auto& entry : resource.entries) {
            loggers[entry.name] = entry.value.value_or("");
        }
    }
    co_return loggers;
}

net::awaitable<Result<void>> set_loggers(agent_api::Agent& agent, std::int32_t broker,
                                         const std::vector<std::string>& loggers,
                                         const std::optional<std::string>& level) {
    BrokerChannel channel(agent, BrokerChannel::Use::changes);
    kafka::Exchange exchange(channel, "ballast");
    CO_TRY_VOID(co_await exchange.negotiate(kLoggerLimit));
    using enum kafka::ConfigOperation;
    kafka::IncrementalAlterConfigs request{
        .resources = {{.resource = loggers_of(broker), .changes = {}}}};
    for (const auto& logger : loggers) {
        request.resources.front().changes.push_back(
            {.name = logger, .operation = level ? set : remove, .value = level.value_or("")});
    }
    CO_TRY(const auto body, approve_own(kafka::OwnPurpose::log_level, request));
    CO_TRY(const auto results,
           co_await exchange.ask(ApiKey::incremental_alter_configs, body,
                                 kafka::decode_incremental_alter_configs, kLoggerLimit));
    for (const auto& result : results) {
        CO_TRY_VOID(check(result.error, result.message));
    }
    co_return Result<void>{};
}

std::vector<std::string> loggers_meant(const Loggers& loggers, const std::string& name) {
    if (loggers.contains(name)) {
        return {name};
    }
    std::vector<std::string> below;
    for (const auto& [logger, level] : loggers) {
        if (logger.starts_with(name + ".")) {
            below.push_back(logger);
        }
    }
    return below;
}

}  // namespace ballast
