#include "coordinator/admin/topics/topic_client.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/base/clock.hpp"
#include "common/base/collect.hpp"
#include "common/kafka/broker_questions.hpp"
#include "common/kafka/describe_configs.hpp"
#include "coordinator/agents/broker_min_isr.hpp"
#include "coordinator/agents/min_isr_cache.hpp"

namespace ballast {

namespace net = boost::asio;
using kafka::ApiKey;
using std::chrono::milliseconds;

namespace {

using Configs = std::vector<kafka::ResourceConfig>;

std::string about(std::string_view doing, const std::string& topic) {
    return fmt::format("{} topic '{}'", doing, topic);
}

void add_settings(TopicDescription& description, std::vector<kafka::ConfigEntry> entries) {
    description.settings = std::move(entries);
    std::ranges::sort(description.settings, {}, &kafka::ConfigEntry::name);
    for (const auto& entry : description.settings) {
        description.in_force[entry.name] = entry.value.value_or("");
        if (entry.source == kafka::ConfigSource::topic) {
            description.config[entry.name] = entry.value.value_or("");
        }
    }
}

bool has_eligible_leaders(const AskedBroker& broker) {
    return kafka::level_of(broker.exchange.api_versions().features, kafka::kEligibleLeaders) > 0;
}

bool has_leaders(const kafka::Topic& topic) {
    return topic.error == 0 && !topic.partitions.empty() &&
           std::ranges::all_of(topic.partitions, [](const auto& one) { return one.leader >= 0; });
}

}  // namespace

std::optional<int> TopicDescription::min_isr_of(const kafka::Partition& partition) const {
    if (const auto found = min_isr.find(partition.leader); found != min_isr.end()) {
        return found->second;
    }
    // Nobody applies one without a leader; the next leader may be any of them.
    const auto most =
        std::ranges::max_element(min_isr, {}, [](const auto& one) { return one.second; });
    return partition.leader >= 0 || most == min_isr.end() ? std::nullopt
                                                          : std::optional(most->second);
}

AskedBrokers::List TopicClient::greet(const AskedBrokers::List& brokers) {
    const auto answers =
        brokers_.ask_each<void>(brokers, [](AskedBroker& broker, kafka::CallLimit limit) {
            return broker.exchange.negotiate(limit);
        });
    AskedBrokers::List answering;
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        if (answers[i]) {
            answering.push_back(brokers[i]);
        } else {
            brokers[i]->silence = answers[i].error();
        }
    }
    return answering;
}

Result<void> TopicClient::reach() {
    if (!reached_.empty()) {
        return {};
    }
    const auto all = brokers_.all();
    if (all.empty()) {
        return fail(ErrorKind::not_found, "the cluster has no brokers yet; see `ballast status`");
    }
    reached_ = greet(all);
    brokers_.set_limit(limits_.each);
    if (reached_.empty()) {  // On an overloaded host, all of them are slow.
        for (auto* broker : all) {
            if (broker->silence->kind == ErrorKind::timed_out) {
                broker->silence.reset();
            }
        }
        reached_ = greet(all);
    }
    if (reached_.empty()) {
        return fail(ErrorKind::unreachable,
                    fmt::format("no broker responded: {}; run `ballast status` to check that the "
                                "cluster and its agents are running",
                                all.front()->silence->message));
    }
    return {};
}

Result<kafka::Metadata> TopicClient::metadata(const kafka::TopicSelection& topics) {
    TRY_VOID(reach());
    Result<kafka::Metadata> answer = fail(ErrorKind::internal, "no broker was queried");
    for (auto* broker : reached_) {
        answer = std::move(
            brokers_
                .ask_each<kafka::Metadata>({broker},
                                           [&](AskedBroker& one, kafka::CallLimit limit) {
                                               return ask_metadata(one.exchange, topics, limit);
                                           })
                .front());
        if (answer) {
            return answer;
        }
        answer.error().message.insert(0, broker->agent.name + ": ");
    }
    return answer;
}

