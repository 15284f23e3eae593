#include "coordinator/mirror/mirror_cluster.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <boost/container_hash/hash.hpp>

namespace ballast::mirror {
namespace {

using namespace std::chrono_literals;

constexpr const char* kUnreadableRecords = "RECORDS_UNREADABLE";
constexpr std::size_t kTopicsInRequest = 500;

// Brokers answer these while a leader or a group coordinator changes, or the remote index loads.
constexpr auto kPassingErrors = std::to_array<std::string_view>(
    {"NOT_LEADER_OR_FOLLOWER", "LEADER_NOT_AVAILABLE", "OFFSET_NOT_AVAILABLE",
     "UNKNOWN_TOPIC_OR_PARTITION", "KAFKA_STORAGE_ERROR", "NOT_ENOUGH_REPLICAS", "NOT_CONTROLLER",
     "NOT_COORDINATOR", "COORDINATOR_NOT_AVAILABLE", "COORDINATOR_LOAD_IN_PROGRESS",
     "REPLICA_NOT_AVAILABLE"});

LogRecord summary_of(const kafka::FetchedRecord& record) {
    const std::hash<kafka::FetchedRecord::Bytes> hash;
    LogRecord summary{
        .offset = record.offset,
        .timestamp = record.timestamp,
        .digest = hash(record.value),
        .key = hash(record.key),
        .bytes = std::ssize(record.key.value_or("")) + std::ssize(record.value.value_or("")),
        .is_tombstone = !record.value};
    boost::hash_combine(summary.digest, summary.key);
    for (const auto& [name, value] : record.headers) {
        boost::hash_combine(summary.digest, hash(name));
        boost::hash_combine(summary.digest, hash(value));
        summary.bytes += std::ssize(name) + std::ssize(value.value_or(""));
    }
    return summary;
}

}  // namespace

bool is_unreadable(const Error& error) {
    return error.code == kUnreadableRecords;
}

std::unexpected<Error> MirrorCluster::failure(std::string_view what, const Error& cause) const {
    const bool is_source = side_ == Side::source;
    return fail(ErrorKind::unreachable,
                fmt::format("cannot {} on the {}: {}", what, is_source ? "source" : "target",
                            cause.message),
                is_unreadable(cause) ? cause.code
                : is_source          ? "SOURCE_UNREADABLE"
                                     : "TARGET_UNREADABLE");
}

// Only the leaders are renewed, so that callers keep the topics and IDs that they have compared.
bool MirrorCluster::wait_for_retry(const Error& error, SteadyTime began) {
    const bool passes = error.kind == ErrorKind::unreachable ||
                        error.kind == ErrorKind::timed_out ||
                        std::ranges::count(kPassingErrors, error.code) > 0;
    if (!passes || steady() - began >= patience_.failures) {
        return false;
    }
    pause(500ms);
    link_->reconnect();
    const auto metadata = link_->metadata({.all = true, .names = {}});
    for (const auto& topic : metadata ? std::span(metadata->topics) : std::span<kafka::Topic>()) {
        const auto known = topics_.find(topic.name);
        for (const auto& partition : topic.partitions) {
            const auto number = static_cast<std::size_t>(partition.index);
            if (known != topics_.end() && known->second.id == topic.id &&
                number < known->second.partitions.size()) {
                known->second.partitions[number].leader = partition.leader;
            }
        }
    }
    return true;
}

template <class Attempt>
auto MirrorCluster::retry(std::string_view what, Attempt attempt) {
    const auto began = steady();
    auto result = attempt();
    while (!result && wait_for_retry(result.error(), began)) {
        result = attempt();
    }
    if (!result) {
        result = failure(what, result.error());
    }
    return result;
}

template <class Attempt>
auto MirrorCluster::ask_any_broker(std::string_view what, Attempt attempt) {
    return retry(what, [&] {
        decltype(attempt(0)) result = fail(ErrorKind::unreachable, "there are no brokers");
        for (const auto broker : brokers_) {
            if (!result) {
                result = attempt(broker);
            }
        }
        return result;
    });
}

Result<void> MirrorCluster::read_topics(const kafka::TopicSelection& topics) {
    TRY(auto metadata, retry("read the topics", [&] { return link_->metadata(topics); }));
    id_ = metadata.cluster_id;
    brokers_.clear();
    std::ranges::transform(metadata.brokers, std::back_inserter(brokers_), &kafka::Broker::id);
    std::erase_if(topics_, [&](const auto& /*known*/) { return topics.all; });
    for (auto& topic : metadata.topics) {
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

Result<std::int32_t> MirrorCluster::leader_of(const PartitionName& partition) const {
    const auto* const topic = find(partition.first);
    const auto number = static_cast<std::size_t>(partition.second);
    if (topic == nullptr || number >= topic->partitions.size()) {
        return fail(ErrorKind::not_found, to_string(partition) + " does not exist");
    }
    if (topic->partitions[number].leader < 0) {
        return fail(ErrorKind::unreachable, to_string(partition) + " has no leader");
    }
    return topic->partitions[number].leader;
}

Result<std::map<std::string, TopicSettings>> MirrorCluster::settings(
    const std::vector<std::string>& topics, const std::optional<std::vector<std::string>>& keys) {
    std::map<std::string, TopicSettings> all;
    for (std::size_t first = 0; first < topics.size(); first += kTopicsInRequest) {
        kafka::DescribeConfigs request;
        for (auto i = first; i < std::min(first + kTopicsInRequest, topics.size()); ++i) {
            request.resources.push_back({{kafka::ResourceType::topic, topics[i]}, keys});
        }
        TRY(const auto answer, ask_any_broker("read the topics' settings", [&](std::int32_t id) {
                return link_->describe_configs(id, request);
            }));
        for (const auto& topic : answer) {
            if (topic.error != 0) {
                return failure(
                    "read the settings of " + topic.resource.name,
                    {.message = kafka::error_name(topic.error) + "; that needs DESCRIBE_CONFIGS"});
            }
            auto& settings = all[topic.resource.name];
            for (const auto& entry : topic.entries) {
                settings.effective[entry.name] = entry.value.value_or("");
                if (entry.source == kafka::ConfigSource::topic && entry.value) {
                    settings.own.insert(entry.name);
                }
            }
            if (settings.value(kTieredKey) == "true") {
                tiered_.insert(topic.resource.name);
            }
        }
    }
    return all;
}

Result<Settings> MirrorCluster::broker_settings(const std::vector<std::string>& keys) {
    TRY(const auto answer, ask_any_broker("read a broker's settings", [&](std::int32_t id) {
            return link_->describe_configs(
                id, {.resources = {{{kafka::ResourceType::broker, std::to_string(id)}, keys}}});
        }));
    Settings settings;
    for (const auto& broker : answer) {
        for (const auto& entry : broker.entries) {
            settings[entry.name] = entry.value.value_or("");
        }
    }
    return settings;
}

std::map<std::int32_t, kafka::LogDirs> MirrorCluster::log_dirs(
    const std::vector<kafka::TopicPartitions>& topics) {
    std::map<std::int32_t, kafka::LogDirs> all;
    for (const auto broker : brokers_) {
        if (auto answer = link_->log_dirs(broker, topics); answer && !answer->directories.empty()) {
            all[broker] = std::move(*answer);
        }
    }
    return all;
}

// It leaves out the partitions without a leader. A negative offset is never read from remote
// storage.
std::map<std::int32_t, std::vector<PartitionOffsets>> MirrorCluster::requests_by_leader(
    const PartitionOffsets& partitions, std::size_t most) const {
    std::map<std::int32_t, std::vector<PartitionOffsets>> requests;
    std::map<std::int32_t, std::size_t> remote_reads;
    for (const auto& [name, offset] : partitions) {
        const auto leader = leader_of(name);
        if (!leader) {
            continue;
        }
        auto& of_leader = requests[*leader];
        auto& remote = remote_reads[*leader];
        if (of_leader.empty() || of_leader.back().size() == most ||
            remote == kafka::kMostRemoteReads) {
            of_leader.emplace_back();
            remote = 0;
        }
        of_leader.back()[name] = offset;
        remote += offset >= 0 && is_tiered(name.first) ? 1U : 0U;
    }
    return requests;
}

// It moves each partition that has answered from `which` to `found`, and returns the first failure.
Result<void> MirrorCluster::list_offsets_once(PartitionOffsets& which, Visibility visibility,
                                              PartitionOffsets& found) {
    Result<void> first;
    const auto note = [&](const Error& error) { first = first ? std::unexpected(error) : first; };
    for (const auto& [leader, requests] : requests_by_leader(which, SIZE_MAX)) {
        for (const auto& request : requests) {
            const auto answer = link_->list_offsets(leader, request, visibility);
            if (!answer) {
                note(in_context(answer.error(), fmt::format("broker {}", leader)));
                break;
            }
            for (const auto& listed : *answer) {
                const PartitionName name{listed.topic, listed.partition};
                if (const auto read = kafka::check_error(listed.error, {}); !read) {
                    note(in_context(read.error(), to_string(name)));
                } else if (which.erase(name) > 0) {
                    found[name] = listed.offset;
                }
            }
        }
    }
    if (!first || which.empty()) {
        return first;
    }
    TRY_VOID(leader_of(which.begin()->first));
    return fail(ErrorKind::invalid, "the answer lacks a partition");
}

Result<PartitionOffsets> MirrorCluster::offsets(PartitionOffsets which, Visibility visibility) {
    PartitionOffsets found;
    TRY_VOID(
        retry("read the offsets", [&] { return list_offsets_once(which, visibility, found); }));
    return found;
}

Result<PartitionOffsets> MirrorCluster::offsets(const std::vector<PartitionName>& partitions,
                                                std::int64_t which) {
    const auto visibility = which == kStableOffset   ? Visibility::committed
                            : which == kLogEndOffset ? Visibility::written
                                                     : Visibility::replicated;
    PartitionOffsets asked;
    for (const auto& partition : partitions) {
        asked[partition] = visibility == Visibility::replicated ? which : kafka::kLatestOffset;
    }
    return offsets(std::move(asked), visibility);
}

PartitionOffsets MirrorCluster::available_offsets(PartitionOffsets which) {
    PartitionOffsets found;
    (void)list_offsets_once(which, Visibility::replicated, found);
    return found;
}

// The broker does not answer on this connection during the throttle time.
Result<FetchedPages> MirrorCluster::fetch_unthrottled(std::int32_t broker,
                                                      const PartitionOffsets& from,
                                                      std::int32_t bytes,
                                                      const FetchVisitor& visit) {
    while (true) {
        TRY(auto fetched, link_->fetch(broker, from, bytes, visit));
        if (!fetched.pages.empty()) {
            return fetched;
        }
        const auto wait = std::max<std::chrono::milliseconds>(fetched.throttle_time, 100ms);
        if (wait > patience_.throttling) {
            return fail(ErrorKind::refused,
                        "a consumer quota has throttled the requests for too long",
                        kUnreadableRecords);
        }
        patience_.throttling -= wait;
        pause(wait);
    }
}

Result<FetchedPage> MirrorCluster::fetch(const PartitionName& partition, std::int64_t from,
                                         std::int32_t bytes, const FetchVisitor& visit) {
    const auto attempt = [&]() -> Result<FetchedPage> {
        TRY(const auto leader, leader_of(partition));
        TRY(auto fetched, fetch_unthrottled(leader, {{partition, from}}, bytes, visit));
        auto page = std::move(fetched.pages.begin()->second);
        if (!page && page.error().kind == ErrorKind::invalid) {
            page.error().code = kUnreadableRecords;
        }
        // A new leader may not know yet that these records are committed.
        return page && page->next <= from
                   ? fail(ErrorKind::unreachable, "the broker returned no record")
                   : std::move(page);
    };
    return retry(fmt::format("read {} at offset {}", to_string(partition), from), attempt);
}

void MirrorCluster::prefetch(const PartitionOffsets& from) {
    constexpr std::size_t kPartitionsInRequest = 100;
    constexpr std::size_t kKeptRecords = 100;
    // The bytes hold a batch of a producer with the defaults, or one of MirrorMaker.
    const std::int32_t bytes = side_ == Side::source ? 32 << 10 : 96 << 10;
    prefetched_.clear();
    for (const auto& [leader, of_leader] : requests_by_leader(from, kPartitionsInRequest)) {
        for (const auto& request : of_leader) {
            std::map<PartitionName, std::vector<LogRecord>> records;
            const auto fetched = fetch_unthrottled(leader, request, bytes,
                                                   [&](const auto& name, const auto& record) {
                                                       records[name].push_back(summary_of(record));
                                                       return records[name].size() < kKeptRecords;
                                                   });
            for (const auto& [name, page] : fetched.value_or(FetchedPages()).pages) {
                if (page) {
                    prefetched_[name] = {request.at(name), page->next, std::move(records[name])};
                }
            }
        }
    }
}

// The groups of a partition often stand close together, so the last fetch is kept.
Result<const MirrorCluster::Page*> MirrorCluster::page_at(const PartitionName& partition,
                                                          std::int64_t from, std::int32_t bytes) {
    const auto covers = [&](const Page& page) { return page.first <= from && from < page.next; };
    if (last_partition_ == partition && covers(last_page_)) {
        return &last_page_;
    }
    if (const auto found = prefetched_.find(partition);
        found != prefetched_.end() && covers(found->second)) {
        return &found->second;
    }
    std::vector<LogRecord> records;
    TRY(const auto fetched, fetch(partition, from, bytes, [&](const auto&, const auto& record) {
            records.push_back(summary_of(record));
            return true;
        }));
    last_partition_ = partition;
    last_page_ = {from, fetched.next, std::move(records)};
    return &last_page_;
}

PartitionLog MirrorCluster::log_of(const PartitionName& partition, std::int64_t start,
                                   std::int64_t end) {
    const auto scan = [this, partition, end](std::int64_t from,
                                             const RecordVisitor& visit) -> Result<void> {
        constexpr std::int32_t kMostBytes = 1 << 20;
        for (std::int32_t bytes = 32 << 10; from < end; bytes = std::min(4 * bytes, kMostBytes)) {
            TRY(const auto* const page, page_at(partition, from, bytes));
            for (const auto& record : page->records) {
                if (record.offset >= from && (record.offset >= end || !visit(record))) {
                    return {};
                }
            }
            from = page->next;
        }
        return {};
    };
    return {.start = start, .end = end, .scan = scan};
}

Result<std::vector<Group>> MirrorCluster::groups() {
    return retry("read the consumer groups", [&] { return link_->groups(); });
}

Result<bool> MirrorCluster::has_members(const std::string& group) {
    return retry("describe the group " + group, [&] { return link_->has_members(group); });
}

Result<bool> MirrorCluster::supports_share_groups() {
    return ask_any_broker("find out whether share groups are enabled",
                          [&](std::int32_t id) { return link_->supports_share_groups(id); });
}

// A request without an answer is not repeated, because it could overtake a later value.
Result<void> MirrorCluster::produce(const PartitionName& partition, const Records& records) {
    return retry("write to " + partition.first, [&]() -> Result<void> {
        TRY(const auto leader, leader_of(partition));
        auto written = link_->produce(leader, partition, records);
        if (!written && written.error().kind != ErrorKind::refused) {
            written.error().kind = ErrorKind::io;
        }
        return written;
    });
}

Result<void> MirrorCluster::await_coordinator(const std::string& group) {
    return retry("find a group coordinator", [&] { return link_->await_coordinator(group); });
}

Result<void> MirrorCluster::commit(const guard::Approved<guard::OffsetChange>& offsets) {
    return retry("commit the offsets of " + offsets->group, [&] { return link_->commit(offsets); });
}

Result<void> MirrorCluster::alter_settings(
    std::span<const guard::Approved<guard::TopicChange>> changes) {
    while (!changes.empty()) {
        const auto some = changes.first(std::min(kTopicsInRequest, changes.size()));
        changes = changes.subspan(some.size());
        TRY_VOID(ask_any_broker("change the topics' settings",
                                [&](std::int32_t id) { return link_->alter_settings(id, some); }));
    }
    return {};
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
