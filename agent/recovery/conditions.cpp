#include "agent/recovery/conditions.hpp"

#include <array>

#include "agent/recovery/all_conditions.hpp"

namespace ballast::agent {
namespace {

// First what makes any look at the volume worthless, then what is dangerous, then what is merely
// in the way; last what moves data aside, for who cannot start anyway keeps it where it is. After
// an end, what knows more before what reads the exit status alone.
constexpr std::array kConditions{
    &kOrphanJvm,
    &kLogDirLocked,
    &kMetaUnreadable,
    &kLogDirsDiffer,
    &kBrokerIdMismatch,
    &kClusterIdMismatch,
    &kStaleRegistration,
    &kVolumeLost,
    &kForeignFolder,
    &kPortTaken,
    &kMyidMismatch,
    &kAlreadyBorn,
    &kZooKeeperDataLost,
    &kZooKeeperLeftOut,
    &kMixedDirs,
    &kZooKeeperUnreachable,
    &kControllersUnreachable,
    &kWrongJava,
    &kJvmOptionRefused,
    &kHeapAboveLimit,
    &kDiskNearlyFull,
    &kDirectoryNotWritable,
    &kZooKeeperEmptyLog,
    &kZooKeeperEpochMismatch,
    &kJuteMaxbuffer,
    &kZooKeeperDataCorrupt,
    &kFrozen,
    &kSlowRecovery,
    &kCertificateExpiring,
    &kClockJump,
    &kLimitReached,
    &kOutOfMemory,
    &kJvmCrashed,
    &kMetadataLogDamaged,
    &kMetadataLogOutdated,
    &kCheckpointDamaged,
    &kAllLogDirsFailed,
    &kLogDirOffline,
    &kTemporaryFolderFull,
    &kCorruptIndex,
    &kRecoveryCutData,
    &kConfigRefused,
    &kZooKeeperFailed,
    &kEndedBySignal,
    &kEndedByItself,
};

}  // namespace

std::span<const Condition* const> conditions() {
    return kConditions;
}

std::optional<StartVerdict> decide_start(const StartFacts& facts) {
    for (const auto* condition : kConditions) {
        if (condition->before_start != nullptr) {
            if (auto verdict = condition->before_start(facts)) {
                return verdict;
            }
        }
    }
    return std::nullopt;
}

ExitVerdict explain_exit(const ExitFacts& facts) {
    for (const auto* condition : kConditions) {
        if (condition->after_exit != nullptr) {
            if (auto verdict = condition->after_exit(facts)) {
                return *std::move(verdict);
            }
        }
    }
    return {.finding = {.code = "JVM_ENDED", .reason = "the exit status has no known meaning"}};
}

std::optional<Finding> find_in_log(const LogEntry& entry) {
    for (const auto* condition : kConditions) {
        if (condition->in_log != nullptr) {
            if (auto finding = condition->in_log(entry)) {
                return finding;
            }
        }
    }
    return std::nullopt;
}

std::vector<Finding> find_while_running(const RunningFacts& facts) {
    std::vector<Finding> found;
    for (const auto* condition : kConditions) {
        if (condition->while_running != nullptr) {
            if (auto finding = condition->while_running(facts)) {
                found.push_back(*std::move(finding));
            }
        }
    }
    return found;
}

}  // namespace ballast::agent
