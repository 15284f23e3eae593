// What an agent reports of its node: the answer to GET /v1/node. One struct for who writes it and
// for all who read it. What an older agent does not send is empty; what a newer one adds is
// ignored.
#pragma once

#include <json/forwards.h>
#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/clock.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/cluster/node_state.hpp"
#include "common/zookeeper/server_status.hpp"

namespace ballast::agent_api {

// What a failure condition says to the administrator.
struct Finding {
    std::string code;       // "CLUSTER_ID_MISMATCH": stable, a row of docs/reference/conditions.md
    std::string reason;     // one sentence with the facts: what is wrong
    std::string next_step;  // what a person can do; empty where Ballast goes on by itself
    std::optional<bool> restart_helps = {};  // A requested restart gets the disk reserve.

    bool operator==(const Finding&) const = default;
};

// Something that is wrong now, with the time since when.
struct ActiveCondition {
    Finding finding;
    WallTime since;

    bool operator==(const ActiveCondition&) const = default;
};

struct OnHold {
    std::string by;
    std::string reason;
    WallTime since;

    bool operator==(const OnHold&) const = default;
};

// One change of state, as the history shows it.
struct StateChange {
    WallTime at;
    std::string from;
    std::string to;
    std::string code;
    std::string reason;
};

// In the cause of a JVM's end: the next start is by the document of before.
inline constexpr std::string_view kWentBack = "the node goes back to the document of before";

struct JvmExit {
    pid_t pid = 0;
    int exit_code = 0;   // meaningful where signal is 0
    int signal = 0;      // the signal that ended it, or 0
    bool asked = false;  // it was being stopped
    WallTime at;
    std::string code;           // of the condition that explains it; empty for an end in order
    std::string cause;          // one sentence
    std::optional<bool> clean;  // proof of a clean stop: 143 and every marker; empty: not known
};

struct ProbeResult {
    bool ok = false;
    std::string reason;
};

struct Probes {
    ProbeResult startup;
    ProbeResult live;
    ProbeResult ready;
};

struct Disk {
    std::string path;
    std::int64_t free_bytes = 0;
    std::int64_t total_bytes = 0;
    std::int64_t needed_free_bytes = 0;
    std::string write_error;  // empty: the last try went well
};

struct Recovery {
    std::int64_t done = 0;  // logs
    std::int64_t total = 0;
    std::optional<std::chrono::seconds> left;  // at the rate until now
};

// What a broker says of its own work; members are empty where it does not say it (yet).
struct BrokerFigures {
    std::string state;  // Kafka's BrokerState: "RECOVERY", "RUNNING"; empty: not known
    std::optional<bool> controller;
    std::optional<std::int64_t> under_replicated;  // of the partitions that it leads
    std::optional<std::int64_t> under_min_isr;     // likewise
    std::optional<std::int64_t> at_min_isr;        // likewise; KIP-351
    std::optional<std::int64_t> offline_log_dirs;
    std::optional<double> request_handler_idle;  // 0 to 1, of the last minute
    std::optional<std::int64_t> leaders = {};    // the partitions that it believes it leads

