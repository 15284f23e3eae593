// Source: the schemas PartitionRecord, PartitionChangeRecord and ProducerIdsRecord of Kafka 4.4.
#include "common/kafka/partition_replicas.hpp"
#include "common/kafka/canary_topic_name.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace ballast::kafka {
namespace {

constexpr std::uint32_t kFirstRecoveryTag = 0;  // of PartitionRecord
constexpr std::uint32_t kFirstEligibleTag = 1;
constexpr std::uint32_t kFirstLastEligibleTag = 2;
constexpr std::uint32_t kChangedIsrTag = 0;
constexpr std::uint32_t kChangedLeaderTag = 1;
constexpr std::uint32_t kChangedReplicasTag = 2;
constexpr std::uint32_t kChangedRemovingTag = 3;
constexpr std::uint32_t kChangedAddingTag = 4;
constexpr std::uint32_t kChangedRecoveryTag = 5;
constexpr std::uint32_t kChangedEligibleTag = 6;
constexpr std::uint32_t kChangedLastEligibleTag = 7;
constexpr std::uint32_t kChangedDirectoriesTag = 8;

void for_each_tagged_field(Reader& in, const std::function<void(std::uint32_t, Reader&)>& visit) {
    for (auto left = in.unsigned_varint(); left > 0 && !in.failed(); --left) {
        const auto tag = in.unsigned_varint();
        Reader value(in.raw(in.unsigned_varint()));
        visit(tag, value);
        if (value.failed()) {
            in.set_error("a tagged field is too short");
        }
    }
}

std::string read_directories(Reader& in) {
    return std::string(in.raw(in.compact_array(sizeof(Uuid)) * sizeof(Uuid)));
}

Writer begin_metadata_record(MetadataRecord type, std::uint32_t version) {
    Writer out;
    out.unsigned_varint(1);  // the frame's version
    out.unsigned_varint(std::to_underlying(type));
    out.unsigned_varint(version);
    return out;
}

// The quorum's epoch grows with each recovery. As a lower limit, it keeps two recoveries from the
// same log apart.
std::int64_t skip_lost_epochs(std::int64_t epoch, std::int64_t quorum_epoch) {
    constexpr std::int64_t kMostLostChanges = 100'000;
    const auto raised = std::max(epoch + kMostLostChanges, quorum_epoch);
    return std::in_range<std::int32_t>(raised + kMostLostChanges) ? raised : epoch + 1;
}

std::string skip_lost_producer_ids(std::int64_t next, std::int64_t quorum_epoch) {
    constexpr std::int64_t kBlock = 1000;  // A broker takes this many at once.
    const auto gap = quorum_epoch * kBlock;
    auto out = begin_metadata_record(MetadataRecord::producer_ids, 0);
    out.int32(-1);  // Kafka ignores the broker and its epoch when it replays the record.
    out.int64(-1);
    out.int64(std::min(next, std::numeric_limits<std::int64_t>::max() - gap) + gap);
    out.no_tags();
    return out.take();
}

}  // namespace

void PartitionReplicas::Replicas::read(std::uint32_t version, Reader& in) {
    *this = {};
    all = in.compact_int32s();
    isr = in.compact_int32s();
    removing = in.compact_int32s();
    adding = in.compact_int32s();
    leader = in.int32();
    leader_epoch = in.int32();
    epoch = in.int32();
    if (version >= 1) {
        directories = read_directories(in);
    }
    for_each_tagged_field(in, [this](std::uint32_t tag, Reader& value) {
        if (tag == kFirstRecoveryTag) {
            leader_recovery = value.int8();
        } else if (tag == kFirstEligibleTag) {
            eligible = value.compact_int32s();
        } else if (tag == kFirstLastEligibleTag) {
            last_eligible = value.compact_int32s();
        }
    });
}

// Kafka omits the fields that do not change.
void PartitionReplicas::Replicas::change(Reader& in) {
    ++epoch;
    for_each_tagged_field(in, [this](std::uint32_t tag, Reader& value) {
        for (const auto& [its_tag, ids] : {std::pair{kChangedIsrTag, &isr},
                                           {kChangedReplicasTag, &all},
                                           {kChangedRemovingTag, &removing},
                                           {kChangedAddingTag, &adding},
                                           {kChangedEligibleTag, &eligible},
                                           {kChangedLastEligibleTag, &last_eligible}}) {
            if (tag == its_tag) {
                *ids = value.compact_int32s();
            }
        }
        if (tag == kChangedLeaderTag) {
            leader = value.int32();
            ++leader_epoch;
        } else if (tag == kChangedRecoveryTag) {
            leader_recovery = value.int8();
        } else if (tag == kChangedDirectoriesTag) {
            directories = read_directories(value);
        }
    });
}

