#include "coordinator/mirror/maker_settings.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/replace.hpp>
#include <span>

#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"

namespace ballast::mirror {
namespace {

// None of these can lose, reorder or add a record.
constexpr auto kConnectionKeys = std::to_array<std::string_view>(
    {"client.id", "connections.max.idle.ms", "metadata.max.age.ms", "receive.buffer.bytes",
     "request.timeout.ms", "send.buffer.bytes", "socket.connection.setup.timeout.max.ms",
     "socket.connection.setup.timeout.ms"});
constexpr auto kConsumerKeys = std::to_array<std::string_view>(
    {"client.rack", "fetch.max.bytes", "fetch.max.wait.ms", "fetch.min.bytes",
     "max.partition.fetch.bytes", "max.poll.records"});
constexpr auto kProducerKeys = std::to_array<std::string_view>(
    {"batch.size", "buffer.memory", "compression.gzip.level", "compression.lz4.level",
     "compression.type", "compression.zstd.level", "linger.ms", "max.request.size"});

// An inline secret would be stored in the configuration topic. `role` is "consumer" or "producer".
std::string client_lines(const std::string& alias, const MakerClient& client, std::string_view role,
                         std::span<const std::string_view> tuning_keys) {
    auto lines = property_line(alias + ".bootstrap.servers", client.bootstrap);
    for (const auto& key : client.keys) {
        const auto value = fmt::format("${{file:{}:{}}}", client.file.string(), key);
        if (key.starts_with("ssl.") || key.starts_with("sasl.") || key == "security.protocol" ||
            key == "client.dns.lookup") {
            lines += property_line(fmt::format("{}.{}", alias, key), value);
        } else if (std::ranges::count(tuning_keys, key) + std::ranges::count(kConnectionKeys, key) >
                   0) {
            lines += property_line(fmt::format("{}.{}.{}", alias, role, key), value);
        }
    }
    return lines;
}

// MirrorMaker only copies committed records under their own names, and writes nothing to the
// source. The replication factor -1 stands for the target's default. The heartbeat connector would
// create its topic even when it is turned off, so it gets an invalid setting. The system sizes the
// socket buffers, because Kafka's default allows only 1 MB/s over a link with 70 ms.
constexpr std::string_view kFixedSettings = R"(clusters=source,target
source->target.enabled=true
config.providers=file
config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider
replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy
topics.exclude=__.*
emit.heartbeats.enabled=false
emit.checkpoints.enabled=false
emit.offset-syncs.enabled=false
heartbeats.topic.replication.factor=disabled-by-ballast
heartbeats.replication.enabled=false
refresh.topics.enabled=false
refresh.groups.enabled=false
sync.topic.configs.enabled=false
sync.topic.acls.enabled=false
sync.group.offsets.enabled=false
source.consumer.allow.auto.create.topics=false
source.consumer.isolation.level=read_committed
source.consumer.max.poll.records=5000
source.consumer.fetch.max.bytes=8388608
source.consumer.receive.buffer.bytes=-1
target.producer.send.buffer.bytes=-1
target.producer.enable.idempotence=true
target.producer.max.in.flight.requests.per.connection=5
target.producer.compression.type=lz4
target.producer.batch.size=65536
target.producer.max.request.size=33554432
target.offset.flush.interval.ms=2000
target.scheduled.rebalance.max.delay.ms=0
target.plugin.discovery=service_load
plugin.discovery=service_load
config.storage.replication.factor=-1
offset.storage.replication.factor=-1
status.storage.replication.factor=-1
)";

}  // namespace

