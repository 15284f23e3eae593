// Where a coordinator keeps what must outlive it: its operations and its epoch.
#pragma once

#include <cstdint>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/operations/operation.hpp"

namespace ballast::coordinator {

struct KeptOperations {
    std::uint64_t epoch = 0;            // the last coordinator's; 0: there was none
    std::vector<Operation> operations;  // ascending by number
};

// All calls block on the disk. What they wrote is durable when they return. Errors: io.
class OperationJournal {
  public:
    virtual ~OperationJournal() = default;
    virtual Result<KeptOperations> load() = 0;
    virtual Result<void> save(const Operation& operation) = 0;
    virtual Result<void> save_epoch(std::uint64_t epoch) = 0;
};

}  // namespace ballast::coordinator
