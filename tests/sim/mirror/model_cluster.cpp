#include "tests/sim/mirror/model_cluster.hpp"

#include <ranges>

namespace ballast::mirror {
namespace {

constexpr std::int16_t kOffsetOutOfRange = 1;
constexpr std::int16_t kNotLeader = 6;
constexpr std::int16_t kReplicaNotAvailable = 9;
constexpr std::int16_t kUnsupportedVersion = 35;
constexpr std::int16_t kGroupNotFound = 69;

class ModelLink final : public ClusterLink {
  public:
    ModelLink(ModelCluster& cluster, ModelClock& clock, Traffic& traffic)
        : cluster_(cluster), clock_(clock), traffic_(traffic) {}

    const Clock& clock() const override { return clock_; }
    void pause(std::chrono::milliseconds time) override { clock_.advance(time.count()); }
    void reconnect() override {}

    Result<kafka::Metadata> metadata(const kafka::TopicSelection& topics) override {
        TRY_VOID(send(traffic_.other_requests));
        kafka::Metadata metadata{.cluster_id = cluster_.id};
        for (std::int32_t id = 0; id < cluster_.brokers; ++id) {
            metadata.brokers.push_back({.id = id});
        }
        for (const auto& [name, topic] : cluster_.topics) {
            if (topics.all || std::ranges::count(topics.names, name) > 0) {
                auto& told =
                    metadata.topics.emplace_back(kafka::Topic{.name = name, .id = topic.id});
                for (const auto& log : topic.logs) {
                    told.partitions.push_back(
                        {.index = static_cast<std::int32_t>(told.partitions.size()),
                         .leader = log.leader,
                         .replicas = {0, 1, 2},
                         .isr = std::vector<std::int32_t>(static_cast<std::size_t>(log.in_sync))});
                }
            }
        }
        return metadata;
    }

    Result<std::vector<kafka::ResourceConfig>> describe_configs(
        std::int32_t /*broker*/, const kafka::DescribeConfigs& request) override {
        TRY_VOID(send(traffic_.other_requests));
        std::vector<kafka::ResourceConfig> all;
        for (const auto& [resource, keys] : request.resources) {
            auto settings = resource.type == kafka::ResourceType::topic
                                ? cluster_.topics.at(resource.name).settings.effective
                                : Settings();
            if (traffic_.edit_settings) {
                traffic_.edit_settings(cluster_.id, resource.name, settings);
            }
            all.push_back({.resource = resource});
            for (const auto& [key, value] : settings) {
                if (!keys || std::ranges::count(*keys, key) > 0) {
                    all.back().entries.push_back(
                        {.name = key, .value = value, .source = kafka::ConfigSource::topic});
                }
            }
        }
        return all;
    }

    Result<kafka::LogDirs> log_dirs(
        std::int32_t /*broker*/, const std::vector<kafka::TopicPartitions>& /*topics*/) override {
        return fail(ErrorKind::refused, "the model has no disks");
    }

    Result<std::vector<kafka::ListedOffset>> list_offsets(std::int32_t broker,
                                                          const PartitionOffsets& which,
                                                          Visibility visibility) override {
        TRY_VOID(send(traffic_.other_requests));
        traffic_.remote_searches += count_remote_reads(which);
        const bool shows_all = visibility == Visibility::written && !traffic_.hides_unreplicated;
        std::vector<kafka::ListedOffset> all;
        for (const auto& [name, time] : which) {
            const auto& log = cluster_.log(name);
            const auto found = std::ranges::find_if(
                log.records, [at = time](const auto& record) { return record.timestamp >= at; });
            all.push_back({name.first, name.second,
                           log.leader != broker ? kNotLeader
                           : time >= 0 && traffic_.failing_searches.contains(name)
                               ? kReplicaNotAvailable
                               : std::int16_t{0},
                           time == kafka::kLatestOffset
                               ? log.end + (shows_all ? std::ssize(log.unreplicated) : 0)
                           : time == kafka::kEarliestOffset ? log.start
                           : found == log.records.end()     ? -1
                                                            : found->offset});
            if (time == kafka::kEarliestOffset && cluster_.id == "target") {
                traffic_.last_start_request = clock_.now;
            }
        }
        return all;
    }

