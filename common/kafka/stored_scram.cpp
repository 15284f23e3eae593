// Source: the schemas UserScramCredentialRecord and RemoveUserScramCredentialRecord of Kafka 4.4.
#include "common/kafka/stored_scram.hpp"

#include <optional>

#include "common/base/bytes.hpp"
#include "common/kafka/metadata_log.hpp"
#include "common/kafka/wire.hpp"

namespace ballast::kafka {
namespace {

constexpr std::string_view kRepairSaltPrefix = "ballast-repair-";

void apply_scram_record(std::map<ScramKey, ScramRecord>& records, bool is_removal, Reader& in,
                        std::int64_t offset) {
    ScramKey key;
    key.first = in.compact_string();
    key.second = ScramMechanism{in.int8()};
    ScramRecord record{.offset = offset, .is_removed = is_removal};
    if (!is_removal) {
        record.salt = in.compact_bytes();
        record.stored_key = in.compact_bytes();
        in.compact_nullable_view();  // ServerKey
        record.iterations = in.int32();
    }
    if (const auto found = records.find(key);
        found != records.end() && record.salt.starts_with(kRepairSaltPrefix)) {
        const auto& before = found->second;
        record.overwrote =
            before.is_removed || before.overwrote || repair_salt(before) != record.salt;
    }
    records[key] = std::move(record);
}

// A gap could hide a deletion. `end` is empty before the first batch of a log that may begin
// anywhere.
Result<void> follow_scram_log(std::optional<std::int64_t>& end, BatchStart start,
                              std::string_view batch) {
    constexpr std::size_t kBeforeLastOffset = 4 + 1 + 4 + 2;
    Reader in(batch);
    in.raw(kBeforeLastOffset);
    const auto last_offset_delta = in.int32();
    constexpr std::int64_t kMostOffset = std::int64_t{1} << 62U;
    if (start.first_offset != end.value_or(start.first_offset) ||
        start.first_offset > kMostOffset) {
        return fail(ErrorKind::invalid, "the metadata log has a gap");
    }
    end = start.first_offset + last_offset_delta + 1;
    return {};
}

Result<void> add_scram_history(StoredScram& stored, const std::filesystem::path& folder) {
    std::map<ScramKey, ScramRecord> history;
    std::optional<std::int64_t> end;
    TRY_VOID(replay_metadata_segments(
        folder, 0, [&](BatchStart start, std::string_view batch) -> Result<void> {
            if (start.first_offset >= stored.snapshot_end) {
                return {};
            }
            TRY_VOID(follow_scram_log(end, start, batch));
            return apply_scram_batch(history, batch, start.first_offset);
        }));
    if (end != stored.snapshot_end) {
        return {};
    }
    for (auto& [key, record] : history) {
        record.is_loaded = false;
    }
    stored.records.merge(history);
    return {};
}

}  // namespace

Result<void> apply_scram_batch(std::map<ScramKey, ScramRecord>& records, std::string_view batch,
                               std::int64_t offset) {
    return for_each_metadata_record(
        batch, [&](MetadataRecord type, std::uint32_t /*version*/, Reader& in) {
            const bool is_removal = type == MetadataRecord::remove_user_scram_credential;
            if (is_removal || type == MetadataRecord::user_scram_credential) {
                apply_scram_record(records, is_removal, in, offset);
            } else if (type == MetadataRecord::abort_transaction) {
                // Only the bootstrap and the copy from ZooKeeper are transactions.
                records.clear();
            }
        });
}

Result<StoredScram> read_stored_scram(const std::filesystem::path& folder, bool with_history) {
    StoredScram stored;
    const auto from_snapshot = [&](BatchStart /*start*/, std::string_view batch) {
        return apply_scram_batch(stored.records, batch, -1);
    };
    TRY(stored.snapshot_end, replay_metadata_snapshot(folder, from_snapshot));
    std::optional<std::int64_t> end = stored.snapshot_end;
    const auto from_log = [&](BatchStart start, std::string_view batch) -> Result<void> {
        TRY_VOID(follow_scram_log(end, start, batch));
        return apply_scram_batch(stored.records, batch, start.first_offset);
    };
    TRY_VOID(replay_metadata_segments(folder, stored.snapshot_end, from_log));
    stored.end_offset = *end;
    if (with_history) {
        TRY_VOID(add_scram_history(stored, folder));
    }
    return stored;
}

bool is_password_of(const ScramRecord& record, ScramMechanism mechanism,
                    std::string_view password) {
    constexpr std::int32_t kKafkasMostIterations = 16384;
    return record.iterations > 0 && record.iterations <= kKafkasMostIterations &&
           scram_stored_key(mechanism, password, record.salt, record.iterations) ==
               record.stored_key;
}

std::string repair_salt(const ScramRecord& record) {
    constexpr std::size_t kDigits = 32;
    return record.salt.starts_with(kRepairSaltPrefix)
               ? record.salt
               : std::string(kRepairSaltPrefix) +
                     sha256_hex(record.salt + record.stored_key).substr(0, kDigits);
}

}  // namespace ballast::kafka
