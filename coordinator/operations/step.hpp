// The input and the output of one step of an operation, which all concerns share.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/clock.hpp"
#include "common/kafka/topic_partitions.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/operations/operation.hpp"
#include "coordinator/operations/order.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

enum class NodePhase : std::uint8_t {
    waiting,
    stopping,
    starting,
    catching_up,  // serves, and is out of sync somewhere; of ZooKeeper: not all are synced
    leading,      // its preferred leaders come back
    moving,       // gives or takes replicas
    done,
};
std::string_view to_string(NodePhase phase);
// As far as its turn alone tells, where no step has looked at the node.
NodePhase phase_of(Turn turn);

struct MoveProgress {
    struct Bytes {
        std::int64_t all = 0;
        std::int64_t done = 0;
    };
    std::size_t partitions = 0;
    std::size_t partitions_done = 0;
    Bytes bytes;
    std::map<std::int32_t, Bytes> brokers;  // that take some
    std::int64_t rate = 0;                  // bytes a second, of the last half minute
    std::int64_t limit = 0;                 // likewise, of each broker
};

// What one step has decided.
struct Step {
    std::vector<Order> orders;      // to leave once the operation is in the journal
    std::vector<Blocker> waits;     // what it waits for now
    std::vector<NodePhase> phases;  // of operation.nodes
    std::size_t leaders_away = 0;   // still to return to the current batch
    NamedPartitions catching_up;    // of the current batch
    bool fenced = false;            // another coordinator is in charge
    MoveProgress moved = {};
    // To be measured between two steps.
    using Asked = std::map<std::int32_t, std::vector<kafka::TopicPartitions>>;
    Asked copying = {};  // what is under way, by who takes it
    Asked written = {};  // all that moves, by who has every record of it
    // What a cancel would leave undone if it ended now, in whole sentences; empty: nothing.
    std::string remains = {};
    // The brokers whose traffic note_traffic() should get before the next step.
    std::vector<std::string> traffic_wanted = {};
    // What this step elects, by new leader. The next step waits until they serve it.
    Asked elected = {};
    // The next step needs only these topics to be read again. Without a value it needs a snapshot.
    std::optional<std::vector<std::string>> followed = {};
    bool has_progressed = false;  // in a way that only this step can tell
};

// What it decides from.
struct Situation {
    const ClusterView& view;
    std::uint64_t epoch = 0;  // of this coordinator
    SteadyTime now{};
    WallTime wall{};
};

}  // namespace ballast::coordinator
