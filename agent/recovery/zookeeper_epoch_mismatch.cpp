// Condition: the epoch files of a ZooKeeper server contradict each other or its data.
//
// Detects: before the start, a file that is no number, or an accepted epoch below the current one;
// exit 1 after "Unable to load database on disk" with an error about epochs; and, while it runs,
// an accepted epoch above the leader's: the server retries for ever, many times a second.
// Safe action: as ZOOKEEPER_DATA_CORRUPT before a start; the epochs move aside with the data. The
// promise that an accepted epoch is, is not needed any more: a leader with a quorum of others is
// there, and an empty server follows nobody else.
// Refuses: to edit or delete an epoch file, and to touch a running server.
#include <fmt/format.h>

#include <array>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/log_text.hpp"
#include "agent/recovery/zookeeper_resync.hpp"

namespace ballast::agent {
namespace zookeeper_epoch_mismatch {
namespace {

constexpr std::string_view kCode = "ZOOKEEPER_EPOCH_MISMATCH";

// QuorumPeer.loadDataBase and readLongFromFile, ZooKeeper 3.8: "Found x in …/currentEpoch". A file
// that cannot be opened or written is named as well; its content is then not the matter.
constexpr std::array<std::string_view, 3> kMismatch{
    "java.io.IOException: The current epoch, ",
    "java.io.IOException: The accepted epoch, ",
    "java.io.IOException: Found ",
};

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    if (facts.role != Role::zookeeper || facts.exit_code != 1) {
        return std::nullopt;
    }
    const auto* entry = find_entry(facts, "Unable to load database on disk");
    const auto mismatch = sentence_with_any(entry, kMismatch);
    if (!mismatch) {
        return std::nullopt;
    }
    return ExitVerdict{.after = AfterExit::restart,
                       .finding = {.code = std::string(kCode),
                                   .reason = "ZooKeeper rejected its epoch files: " + *mismatch}};
}

std::optional<std::string> mismatch_on_disk(const ZooKeeperDataFacts& data) {
    if (!data.epoch_error.empty()) {
        return data.epoch_error;
    }
    if (data.accepted_epoch && data.current_epoch && *data.accepted_epoch < *data.current_epoch) {
        return fmt::format("its accepted epoch {} is below its current epoch {}",
                           *data.accepted_epoch, *data.current_epoch);
    }
    return std::nullopt;
}

std::optional<StartVerdict> before_start(const StartFacts& facts) {
    if (facts.identity.role != Role::zookeeper) {
        return std::nullopt;
    }
    const auto on_disk = mismatch_on_disk(facts.zookeeper);
    if (!on_disk && facts.last_end_code != kCode) {
        return std::nullopt;
    }
    return resync_or_hold(facts, kCode,
                          on_disk.value_or("ZooKeeper rejected its epoch files at the last start"));
}

std::optional<Finding> in_log(const LogEntry& entry) {
    // Learner.registerWithLeader.
    constexpr std::string_view kAhead = "is less than accepted epoch";
    if (!entry.logger.ends_with("quorum.Learner") || !entry.stack.contains(kAhead)) {
        return std::nullopt;
    }
    return Finding{
        .code = std::string(kCode),
        .reason = "the server cannot join the ensemble: " + sentence_with(entry, kAhead),
        .next_step =
            "while the other servers are serving, stop the node, move its version-2 directory "
            "aside (do not edit acceptedEpoch), and start it; it then copies the data from them"};
}

}  // namespace
}  // namespace zookeeper_epoch_mismatch

const Condition kZooKeeperEpochMismatch{.before_start = zookeeper_epoch_mismatch::before_start,
                                        .after_exit = zookeeper_epoch_mismatch::after_exit,
                                        .in_log = zookeeper_epoch_mismatch::in_log};

}  // namespace ballast::agent
