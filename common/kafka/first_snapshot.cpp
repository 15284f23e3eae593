// Source: DefaultRecordBatch of Kafka 3.9 for the batches, and the schemas SnapshotHeaderRecord,
// KRaftVersionRecord, VotersRecord, SnapshotFooterRecord and FeatureLevelRecord for what they hold.
#include "common/kafka/first_snapshot.hpp"

#include <optional>
#include <utility>
#include <vector>

#include "common/base/collect.hpp"
#include "common/kafka/metadata_log.hpp"
#include "common/kafka/wire.hpp"

namespace ballast::kafka {
namespace {

struct Record {
    std::optional<std::string> key;
    std::string value;
};

// Varints of record batches are zigzag: 0, -1, 1, -2, ...
void signed_varint(Writer& out, std::int32_t value) {
    out.unsigned_varint(static_cast<std::uint32_t>(value) << 1U ^
                        static_cast<std::uint32_t>(value >> 31));
}

void field(Writer& out, const std::optional<std::string>& bytes) {
    signed_varint(out, bytes ? static_cast<std::int32_t>(bytes->size()) : -1);
    out.raw(bytes.value_or(""));
}

std::string record(const Record& content, std::int32_t offset) {
    Writer body;
    body.int8(0);            // attributes
    signed_varint(body, 0);  // after the batch's time
    signed_varint(body, offset);
    field(body, content.key);
    field(body, content.value);
    signed_varint(body, 0);  // headers
    Writer out;
    signed_varint(out, static_cast<std::int32_t>(body.bytes().size()));
    out.raw(body.bytes());
    return out.take();
}

class Snapshot {
  public:
    explicit Snapshot(WallTime now, std::int64_t offset = 0, std::int32_t epoch = 0)
        : time_(std::chrono::duration_cast<std::chrono::milliseconds>(now.time_since_epoch())
                    .count()),
          offset_(offset),
          epoch_(epoch) {}

    void add_batch(std::span<const Record> records, bool is_control) {
        constexpr std::int16_t kControl = 0x20;
        constexpr std::int64_t kNoProducer = -1;
        const auto last = static_cast<std::int32_t>(records.size()) - 1;
        Writer counted;  // all that the checksum is of
        counted.int16(is_control ? kControl : 0);
        counted.int32(last);
        counted.int64(time_);  // of the first record
        counted.int64(time_);  // of the last
        counted.int64(kNoProducer);
        counted.int16(-1);  // its epoch
        counted.int32(-1);  // its sequence
        counted.int32(last + 1);
        for (std::size_t i = 0; i < records.size(); ++i) {
            counted.raw(record(records[i], static_cast<std::int32_t>(i)));
        }
        constexpr std::size_t kBefore =
            4 + 1 + 4;  // what the length counts and the checksum does not
        out_.int64(offset_);
        out_.int32(static_cast<std::int32_t>(kBefore + counted.bytes().size()));
        out_.int32(epoch_);
        out_.int8(2);  // the format
        out_.int32(static_cast<std::int32_t>(crc32c(counted.bytes())));
        out_.raw(counted.bytes());
        offset_ += last + 1;
    }

    std::string end() {
        Writer footer;
        footer.int16(0);
        footer.no_tags();
        const Record record = control(ControlType::footer, footer);
        add_batch({&record, 1}, true);
        return out_.take();
    }

    static Record control(ControlType type, Writer& value) {
        Writer key;
        key.int16(0);
        key.int16(std::to_underlying(type));
        return {.key = key.take(), .value = value.take()};
    }

    static Record header(std::int64_t last_contained) {
        Writer value;
        value.int16(0);
        value.int64(last_contained);
        value.no_tags();
        return control(ControlType::header, value);
    }

    std::string without_footer() { return out_.take(); }
    std::int64_t time() const { return time_; }

  private:
    std::int64_t time_;
    std::int64_t offset_;
    std::int32_t epoch_;
    Writer out_;
};

Record kraft_version() {
    Writer value;
    value.int16(0);
    value.int16(1);  // members can change
    value.no_tags();
    return Snapshot::control(ControlType::kraft_version, value);
}

Record voters_record(std::span<const FirstVoter> voters, const std::string& listener) {
    Writer value;
    value.int16(0);
    value.compact_elements(voters, [&](const FirstVoter& voter) {
        value.int32(voter.id);
        value.uuid(voter.directory);
        value.compact_array(1);
        value.compact_string(listener);
        value.compact_string(voter.host);
        value.int16(static_cast<std::int16_t>(voter.port));
        value.no_tags();
        value.int16(0);  // the kraft.versions that it speaks
        value.int16(1);
        value.no_tags();
        value.no_tags();
    });
    value.no_tags();
    return Snapshot::control(ControlType::voters, value);
}

Record feature_record(const FeatureLevel& feature) {
    constexpr std::uint32_t kFrame = 1;
    constexpr std::uint32_t kFeatureLevelRecord = 12;
    Writer value;
    value.unsigned_varint(kFrame);
    value.unsigned_varint(kFeatureLevelRecord);
    value.unsigned_varint(0);  // its version
    value.compact_string(feature.name);
    value.int16(feature.level);
    value.no_tags();
    return {.key = std::nullopt, .value = value.take()};
}

}  // namespace

std::string first_voters(std::span<const FirstVoter> voters, const std::string& listener,
                         WallTime now) {
    Snapshot snapshot(now);
    snapshot.add_batch(std::vector<Record>{Snapshot::header(snapshot.time()), kraft_version(),
                                           voters_record(voters, listener)},
                       true);
    return snapshot.end();
}

std::string first_features(std::span<const FeatureLevel> features, WallTime now) {
    Snapshot snapshot(now);
    snapshot.add_batch(std::vector<Record>{Snapshot::header(0)}, true);
    snapshot.add_batch(to_vector(features, feature_record), false);
    return snapshot.end();
}

std::string sole_voter_segment(const FirstVoter& voter, const std::string& listener,
                               std::int64_t offset, std::int32_t epoch,
                               std::span<const std::string> records, WallTime now) {
    constexpr std::size_t kRecordsPerBatch = 1000;
    Snapshot segment(now, offset, epoch);
    segment.add_batch(std::vector<Record>{voters_record({&voter, 1}, listener)}, true);
    std::vector<Record> batch;
    for (const auto& value : records) {
        batch.push_back({.key = std::nullopt, .value = value});
        if (batch.size() == kRecordsPerBatch || &value == &records.back()) {
            segment.add_batch(std::exchange(batch, {}), false);
        }
    }
    return segment.without_footer();
}

}  // namespace ballast::kafka