std::string maker_settings(const std::string& name, const MakerClient& source,
                           const MakerClient& target,
                           const std::map<std::string, MirroredTopic>& topics, std::int64_t tasks) {
    constexpr std::size_t kDigest = 12;
    // Each task has its own producer, whose buffer must hold the largest request.
    const auto buffer = std::max(128 * kMebi / tasks, 40 * kMebi);
    const auto own = state_topic(name);
    std::vector<std::string> patterns;
    std::string partitions;
    for (const auto& [id, topic] : topics) {
        patterns.push_back(boost::replace_all_copy(topic.name, ".", "[.]"));
        partitions += fmt::format("{} {}\n", id, topic.partitions);
    }
    const auto text = std::string(kFixedSettings) +
                      property_line("tasks.max", std::to_string(tasks)) +
                      property_line("target.producer.buffer.memory", std::to_string(buffer)) +
                      client_lines("source", source, "consumer", kConsumerKeys) +
                      client_lines(kTargetAlias, target, "producer", kProducerKeys) +
                      property_line("source->target.topics", join(patterns, ",")) +
                      property_line("target.group.id", own) +
                      property_line("offset.storage.topic", own + ".offsets") +
                      property_line("status.storage.topic", own + ".status");
    return text +
           property_line("config.storage.topic",
                         own + ".config." + sha256_hex(text + partitions).substr(0, kDigest));
}

// The default heap holds the buffers of eight tasks. One record of the configuration topic lists a
// task's partitions, and must stay well below 1 MiB.
std::int64_t default_tasks(const std::map<std::string, MirroredTopic>& topics, std::int64_t cores) {
    constexpr std::int64_t kListedBytes = kMebi / 2;
    std::int64_t partitions = 0;
    std::int64_t listed = 0;
    for (const auto& [id, topic] : topics) {
        partitions += topic.partitions;
        listed += topic.partitions * (std::ssize(topic.name) + 6);
    }
    return std::max(std::min({cores, partitions, std::int64_t{8}}), 1 + listed / kListedBytes);
}

bool is_infrastructure_topic(std::string_view topic) {
    return topic.starts_with("__") || topic == "heartbeats" ||
           topic.ends_with(".checkpoints.internal") ||
           (topic.starts_with("mm2") && topic.ends_with(".internal"));
}

bool can_be_mirrored(std::string_view topic) {
    return !is_infrastructure_topic(topic) && !topic.starts_with('.') &&
           !topic.ends_with("heartbeats");
}

std::string position_key(const std::string& topic, std::int32_t partition) {
    return fmt::format(
        R"(["MirrorSourceConnector",{{"cluster":"source","partition":{},"topic":"{}"}}])",
        partition, topic);
}

Records position_tombstones(const Records& offsets, const std::set<std::string>& topics) {
    Records tombstones;
    for (const auto& [key, value] : offsets) {
        // The topic is the last string in the key.
        const auto head = key.substr(0, key.rfind('"'));
        if (topics.contains(head.substr(head.rfind('"') + 1))) {
            tombstones[key] = "";
        }
    }
    return tombstones;
}

std::optional<std::int64_t> last_copied(const Records& offsets, const std::string& key) {
    const auto found = offsets.find(key);
    const auto value = parse_json(found == offsets.end() ? "" : found->second);
    const auto offset = value ? JsonView(*value).integer("offset").value_or(-1) : -1;
    return offset < 0 || offset == INT64_MAX ? std::nullopt : std::optional(offset);
}

std::string task_failure(const Records& status) {
    constexpr std::size_t kLongest = 400;
    for (const auto& [key, text] : status) {
        const auto value = parse_json(text).value_or(Json::Value(Json::objectValue));
        const JsonView view(value);
        if (!key.contains("MirrorSourceConnector") || view.string("state") != "FAILED") {
            continue;
        }
        const auto trace = view.string("trace").value_or("");
        const auto cause = trace.rfind("Caused by: ");
        const auto line =
            trace.substr(cause == std::string::npos ? 0 : trace.find(": ", cause) + 2);
        return "MirrorMaker has failed with " + line.substr(0, std::min(line.find('\n'), kLongest));
    }
    return {};
}

}  // namespace ballast::mirror
