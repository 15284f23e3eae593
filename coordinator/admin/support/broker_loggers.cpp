#include "coordinator/admin/support/broker_loggers.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "coordinator/admin/support/log_entry.hpp"
#include "coordinator/agents/broker_channel.hpp"

namespace ballast {

namespace net = boost::asio;

namespace {

constexpr kafka::CallLimit kLoggerLimit{.time = std::chrono::seconds{10}};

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
    co_return co_await kafka::read_loggers(exchange, broker, kLoggerLimit);
}

net::awaitable<Result<void>> set_loggers(agent_api::Agent& agent, std::int32_t broker,
                                         const std::vector<std::string>& loggers,
                                         const std::optional<std::string>& level) {
    BrokerChannel channel(agent, BrokerChannel::Use::changes);
    kafka::Exchange exchange(channel, "ballast");
    CO_TRY_VOID(co_await exchange.negotiate(kLoggerLimit));
    co_return co_await kafka::set_loggers(exchange, broker, loggers, level, kLoggerLimit);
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
