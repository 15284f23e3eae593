#include "coordinator/agents/replica_moves.hpp"

#include <algorithm>
#include <array>
#include <span>

#include "common/http/target.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "common/kafka/describe_log_dirs.hpp"
#include "common/kafka/incremental_alter_configs.hpp"
#include "common/kafka/metadata.hpp"
#include "common/kafka/own_changes.hpp"
#include "coordinator/agents/broker_channel.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;
using kafka::ApiKey;
using std::chrono::milliseconds;

namespace {

constexpr std::int16_t kUnknownTopic = 3;
constexpr std::int16_t kNoReassignmentInProgress = 85;  // it ended before the cancel came
// A KRaft controller writes at most 10,000 records for a request; ZooKeeper takes its time for
// each.
constexpr std::size_t kTopicsPerRequest = 200;
constexpr std::array kRates{"leader.replication.throttled.rate",
                            "follower.replication.throttled.rate"};
constexpr std::array kDiskRates{"replica.alter.log.dirs.io.max.bytes.per.second"};

class AskedBroker {
  public:
    AskedBroker(agent_api::Agent& agent, BrokerChannel::Use use, milliseconds limit)
        : channel_(agent, use), limit_{.time = limit, .response_bytes = kafka::kMaxMetadataFrame} {}

    net::awaitable<Result<void>> begin() { return exchange_.negotiate(limit_); }
    template <class Decode>
    auto ask(ApiKey key, std::string body, Decode decode) {
        return exchange_.ask(key, std::move(body), decode, limit_);
    }

  private:
    BrokerChannel channel_;
    kafka::CallLimit limit_;
    kafka::Exchange exchange_{channel_, "ballast-coordinator"};
};

void add(const kafka::LogDir& directory, DiskUse& use) {
    for (const auto& topic : directory.topics) {
        auto& sizes = use.partitions[topic.name];
        for (const auto& partition : topic.partitions) {
            const auto at = static_cast<std::size_t>(std::max(partition.index, 0));
            sizes.resize(std::max(sizes.size(), at + 1), -1);
            sizes[at] = std::max(sizes[at], partition.bytes);
            use.bytes += partition.bytes;
        }
    }
    if (directory.total_bytes >= 0) {
        use.total_bytes = use.total_bytes.value_or(0) + directory.total_bytes;
        use.free_bytes = use.free_bytes.value_or(0) + directory.usable_bytes;
    }
}

net::awaitable<Result<void>> alter(agent_api::Agent& agent, kafka::IncrementalAlterConfigs request,
                                   milliseconds limit,
                                   kafka::OwnPurpose purpose = kafka::OwnPurpose::throttle) {
    AskedBroker kafka(agent, BrokerChannel::Use::changes, limit);
    CO_TRY_VOID(co_await kafka.begin());
    CO_TRY(const auto body, approve_own(purpose, request));
    CO_TRY(const auto results, co_await kafka.ask(ApiKey::incremental_alter_configs, body,
                                                  kafka::decode_incremental_alter_configs));
    for (const auto& result : results) {
        if (result.error != kUnknownTopic) {
            CO_TRY_VOID(kafka::check_error(result.error, result.message));
        }
    }
    co_return Result<void>{};
}

kafka::ConfigChange change(const char* name, const std::string& value) {
    return {
        .name = name,
        .operation = value.empty() ? kafka::ConfigOperation::remove : kafka::ConfigOperation::set,
        .value = value};
}

kafka::IncrementalAlterConfigs with_rate(std::span<const char* const> settings, std::int32_t broker,
                                         std::int64_t rate) {
    kafka::IncrementalAlterConfigs request{
        .resources = {
            {.resource = {kafka::ResourceType::broker, std::to_string(broker)}, .changes = {}}}};
    for (const auto* name : settings) {
        request.resources.front().changes.push_back(
            change(name, rate == 0 ? "" : std::to_string(rate)));
    }
    return request;
}

Result<void> check_partitions(const std::vector<kafka::PartitionResult>& partitions) {
    for (const auto& partition : partitions) {
        if (partition.error != 0 && partition.error != kUnknownTopic &&
            partition.error != kNoReassignmentInProgress) {
            return std::unexpected(
                in_context(kafka::check_error(partition.error, partition.message).error(),
                           partition.topic + "-" + std::to_string(partition.partition)));
        }
    }
    return {};
}

net::awaitable<Result<void>> send_reassignment(agent_api::Agent& agent,
                                               kafka::AlterPartitionReassignments request,
                                               milliseconds limit, kafka::OwnPurpose purpose) {
    AskedBroker kafka(agent, BrokerChannel::Use::changes, limit);
    CO_TRY_VOID(co_await kafka.begin());
    request.timeout = limit;
    CO_TRY(const auto body, approve_own(purpose, request));
    CO_TRY(const auto answer, co_await kafka.ask(ApiKey::alter_partition_reassignments, body,
                                                 kafka::decode_alter_partition_reassignments));
    CO_TRY_VOID(kafka::check_error(answer.error, answer.message));
    co_return check_partitions(answer.partitions);
}

}  // namespace

