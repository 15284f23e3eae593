// Limits a truncation by time to the records whose age is known.
#pragma once

#include "coordinator/admin/topics/partition_logs.hpp"
#include "coordinator/guard/changes.hpp"

namespace ballast {

struct AgeReport {
    std::int64_t unchecked = 0;  // At most so many of the deleted records were not read.
    std::vector<std::string> warnings = {};
    bool is_unfinished = false;  // Records that may be old enough are kept.
};

// Lowers or removes the offsets of `change`. It blocks. Errors: AGE_UNKNOWN, if the newest records
// of a partition cannot be read.
Result<AgeReport> keep_records_of_unknown_age(AskedBrokers& brokers, const PartitionLogs& logs,
                                              guard::Truncation& change,
                                              const AgeOptions& options = {});

}  // namespace ballast
