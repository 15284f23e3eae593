// Source: the schemas PartitionRecord and PartitionChangeRecord of Kafka 4.4.
#include "common/kafka/partition_replicas.hpp"

#include <utility>

namespace ballast::kafka {
namespace {

constexpr std::uint32_t kFirstEligibleTag = 1;  // of PartitionRecord
constexpr std::uint32_t kChangedIsrTag = 0;
constexpr std::uint32_t kChangedLeaderTag = 1;
constexpr std::uint32_t kChangedReplicasTag = 2;
constexpr std::uint32_t kChangedEligibleTag = 6;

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

}  // namespace

void PartitionReplicas::Replicas::read(std::uint32_t version, Reader& in) {
    all = in.compact_int32s();
    isr = in.compact_int32s();
    in.compact_int32s();  // removing
    in.compact_int32s();  // adding
    leader = in.int32();
    in.int64();  // the epochs of the leader and of the partition
    if (version >= 1) {
        in.raw(in.compact_array(sizeof(Uuid)) * sizeof(Uuid));  // directories
    }
    eligible.clear();
    for_each_tagged_field(in, [this](std::uint32_t tag, Reader& value) {
        if (tag == kFirstEligibleTag) {
            eligible = value.compact_int32s();
        }
    });
}

// Kafka omits the fields that do not change.
void PartitionReplicas::Replicas::change(Reader& in) {
    for_each_tagged_field(in, [this](std::uint32_t tag, Reader& value) {
        if (tag == kChangedIsrTag) {
            isr = value.compact_int32s();
        } else if (tag == kChangedLeaderTag) {
            leader = value.int32();
        } else if (tag == kChangedReplicasTag) {
            all = value.compact_int32s();
        } else if (tag == kChangedEligibleTag) {
            eligible = value.compact_int32s();
        }
    });
}

std::string PartitionReplicas::Replicas::record_of_change(const Uuid& topic, std::int32_t index,
                                                          const Replicas& next) const {
    std::map<std::uint32_t, Writer> fields;
    fields[kChangedIsrTag].compact_int32s(next.isr);
    if (next.leader != leader) {
        fields[kChangedLeaderTag].int32(next.leader);
    }
    if (next.eligible != eligible) {
        fields[kChangedEligibleTag].compact_int32s(next.eligible);
    }
    Writer out;
    out.unsigned_varint(1);  // the frame's version
    out.unsigned_varint(std::to_underlying(MetadataRecord::partition_change));
    out.unsigned_varint(fields.contains(kChangedEligibleTag) ? 2 : 0);  // the record's version
    out.int32(index);
    out.uuid(topic);
    out.unsigned_varint(static_cast<std::uint32_t>(fields.size()));
    for (const auto& [tag, value] : fields) {
        out.unsigned_varint(tag);
        out.unsigned_varint(static_cast<std::uint32_t>(value.bytes().size()));
        out.raw(value.bytes());
    }
    return out.take();
}

Result<void> PartitionReplicas::apply(std::string_view batch) {
    return for_each_metadata_record(batch,
                                    [this](MetadataRecord type, std::uint32_t version, Reader& in) {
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
                                        }
                                    });
}

BrokerLoss PartitionReplicas::without(const std::set<std::int32_t>& lost) const {
    const auto is_lost = [&](std::int32_t id) { return lost.contains(id); };
    BrokerLoss loss;
    for (const auto& [id, topic] : topics_) {
        for (const auto& [index, before] : topic.partitions) {
            auto left = before;
            if (std::erase_if(left.all, is_lost) == 0) {
                continue;
            }
            const auto removed =
                std::erase_if(left.isr, is_lost) + std::erase_if(left.eligible, is_lost);
            if (left.isr.empty()) {
                (left.all.empty() ? loss.without_replica : loss.out_of_sync)
                    .push_back(topic.name + "-" + std::to_string(index));
            } else if (removed > 0) {
                left.leader = is_lost(left.leader) ? left.isr.front() : left.leader;
                loss.records.push_back(before.record_of_change(id, index, left));
            }
        }
    }
    return loss;
}

}  // namespace ballast::kafka
