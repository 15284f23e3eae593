// A node's part in the recovery of a KRaft quorum. Everything here blocks on the disk, and is safe
// to repeat after a crash at any step.
//
// volume/quorum-recovery/ holds a log that is being received, and the logs that were replaced. A
// file in the metadata log's own directory names the recovery to which that log belongs, so an old
// disk that returns lacks it. The same file in state/ names the latest recovery that the node
// knows.
#pragma once

#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/agent_api/quorum_recovery.hpp"
#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/controller_listeners.hpp"
#include "common/kafka/describe_quorum.hpp"

namespace ballast::agent {

// The latest recovery that the node with these directories has recorded in state/.
agent_api::LogPosition recorded_recovery(const NodeFolder& folders);

class MetadataVolume {
  public:
    using LogPosition = agent_api::LogPosition;

    MetadataVolume(const NodeFolder& folders, NodeIdentity identity,
                   const std::filesystem::path& log_dir,
                   std::vector<std::filesystem::path> all_dirs, FileCalls& calls = system_files());
    // Errors: refused (WRONG_ROLE: the node does not use KRaft alone), those of load_accepted().
    static Result<MetadataVolume> of(const NodeFolder& folders, const NodeIdentity& identity);

    Result<bool> is_empty() const;
    // Returns a file of the log with which Kafka cannot start, or an empty path.
    std::filesystem::path damaged_file() const;
    LogPosition known_recovery() const;
    Result<agent_api::MetadataLogReport> report(const std::set<std::int32_t>& lost = {}) const;

    Result<std::string> read_piece(const std::string& file, std::int64_t at) const;
    // Appends to the received copy of a file, which must have `at` bytes.
    Result<void> receive_piece(const std::string& file, std::int64_t at,
                               std::string_view bytes) const;

    // Replaces the log by the received one, with this node as the only voter from `recovery` on.
    // A received log that does not end there, in `last_epoch`, is discarded. No JVM may run.
    Result<void> lead(LogPosition recovery, std::int64_t last_epoch,
                      const std::set<std::int32_t>& lost, WallTime now) const;
    // Replaces the log by an empty one. No JVM may run.
    Result<void> reset(LogPosition recovery) const;
    // Does the same outside a recovery, so that the node copies the log from the leader. It must
    // not be a voter, and no JVM may run.
    Result<void> set_aside() const;
    // The recovery because of which check_start() blocks this disk.
    std::optional<LogPosition> missed_recovery(LogPosition reported) const;
    // Ends that block, so a broker loses its newer records when it starts. The log is set aside.
    // The node must not be a voter, and no JVM may run. Errors: refused (there was another one).
    Result<void> rejoin(LogPosition recovery) const;
    // Keeps the log, and records that it belongs to this recovery.
    Result<void> follow(LogPosition recovery) const;

    struct FormerVote {
        std::int64_t epoch = 0;
        std::string directory;
    };
    // The node's vote for itself, if it did not win and its log no longer lists it as a voter.
    std::optional<FormerVote> former_vote() const;
    // `quorum` is the leader's answer. Errors: refused, unless that proves the vote to be obsolete.
    Result<void> set_vote_aside(const FormerVote& vote,
                                const kafka::QuorumDescription& quorum) const;

    // `reported` is the latest recovery that others know. Errors: refused (QUORUM_RECOVERED,
    // METADATA_LOG_DAMAGED).
    Result<void> check_start(LogPosition reported) const;
    // For a recovery that only the coordinator's journal knows. That may be the journal of an
    // earlier cluster, so nothing is recorded. Errors: refused (RECOVERY_UNCONFIRMED).
    Result<void> check_unconfirmed(LogPosition recovery) const;

  private:
    NodeIdentity identity_;
    std::vector<std::filesystem::path> dirs_;
    std::filesystem::path state_;
    std::filesystem::path work_;
    std::filesystem::path log_;
    FileCalls* calls_;
    document::BrokersListener listener_ = document::original_controller_listener();

    Result<std::string> directory_id() const;
    // It is empty if the node may start with this log and its partitions after that recovery.
    std::string danger_after(LogPosition recovery, const agent_api::MetadataLogReport& log) const;
    Result<void> remember(LogPosition recovery) const;
    Result<void> install_received(LogPosition recovery) const;
    Result<void> finish_install() const;
};

}  // namespace ballast::agent
