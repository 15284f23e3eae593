// Condition: a directory of the node has too little room.
//
// Detects: before the start and while it runs, less free bytes than the node needs; at the end,
// exit 1 or ZooKeeper's exit 10 with "No space left on device". What is not known is enough.
// Safe action: before the start, the reserve counts as room. After an end that nobody asked for: it
// is given back for one start on each full disk with less, but for a small floor, since only a JVM
// that runs deletes old segments and snapshots. Else HELD, and looked at again. While it runs: a
// warning.
// Refuses: to delete segments or snapshots, to shorten a retention, and to try twice. A broker that
// starts with nothing free dies half-way (its mapped index files have no blocks) and recovers again
// each time.
#include <fmt/format.h>

#include <algorithm>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/broker_end.hpp"
#include "agent/recovery/disk_room.hpp"
#include "agent/recovery/log_text.hpp"
#include "common/cluster/roles.hpp"

namespace ballast::agent {
namespace disk_nearly_full {
namespace {

constexpr std::string_view kNearly = "DISK_NEARLY_FULL";
constexpr std::string_view kFull = "DISK_FULL";
constexpr std::string_view kNoSpace = "No space left on device";
constexpr std::chrono::seconds kLookAgain{10};
constexpr std::int64_t kLeastForJournal = std::int64_t{1} << 20U;
constexpr int kSnapshotFailed = 10;  // ZooKeeper's ExitCode.TXNLOG_ERROR_TAKING_SNAPSHOT

const DirFacts* fullest(const std::vector<DirFacts>& dirs, std::int64_t needed) {
    const DirFacts* found = nullptr;
    for (const auto& dir : dirs) {
        if (lacks_room(dir, needed) && (found == nullptr || dir.free_bytes < found->free_bytes)) {
            found = &dir;
        }
    }
    return found;
}

const ByRole<std::string> kRemedies{
    .kafka =
        "free up space or enlarge the file system; you can delete files that are not Kafka's, but "
        "never delete segments by hand; a lower retention.ms or retention.bytes frees space once "
        "the broker is running",
    .zookeeper =
        "free up space or enlarge the file system; you can delete old snapshots and transaction "
        "logs (PurgeTxnLog), but keep the newest three snapshots and all logs since the oldest of "
        "those",
    .controller =
        "free up space or enlarge the file system; you can delete files that are not Kafka's, but "
        "never delete any of its metadata"};

// Nobody asked for the end that made this start necessary. Who asks for one is held instead: its
// JVM had run on. An order clears the code; then a broker's missing marker of a clean stop tells.
bool follows_an_unplanned_end(const StartFacts& facts) {
    if (facts.last_end_code.empty()) {
        return facts.identity.role == Role::kafka &&
               std::ranges::any_of(
                   facts.dirs, [](const DirFacts& dir) { return !dir.empty && !dir.clean_marker; });
    }
    return !facts.last_end_code.starts_with("STOPPED");
}

// Every dir has the floor once the reserve gave back so many bytes.
bool has_floor(const StartFacts& facts, std::int64_t given_back) {
    return std::ranges::none_of(facts.dirs, [&](const DirFacts& dir) {
        return lacks_room(dir, facts.floor_bytes - (dir.has_reserve ? given_back : 0));
    });
}

// It counts as room, and stays for the day when there is none.
bool suffices_with_reserve(const StartFacts& facts) {
    return has_floor(facts, 0) && std::ranges::none_of(facts.dirs, [&](const DirFacts& dir) {
               return lacks_room(
                   dir, facts.needed_free_bytes - (dir.has_reserve ? facts.reserve_bytes : 0));
           });
}

StartVerdict give_back(const StartFacts& facts, const DirFacts& dir, std::int64_t keep,
                       bool try_full_disk, std::string_view what_for) {
    return {.step = StartStep::act,
            .finding = {.code = std::string(kFull),
                        .reason = fmt::format("{}: {}", room_in_words(dir, facts.needed_free_bytes),
                                              what_for),
                        .next_step = {}},
            .look_again = std::chrono::seconds{1},
            .action = GiveBackReserve{.keep_bytes = keep, .try_full_disk = try_full_disk}};
}

std::optional<StartVerdict> before_start(const StartFacts& facts) {
    const auto needed = facts.needed_free_bytes;
    const auto* dir = fullest(facts.dirs, needed);
    if (dir == nullptr || suffices_with_reserve(facts) ||
        (facts.full_disk == FullDisk::tried && has_floor(facts, 0))) {
        return std::nullopt;
    }
    const auto reserve = dir->has_reserve ? facts.reserve_bytes : 0;
    const auto spare = std::max<std::int64_t>(0, facts.reserve_bytes - kJournalRoom);
    if (facts.full_disk == FullDisk::untried && follows_an_unplanned_end(facts) &&
        has_floor(facts, spare)) {
        return give_back(
            facts, *dir, kJournalRoom, true,
            "the node is started once anyway, so that it can delete old segments or snapshots");
    }
    if (reserve > 0 && dir->free_bytes < kLeastForJournal) {
        return give_back(facts, *dir, spare, false,
                         "releasing reserved space for the agent's journal");
    }
    return StartVerdict{
        .step = StartStep::hold,
        .finding = {.code = std::string(kFull),
                    .reason = room_in_words(*dir, needed) +
                              (facts.full_disk == FullDisk::failed
                                   ? "; an attempt to start with less ran out of space"
                                   : ""),
                    .next_step = kRemedies[facts.identity.role] +
                                 "; the node starts automatically when there is enough space"},
        .look_again = kLookAgain,
        .action = {}};
}

const LogEntry* no_space(const ExitFacts& facts) {
    if (facts.role == Role::kafka) {
        return reason_of_end(facts, kNoSpace);
    }
    return facts.signal == 0 && facts.exit_code == kSnapshotFailed ? find_entry(facts, kNoSpace)
                                                                   : nullptr;
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    const auto* entry = no_space(facts);
    if (entry == nullptr) {
        return std::nullopt;
    }
    // The look before the next start holds it for as long as there is too little room.
    return ExitVerdict{.after = AfterExit::restart,
                       .finding = {.code = std::string(kFull),
                                   .reason = fmt::format("{}: {}", kNoSpace, entry->message),
                                   .next_step = kRemedies[facts.role]}};
}

std::optional<Finding> while_running(const RunningFacts& facts) {
    const auto* dir = fullest(facts.dirs, facts.needed_free_bytes);
    if (dir == nullptr) {
        return std::nullopt;
    }
    return Finding{.code = std::string(kNearly),
                   .reason = room_in_words(*dir, facts.needed_free_bytes) + " at the next start",
                   .next_step = kRemedies[facts.role]};
}

}  // namespace
}  // namespace disk_nearly_full

const Condition kDiskNearlyFull{.code = disk_nearly_full::kNearly,
                                .summary = "a directory of the node is low on disk space",
                                .before_start = disk_nearly_full::before_start,
                                .after_exit = disk_nearly_full::after_exit,
                                .while_running = disk_nearly_full::while_running};

}  // namespace ballast::agent
