#include "coordinator/platform/local/log_directory.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include <fmt/format.h>
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/cluster/partition_name.hpp"
#include "common/kafka/canary_topic_name.hpp"

namespace ballast {
namespace {

namespace fs = std::filesystem;

// Kafka: LogManager, LogDirFailureChannel, CheckpointFile and BrokerMetadataCheckpoint; each may
// have left its ".tmp".
constexpr std::array<std::string_view, 8> kFiles = {".lock",
                                                    "bootstrap.checkpoint",
                                                    ".kafka_cleanshutdown",
                                                    file_name::kMetaProperties,
                                                    "cleaner-offset-checkpoint",
                                                    "log-start-offset-checkpoint",
                                                    "recovery-point-offset-checkpoint",
                                                    "replication-offset-checkpoint"};
// Kafka: LogFileUtils, UnifiedLog, PartitionMetadataFile and LeaderEpochCheckpointFile.
constexpr std::array<std::string_view, 11> kPartitionFiles = {".log",
                                                              ".index",
                                                              ".timeindex",
                                                              ".txnindex",
                                                              ".snapshot",
                                                              ".deleted",
                                                              ".cleaned",
                                                              ".swap",
                                                              ".tmp",
                                                              "partition.metadata",
                                                              "leader-epoch-checkpoint"};
// The metadata log also has snapshots, its node's vote, and the agent's record of a recovery.
constexpr std::array<std::string_view, 4> kMetadataLogFiles = {
    ".checkpoint", ".checkpoint.part", "quorum-state", file_name::kQuorumRecovery};

bool is_kafkas_file(std::string_view name) {
    constexpr std::string_view kTemporary = ".tmp";
    if (name.ends_with(kTemporary)) {
        name.remove_suffix(kTemporary.size());
    }
    return name == kLogDirReserve || std::ranges::find(kFiles, name) != kFiles.end();
}

// What Kafka puts into each since 2.7 and before; also into "orders-3.UUID-delete".
bool has_partition_marks(const fs::path& folder) {
    return is_present(folder / "partition.metadata") ||
           is_present(folder / "leader-epoch-checkpoint");
}

// Somebody's photos stay somebody's, also where a broker took their folder for a partition.
bool holds_only_kafkas_files(const fs::path& folder) {
    std::error_code error;
    const fs::directory_iterator entries(folder, error);
    return !error && std::ranges::all_of(entries, [&](const fs::directory_entry& entry) {
        std::error_code ignored;
        const auto name = entry.path().filename().string();
        const auto ends_name = [&](std::string_view end) { return name.ends_with(end); };
        return entry.symlink_status(ignored).type() == fs::file_type::regular &&
               (std::ranges::any_of(kPartitionFiles, ends_name) ||
                (folder.filename() == kMetadataLog &&
                 std::ranges::any_of(kMetadataLogFiles, ends_name)));
    });
}

// Ids have no character that Properties.store would escape.
std::optional<std::string> cluster_id_in(const fs::path& meta) {
    std::error_code error;
    if (!fs::exists(fs::symlink_status(meta, error))) {
        return std::nullopt;
    }
    constexpr std::string_view kKey = "cluster.id=";
    const auto text = read_file(meta, 64U << 10U).value_or("");
    std::string id;
    for (const auto line : split(text, '\n')) {
        if (line.starts_with(kKey)) {
            id = trim(line.substr(kKey.size()));
        }
    }
    return id;
}

}  // namespace

LogDirectory look_at_log_directory(const fs::path& path) {
    LogDirectory out{.path = path, .cluster_id = cluster_id_in(path / file_name::kMetaProperties)};
    std::error_code error;
    for (const auto& entry : fs::directory_iterator(path, error)) {
        const auto name = entry.path().filename().string();
        const auto type = entry.symlink_status(error).type();
        bool kafkas = type == fs::file_type::regular && is_kafkas_file(name);
        if (type != fs::file_type::regular &&
            (names_partition(name) || has_partition_marks(entry.path()))) {
            out.partitions.push_back(entry.path());
            kafkas = type == fs::file_type::directory && holds_only_kafkas_files(entry.path());
        }
        if (!broker_takes_folder(name) && entry.is_directory(error)) {
            out.foreign.push_back(entry.path());
        }
        (kafkas ? out.made_by_kafka : out.others).push_back(entry.path());
    }
    std::ranges::sort(out.partitions);
    std::ranges::sort(out.others);
    std::ranges::sort(out.foreign);
    std::ranges::sort(out.made_by_kafka, {}, [](const fs::path& made) {
        return std::pair(made.filename() == file_name::kMetaProperties, made);
    });
    return out;
}

std::vector<std::string> partitions_on(const NodeFolder& node, const document::Document& document) {
    const auto own = fmt::format("{}-", kafka::kCanaryTopic);
    std::vector<std::string> names;
    for (const auto& dir : document.kafka.storage_dirs) {
        for (const auto& folder : look_at_log_directory(node.volume() / dir).partitions) {
            const auto name = folder.filename().string();
            // Not those that Kafka is deleting: "orders-3.UUID-delete".
            if (names_partition(name) && name != kMetadataLog && !name.starts_with(own)) {
                names.push_back(name);
            }
        }
    }
    return names;
}

}  // namespace ballast
