#include "agent/health/topics_look.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "agent/relay/broker_login.hpp"
#include "agent/relay/zookeeper_login.hpp"
#include "common/base/clock.hpp"
#include "common/base/collect.hpp"
#include "common/base/time_left.hpp"
#include "common/kafka/metadata.hpp"

namespace ballast::agent {

namespace net = boost::asio;
using std::chrono::milliseconds;

namespace {

std::string partitions_of(const std::string& topic) {
    return "/brokers/topics/" + topic + "/partitions";
}

net::awaitable<Result<AwaitedTopics>> list_topics(zookeeper::Session& session, SteadyTime until) {
    AwaitedTopics awaited{.listed = true};
    CO_TRY(const auto topics, co_await session.children("/brokers/topics", time_left(until)));
    if (!topics) {
        co_return awaited;
    }
    auto paths = to_vector(*topics, [](const auto& topic) { return partitions_of(topic); });
    CO_TRY(const auto partitions, co_await session.get_all(std::move(paths), time_left(until)));
    for (std::size_t i = 0; i < partitions.size(); ++i) {
        if (partitions[i]) {
            awaited.names.insert((*topics)[i]);
            awaited.partitions += static_cast<std::size_t>(partitions[i]->stat.children);
        }
    }
    co_return awaited;
}

// A controller writes a partition's state before it tells anybody who leads it.
net::awaitable<Result<bool>> was_led(zookeeper::Session& session, std::string topic,
                                     SteadyTime until) {
    const auto folder = partitions_of(topic);
    CO_TRY(const auto partitions, co_await session.children(folder, time_left(until)));
    auto paths =
        to_vector(partitions.value_or(std::vector<std::string>()),
                  [&](const auto& partition) { return folder + "/" + partition + "/state"; });
    CO_TRY(const auto states, co_await session.get_all(std::move(paths), time_left(until)));
    co_return std::ranges::any_of(states, [](const auto& state) { return state.has_value(); });
}

class CrossOut : public kafka::TopicVisitor {
  public:
    explicit CrossOut(std::set<std::string>& names) : names_(names) {}
    Result<void> begin_topic(const kafka::Topic& topic) override {
        names_.erase(topic.name);
        return {};
    }
    Result<void> add_partition(const kafka::Partition& /*partition*/) override { return {}; }

  private:
    std::set<std::string>& names_;
};

// Over the AGENT listener: an authorizer hides topics from everybody else.
net::awaitable<Result<void>> cross_out_known(const NodeIdentity& node, std::set<std::string>& names,
                                             SteadyTime until) {
    CO_TRY(auto connection,
           co_await log_in(BrokerLogin::of(node), "ballast-agent", time_left(until)));
    auto& exchange = connection.exchange();
    CO_TRY(const auto version, exchange.version(kafka::ApiKey::metadata));
    CO_TRY(const auto body,
           co_await exchange.exchange(
               kafka::ApiKey::metadata, version, kafka::encode_metadata(version, {.all = true}),
               {.time = time_left(until), .response_bytes = kafka::kMaxMetadataFrame}));
    CrossOut visitor(names);
    CO_TRY_VOID(kafka::decode_metadata_topics(version, body, visitor));
    co_return Result<void>{};
}

net::awaitable<Result<AwaitedTopics>> look(zookeeper::Session& session, const NodeIdentity& node,
                                           AwaitedTopics awaited, SteadyTime until) {
    CO_TRY_VOID(co_await session.sync(time_left(until)));
    if (!awaited.listed) {
        CO_TRY(awaited, co_await list_topics(session, until));
    }
    if (awaited.names.empty()) {
        co_return awaited;
    }
    CO_TRY_VOID(co_await cross_out_known(node, awaited.names, until));
    if (awaited.names.empty()) {
        co_return awaited;
    }
    CO_TRY(const auto deleted, co_await session.children("/admin/delete_topics", time_left(until)));
    for (const auto& topic : deleted.value_or(std::vector<std::string>())) {
        awaited.names.erase(topic);
    }
    // One that it should know is enough to go on waiting.
    while (!awaited.names.empty()) {
        CO_TRY(const auto led, co_await was_led(session, *awaited.names.begin(), until));
        if (led) {
            break;
        }
        awaited.names.erase(awaited.names.begin());
    }
    co_return awaited;
}

}  // namespace

net::awaitable<Result<AwaitedTopics>> look_at_topics(NodeIdentity node, AwaitedTopics awaited,
                                                     milliseconds limit) {
    const auto until = SystemClock().steady() + limit;
    CO_TRY(auto session, co_await open_session(node, limit));
    auto found = co_await look(session, node, std::move(awaited), until);
    co_await session.close();
    co_return found;
}

}  // namespace ballast::agent