    // As in Kafka, a throttled response is empty, and its records do not count.
    Result<FetchedPages> fetch(std::int32_t broker, const PartitionOffsets& from,
                               std::int32_t bytes, const FetchVisitor& visit) override {
        TRY_VOID(send(traffic_.fetches));
        if (free_at_ > clock_.now) {
            ++traffic_.throttled;
            return FetchedPages{.throttle_time = std::chrono::milliseconds(free_at_ - clock_.now)};
        }
        count_remote_reads(from);
        FetchedPages all;
        free_at_ = clock_.now;
        for (const auto& [name, offset] : from) {
            all.pages.emplace(name, read_page(broker, name, offset, bytes / 4096, visit));
        }
        return all;
    }

    Result<std::vector<Group>> groups() override {
        TRY_VOID(send(traffic_.other_requests));
        std::vector<Group> all;
        for (const auto& [name, offsets] : cluster_.groups) {
            const bool is_shared = cluster_.share_groups.contains(name);
            if (is_shared && traffic_.hides_share_groups) {
                continue;
            }
            auto& group = all.emplace_back(Group{.name = name});
            group.type = is_shared ? kafka::GroupType::share : kafka::GroupType::classic;
            group.members.resize(cluster_.active_groups.count(name));
            for (const auto& [partition, offset] : offsets) {
                if ((offset >= 0 || is_shared) && partition.first != traffic_.hidden_offsets) {
                    group.partitions.push_back(
                        {.topic = partition.first,
                         .partition = partition.second,
                         .committed = offset >= 0 ? std::optional(offset) : std::nullopt});
                }
            }
        }
        return all;
    }

    Result<bool> has_members(const std::string& group) override {
        TRY_VOID(send(traffic_.other_requests));
        return cluster_.active_groups.contains(group);
    }

    Result<bool> supports_share_groups(std::int32_t /*broker*/) override {
        TRY_VOID(send(traffic_.other_requests));
        return cluster_.supports_share_groups;
    }

    Result<void> produce(std::int32_t broker, const PartitionName& partition,
                         const Records& records) override {
        return write([&] {
            auto& log = cluster_.log(partition);
            for (const auto& [key, value] : log.leader == broker ? records : Records()) {
                log.append({.key = key, .value = value});
            }
            return kafka::check_error(log.leader == broker ? std::int16_t{0} : kNotLeader, {});
        });
    }

    Result<void> await_coordinator(const std::string& /*group*/) override { return {}; }

    Result<void> commit(const guard::Approved<guard::OffsetChange>& offsets) override {
        return write([&] {
            const auto& group = offsets->group;
            if (offsets->is_share_group && !cluster_.supports_share_groups) {
                return kafka::check_error(kUnsupportedVersion, {});
            }
            if (cluster_.groups.contains(group) &&
                cluster_.share_groups.contains(group) != offsets->is_share_group) {
                return kafka::check_error(kGroupNotFound, {});
            }
            if (offsets->is_share_group) {
                cluster_.share_groups.insert(group);
            }
            for (const auto& offset : offsets->offsets) {
                cluster_.groups[offsets->group][{offset.topic, offset.partition}] = offset.offset;
            }
            return Result<void>();
        });
    }

    Result<void> alter_settings(
        std::int32_t /*broker*/,
        std::span<const guard::Approved<guard::TopicChange>> changes) override {
        return write([&] {
            for (const auto& change : changes) {
                auto& settings = cluster_.topics.at(change->topic).settings.effective;
                for (const auto& setting : change->settings) {
                    settings[setting.name] = setting.to.value_or("default");
                }
            }
            return Result<void>();
        });
    }

  private:
    ModelCluster& cluster_;
    ModelClock& clock_;
    Traffic& traffic_;
    Millis free_at_ = 0;

    Result<void> send(int& counter) {
        constexpr Millis kRoundTrip = 10;
        if (traffic_.is_dead) {
            return fail(ErrorKind::internal, "the process was killed");
        }
        ++counter;
        clock_.advance(kRoundTrip);
        return {};
    }

    int count_remote_reads(const PartitionOffsets& partitions) {
        const auto count = static_cast<int>(std::ranges::count_if(partitions, [&](const auto& one) {
            return one.second >= 0 &&
                   cluster_.topics.at(one.first.first).settings.value(kTieredKey) == "true";
        }));
        traffic_.most_remote_reads = std::max(traffic_.most_remote_reads, count);
        return count;
    }

