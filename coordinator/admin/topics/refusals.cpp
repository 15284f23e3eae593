#include "coordinator/admin/topics/refusals.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

#include "common/kafka/api.hpp"

namespace ballast {
namespace {

struct Reason {
    std::int16_t code;
    std::optional<Deed> deed;  // none: of any
    ErrorKind kind;
    std::string_view words;  // where Kafka says nothing itself
    std::string_view hint;   // the setting, or the next step
    std::string_view advice = {};
};

// The first that fits counts.
constexpr std::array kReasons{
    Reason{3,
           {},
           ErrorKind::not_found,
           "there is no such topic",
           "run `ballast topic list` to see all topics"},
    Reason{7,
           {},
           ErrorKind::timed_out,
           "the request timed out in the brokers",
           "it may still complete; check `ballast topic list` before you retry"},
    Reason{17,
           {},
           ErrorKind::invalid,
           "a topic name must have 1 to 249 letters, digits, '.', '_' or '-'",
           ""},
    Reason{29,
           {},
           ErrorKind::refused,
           "the brokers' ACLs deny the request",
           "authorizer.class.name is set; an attached cluster needs ACLs for the user in its "
           "client file, and otherwise `ballast status` shows which nodes are unreachable"},
    Reason{31,
           {},
           ErrorKind::refused,
           "the brokers' ACLs deny the request",
           "authorizer.class.name is set; an attached cluster needs ACLs for the user in its "
           "client file, and otherwise `ballast status` shows which nodes are unreachable"},
    Reason{36,
           {},
           ErrorKind::refused,
           "the topic already exists",
           "",
           "{if_not_exists} accepts an existing topic"},
    Reason{37, Deed::create, ErrorKind::invalid, "the number of partitions is invalid", "",
           "without {partitions}, the brokers' num.partitions applies"},
    Reason{37,
           {},
           ErrorKind::invalid,
           "the number of partitions is invalid",
           "the number of partitions can only be increased"},
    Reason{38,
           {},
           ErrorKind::refused,
           "the replication factor is invalid",
           "it cannot exceed the number of registered brokers",
           "without {replication_factor}, the brokers' default.replication.factor applies"},
    Reason{40,
           {},
           ErrorKind::invalid,
           "a topic setting is invalid",
           "see \"Topic Configs\" in the Kafka documentation for the valid keys"},
    Reason{41,
           {},
           ErrorKind::unreachable,
           "the cluster has no active controller",
           "retry in a few seconds, or run `ballast status`"},
    Reason{44, Deed::create, ErrorKind::refused, "a broker policy rejects the request",
           "the broker setting create.topic.policy.class.name names the policy"},
    Reason{44,
           {},
           ErrorKind::refused,
           "a broker policy rejects the request",
           "the broker setting alter.config.policy.class.name names the policy"},
    Reason{60,
           {},
           ErrorKind::refused,
           "a partition reassignment is in progress",
           "retry when it has finished"},
    Reason{73,
           {},
           ErrorKind::refused,
           "topic deletion is disabled",
           "the broker setting delete.topic.enable is false; change it under `kafka.config` in the "
           "cluster configuration"},
    Reason{89,
           {},
           ErrorKind::refused,
           "too many topics or partitions were changed recently",
           "the controller_mutation_rate quota was exceeded; retry later"},
    Reason{100,
           {},
           ErrorKind::not_found,
           "the topic was deleted in the meantime",
           "a topic that has its name now is another one"},
    Reason{-1,
           {},
           ErrorKind::refused,
           "the broker had an unexpected error",
           "run `ballast logs --since 5m --level WARN` to find the cause"},
};

// "Topic deletion is disabled." says less than the row does.
bool tells_more(std::int16_t code) {
    return code != 73 && code != 7 && code != 3 && code != 29 && code != 31 && code != 100;
}

}  // namespace

Error to_error(const KafkaVerdict& verdict, Deed deed, const std::string& what) {
    const auto code = kafka::error_name(verdict.error);
    const auto* const reason = std::ranges::find_if(kReasons, [&](const Reason& row) {
        return row.code == verdict.error && row.deed.value_or(deed) == deed;
    });
    if (reason == kReasons.end()) {
        return {ErrorKind::refused,
                fmt::format(
                    "{}: {}", what,
                    verdict.message.empty() ? code : fmt::format("{} ({})", verdict.message, code)),
                code};
    }
    const bool kafkas = !verdict.message.empty() && tells_more(verdict.error);
    return {.kind = reason->kind,
            .message = fmt::format("{}: {}{}", what,
                                   kafkas ? std::string_view(verdict.message) : reason->words,
                                   reason->hint.empty() ? "" : fmt::format(" ({})", reason->hint)),
            .code = code,
            .advice = std::string(reason->advice)};
}

// In ZooKeeper mode, only Kafka's message tells a pending deletion from an existing topic.
bool is_existing_topic(const Error& error) {
    return error.code == "TOPIC_ALREADY_EXISTS" && !error.message.contains("marked for deletion");
}

Result<void> check_partition_count(const std::string& topic, std::int32_t count) {
    if (count > kMaxTopicPartitions) {
        return fail(
            ErrorKind::refused,
            fmt::format("topic '{}' can have at most {} partitions, not {}: librdkafka clients "
                        "cannot read more, and the request can exhaust a broker's heap",
                        topic, kMaxTopicPartitions, count),
            "TOO_MANY_PARTITIONS");
    }
    return {};
}

}  // namespace ballast
