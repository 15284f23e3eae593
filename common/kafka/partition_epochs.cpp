// Source: DefaultRecordBatch of Kafka 3.9, and its schemas TopicRecord, PartitionRecord,
// PartitionChangeRecord and RemoveTopicRecord.
#include "common/kafka/partition_epochs.hpp"

#include <limits>

#include "common/kafka/wire.hpp"

namespace ballast::kafka {
namespace {

enum class Type : std::uint8_t { topic = 2, partition = 3, partition_change = 5, remove_topic = 9 };

constexpr unsigned kCompression = 0x07;  // of a batch's attributes
constexpr unsigned kControl = 0x20;

// Zigzag: 0, -1, 1, -2, ...
std::int32_t signed_varint(Reader& in) {
    const auto value = in.unsigned_varint();
    return static_cast<std::int32_t>(value >> 1U ^ (0U - (value & 1U)));
}

std::string_view field(Reader& in) {
    const auto size = signed_varint(in);
    return size <= 0 ? std::string_view{} : in.raw(static_cast<std::size_t>(size));
}

// Whatever follows is of no interest here.
Result<void> finish(const Reader& in, std::string_view what) {
    return in.failed() ? in.finish(what) : Result<void>();
}

}  // namespace

std::optional<BatchStart> BatchStart::read(std::string_view bytes) {
    Reader in(bytes);
    const BatchStart start{.first_offset = in.int64(), .size = in.int32()};
    return in.failed() ? std::nullopt : std::optional(start);
}

Result<void> PartitionEpochs::apply_record(std::string_view value) {
    Reader in(value);
    in.unsigned_varint();  // the frame's version
    const auto type = static_cast<Type>(in.unsigned_varint());
    in.unsigned_varint();  // the record's version: what is read here is the same in all
    switch (type) {
        case Type::topic: {
            auto name = in.compact_string();
            const auto id = in.uuid();
            topics_[id].name = std::move(name);
            break;
        }
        case Type::partition: {
            const auto partition = in.int32();
            auto& topic = topics_[in.uuid()];
            for (int replicas = 0; replicas < 4; ++replicas) {  // all, in sync, leaving, joining
                in.compact_int32s();
            }
            in.int32();  // the leader
            in.int32();  // its epoch
            topic.epochs[partition] = in.int32();
            break;
        }
        case Type::partition_change: {
            const auto partition = in.int32();
            auto& epoch = topics_[in.uuid()].epochs[partition];
            epoch = epoch == std::numeric_limits<std::int32_t>::max() ? epoch : epoch + 1;
            break;
        }
        case Type::remove_topic:
            topics_.erase(in.uuid());
            break;
    }
    return finish(in, "a record of a metadata log");
}

Result<void> PartitionEpochs::apply(std::string_view batch) {
    Reader in(batch);
    in.int32();  // the leader's epoch
    constexpr std::int8_t kFormat = 2;
    if (in.int8() != kFormat) {
        return fail(ErrorKind::invalid, "a record batch is not of format 2");
    }
    in.int32();  // checksum
    const auto attributes = static_cast<unsigned>(in.int16());
    if ((attributes & kCompression) != 0) {
        return fail(ErrorKind::invalid, "a record batch is compressed");
    }
    constexpr std::size_t kOfProducers = 4 + 8 + 8 + 8 + 2 + 4;
    in.raw(kOfProducers);
    const auto count = (attributes & kControl) != 0 ? 0 : in.int32();
    for (std::int32_t i = 0; i < count && !in.failed(); ++i) {
        Reader record(field(in));
        record.int8();          // attributes
        signed_varint(record);  // after the batch's time
        signed_varint(record);  // after its offset
        field(record);          // the key
        const auto value = field(record);
        TRY_VOID(finish(record, "a record batch"));
        TRY_VOID(apply_record(value));
    }
    return finish(in, "a record batch");
}

EpochsByTopic PartitionEpochs::by_topic() const {
    EpochsByTopic epochs;
    for (const auto& [id, topic] : topics_) {
        if (!topic.name.empty()) {
            epochs[topic.name] = topic.epochs;
        }
    }
    return epochs;
}

}  // namespace ballast::kafka
