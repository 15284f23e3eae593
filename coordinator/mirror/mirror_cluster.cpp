#include "coordinator/mirror/mirror_cluster.hpp"

#include <fmt/format.h>

#include <boost/container_hash/hash.hpp>

#include "common/kafka/broker_questions.hpp"
#include "common/kafka/produce.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/admin/direct_agents.hpp"
#include "coordinator/admin/groups/end_offsets.hpp"
#include "coordinator/admin/groups/group_questions.hpp"

namespace ballast::mirror {
namespace {

using kafka::ApiKey;

constexpr std::chrono::seconds kRequestLimit{10};

std::size_t digest_of(const kafka::FetchedRecord& record) {
    const std::hash<kafka::FetchedRecord::Bytes> hash;
    auto digest = hash(record.key);
    boost::hash_combine(digest, hash(record.value));
    for (const auto& [name, value] : record.headers) {
        boost::hash_combine(digest, hash(name));
        boost::hash_combine(digest, hash(value));
    }
    return digest;
}

// The groups of a partition often stand close together, so the last fetch is kept.
struct LogScanner {
    MirrorCluster* cluster;
    PartitionName partition;
    std::int64_t end;
    std::vector<LogRecord> records = {};
    std::int64_t first = 0;
    std::int64_t next = 0;

