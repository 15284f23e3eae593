#include "coordinator/agents/topic_traffic.hpp"

#include <fmt/format.h>
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/http/target.hpp"

namespace ballast::coordinator {
namespace {

constexpr int kMostTrafficPages = 50;

// Returns where the next page begins, or nothing after the last one.
Result<std::string> add_traffic_page(std::string_view text, TopicTraffic& traffic) {
    TRY(const auto root, parse_json(text, {.bytes = std::size_t{16} << 20U}));
    TRY(const auto beans, JsonView(root).objects("beans"));
    for (Json::ArrayIndex i = 0; i < beans.size(); ++i) {
        TRY(const auto name, beans[i].string("name"));
        TRY_VOID(beans[i].objects("attributes"));
        const auto& rate = root["beans"][i]["attributes"][0]["value"];
        for (const auto property : split(name, ',')) {
            if (constexpr std::string_view kKey = "topic="; property.starts_with(kKey)) {
                traffic[std::string(property.substr(kKey.size()))] +=
                    rate.isNumeric() ? rate.asDouble() : 0;
            }
        }
    }
    return JsonView(root).string_or("next", "");
}

boost::asio::awaitable<Result<void>> add_meter(agent_api::Agent& agent, const char* meter,
                                               TopicTraffic& traffic,
                                               std::chrono::milliseconds limit) {
    std::map<std::string, std::string> query{
        {"pattern", fmt::format("kafka.server:type=BrokerTopicMetrics,name={},*", meter)},
        {"attribute", "OneMinuteRate"},
        {"limit", "2000"}};
    for (int page = 0; page < kMostTrafficPages; ++page) {
        CO_TRY(const auto text,
               co_await agent.ask({.target = http::make_target("/v1/jmx", query)}, limit));
        CO_TRY(query["after"], add_traffic_page(text, traffic));
        if (query["after"].empty()) {
            co_return Result<void>{};
        }
    }
    co_return fail(ErrorKind::invalid, "the broker reports the traffic of too many topics");
}

}  // namespace

boost::asio::awaitable<Result<TopicTraffic>> read_topic_traffic(agent_api::Agent& agent,
                                                                std::chrono::milliseconds limit) {
    TopicTraffic traffic;
    CO_TRY_VOID(co_await add_meter(agent, "BytesInPerSec", traffic, limit));
    CO_TRY_VOID(co_await add_meter(agent, "BytesOutPerSec", traffic, limit));
    co_return traffic;
}

boost::asio::awaitable<Result<std::set<std::string>>> read_busy_topics(
    agent_api::Agent& agent, std::chrono::milliseconds limit) {
    constexpr double kIdleBelow = 1;  // bytes per second, or about one small record per minute
    // A topic without a meter is idle only if the broker has such meters at all.
    CO_TRY_VOID(co_await read_broker_rate(agent, "BytesInPerSec", limit));
    TopicTraffic traffic;
    CO_TRY_VOID(co_await add_meter(agent, "BytesInPerSec", traffic, limit));
    // The first record creates this meter, which then shows exactly 0 for five seconds.
    for (auto& [topic, rate] : traffic) {
        rate = rate == 0 ? kIdleBelow : rate;
    }
    CO_TRY_VOID(co_await add_meter(agent, "BytesOutPerSec", traffic, limit));
    std::set<std::string> busy;
    for (const auto& [topic, rate] : traffic) {
        if (rate >= kIdleBelow) {
            busy.insert(topic);
        }
    }
    co_return busy;
}

boost::asio::awaitable<Result<double>> read_broker_rate(agent_api::Agent& agent, std::string meter,
                                                        std::chrono::milliseconds limit) {
    const auto target = http::make_target(
        "/v1/jmx", {{"pattern", "kafka.server:type=BrokerTopicMetrics,name=" + meter},
                    {"attribute", "OneMinuteRate"}});
    CO_TRY(const auto text, co_await agent.ask({.target = target}, limit));
    CO_TRY(const auto root, parse_json(text));
    const auto& rate = Json::Path(".beans[0].attributes[0].value").resolve(root);
    if (!rate.isNumeric()) {
        co_return fail(ErrorKind::invalid, "the broker does not report " + meter);
    }
    co_return rate.asDouble();
}

}  // namespace ballast::coordinator
