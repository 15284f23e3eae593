// One consistent view of a cluster: what its agents report, and one snapshot of Kafka's metadata.
// Each fact has the time when it was learnt; what is not known is empty, never taken for good.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <map>
#include <memory>
#include "common/base/clock.hpp"
#include "common/cluster/desired_state.hpp"
#include "common/cluster/metadata_from.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/cluster/node_state.hpp"
#include "common/kafka/features.hpp"
#include "coordinator/model/application.hpp"
#include "coordinator/model/partition_table.hpp"
#include "coordinator/model/strays.hpp"

namespace ballast::agent_api {
struct Symptoms;
}  // namespace ballast::agent_api

namespace ballast::coordinator {

// What a controller on a node of its own says of itself, a few seconds before its agent is heard.
struct ControllerView {
    enum class Copy : std::uint8_t { not_known, waits, done, ended };  // of ZooKeeper's metadata
    bool leads = false;
    Copy copy = Copy::not_known;
    std::optional<std::int64_t> zookeeper_lag;
    std::optional<std::int64_t> zookeeper_brokers;
};

// What one agent said of its node, and when.
struct NodeView {
    std::string name;  // "kafka-0"
    Role role = Role::kafka;
    int id = 0;
    std::string address;
    // Empty: never heard since the coordinator started. What follows is then not known.
    std::optional<SteadyTime> heard;
    std::string silence;  // why the last call failed; empty: it did not
    std::string state;    // as in `status`: "SERVING", "HELD", ...
    bool ready = false;
    std::string code;
    std::string reason;
    std::string next_step;
    std::string incarnation;  // of the JVM; empty: none runs
    std::string intent;       // "running" or "stopped"
    bool on_hold = false;
    std::string version;  // of Kafka or ZooKeeper
    std::string rack;     // empty: none
    std::int64_t pid = 0;
    std::int64_t restarts = 0;
    std::uint64_t epoch = 0;     // the highest that the agent has seen
    std::int64_t recovered = 0;  // logs read so far, while the broker recovers
    std::string config_revision;
    // How long the oldest record of its canary waits to be acknowledged; empty: none runs there.
    std::optional<std::chrono::milliseconds> clients_wait;
    std::string canary_problem;  // why it writes nothing; empty: it does, or is off
    // The broker knows the cluster's topics; empty: it does not serve.
    std::optional<bool> topics_known;
    std::optional<bool> born;          // it has served before
    std::string document_refused;      // why it went back to the one of before; empty: it did not
    std::string next_start_held;       // why its JVM could not start again; empty: it could
    std::int64_t disk_free_bytes = 0;  // of the volume that is fullest; total 0: not known
    std::int64_t disk_total_bytes = 0;
    // Until that one is full, if it goes on as it went; empty: it does not fill, or is not known.
    std::optional<std::chrono::hours> disk_left;
    std::chrono::sys_seconds since{};       // in this state
    std::optional<SteadyTime> serves_from;  // its JVM, as first seen here
    std::int64_t offline_log_dirs = 0;
    std::optional<MetadataFrom> metadata_from;  // of Kafka's last start
    // Addresses of those that it knows.
    std::optional<std::string> controllers;
    ControllerView controller = {};
    bool never_served = false;  // it started on an empty volume, and has not served since
    // These describe the desired state that it has stored.
    std::optional<int> generation = {};
    std::string desired_revision = {};
    CoordinatorPlacement placement = {};
    std::string fenced_coordinator = {};
    std::string unserved_certificate = {};  // why its JVM presents an outdated certificate
    std::string agent_version = {};
    std::optional<std::chrono::milliseconds> canary_p99 = {};  // over the last 10 s
    std::int64_t capacity_bytes = 0;                // of all its volumes; 0 if it is not known
    std::optional<std::string> drains_digest = {};  // as in its report
    // These three are as in its report.
    std::optional<bool> metadata_log_empty = {};
    std::int64_t recovery_epoch = 0;
    std::int64_t recovery_offset = 0;
    std::int64_t heap_bytes = 0;
    // These two describe the last exit of its JVM, if nobody had asked for it.
    std::optional<WallTime> crashed = {};
    std::string crash = {};
    struct Condition {
        std::string code;
        std::string reason;
        std::string next_step;
    };
    std::vector<Condition> conditions = {};  // the warnings of its agent
    std::shared_ptr<const agent_api::Symptoms> symptoms = {};
    std::optional<WallTime> certificate_expires = {};
    // Whether its replicas are in sync, and why not. See note_catch_up().
    enum class Sync : std::uint8_t { catching_up, in_sync, pushed_out };
    Sync sync = Sync::catching_up;
    std::optional<SteadyTime> caught_up = {};  // It was still catching up then.
    std::string stopped_for = {};              // See agent_api::stop_purpose().
    bool restart_helps = false;                // A requested restart gets past next_start_held.
    std::int64_t agent_pid = 0;
    // These two are as in its report.
    std::optional<std::string> revocations_held = {};
    std::string revocations_obstacle = {};
    std::int64_t leaders = 0;  // It takes requests as the leader of so many partitions.
    // Since then it has done so, although Kafka no longer counts it. See note_fencing().
    std::optional<SteadyTime> fenced_since = {};
};

// The ports that the voters have announced in the metadata log.
struct VoterPorts {
    std::map<std::int32_t, std::set<int>> of_voters;
    std::int64_t offset = 0;            // The leader's log ended here when they were first seen.
    std::set<std::int32_t> fetched_by;  // the nodes that have this much, once it is committed
};

// Who keeps the metadata where there is no ZooKeeper, as the leader of them tells it.
struct QuorumView {
    std::optional<SteadyTime> taken;  // empty: it never told
    std::string failure;              // why the last try failed; empty: it did not
    std::optional<std::int32_t> leader;
    struct Voter {
        std::int32_t id = 0;
        bool follows = false;   // it had all of the leader's log a moment before
        bool has_left = false;  // its node has another disk now, which does not vote
        // Kafka reports these from 3.9 on.
        std::string host = {};
        std::uint16_t port = 0;
    };
    std::vector<Voter> voters;  // ascending by id
    VoterPorts ports = {};
};

// What Kafka says: one Metadata answer of one broker with its reassignments.
struct KafkaView {
    std::optional<SteadyTime> taken;  // empty: no snapshot yet; what follows is then not known
    std::string from;                 // the node that was asked
    std::string failure;              // why the last try failed; empty: it did not
    std::string cluster_id;
    std::optional<std::int32_t> controller;
    struct Broker {
        std::int32_t id = 0;
        std::string host;  // empty if it lacks the listener through which Kafka was asked
        std::int32_t port = 0;
        std::string rack;
        // What it applies to topics that have none of their own, by its own word; empty: not known.
        std::optional<std::int16_t> min_isr;
        // From Kafka 3.7 on, a leader never requires more in-sync replicas than there are replicas.
        bool caps_min_isr = true;
    };
    std::vector<Broker> brokers;  // registered ones, ascending by id
    PartitionTable partitions;
    // False: the adding and removing replicas are not known, so nothing may be taken for safe.
    bool reassignments_known = false;
    std::string why_reassignments_unknown = {};
    QuorumView quorum = {};  // empty where there is ZooKeeper
    // The topics that a move follows were read again then. All others are as old as `taken`.
    std::optional<SteadyTime> followed = {};
};

// What one ZooKeeper server says of itself (`srvr` and `mntr`).
struct ZooKeeperView {
    int id = 0;
    std::optional<SteadyTime> heard;
    std::string silence;
    bool serving = false;
    std::string mode;  // "leader", "follower", "observer", "standalone"; empty: not known
    std::optional<std::int64_t> synced_followers;  // of a leader
    std::optional<std::int64_t> pending_syncs;     // likewise
    std::uint64_t zxid = 0;
    double latency_avg_ms = 0;
    double latency_max_ms = 0;
    std::int64_t connections = 0;
    std::int64_t outstanding = 0;
    std::string version;
};

// What is to be told of the place where the cluster runs.
struct Notice {
    std::string code;  // upper case, for programs
    std::string message;
    std::string next_step;
    bool degrades = false;  // it is a warning, so the verdict is not OK
    // What becomes of the change that it is about, if it is about one.
    enum class Outlook : std::uint8_t { none, scheduled, retried, refused };
    Outlook outlook = Outlook::none;
    bool is_critical = false;  // Clients fail now, so the verdict is UNSAFE.
    std::vector<std::string> nodes = {};
    std::optional<Application> application = {};  // as in a finding
    std::vector<std::string> partitions = {};     // "orders-3"

