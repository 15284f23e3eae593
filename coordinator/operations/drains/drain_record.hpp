// A drain, and its conversion from and to the operation that the journal, drains.json and the API
// have. There, a complete drain is a paused operation, and resuming it restores the orders. Pure.
//
//   draining -> drained -> restoring -> ended; a cancel also leads from draining to restoring.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "coordinator/operations/operation.hpp"

namespace ballast::coordinator {

// These are the codes of a drain that is complete, that has halted, and that ended too early.
inline constexpr const char* kDrained = "DRAINED";
inline constexpr const char* kDrainIncomplete = "DRAIN_INCOMPLETE";
inline constexpr const char* kOrderNotRestored = "REPLICA_ORDER_NOT_RESTORED";

enum class DrainPhase : std::uint8_t { draining, drained, restoring, ended };

struct DrainState {
    std::string id;
    DrainPhase phase = DrainPhase::draining;
    bool is_paused = false;     // Somebody has paused it while it moved leaders away or back.
    bool is_cancelled = false;  // It ends, or has ended, because of a cancel.
    bool has_problem = false;   // Some partitions have waited too long. It keeps trying.
    std::string message = {};
    std::map<std::int32_t, std::string> brokers = {};  // without those that have left the cluster
    std::int64_t revision = 0;  // It counts the changes, to tell which copy is newer.

    // Whether nobody has requested its end.
    bool keeps_drained() const {
        return phase == DrainPhase::draining || phase == DrainPhase::drained;
    }
    // Whether a command may be waiting for it.
    bool is_moving_leaders() const {
        return !is_paused &&
               (phase == DrainPhase::restoring || (phase == DrainPhase::draining && !has_problem));
    }

    bool operator==(const DrainState&) const = default;
};

struct Drain : DrainState {
    std::vector<PartitionMove> orders;  // `from` is an original replica order
};

// The operation must be a drain.
DrainState drain_state_of(const Operation& operation);
Drain drain_of(const Operation& operation);

// A change of the operation's state goes into its history.
void store_drain(Drain drain, Operation& operation, WallTime now);

}  // namespace ballast::coordinator
