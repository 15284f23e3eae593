// What agents and the coordinator exchange to recover a KRaft quorum that has lost its majority.
#pragma once

#include <json/forwards.h>

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace ballast::agent_api {

// GET returns the LogPosition at which the latest known recovery began; the coordinator answers it
// too. POST takes that position and a `part`, and makes the node join the recovery.
inline constexpr const char* kQuorumRecoveryPath = "/v1/quorum-recovery";
inline constexpr const char* kLeadsRecovery = "leader";          // It installs the received log.
inline constexpr const char* kResetsForRecovery = "controller";  // It moves its log aside.
inline constexpr const char* kFollowsRecovery = "broker";        // It keeps its log and its JVM.

// GET returns a MetadataLogReport. Below it, GET and PUT transfer a piece of a file from `?at=`.
inline constexpr const char* kMetadataLogPath = "/v1/metadata-log";
inline constexpr std::size_t kMetadataPieceBytes = std::size_t{1} << 20U;
inline constexpr const char* kMetadataPieceType = "application/octet-stream";

// It is ordered as Raft orders logs. Zero means none.
struct LogPosition {
    std::int64_t epoch = 0;
    std::int64_t offset = 0;

    auto operator<=>(const LogPosition&) const = default;
};
Json::Value to_json_value(const LogPosition& position);
// Errors: invalid.
Result<LogPosition> read_log_position(const Json::Value& object);

// The next step for a node that is blocked with QUORUM_RECOVERED.
std::string missed_recovery_remedy(const std::string& node, bool is_broker);

struct MetadataLogReport {
    std::string directory = {};  // The directory ID, which an unformatted directory lacks.
    LogPosition end = {};
    std::int64_t last_write_ms = 0;
    std::int64_t highest_epoch = 0;  // It includes elections that nobody won.
    std::int64_t joined_epoch = 0;   // That of the latest recovery to which this log belongs.
    bool is_blocked = false;         // It has missed a recovery, so its node does not start.
    bool has_partitions = false;     // The node's log directories have partition logs.
    std::map<std::int64_t, std::string> voters = {};    // The directory IDs by node ID.
    std::map<std::string, std::int64_t> files = {};     // The sizes of the files to copy.
    std::map<std::string, std::int64_t> received = {};  // The same for an unfinished copy.
    // These are as in kafka::BrokerLoss, for the broker IDs in `?lost=`.
    std::vector<std::string> out_of_sync = {};
    std::vector<std::string> without_replica = {};

    bool is_empty() const { return end.offset == 0; }
    bool has_joined(std::int64_t epoch) const {
        return joined_epoch >= epoch || end.epoch >= epoch;
    }
    bool operator==(const MetadataLogReport&) const = default;
};
Json::Value to_json_value(const MetadataLogReport& report);
// Errors: invalid.
Result<MetadataLogReport> read_metadata_log_report(std::string_view json);

}  // namespace ballast::agent_api