net::awaitable<Result<DiskUse>> read_disk_use(
    agent_api::Agent& agent, std::optional<std::vector<kafka::TopicPartitions>> topics,
    milliseconds limit) {
    AskedBroker kafka(agent, BrokerChannel::Use::reads, limit);
    CO_TRY_VOID(co_await kafka.begin());
    CO_TRY(auto answer,
           co_await kafka.ask(ApiKey::describe_log_dirs, kafka::encode_describe_log_dirs(topics),
                              kafka::decode_describe_log_dirs));
    CO_TRY_VOID(kafka::check_error(answer.error, {}));
    DiskUse use;
    for (const auto& directory : answer.directories) {
        add(directory, use);
    }
    use.directories = std::move(answer);
    co_return use;
}

net::awaitable<Result<void>> move_replicas(agent_api::Agent& agent,
                                           kafka::AlterPartitionReassignments request,
                                           milliseconds limit) {
    return send_reassignment(agent, std::move(request), limit, kafka::OwnPurpose::journaled);
}

net::awaitable<Result<void>> move_canary(
    agent_api::Agent& agent, std::vector<kafka::AlterPartitionReassignments::Partition> moves,
    std::optional<std::size_t> min_isr, milliseconds limit) {
    if (min_isr) {
        kafka::IncrementalAlterConfigs setting;
        setting.resources.push_back(
            {.resource = {kafka::ResourceType::topic, kafka::kCanaryTopic},
             .changes = {change("min.insync.replicas", std::to_string(*min_isr))}});
        CO_TRY_VOID(co_await alter(agent, std::move(setting), limit, kafka::OwnPurpose::canary));
    }
    kafka::AlterPartitionReassignments request;
    request.topics.push_back({.name = kafka::kCanaryTopic, .partitions = std::move(moves)});
    co_return co_await send_reassignment(agent, std::move(request), limit,
                                         kafka::OwnPurpose::canary);
}

net::awaitable<Result<void>> move_on_disks(agent_api::Agent& agent,
                                           std::vector<kafka::LogDirMoves> request,
                                           milliseconds limit) {
    AskedBroker kafka(agent, BrokerChannel::Use::changes, limit);
    CO_TRY_VOID(co_await kafka.begin());
    CO_TRY(const auto partitions, co_await kafka.ask(ApiKey::alter_replica_log_dirs,
                                                     kafka::encode_alter_replica_log_dirs(request),
                                                     kafka::decode_alter_replica_log_dirs));
    co_return check_partitions(partitions);
}

net::awaitable<Result<void>> limit_moves(agent_api::Agent& agent, std::int32_t broker,
                                         std::int64_t rate, milliseconds limit) {
    return alter(agent, with_rate(kRates, broker, rate), limit);
}

net::awaitable<Result<void>> limit_moves_on_disks(agent_api::Agent& agent, std::int32_t broker,
                                                  std::int64_t rate, milliseconds limit) {
    return alter(agent, with_rate(kDiskRates, broker, rate), limit);
}

bool is_move_limit(std::string_view setting, bool on_disks) {
    return on_disks ? std::ranges::count(kDiskRates, setting) > 0
                    : std::ranges::count(kRates, setting) > 0;
}

net::awaitable<Result<void>> count_moves(agent_api::Agent& agent,
                                         const std::vector<TopicLimit>& topics,
                                         milliseconds limit) {
    kafka::IncrementalAlterConfigs request;
    for (const auto& topic : topics) {
        request.resources.push_back(
            {.resource = {kafka::ResourceType::topic, topic.topic},
             .changes = {change("leader.replication.throttled.replicas", topic.senders),
                         change("follower.replication.throttled.replicas", topic.takers)}});
        if (request.resources.size() == kTopicsPerRequest || &topic == &topics.back()) {
            CO_TRY_VOID(co_await alter(agent, request, limit));
            request.resources.clear();
        }
    }
    co_return Result<void>{};
}

net::awaitable<Result<std::string>> read_logged_errors(agent_api::Agent& agent,
                                                       const std::string& pattern,
                                                       std::chrono::seconds since,
                                                       milliseconds limit) {
    return agent.ask(
        {.target = http::make_target("/v1/logs", {{"level", "ERROR"},
                                                  {"grep", pattern},
                                                  {"since", std::to_string(since.count()) + "s"},
                                                  {"tail", "100"}})},
        limit);
}

}  // namespace ballast::coordinator