Result<std::vector<kafka::Topic>> TopicClient::list() {
    TRY(auto found, metadata({.all = true, .names = {}}));
    std::ranges::sort(found.topics, {}, &kafka::Topic::name);
    return std::move(found.topics);
}

Result<kafka::Topic> TopicClient::read(const std::string& name) {
    constexpr std::int16_t kUnknownTopic = 3;
    TRY(auto found, metadata({.all = false, .names = {name}}));
    const auto topic = std::ranges::find(found.topics, name, &kafka::Topic::name);
    const bool told = topic != found.topics.end();
    if (!told || topic->error == kUnknownTopic || topic->partitions.empty()) {
        const auto code = told && topic->error != 0 ? topic->error : kUnknownTopic;
        return std::unexpected(to_error({code, ""}, Deed::read, about("cannot read", name)));
    }
    std::ranges::sort(topic->partitions, {}, &kafka::Partition::index);
    return std::move(*topic);
}

Result<TopicDescription> TopicClient::describe(const std::string& name) {
    TRY(auto topic, read(name));
    TopicDescription description{.topic = std::move(topic)};
    description.has_eligible_leaders = has_eligible_leaders(*reached_.front());
    TRY_VOID(add_config(description));
    return description;
}

Result<std::map<std::string, TopicDescription>> TopicClient::describe_all(
    const std::vector<std::string>& names) {
    TRY(auto found, metadata({.all = false, .names = names}));
    kafka::DescribeConfigs request;
    for (const auto& name : names) {
        request.resources.push_back(
            {.resource = {kafka::ResourceType::topic, name}, .keys = std::nullopt});
    }
    auto answers = brokers_.ask_each<Configs>(
        {reached_.front()}, [&](AskedBroker& broker, kafka::CallLimit limit) {
            return ask_configs(broker.exchange, request, limit);
        });
    TRY(auto configs, std::move(answers.front()));
    std::map<std::string, TopicDescription> described;
    for (auto& one : configs) {
        const auto topic = std::ranges::find(found.topics, one.resource.name, &kafka::Topic::name);
        if (one.error != 0 || topic == found.topics.end() || topic->partitions.empty()) {
            continue;
        }
        auto& description = described[topic->name];
        description.topic = *topic;
        std::ranges::sort(description.topic.partitions, {}, &kafka::Partition::index);
        description.has_eligible_leaders = has_eligible_leaders(*reached_.front());
        add_settings(description, std::move(one.entries));
    }
    return described;
}

Result<kafka::ReplicationFactors> TopicClient::target_factors(
    std::span<const kafka::Topic> topics) {
    if (std::ranges::none_of(topics, kafka::may_be_reassigned)) {
        return {};
    }
    TRY(auto* const broker, controller());
    brokers_.set_limit(limits_.each / 3);  // A list must not hang for long without a quorum.
    auto answers = brokers_.ask_each<kafka::ReplicationFactors>(
        {broker}, [&](AskedBroker& one, kafka::CallLimit limit) {
            return kafka::ask_target_factors(one.exchange, topics, limit);
        });
    brokers_.set_limit(limits_.each);
    return std::move(answers.front());
}