// Only a PartitionRecord can set the epochs. It has the lowest version that holds its fields,
// because the cluster's metadata.version may allow no higher one.
std::string PartitionReplicas::Replicas::record(const Uuid& topic, std::int32_t index) const {
    std::map<std::uint32_t, Writer> fields;
    if (leader_recovery != 0) {
        fields[kFirstRecoveryTag].int8(leader_recovery);
    }
    if (!eligible.empty()) {
        fields[kFirstEligibleTag].compact_int32s(eligible);
    }
    if (!last_eligible.empty()) {
        fields[kFirstLastEligibleTag].compact_int32s(last_eligible);
    }
    const auto known = directories.size() == all.size() * sizeof(Uuid) ? all.size() : 0;
    std::uint32_t version = known > 0 ? 1 : 0;
    if (!eligible.empty() || !last_eligible.empty()) {
        version = 2;
    }
    auto out = begin_metadata_record(MetadataRecord::partition, version);
    out.int32(index);
    out.uuid(topic);
    for (const auto* const ids : {&all, &isr, &removing, &adding}) {
        out.compact_int32s(*ids);
    }
    out.int32(leader);
    out.int32(static_cast<std::int32_t>(leader_epoch));
    out.int32(static_cast<std::int32_t>(epoch));
    if (version >= 1) {
        out.unsigned_varint(static_cast<std::uint32_t>(known + 1));
        out.raw(directories.substr(0, known * sizeof(Uuid)));
    }
    out.unsigned_varint(static_cast<std::uint32_t>(fields.size()));
    for (const auto& [tag, value] : fields) {
        out.unsigned_varint(tag);
        out.unsigned_varint(static_cast<std::uint32_t>(value.bytes().size()));
        out.raw(value.bytes());
    }
    return out.take();
}

void PartitionReplicas::apply_record(MetadataRecord type, std::uint32_t version, Reader& in) {
    if (type == MetadataRecord::topic) {
        auto name = in.compact_string();
        topics_[in.uuid()].name = std::move(name);
    } else if (type == MetadataRecord::remove_topic) {
        topics_.erase(in.uuid());
    } else if (type == MetadataRecord::partition) {
        const auto index = in.int32();
        topics_[in.uuid()].partitions[index].read(version, in);
    } else if (type == MetadataRecord::partition_change) {
        const auto index = in.int32();
        topics_[in.uuid()].partitions[index].change(in);
    } else if (type == MetadataRecord::producer_ids) {
        in.int32();  // the broker and its epoch
        in.int64();
        next_producer_id_ = in.int64();
    }
}

Result<void> PartitionReplicas::apply(std::string_view batch) {
    return for_each_metadata_record(batch, std::bind_front(&PartitionReplicas::apply_record, this));
}

BrokerLoss PartitionReplicas::without(const std::set<std::int32_t>& lost) const {
    const auto is_lost = [&](std::int32_t id) { return lost.contains(id); };
    BrokerLoss loss;
    for (const auto& [id, topic] : topics_) {
        for (const auto& [index, one] : topic.partitions) {
            if (std::ranges::any_of(one.all, is_lost) && std::ranges::all_of(one.isr, is_lost) &&
                std::ranges::all_of(one.eligible, is_lost) && topic.name != kCanaryTopic) {
                (std::ranges::all_of(one.all, is_lost) ? loss.without_replica : loss.out_of_sync)
                    .push_back(topic.name + "-" + std::to_string(index));
            }
        }
    }
    return loss;
}

std::vector<std::string> PartitionReplicas::recovery_records(const std::set<std::int32_t>& lost,
                                                             std::int32_t quorum_epoch) const {
    const auto is_lost = [&](std::int32_t id) { return lost.contains(id); };
    std::vector<std::string> records{skip_lost_producer_ids(next_producer_id_, quorum_epoch)};
    for (const auto& [id, topic] : topics_) {
        for (auto [index, next] : topic.partitions) {
            if (!std::ranges::all_of(next.isr, is_lost)) {
                std::erase_if(next.isr, is_lost);
                std::erase_if(next.eligible, is_lost);
                next.leader = is_lost(next.leader) ? next.isr.front() : next.leader;
            }
            next.leader_epoch = skip_lost_epochs(next.leader_epoch, quorum_epoch);
            next.epoch = skip_lost_epochs(next.epoch, quorum_epoch);
            records.push_back(next.record(id, index));
        }
    }
    return records;
}

}  // namespace ballast::kafka
