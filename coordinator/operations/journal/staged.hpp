// The journaled part of an operation that has stages, such as a scale-in or a whole migration.
// coordinator/reconcile decides its steps. Restarts and reassignments run as child operations.
#pragma once

#include <json/forwards.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"
#include "coordinator/plan/stops/may_stop.hpp"

namespace ballast::coordinator {

// The `by` of the operations that a change of the Helm chart starts.
inline constexpr const char* kByChart = "helm";

struct PoolChange {
    document::BrokerPools before;
    document::BrokerPools after;

    bool operator==(const PoolChange&) const = default;
};

// The metadata log with which a KRaft quorum that has lost its majority continues.
struct RecoveryGoal {
    std::string source = {};  // This node has the log.
    std::string leader = {};  // This controller gets it, and becomes the only voter.
    std::int64_t last_epoch = 0;
    std::int64_t end_offset = 0;
    std::int64_t new_epoch = 0;

    bool operator==(const RecoveryGoal&) const = default;
};

// The desired state. Each kind of operation uses some of the members.
struct Goal {
    Role role = Role::kafka;  // of the nodes that join or leave
    int replicas = 0;
    int replicas_before = 0;
    std::vector<std::string> joining = {};
    std::vector<std::string> leaving = {};
    std::map<std::string, std::string> hosts = {};  // of joining nodes, where they were chosen
    bool purge = false;                             // delete the data of the leaving nodes
    bool rebalance = true;                          // move replicas to the joining brokers
    std::int64_t throttle = 0;                      // bytes per second; 0 is automatic
    std::string step = {};                          // of a migration or a CA rotation
    StopPolicy policy = {};  // of all stops and restarts; only the consent in it is journaled
    std::vector<std::string> nodes = {};          // that are replaced or get new certificates
    std::vector<std::string> also_lost = {};      // brokers whose offline replicas will not return
    std::vector<std::string> accepted_loss = {};  // partitions that may lose records
    bool eligible_leaders = false;                // enable that feature when finalizing
    // The leaving brokers that this operation cordons. Each stays listed until its cordon is
    // lifted.
    std::vector<std::string> cordoned = {};
    std::string log_dir = {};               // that is emptied
    std::vector<std::string> exclude = {};  // topics that stay in it
    // With pools, brokers can join and leave in one operation. `replicas` counts all of them.
    std::optional<PoolChange> pools = {};
    // In a recovery, `nodes` are the controllers that restart, and `also_lost` the lost nodes.
    RecoveryGoal recovery = {};
    std::string partition = {};  // Its replica on the only node is replaced.
    std::string host = {};       // It is in maintenance, which stops `nodes`.
    bool configures = false;     // A scaling also applies RestOfFile::configuration.

    bool operator==(const Goal&) const = default;
};

enum class StageState : std::uint8_t { waiting, running, done, skipped };
std::string_view to_string(StageState state);

struct StageRecord {
    std::string name;
    StageState state = StageState::waiting;
    int attempts = 0;
    std::string operation = {};           // its latest child operation
    std::vector<std::string> items = {};  // what it found, for later stages
    std::string code = {};                // of what it waits for; empty if it does not wait
    std::string message = {};             // likewise

    bool operator==(const StageRecord&) const = default;
};

struct Staged {
    Goal goal;
    std::vector<StageRecord> stages;

    // The first stage that has not finished; null if all have.
    const StageRecord* current() const;
    StageRecord* current();
    const StageRecord* find(std::string_view name) const;

    bool operator==(const Staged&) const = default;
};

Json::Value to_json_value(const Goal& goal);
// Adds the members "goal" and "stages" to an operation.
void put_staged(const Staged& staged, Json::Value& operation);
// Errors: invalid.
Result<Staged> read_staged(const Json::Value& operation);

}  // namespace ballast::coordinator
