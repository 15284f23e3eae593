// Keeps drained brokers free of leadership while other operations run, and restores the replica
// orders when a drain is resumed or cancelled. Each step compares again, so a request that was
// lost, late or refused is repeated. Pure.
#pragma once

#include <map>
#include <optional>
#include <string>
#include "coordinator/operations/drains/drained_brokers.hpp"
#include "coordinator/operations/leaders/leader_state.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// What is known beside the journal. Losing it only costs time.
struct DrainWatch {
    struct Attempt {
        SteadyTime again{};
        unsigned count = 0;
    };
    struct Progress {
        std::optional<std::pair<DrainPhase, bool>> stage;  // and whether it moved leaders
        std::size_t least_pending = 0;
        SteadyTime last{};
        LeaderState leaders;
        std::map<std::string, SteadyTime> unneeded;  // since when, for each original order
    };
    struct Basis {
        std::optional<SteadyTime> snapshot;
        std::int64_t period = 0;  // It lets a deadline pass without a new snapshot.
        std::string worker;
        bool moves_back = false;
        bool is_stored = false;
        std::vector<DrainState> drains;

        bool operator==(const Basis&) const = default;
    };
    Basis basis;  // of the last step, which is not repeated until this changes
    SteadyTime ordered{};
    std::size_t most_corrections = 0;
    std::map<std::string, Attempt> attempts;  // by correction
    std::map<std::string, Progress> drains;   // by ID
    // A reorder would replace a reassignment that began after the snapshot. So the caller says
    // whether it has just read the metadata, and learns whether it should.
    bool is_caught_up = true;
    bool wants_to_send = false;
    std::string failure;  // The caller stores the error of a failed request here.
};

struct DrainStep {
    std::vector<std::string> changed;  // These operations must be journaled.
    std::vector<Order> orders;
    Step::Asked elected = {};  // by new leader. The next step waits until they serve these.
};

// Call it before each step of another operation. `is_stored` says that the journal and the nodes
// agree with the book; there are no orders until then.
DrainStep tend_drains(OperationBook& book, DrainWatch& watch, const Situation& now, bool is_stored);

}  // namespace ballast::coordinator
