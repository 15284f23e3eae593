// The file format of `ballast backup`, which docs/backup.md describes. Everything happens in
// memory, so the keys in an encrypted backup never reach a temporary file.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "coordinator/state/state_files.hpp"

namespace ballast {

struct Backup {
    std::string cluster;
    std::string created;    // RFC 3339
    std::string directory;  // the cluster directory that it was made from
    StateFiles files;
    std::string journal;  // in the format of GET /v1/journal; empty: it was left out

    bool operator==(const Backup&) const = default;
};

// The state, with room for the manifest and the journal.
constexpr std::size_t kLargestBackup = kMostStateBytes + (std::size_t{64} << 20U);

// The base-2 logarithm of scrypt's N. Deriving a key takes 2^cost KiB of memory.
constexpr int kLeastScryptCost = 10;
constexpr int kScryptCost = 17;
constexpr int kMostScryptCost = 19;

// Errors: invalid, if it is not empty but too short.
Result<void> check_new_passphrase(std::string_view passphrase);

// An empty passphrase means no encryption. Errors: invalid (it could not be read back), internal.
Result<std::string> encode_backup(const Backup& backup, std::string_view passphrase,
                                  int cost = kScryptCost);

// Errors: invalid, with the code NOT_A_BACKUP, BACKUP_TOO_NEW, BACKUP_TRUNCATED, BACKUP_DAMAGED,
// BACKUP_NOT_ENCRYPTED, PASSPHRASE_NEEDED or WRONG_PASSPHRASE; internal.
Result<Backup> decode_backup(std::string_view bytes, std::string_view passphrase);

// Reads what decode_backup() finds after it has checked and decrypted a file: the manifest's line,
// then the contents. Errors: invalid (BACKUP_DAMAGED).
Result<Backup> parse_backup_payload(std::string_view payload);

}  // namespace ballast
