// Source: the schemas SnapshotHeaderRecord, KRaftVersionRecord, VotersRecord, SnapshotFooterRecord
// and FeatureLevelRecord of Kafka 3.9.
#include "common/kafka/first_snapshot.hpp"

#include <optional>
#include <utility>
#include <vector>

#include "common/base/collect.hpp"
#include "common/kafka/batch_writer.hpp"
#include "common/kafka/metadata_log.hpp"
#include "common/kafka/wire.hpp"

namespace ballast::kafka {
namespace {

class Snapshot {
  public:
    explicit Snapshot(WallTime now, std::int64_t offset = 0, std::int32_t epoch = 0)
        : time_(std::chrono::duration_cast<std::chrono::milliseconds>(now.time_since_epoch())
                    .count()),
          offset_(offset),
          epoch_(epoch) {}

    void add_batch(std::span<const NewRecord> records, bool is_control) {
        out_.raw(encode_batch({.time_ms = time_,
                               .first_offset = offset_,
                               .leader_epoch = epoch_,
                               .is_control = is_control},
                              records));
        offset_ += std::ssize(records);
    }

    std::string end() {
        Writer footer;
        footer.int16(0);
        footer.no_tags();
        const NewRecord record = control(ControlType::footer, footer);
        add_batch({&record, 1}, true);
        return out_.take();
    }

    static NewRecord control(ControlType type, Writer& value) {
        Writer key;
        key.int16(0);
        key.int16(std::to_underlying(type));
        return {.key = key.take(), .value = value.take()};
    }

    static NewRecord header(std::int64_t last_contained) {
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

NewRecord kraft_version() {
    Writer value;
    value.int16(0);
    value.int16(1);  // members can change
    value.no_tags();
    return Snapshot::control(ControlType::kraft_version, value);
}

NewRecord voters_record(std::span<const FirstVoter> voters, const std::string& listener) {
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

NewRecord feature_record(const FeatureLevel& feature) {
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
    snapshot.add_batch(std::vector<NewRecord>{Snapshot::header(snapshot.time()), kraft_version(),
                                              voters_record(voters, listener)},
                       true);
    return snapshot.end();
}

std::string first_features(std::span<const FeatureLevel> features, WallTime now) {
    Snapshot snapshot(now);
    snapshot.add_batch(std::vector<NewRecord>{Snapshot::header(0)}, true);
    snapshot.add_batch(to_vector(features, feature_record), false);
    return snapshot.end();
}

std::string sole_voter_segment(const FirstVoter& voter, const std::string& listener,
                               std::int64_t offset, std::int32_t epoch,
                               std::span<const std::string> records, WallTime now) {
    constexpr std::size_t kRecordsPerBatch = 1000;
    Snapshot segment(now, offset, epoch);
    segment.add_batch(std::vector<NewRecord>{voters_record({&voter, 1}, listener)}, true);
    std::vector<NewRecord> batch;
    for (const auto& value : records) {
        batch.push_back({.key = std::nullopt, .value = value});
        if (batch.size() == kRecordsPerBatch || &value == &records.back()) {
            segment.add_batch(std::exchange(batch, {}), false);
        }
    }
    return segment.without_footer();
}

}  // namespace ballast::kafka