    bool operator==(const Notice&) const = default;
};

// What the canary has seen of one broker since the coordinator started.
struct ProbedBroker {
    std::int64_t probes = 0;
    std::int64_t failures = 0;                              // including those that lost packets
    std::optional<std::chrono::microseconds> latency = {};  // of the last one, if it succeeded
    bool is_failing = false;
};

// What the coordinator knows about itself.
struct CoordinatorState {
    std::int64_t placement = 0;
    CoordinatorPlacement successor = {};  // as stored on this host
    int generation = 0;  // This is 0 in Kubernetes, where the desired state has no generations.
    std::string revision = {};
    std::optional<Error> doubt = {};  // why its desired state may be outdated
    std::optional<WallTime> certificate_expires = {};
    std::optional<WallTime> last_backup = {};
    std::optional<bool> has_usable_backup = {};  // It has no value without a schedule.
    Deployment deployment = Deployment::local;
    bool awaits_acls = false;             // Kafka is not known to have all declared ACLs.
    std::set<std::int32_t> drained = {};  // the IDs of the brokers that should lead nothing
    // The names of the hosts that may be switched off for a maintenance, by their nodes' names.
    std::map<std::string, std::string> in_maintenance = {};
    std::map<std::string, ProbedBroker> probed = {};  // by node
};

// What is known about a cluster whose brokers have no agents.
struct Agentless {
    bool uses_zookeeper = false;
    bool allows_changes = false;
    std::string blind_spot = {};  // why the login may not see every topic; empty if it does
    std::map<std::string, std::string> failed_restarts = {};    // the reasons, by command ID
    std::map<std::string, std::int64_t> running_restarts = {};  // the process IDs, by command ID
    // Why the restart command could hit another node, by node name.
    std::map<std::string, std::string> ambiguous_restarts = {};
    bool reads_lag = true;
    // Why the restart of a controller could not be proved, by node name.
    std::map<std::string, std::string> unwatched_controllers = {};
    std::string missing_acl = {};  // which one the operations need, and how to grant it
    std::vector<kafka::FeatureLevel> features = {};  // that the cluster has finalized
};

struct ClusterView {
    std::string cluster;
    SteadyTime now{};             // when it was put together: ages count from here
    WallTime wall{};              // the same
    std::vector<NodeView> nodes;  // as in the cluster's list: brokers by id, then servers by id
    KafkaView kafka;
    std::vector<ZooKeeperView> zookeeper;  // by id
    std::vector<Notice> notices;
    // How old what an agent or a ZooKeeper server said may be and still be used for a decision.
    std::chrono::milliseconds fresh{5000};
    // The same for Kafka's metadata: those of a large cluster are taken less often.
    std::chrono::milliseconds metadata_fresh{5000};
    Strays strays = {};  // Read its nodes with running_strays().
    CoordinatorState own = {};
    std::shared_ptr<const Agentless> agentless = {};  // null if the nodes have agents
    bool is_at_rest = false;  // Nothing has changed lately, so the metadata is read less often.
};

}  // namespace ballast::coordinator
