// A transactional writer for partition 0 of a compacted topic, and what a consumer gets from it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "common/kafka/rdkafka.hpp"

namespace ballast::test {

// The last record of each key. A tombstone has no value.
using KeyedRecords = std::map<std::string, std::optional<std::string>>;

KeyedRecords without_tombstones(KeyedRecords records);

class KeyedWriter {
  public:
    KeyedWriter(std::string bootstrap, std::string topic);

    // Both repeat their transaction until it has ended, for at most three minutes.
    bool commit(const KeyedRecords& records);
    bool abort(const KeyedRecords& records);

    // What has been committed.
    const KeyedRecords& model() const { return model_; }

  private:
    std::string bootstrap_;
    std::string topic_;
    kafka::Client producer_;
    KeyedRecords model_;

    bool write(const KeyedRecords& records, bool commits);
    bool try_transaction(const KeyedRecords& records, bool commits);
};

struct KeyedLog {
    KeyedRecords records;
    std::int64_t end_offset = 0;
};
// Reads from the leader with read_committed. Returns nothing if it does not reach the end.
std::optional<KeyedLog> read_committed(const std::string& bootstrap, const std::string& topic);

}  // namespace ballast::test