    Result<void> operator()(std::int64_t from, const std::function<bool(const LogRecord&)>& visit) {
        constexpr std::int32_t kFirstBytes = 32 << 10;
        constexpr std::int32_t kLaterBytes = 1 << 20;
        for (auto bytes = kFirstBytes; from < end; from = next, bytes = kLaterBytes) {
            if (from < first || from >= next) {
                records.clear();
                first = next = from;
                TRY(next, cluster->fetch(partition, from, bytes, [&](const auto& record) {
                    records.push_back({record.offset, record.timestamp, digest_of(record)});
                }));
            }
            for (const auto& record : records) {
                if (record.offset >= from && (record.offset >= end || !visit(record))) {
                    return {};
                }
            }
        }
        return {};
    }
};

}  // namespace

MirrorCluster::MirrorCluster(std::vector<BrokerAgent> agents, Side side)
    : reader_(std::move(agents), kRequestLimit), side_(side) {
    reader_.skip_log_offsets();
}

Result<std::unique_ptr<MirrorCluster>> MirrorCluster::connect(
    const std::shared_ptr<coordinator::DirectCluster>& cluster, Side side) {
    const auto greeted = run_here(cluster->bootstrap(kRequestLimit));
    auto opened = std::make_unique<MirrorCluster>(direct_agents(cluster), side);
    if (!greeted) {
        auto failed = opened->failure("reach a broker", greeted.error().message);
        if (greeted.error().code == "WRONG_CLUSTER") {
            failed.error().code = greeted.error().code;
        }
        return failed;
    }
    return opened;
}

std::unexpected<Error> MirrorCluster::failure(std::string_view what, const std::string& why) const {
    const bool is_source = side_ == Side::source;
    return fail(ErrorKind::unreachable,
                fmt::format("cannot {} on the {}: {}", what, is_source ? "source" : "target", why),
                is_source ? "SOURCE_UNREADABLE" : "TARGET_UNREADABLE");
}

template <class Decode>
auto MirrorCluster::ask(AskedBroker& broker, ApiKey key, const std::string& body, Decode decode) {
    using Value = typename decltype(decode(std::string_view()))::value_type;
    return std::move(reader_.brokers()
                         .ask_each<Value>({&broker},
                                          [&](AskedBroker& one, kafka::CallLimit limit) {
                                              return one.exchange.ask(key, body, decode, limit);
                                          })
                         .front());
}

Result<void> MirrorCluster::read_topics(const kafka::TopicSelection& topics) {
    auto& brokers = reader_.brokers();
    if (!std::exchange(has_versions_, true)) {
        (void)brokers.ask_each<void>(brokers.all(), [](AskedBroker& one, kafka::CallLimit limit) {
            return one.exchange.negotiate(limit);  // A broker that fails is not asked again.
        });
    }
    Result<kafka::Metadata> metadata = fail(ErrorKind::unreachable, "there are no brokers");
    for (auto* const broker : brokers.all()) {
        if (!metadata) {
            metadata = std::move(
                brokers
                    .ask_each<kafka::Metadata>({broker},
                                               [&](AskedBroker& one, kafka::CallLimit limit) {
                                                   return ask_metadata(one.exchange, topics, limit);
                                               })
                    .front());
        }
    }
    if (!metadata) {
        return failure("read the topics", metadata.error().message);
    }
    id_ = metadata->cluster_id;
    std::erase_if(topics_, [&](const auto& /*known*/) { return topics.all; });
    for (auto& topic : metadata->topics) {
        std::ranges::sort(topic.partitions, {}, &kafka::Partition::index);
        topics_.erase(topic.name);
        if (!topic.partitions.empty()) {
            topics_.emplace(topic.name, topic);
        }
    }
    return {};
}

const kafka::Topic* MirrorCluster::find(const std::string& name) const {
    const auto found = topics_.find(name);
    return found == topics_.end() ? nullptr : &found->second;
}

Result<AskedBroker*> MirrorCluster::leader_of(const PartitionName& partition) {
    const auto* const topic = find(partition.first);
    const auto number = static_cast<std::size_t>(partition.second);
    auto* const leader = topic == nullptr || number >= topic->partitions.size()
                             ? nullptr
                             : reader_.brokers().find(topic->partitions[number].leader);
    if (leader == nullptr) {
        return failure("read " + to_string(partition), "it has no leader");
    }
    return leader;
}

Result<std::map<std::string, Settings>> MirrorCluster::settings(
    const std::vector<std::string>& topics, const std::vector<std::string>& keys) {
    std::map<std::string, Settings> all;
    if (topics.empty()) {
        return all;
    }
    kafka::DescribeConfigs request;
    for (const auto& topic : topics) {
        request.resources.push_back({{kafka::ResourceType::topic, topic}, keys});
    }
    TRY(auto* const broker, leader_of({topics.front(), 0}));
    const auto answer = ask(*broker, ApiKey::describe_configs, encode_describe_configs(request),
                            kafka::decode_describe_configs);
    if (!answer) {
        return failure("read the topics' settings", answer.error().message);
    }
    for (const auto& topic : *answer) {
        if (topic.error != 0) {
            return failure("read the settings of " + topic.resource.name,
                           kafka::error_name(topic.error) + "; that needs DESCRIBE_CONFIGS");
        }
        for (const auto& entry : topic.entries) {
            all[topic.resource.name][entry.name] = entry.value.value_or("");
        }
    }
    return all;
}

Result<PartitionOffsets> MirrorCluster::offsets(const std::vector<PartitionName>& partitions,
                                                std::int64_t which) {
    std::map<AskedBroker*, std::vector<kafka::TopicPartitions>> by_leader;
    for (const auto& partition : partitions) {
        TRY(auto* const leader, leader_of(partition));
        auto& topics = by_leader[leader];
        if (topics.empty() || topics.back().topic != partition.first) {
            topics.push_back({.topic = partition.first, .partitions = {}});
        }
        topics.back().partitions.push_back(partition.second);
    }
    PartitionOffsets found;
    for (const auto& [leader, topics] : by_leader) {
        const auto answer = ask(*leader, ApiKey::list_offsets,
                                which == kStableOffset ? encode_list_stable_offsets(topics)
                                                       : encode_list_offsets(topics, which),
                                kafka::decode_list_offsets);
        if (!answer) {
            return failure("read the offsets of " + leader->agent.name, answer.error().message);
        }
        for (const auto& listed : *answer) {
            if (listed.error != 0) {
                return failure("read the offsets of " + to_string({listed.topic, listed.partition}),
                               kafka::error_name(listed.error));
            }
            found[{listed.topic, listed.partition}] = listed.offset;
        }
    }
    if (!std::ranges::all_of(partitions, [&](const auto& one) { return found.contains(one); })) {
        return failure("read the offsets", "the answer lacks a partition");
    }
    return found;
}

Result<std::int64_t> MirrorCluster::fetch(
    const PartitionName& partition, std::int64_t from, std::int32_t bytes,
    const std::function<void(const kafka::FetchedRecord&)>& visit) {
    TRY(auto* const leader, leader_of(partition));
    const auto fetched = ask(*leader, ApiKey::fetch,
                             kafka::encode_fetch(partition.first, partition.second, from,
                                                 {.read_committed = true, .bytes = bytes}),
                             kafka::decode_fetch);
    const auto next = fetched ? kafka::visit_records(
                                    fetched->batches, from,
                                    [&](const kafka::FetchedRecord& record) {
                                        if (!record.aborted) {
                                            visit(record);
                                        }
                                        return true;
                                    },
                                    fetched->aborted)
                              : std::unexpected(fetched.error());
    if (!next || *next <= from) {
        return failure(fmt::format("read {} at offset {}", to_string(partition), from),
                       next ? "the broker returned no record" : next.error().message);
    }
    return next;
}

PartitionLog MirrorCluster::log_of(const PartitionName& partition, std::int64_t start,
                                   std::int64_t end) {
    return {.start = start,
            .end = end,
            .scan = LogScanner{this, partition, end},
            .find_time = [this, partition](std::int64_t time) -> Result<std::int64_t> {
                TRY(const auto found, offsets({partition}, time));
                return found.at(partition);
            }};
}

Result<void> MirrorCluster::produce(const PartitionName& partition, const Records& records) {
    TRY(auto* const leader, leader_of(partition));
    leader->channel.set_changes(true);
    const auto written = ask(*leader, ApiKey::produce,
                             kafka::encode_produce(partition.first, partition.second, records,
                                                   SystemClock().wall(), kRequestLimit / 2),
                             kafka::decode_produce);
    leader->channel.set_changes(false);
    return written ? written : failure("write to " + partition.first, written.error().message);
}

Result<std::vector<Group>> MirrorCluster::groups() {
    auto all = reader_.list({});
    if (!all || !reader_.gaps().empty()) {
        return failure("read the consumer groups",
                       all ? reader_.gaps().front() : all.error().message);
    }
    return all;
}

// Unlike the reader, this needs no right to describe the offsets topic.
Result<bool> MirrorCluster::has_members(const std::string& group) {
    auto& brokers = reader_.brokers();
    for (const auto& answer :
         brokers.ask_each<ToldGroups>(brokers.all(), [&](AskedBroker& one, kafka::CallLimit limit) {
             return ask_groups(one.exchange, {group}, limit);
         })) {
        if (answer && answer->groups.front().error == 0) {
            return !answer->groups.front().members.empty();
        }
    }
    return failure("describe the group " + group, "no broker answers as its coordinator");
}

std::string to_string(const PartitionName& partition) {
    return fmt::format("{}-{}", partition.first, partition.second);
}

std::vector<PartitionName> partitions_of(const std::string& topic, std::int64_t count) {
    std::vector<PartitionName> partitions;
    for (std::int32_t number = 0; number < count; ++number) {
        partitions.emplace_back(topic, number);
    }
    return partitions;
}

std::string id_of(const kafka::Topic& topic) {
    return topic.id == kafka::Uuid() ? "" : topic.id.text();
}

}  // namespace ballast::mirror
