// Compares a topic's max.message.bytes with the brokers' limit of a request, which Kafka does not.
#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/document/config_conflicts.hpp"
#include "common/kafka/broker_questions.hpp"
#include "coordinator/admin/topics/topic_client.hpp"

namespace ballast {
namespace {

constexpr std::string_view kMessageLimitKey = "max.message.bytes";

}  // namespace

std::optional<std::int64_t> TopicClient::request_limit() {
    if (request_limit_ || !reach()) {
        return request_limit_;
    }
    const auto answers = brokers_.ask_each<std::vector<kafka::ResourceConfig>>(
        {reached_.front()}, [](AskedBroker& broker, kafka::CallLimit limit) {
            return kafka::ask_configs(
                broker.exchange,
                {.resources = {{.resource = {kafka::ResourceType::broker,
                                             std::to_string(broker.agent.id)},
                                .keys = std::vector<std::string>{document::kRequestLimitKey}}}},
                limit);
        });
    const auto& answer = answers.front();
    if (!answer || answer->empty()) {
        return {};
    }
    for (const auto& entry : answer->front().entries) {
        if (entry.name == document::kRequestLimitKey) {
            request_limit_ = parse_integer(entry.value.value_or(""));
        }
    }
    return request_limit_;
}

Result<void> TopicClient::check_message_limit(const std::string& topic, std::string_view value) {
    const auto bytes = parse_integer(trim(value));
    const auto limit = bytes ? request_limit() : std::nullopt;
    if (!bytes || !limit || !document::exceeds_request_limit(*bytes, *limit)) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("{0} {1} of topic {2} is above the brokers' {3} of {4}, so "
                            "producers of large batches would be disconnected without an "
                            "error; use at most {4}, or first raise kafka.config.{3}",
                            kMessageLimitKey, *bytes, topic, document::kRequestLimitKey, *limit),
                "SETTING_REFUSED");
}

Result<void> TopicClient::check_message_limit(const guard::TopicCreation& topic) {
    for (const auto& [name, value] : topic.configs) {
        TRY_VOID(name == kMessageLimitKey ? check_message_limit(topic.name, value)
                                          : Result<void>());
    }
    return {};
}

Result<void> TopicClient::check_message_limit(const guard::TopicChange& wanted) {
    for (const auto& [name, from, to, fallback] : wanted.settings) {
        if (name == kMessageLimitKey && to && parse_integer(*to) > parse_integer(from)) {
            TRY_VOID(check_message_limit(wanted.topic, *to));
        }
    }
    return {};
}

}  // namespace ballast
