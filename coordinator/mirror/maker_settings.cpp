#include "coordinator/mirror/maker_settings.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <boost/algorithm/string/replace.hpp>

#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"

namespace ballast::mirror {
namespace {

// An inline secret would be stored in the configuration topic.
std::string client_lines(const std::string& alias, const MakerClient& client) {
    auto lines = property_line(alias + ".bootstrap.servers", client.bootstrap);
    for (const auto& key : client.keys) {
        if (key.starts_with("ssl.") || key.starts_with("sasl.") || key == "security.protocol" ||
            key == "client.dns.lookup") {
            lines += property_line(fmt::format("{}.{}", alias, key),
                                   fmt::format("${{file:{}:{}}}", client.file.string(), key));
        }
    }
    return lines;
}

// MirrorMaker only copies committed records under their own names, and writes nothing to the
// source. The replication factor -1 stands for the target's default. The heartbeat connector would
// create its topic even when it is turned off, so it gets an invalid setting.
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
target.producer.enable.idempotence=true
target.producer.max.in.flight.requests.per.connection=5
target.producer.compression.type=lz4
target.producer.batch.size=65536
target.producer.max.request.size=33554432
target.producer.buffer.memory=134217728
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
                           const std::map<std::string, MirroredTopic>& topics) {
    constexpr std::size_t kDigest = 12;
    const auto own = state_topic(name);
    std::vector<std::string> patterns;
    std::string partitions;
    for (const auto& [id, topic] : topics) {
        patterns.push_back(boost::replace_all_copy(topic.name, ".", "[.]"));
        partitions += fmt::format("{} {}\n", id, topic.partitions);
    }
    const auto text = std::string(kFixedSettings) + client_lines("source", source) +
                      client_lines(kTargetAlias, target) +
                      property_line("source->target.topics", join(patterns, ",")) +
                      property_line("target.group.id", own) +
                      property_line("offset.storage.topic", own + ".offsets") +
                      property_line("status.storage.topic", own + ".status");
    return text +
           property_line("config.storage.topic",
                         own + ".config." + sha256_hex(text + partitions).substr(0, kDigest));
}

bool can_be_mirrored(std::string_view topic) {
    return !topic.starts_with("__") && !topic.starts_with('.') && !topic.ends_with("heartbeats") &&
           !topic.ends_with(".checkpoints.internal") &&
           !(topic.starts_with("mm2") && topic.ends_with(".internal"));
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
