// What an agent's probes, Kafka's gauges and the log say about a node whose processes all run.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/agent_api/client_errors.hpp"
#include "common/base/clock.hpp"

namespace ballast::agent_api {

// The coordinator refines the symptoms with these codes, because it knows the other replicas.
inline constexpr const char* kDiskHung = "DISK_HUNG";
inline constexpr const char* kReplicaDamaged = "REPLICA_DAMAGED";
inline constexpr const char* kLeaderUnreachable = "LEADER_UNREACHABLE";
inline constexpr const char* kReplicationFailed = "REPLICATION_FAILED";
inline constexpr const char* kGroupCoordinatorFailed = "GROUP_COORDINATOR_FAILED";
inline constexpr const char* kTransactionCoordinatorFailed = "TRANSACTION_COORDINATOR_FAILED";
inline constexpr const char* kConnectionLimitReached = "CONNECTION_LIMIT_REACHED";
inline constexpr const char* kTransactionLate = "TRANSACTION_LATE";
inline constexpr const char* kVoterWithoutLeader = "VOTER_WITHOUT_LEADER";
inline constexpr const char* kMovingBetweenDisks = "MOVING_BETWEEN_DISKS";
inline constexpr const char* kGcPausesLong = "GC_PAUSES_LONG";
inline constexpr const char* kCpuThrottled = "CPU_THROTTLED";
inline constexpr const char* kCpuPressure = "CPU_PRESSURE";
inline constexpr const char* kRemoteUploadsBehind = "REMOTE_UPLOADS_BEHIND";
inline constexpr const char* kRecordsExpireEarly = "RECORDS_EXPIRE_ON_ARRIVAL";
inline constexpr const char* kRemoteIndexLoading = "REMOTE_INDEX_LOADING";

// A severity that a newer agent adds counts as information.
inline constexpr const char* kInformation = "info";
inline constexpr const char* kWarning = "warning";
inline constexpr const char* kCritical = "critical";

struct Symptom {
    std::string code;
    std::string severity = kInformation;
    std::string reason;
    std::string next_step;
    std::string partition = {};  // "orders-3", if it is about one
    // The broker whose copy of that partition is damaged, and when that was last seen.
    std::optional<std::int32_t> damaged_broker = {};
    std::optional<WallTime> last_seen = {};
    std::optional<std::int32_t> unreachable_broker = {};
};

// The synced test writes in one data directory.
struct DiskTiming {
    std::string path;
    std::chrono::milliseconds waiting{0};  // the age of a write that has not returned
    // The shortest of the recent writes, so that one slow write does not count.
    std::optional<std::chrono::milliseconds> shortest = {};
    bool is_busy = false;  // While that write waits, its device completes others.
    bool is_idle = false;  // It completes none. Neither is known for ZFS, btrfs or NFS.
};

struct FailedLogin {
    std::int32_t controller = 0;
    std::string reason;
};

// The controller listeners of a node's JVM. It has two while the cluster switches TLS on or off.
struct ControllerPorts {
    std::int32_t used = 0;  // It sends requests to this port. 0 if there is none or it is unknown.
    std::int32_t tested = 0;  // The agent has tried this other port of every controller.
    std::vector<FailedLogin> failed = {};
};

struct Symptoms {
    std::vector<Symptom> found;
    std::vector<DiskTiming> disks;
    // How long the broker itself has recently taken for a Produce request, without replication.
    std::optional<double> produce_ms = {};
    std::optional<WallTime> jvm_started = {};
    std::optional<ControllerPorts> controller_ports = {};
    std::optional<ClientErrors> clients = {};  // A serving broker has them, once they were read.
    bool completes_writes = false;  // Produce requests have ended quickly in the last seconds.
};

}  // namespace ballast::agent_api