    Result<void> write(const std::function<Result<void>()>& apply) {
        TRY_VOID(send(traffic_.other_requests));
        if (traffic_.writes++ != traffic_.failing_write) {
            return apply();
        }
        if (traffic_.failure == Traffic::Failure::refused) {
            return fail(ErrorKind::refused, "the write was refused", "UNKNOWN_SERVER_ERROR");
        }
        TRY_VOID(apply());
        traffic_.is_dead = traffic_.failure == Traffic::Failure::kills;
        return fail(ErrorKind::timed_out, "the response was lost");
    }

    Result<FetchedPage> read_page(std::int32_t broker, const PartitionName& name,
                                  std::int64_t offset, std::int64_t most,
                                  const FetchVisitor& visit) {
        const auto& log = cluster_.log(name);
        TRY_VOID(kafka::check_error(log.leader != broker                     ? kNotLeader
                                    : offset < log.start || offset > log.end ? kOffsetOutOfRange
                                                                             : std::int16_t{0},
                                    {}));
        for (const auto& record : log.from(offset)) {
            free_at_ += cluster_.quota > 0 ? 1000 / cluster_.quota : 0;
            const bool goes_on = record.is_aborted || visit(name, {.offset = record.offset,
                                                                   .timestamp = record.timestamp,
                                                                   .key = record.key,
                                                                   .value = record.value});
            if (!goes_on || --most == 0) {
                return FetchedPage{record.offset + 1};
            }
        }
        return FetchedPage{log.end};
    }
};

}  // namespace

void ModelLog::append(ModelRecord record) {
    record.offset = end++;
    records.push_back(std::move(record));
}

void ModelLog::trim(std::int64_t before) {
    start = std::max(start, before);
    std::erase_if(records, [&](const auto& record) { return record.offset < start; });
}

std::span<const ModelRecord> ModelLog::from(std::int64_t offset) const {
    return {std::ranges::lower_bound(records, offset, {}, &ModelRecord::offset), records.end()};
}

void ModelLog::apply_retention(const Cleanup& cleanup, std::int64_t segment_bytes, Millis now,
                               sim::Random& random) {
    const auto young = std::ranges::find_if(
        records, [&](const auto& record) { return now - record.timestamp <= cleanup.ms; });
    if (young != records.begin()) {
        trim(random.between(start, young == records.end() ? end : young->offset));
    }
    std::int64_t bytes = 0;
    std::optional<std::int64_t> needed_from;
    for (const auto& record : std::views::reverse(records)) {
        bytes += record.stored_bytes;
        needed_from = !needed_from && bytes >= cleanup.bytes ? record.offset : needed_from;
    }
    if (needed_from && (bytes - segment_bytes >= cleanup.bytes || random.chance(20))) {
        trim(*needed_from);
    }
}

void ModelLog::compact(Millis tombstone_ms, Millis now, sim::Random& random) {
    // The last record is in the active segment.
    const auto before = random.between(start, records.empty() ? start : records.back().offset);
    std::map<std::string, std::int64_t> latest;
    for (const auto& record : records) {
        if (record.offset < before && !record.is_aborted) {
            latest[record.key] = record.offset;
        }
    }
    std::erase_if(records, [&](const ModelRecord& record) {
        return record.offset < before && (record.is_aborted || record.offset < latest[record.key] ||
                                          (record.horizon > 0 && record.horizon <= now));
    });
    for (auto& record : records) {
        if (record.offset < before && !record.value && record.horizon == 0) {
            record.horizon = now + tombstone_ms;
        }
    }
}

ModelTopic& ModelCluster::add_topic(const std::string& name, std::int32_t partitions,
                                    Settings settings) {
    auto& topic = topics[name];
    topic.id.bytes.front() = static_cast<unsigned char>(topics.size());
    topic.settings.effective = std::move(settings);
    for (std::int32_t number = 0; number < partitions; ++number) {
        topic.logs.push_back({.leader = number % brokers});
    }
    return topic;
}

MirrorCluster open_model(ModelCluster& cluster, ModelClock& clock, Traffic& traffic,
                         MirrorCluster::Side side, Patience patience) {
    return {std::make_unique<ModelLink>(cluster, clock, traffic), side, patience};
}

}  // namespace ballast::mirror
