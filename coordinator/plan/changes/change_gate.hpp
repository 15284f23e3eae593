// The confirmations that every change of the cluster configuration needs, however it arrives. Pure.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "coordinator/plan/changes/document_change.hpp"

namespace ballast::coordinator {

inline constexpr const char* kMayLoseRecords = "MAY_LOSE_RECORDS";
inline constexpr const char* kLessSecurity = "LESS_SECURITY";
inline constexpr const char* kBlocksWrites = "BLOCKS_WRITES";

// The risks that the requester has accepted.
struct Confirmations {
    bool loss = false;
    bool less_security = false;
    bool blocked_writes = false;
};

// Errors: refused, with one of the codes above. The message lists the differences concerned; the
// caller adds how to confirm the first two.
Result<void> check_confirmed(const DocumentChange& change, Confirmations given);

// Says in one sentence what cannot be undone. It is empty if everything can.
std::string irreversible_step(const DocumentChange& change);

}  // namespace ballast::coordinator
