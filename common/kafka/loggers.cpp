#include "common/kafka/loggers.hpp"

#include "common/kafka/describe_configs.hpp"
#include "common/kafka/incremental_alter_configs.hpp"
#include "common/kafka/own_changes.hpp"

namespace ballast::kafka {
namespace {

ConfigResource loggers_of(std::int32_t node) {
    return {ResourceType::broker_logger, std::to_string(node)};
}

Result<void> check_logger_answer(std::int16_t error, const std::string& message) {
    if (error == 0) {
        return {};
    }
    return fail(ErrorKind::refused, message.empty() ? "the broker rejected the request" : message,
                error_name(error));
}

}  // namespace

boost::asio::awaitable<Result<Loggers>> read_loggers(Exchange& exchange, std::int32_t node,
                                                     CallLimit limit) {
    const DescribeConfigs request{
        .resources = {{.resource = loggers_of(node), .keys = std::nullopt}}};
    CO_TRY(const auto answer,
           co_await exchange.ask(ApiKey::describe_configs, encode_describe_configs(request),
                                 decode_describe_configs, limit));
    Loggers loggers;
    for (const auto& resource : answer) {
        CO_TRY_VOID(check_logger_answer(resource.error, resource.message));
        for (const auto& entry : resource.entries) {
            loggers[entry.name] = entry.value.value_or("");
        }
    }
    co_return loggers;
}

boost::asio::awaitable<Result<void>> set_loggers(Exchange& exchange, std::int32_t node,
                                                 std::vector<std::string> loggers,
                                                 std::optional<std::string> level,
                                                 CallLimit limit) {
    IncrementalAlterConfigs request{.resources = {{.resource = loggers_of(node), .changes = {}}}};
    for (auto& logger : loggers) {
        request.resources.front().changes.push_back(
            {.name = std::move(logger),
             .operation = level ? ConfigOperation::set : ConfigOperation::remove,
             .value = level.value_or("")});
    }
    CO_TRY(const auto body, approve_own(OwnPurpose::log_level, request));
    CO_TRY(const auto results, co_await exchange.ask(ApiKey::incremental_alter_configs, body,
                                                     decode_incremental_alter_configs, limit));
    for (const auto& result : results) {
        CO_TRY_VOID(check_logger_answer(result.error, result.message));
    }
    co_return Result<void>{};
}

}  // namespace ballast::kafka
