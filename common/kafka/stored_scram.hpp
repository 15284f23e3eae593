// The SCRAM credentials in one node's copy of the KRaft metadata log. No request shows which of
// them a controller has, or whether a credential belongs to a given password.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "common/base/result.hpp"
#include "common/kafka/scram_users.hpp"

namespace ballast::kafka {

using ScramKey = std::pair<std::string, ScramMechanism>;  // The first is the user.

// The last record of a credential.
struct ScramRecord {
    std::string salt = {};
    std::string stored_key = {};
    std::int32_t iterations = 0;
    std::int64_t offset = -1;  // It is -1 in a snapshot.
    bool is_removed = false;
    bool is_loaded = true;   // It is false for a record that only the log before the snapshot has.
    bool overwrote = false;  // It is a repair that replaced something other than it was meant to.

    bool operator==(const ScramRecord&) const = default;
};

struct StoredScram {
    std::int64_t snapshot_end = 0;
    std::int64_t end_offset = 0;
    std::map<ScramKey, ScramRecord> records = {};

    bool operator==(const StoredScram&) const = default;
};

// `batch` is what follows a BatchStart. Errors: invalid.
Result<void> apply_scram_batch(std::map<ScramKey, ScramRecord>& records, std::string_view batch,
                               std::int64_t offset);

// Reads the newest snapshot in `folder` and the log after it. With history, it adds the credentials
// that only the log before the snapshot mentions. Blocks. Errors: io, invalid (also for a gap).
Result<StoredScram> read_stored_scram(const std::filesystem::path& folder, bool with_history);

bool is_password_of(const ScramRecord& record, ScramMechanism mechanism, std::string_view password);

// The salt with which a repair writes the same password again. Kafka has no conditional write, so
// the salt names what the repair means to replace, and the log shows whether it did.
std::string repair_salt(const ScramRecord& record);

}  // namespace ballast::kafka
