#include "coordinator/agents/topic_traffic.hpp"

#include <fmt/format.h>
#include "common/base/json.hpp"
#include "common/http/target.hpp"
#include "coordinator/agents/jmx_beans.hpp"

namespace ballast::coordinator {
namespace {

boost::asio::awaitable<Result<void>> add_meter(agent_api::Agent& agent, const char* meter,
                                               TopicTraffic& traffic,
                                               std::chrono::milliseconds limit) {
    return visit_beans(agent, fmt::format("kafka.server:type=BrokerTopicMetrics,name={},*", meter),
                       {"OneMinuteRate"}, limit, [&traffic](const VisitedBean& bean) {
                           if (const auto topic = bean.property("topic"); !topic.empty()) {
                               traffic[std::string(topic)] += bean.number("OneMinuteRate");
                           }
                       });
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
