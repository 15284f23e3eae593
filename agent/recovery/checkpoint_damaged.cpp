// Condition: a broker cannot read one of its checkpoint files, as a power loss leaves them.
//
// Detects: exit 1 because all log dirs failed, or over partition.metadata, where such a file is
// damaged on the disk; with several log dirs "Error while reading checkpoint file" in its log.
// Safe action: HELD after the first end: each start would read all logs again and end in the same
// way. With several log dirs a warning, the broker serves what is in the others.
// Refuses: to move or write a file of Kafka's by itself.
#include "agent/recovery/checkpoint_damaged.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/broker_end.hpp"
#include "agent/recovery/log_text.hpp"

namespace ballast::agent {
namespace checkpoint_damaged {
namespace {

constexpr std::string_view kCode = "CHECKPOINT_DAMAGED";

// CheckpointFile and PartitionMetadataFile, Kafka 2.8 to 3.9; an I/O error says something else.
constexpr std::array<std::string_view, 6> kDamage{
    "Malformed line in ",   "Expected [",       "Unrecognised version",
    "Unrecognized version", "Invalid topic ID", "MalformedInputException"};

bool is_of_partition(const std::filesystem::path& file) {
    return !file.filename().string().ends_with("-offset-checkpoint");
}

// Tried with each of the files, with one broker and with others in sync: every acknowledged record
// was read back.
std::string remedy(std::string_view node, const std::vector<std::filesystem::path>& files) {
    const auto file = std::ranges::find_if(files, is_of_partition);
    if (file == files.end()) {
        return fmt::format(
            "move the file out of the log directory and keep it (Kafka recreates it); then run "
            "`ballast node start {}`",
            node);
    }
    return fmt::format(
        "first start any other brokers that are down; then run `ballast node replace-replica {0} "
        "{1}`, which replicates the partition again. If no other replica is in sync, move only the "
        "file out of the log directory, keep it, and run `ballast node start {0}`",
        node, file->parent_path().filename().string());
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    const auto& files = facts.damaged_checkpoints;
    if (files.empty() || !may_be_a_damaged_checkpoint(facts)) {
        return std::nullopt;
    }
    std::string names;
    for (const auto& file : files) {
        names += (names.empty() ? "" : ", ") + file.string();
    }
    return ExitVerdict{
        .after = AfterExit::hold,
        .finding = {.code = std::string(kCode),
                    .reason = fmt::format("Kafka cannot read {}; every restart would read all logs "
                                          "again and fail in the same way",
                                          names),
                    .next_step = remedy(facts.node, files)}};
}

std::optional<Finding> in_log(const LogEntry& entry) {
    constexpr std::string_view kReading = "Error while reading ";
    if (!entry.message.starts_with(kReading) ||
        std::ranges::none_of(kDamage, [&](auto words) { return entry.stack.contains(words); })) {
        return std::nullopt;
    }
    // "… checkpoint file /data/t-0/leader-epoch-checkpoint"
    const std::filesystem::path file = entry.message.substr(entry.message.find(" file ") + 6);
    return Finding{.code = std::string(kCode),
                   .reason = fmt::format("Kafka cannot read {}, so its log directory is offline",
                                         file.string()),
                   .next_step = "stop the node; " + remedy(kThisNode, {file})};
}

}  // namespace
}  // namespace checkpoint_damaged

bool may_be_a_damaged_checkpoint(const ExitFacts& facts) {
    if (facts.role != Role::kafka || facts.signal != 0 || facts.exit_code != 1) {
        return false;
    }
    // A partition.metadata of no bytes is a NullPointerException.
    return find_entry(facts, "Shutdown broker because all log dirs in ") != nullptr ||
           startup_failure_saying(facts, "PartitionMetadata") != nullptr;
}

const Condition kCheckpointDamaged{.after_exit = checkpoint_damaged::after_exit,
                                   .in_log = checkpoint_damaged::in_log};

}  // namespace ballast::agent