Result<void> TopicClient::add_config(TopicDescription& description) {
    const kafka::ConfigResource resource{kafka::ResourceType::topic, description.topic.name};
    const auto answer =
        brokers_
            .ask_each<Configs>(
                {reached_.front()},
                [&](AskedBroker& broker, kafka::CallLimit limit) {
                    return ask_configs(
                        broker.exchange,
                        {.resources = {{.resource = resource, .keys = std::nullopt}}}, limit);
                })
            .front();
    if (!answer || answer->size() != 1 || answer->front().error != 0) {
        const auto what = about("cannot read the settings of", description.topic.name);
        if (!answer || answer->empty()) {
            description.config_failure =
                what + ": " + (answer ? "the broker returned none" : answer.error().message);
            return {};
        }
        auto error = to_error({answer->front().error, answer->front().message}, Deed::read, what);
        if (error.kind == ErrorKind::not_found) {  // The topic was deleted a moment ago.
            return std::unexpected(std::move(error));
        }
        description.config_failure = error.message;
        return {};
    }
    add_settings(description, answer->front().entries);
    auto leaders = to_set(description.topic.partitions, &kafka::Partition::leader);
    leaders.erase(-1);
    if (description.config.contains(coordinator::kMinIsrKey)) {
        const auto own = coordinator::min_isr_in(answer->front());
        for (const auto leader : leaders) {
            description.min_isr[leader] = own.value_or(1);
        }
        return {};
    }
    // Each leader applies its own, which only it can tell.
    auto asked = reached_;
    std::erase_if(asked, [&](const auto* broker) { return !leaders.contains(broker->agent.id); });
    const auto told =
        brokers_.ask_each<Configs>(asked, [](AskedBroker& broker, kafka::CallLimit limit) {
            return ask_configs(broker.exchange, coordinator::request_for(broker.agent.id), limit);
        });
    for (std::size_t i = 0; i < asked.size(); ++i) {
        const auto value = told[i] && told[i]->size() == 1
                               ? coordinator::min_isr_in(told[i]->front())
                               : std::nullopt;
        if (value) {
            description.min_isr[asked[i]->agent.id] = *value;
        }
    }
    for (const auto leader : leaders) {
        if (!description.min_isr.contains(leader)) {
            const auto* const broker = brokers_.find(leader);
            description.config_failure = fmt::format(
                "kafka-{} did not report its effective min.insync.replicas{}", leader,
                broker != nullptr && broker->silence ? ": " + broker->silence->message : "");
        }
    }
    return {};
}

Result<AskedBroker*> TopicClient::controller() {
    TRY(const auto found, metadata({}));
    auto* const broker = brokers_.find(found.controller_id);
    // In KRaft mode, every broker forwards to the controller. Metadata names a random one, which
    // may be dead.
    if (broker == nullptr || broker->silence) {
        for (const auto& registered : found.brokers) {
            auto* const other = brokers_.find(registered.id);
            if (other != nullptr && !other->silence &&
                other->exchange.version(ApiKey::describe_quorum)) {
                return other;
            }
        }
    }
    if (broker == nullptr) {
        return std::unexpected(
            to_error({kNotControllerError, ""}, Deed::read, "cannot find the controller"));
    }
    if (std::ranges::find(reached_, broker) == reached_.end()) {
        const auto why = broker->silence ? broker->silence->message : "it did not respond";
        broker->silence.reset();
        if (greet({broker}).empty()) {
            return fail(ErrorKind::unreachable,
                        fmt::format("{} is the controller and is unreachable: {}",
                                    broker->agent.name, why));
        }
        reached_.push_back(broker);
    }
    return broker;
}

bool TopicClient::wait_until_known(const std::string& name, bool wanted, milliseconds patience) {
    constexpr milliseconds kPause{10};
    const SystemClock clock;
    const auto until = clock.steady() + patience;
    brokers_.set_limit(limits_.first);
    auto waiting = reached_;
    while (true) {
        const auto answers = brokers_.ask_each<kafka::Metadata>(
            waiting, [&](AskedBroker& broker, kafka::CallLimit limit) {
                return ask_metadata(broker.exchange, {.all = false, .names = {name}}, limit);
            });
        AskedBrokers::List others;
        for (std::size_t i = 0; i < waiting.size(); ++i) {
            const bool knows =
                answers[i] && std::ranges::any_of(answers[i]->topics, [&](const auto& topic) {
                    return topic.name == name && has_leaders(topic);
                });
            if (answers[i] && knows != wanted) {
                others.push_back(waiting[i]);
            }
        }
        waiting = std::move(others);
        if (waiting.empty() || clock.steady() > until) {
            return waiting.empty();
        }
        brokers_.pause(kPause);
    }
}

}  // namespace ballast