    bool operator==(const BrokerFigures&) const = default;
};

// Likewise, of a controller on a node of its own.
struct ControllerFigures {
    std::optional<bool> leads;
    std::optional<std::int64_t> active_brokers;
    std::string migration;  // Kafka's ZkMigrationState: "PRE_MIGRATION", "MIGRATION", ...
    std::optional<std::int64_t> zookeeper_lag;      // records that ZooKeeper lacks, by the leader
    std::optional<std::int64_t> zookeeper_brokers;  // that have not left it
};

struct GcFigures {
    std::int64_t pauses = 0;
    std::chrono::milliseconds time{0};  // in them
    std::chrono::seconds span{0};       // in which they were: a minute, less after a start
};

struct CanaryFigures {
    WallTime since;  // of this lease
    std::uint64_t acknowledged = 0;
    std::uint64_t failed = 0;
    std::chrono::milliseconds p99{0};      // of records due in the last 10 s
    std::chrono::milliseconds longest{0};  // likewise
    std::chrono::milliseconds waiting{0};  // the oldest record that waits for its acknowledgement
    std::string error;                     // why it writes nothing; empty: it does
};

struct Versions {
    std::string agent;
    std::string program;  // of Kafka or ZooKeeper
    std::string java;
    std::optional<std::uint32_t> init_protocol;  // that the running ballast-init speaks
    std::optional<std::string> agent_sha256 = {};
};

struct Symptoms;

struct NodeReport {
    std::string cluster;
    std::string name;
    std::string role;  // "kafka" or "zookeeper"
    int id = 0;
    std::string address;
    std::string rack;   // of a broker; empty: none
    std::string state;  // "SERVING", "HELD", ...
    bool ready = false;
    std::string code;       // empty when all is well
    std::string reason;     // one sentence
    std::string next_step;  // what a person can do; may be empty
    WallTime since;         // of the state
    std::string intent;     // "running" or "stopped"
    std::optional<OnHold> on_hold;
    std::vector<ActiveCondition> conditions;
    std::vector<StateChange> transitions;  // the last ones, oldest first
    std::vector<JvmExit> exits;            // likewise
    pid_t pid = 0;                         // of the JVM; 0: none
    pid_t agent_pid = 0;
    std::string incarnation;  // pid:start ticks:boot id of the JVM; empty: none
    std::uint64_t restarts = 0;
    std::int64_t heap_bytes = 0;  // the configured maximum
    std::int64_t rss_bytes = 0;
    std::string config_revision;  // the one that the JVM runs with, else the accepted one
    std::uint64_t epoch = 0;      // the highest of a coordinator that was seen
    std::optional<Probes> probes;
    std::vector<Disk> disks;
    std::optional<Recovery> recovery;
    std::optional<BrokerFigures> broker;
    std::optional<zookeeper::ServerStatus> zookeeper;
    std::optional<GcFigures> gc;
    Versions versions;
    std::optional<WallTime> certificate_expires;
    std::optional<CanaryFigures> canary;  // none: it is off
    // Of a broker that serves: it knows the cluster's topics, so that clients get them from it.
    std::optional<bool> topics_known;
    // The node has served before.
    std::optional<bool> born;
    std::optional<bool> never_served;  // as in its identity; empty: false
    // What would hold the next start; none: it would start, as far as this machine shows.
    std::optional<Finding> next_start;
    std::optional<ControllerFigures> controller;
    std::optional<std::string> metadata_from;  // of Kafka's last start, as MetadataFrom names it
    std::optional<std::string> controllers;    // that it knows: KafkaQuorum::controller_addresses()

    // These describe the stored desired state and coordinator placement.
    std::optional<int> generation;
    std::optional<std::string> desired_revision;
    std::optional<std::string> placement;
    std::optional<std::string> fenced_coordinator;  // the address of one that called recently
    // The SHA-256 of its record of drains, or empty if it has none.
    std::optional<std::string> drains_digest;
    std::optional<bool> drained;             // That record names this broker.
    std::optional<bool> metadata_log_empty;  // It has no value if that is not known.
    // Where the latest recovery of the KRaft quorum that this node knows of began.
    std::optional<std::int64_t> recovery_epoch;
    std::optional<std::int64_t> recovery_offset;
    std::shared_ptr<const Symptoms> symptoms = {};
    // Read it with stop_purpose().
    std::optional<std::string> stopped_for = {};
    // The digest of its list of revoked users, or empty if it has none.
    std::optional<std::string> revocations_held = {};
    std::optional<std::string> revocations_obstacle = {};  // See revocation_obstacles.hpp.

    bool run_wanted() const { return intent != "stopped"; }
};

// Taken by value: what names the members may also fill them.
Json::Value to_json_value(NodeReport report);

// Errors: invalid (also code WRONG_NODE: another node or another cluster answered than `asked`).
Result<NodeReport> read_node_report(std::string_view json, const NodeIdentity& asked);

// GET /v1/zookeeper: what the node's ZooKeeper server says of itself.
Json::Value to_json_value(zookeeper::ServerStatus status);
// Errors: invalid.
Result<zookeeper::ServerStatus> read_zookeeper_report(std::string_view json);

}  // namespace ballast::agent_api
