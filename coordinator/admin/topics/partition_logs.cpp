#include "coordinator/admin/topics/partition_logs.hpp"

#include "common/base/json.hpp"
#include "common/http/target.hpp"
#include "common/kafka/describe_log_dirs.hpp"
#include "coordinator/admin/groups/group_questions.hpp"

namespace ballast {
namespace {

// Groups the partitions that have no problem by their leader.
struct LogLeaders {
    LogLeaders(const AskedBrokers& all, const std::string& topic, const PartitionLogs& logs) {
        for (const auto& [partition, log] : logs) {
            if (!log.problem.empty()) {
                continue;
            }
            auto& led = partitions[log.leader];
            if (led.empty()) {
                led.push_back({topic, {}});
                brokers.push_back(all.find(log.leader));
            }
            led.front().partitions.push_back(partition);
        }
    }

    AskedBrokers::List brokers;
    std::map<std::int32_t, std::vector<kafka::TopicPartitions>> partitions;
};

void add_log_offsets(AskedBrokers& brokers, const std::string& topic, std::int64_t which,
                     std::int64_t PartitionLog::* member, PartitionLogs& logs) {
    const LogLeaders leaders(brokers, topic, logs);
    const auto answers = brokers.ask_each<std::vector<kafka::ListedOffset>>(
        leaders.brokers, [&](auto& broker, auto limit) {
            return ask_offsets(broker.exchange, leaders.partitions.at(broker.agent.id), which,
                               limit);
        });
    for (std::size_t i = 0; i < answers.size(); ++i) {
        std::map<std::int32_t, kafka::ListedOffset> listed;
        for (const auto& one : answers[i].value_or(std::vector<kafka::ListedOffset>())) {
            listed[one.partition] = one;
        }
        const auto& leader = leaders.brokers[i]->agent;
        const auto failure =
            answers[i] ? "its response omits the partition" : answers[i].error().message;
        for (const auto partition : leaders.partitions.at(leader.id).front().partitions) {
            const auto found = listed.find(partition);
            if (found != listed.end() && found->second.error == 0) {
                logs[partition].*member = found->second.offset;
                continue;
            }
            logs[partition].problem = fmt::format(
                "{} did not report the offsets of {}-{}: {}", leader.name, topic, partition,
                found == listed.end() ? failure : kafka::error_name(found->second.error));
        }
    }
}

void add_directory_sizes(const kafka::LogDir& directory, PartitionLogs& logs) {
    for (const auto& topic : directory.topics) {
        for (const auto& replica : topic.partitions) {
            if (!replica.future && logs.contains(replica.index)) {
                logs[replica.index].bytes = replica.bytes;
            }
        }
    }
}

}  // namespace

Result<void> select_partition(kafka::Topic& topic, std::int64_t partition) {
    std::erase_if(topic.partitions,
                  [&](const auto& one) { return partition >= 0 && one.index != partition; });
    if (topic.partitions.empty()) {
        return fail(
            ErrorKind::not_found,
            fmt::format("there is no topic '{}'{}", topic.name,
                        partition < 0 ? "" : fmt::format(" with a partition {}", partition)));
    }
    return {};
}

PartitionLogs read_partition_logs(AskedBrokers& brokers, const kafka::Topic& topic,
                                  std::int64_t timestamp) {
    PartitionLogs logs;
    for (const auto& partition : topic.partitions) {
        auto& log = logs[partition.index] = {.leader = partition.leader};
        if (brokers.find(log.leader) == nullptr) {
            log.problem = fmt::format("{}-{} has no leader", topic.name, partition.index);
        }
    }
    add_log_offsets(brokers, topic.name, kafka::kEarliestOffset, &PartitionLog::start, logs);
    add_log_offsets(brokers, topic.name, kafka::kLatestOffset, &PartitionLog::end, logs);
    // The time is looked up last, so that "no record is that new" holds up to the end offset.
    if (timestamp >= 0) {
        add_log_offsets(brokers, topic.name, timestamp, &PartitionLog::at_time, logs);
    }
    for (auto& [partition, log] : logs) {
        log.end = std::max(log.start, log.end);
        log.at_time = log.at_time < 0 ? log.end : std::clamp(log.at_time, log.start, log.end);
    }
    return logs;
}

void add_log_sizes(AskedBrokers& brokers, const std::string& topic, PartitionLogs& logs) {
    const LogLeaders leaders(brokers, topic, logs);
    const auto ask = [&](AskedBroker& broker, kafka::CallLimit limit) {
        return broker.exchange.ask(
            kafka::ApiKey::describe_log_dirs,
            kafka::encode_describe_log_dirs(leaders.partitions.at(broker.agent.id)),
            kafka::decode_describe_log_dirs, limit);
    };
    for (auto& answer : brokers.ask_each<kafka::LogDirs>(leaders.brokers, ask)) {
        const auto found = std::move(answer).value_or(kafka::LogDirs{});
        for (const auto& directory : found.directories) {
            add_directory_sizes(directory, logs);
        }
    }
}

std::optional<std::int64_t> read_remote_bytes(AskedBrokers& brokers, const std::string& topic,
                                              const PartitionLogs& logs) {
    if (std::ranges::any_of(logs, [](const auto& log) { return !log.second.problem.empty(); })) {
        return std::nullopt;
    }
    const auto target = http::make_target(
        "/v1/jmx",
        {{"pattern",
          "kafka.server:type=BrokerTopicMetrics,name=RemoteLogSizeBytes,topic=" + topic}});
    const auto ask = [&](AskedBroker& broker, kafka::CallLimit limit) {
        return broker.agent.api->ask({.target = target}, limit.time);
    };
    std::int64_t total = 0;
    for (const auto& answer :
         brokers.ask_each<std::string>(LogLeaders(brokers, topic, logs).brokers, ask)) {
        const auto page = parse_json(answer.value_or("")).value_or(Json::Value());
        const auto& bytes = page["beans"][0]["attributes"][0]["value"];
        if (!bytes.isInt64()) {
            return std::nullopt;
        }
        total += bytes.asInt64();
    }
    return total;
}

Result<kafka::FetchResponse> fetch_from(AskedBrokers& brokers, std::int32_t leader,
                                        const std::string& topic, std::int32_t partition,
                                        std::int64_t offset, kafka::FetchOptions options) {
    auto* const asked = brokers.find(leader);
    if (asked == nullptr) {
        return fail(ErrorKind::unreachable, "the partition has no leader");
    }
    const auto ask = [&](AskedBroker& broker, kafka::CallLimit limit) {
        return broker.exchange.ask(kafka::ApiKey::fetch,
                                   kafka::encode_fetch(topic, partition, offset, options),
                                   kafka::decode_fetch, limit);
    };
    return std::move(brokers.ask_each<kafka::FetchResponse>({asked}, ask).front());
}

std::vector<AgeVerdict> check_record_ages(AskedBrokers& brokers,
                                          const std::vector<OldRecords>& ranges,
                                          const AgeOptions& options) {
    const auto fetch = [&](const OldRecords& range, std::int64_t offset, kafka::FetchOptions size) {
        return fetch_from(brokers, range.leader, range.topic, range.partition, offset, size);
    };
    return check_record_ages(ranges, options, fetch, SystemClock());
}

}  // namespace ballast
