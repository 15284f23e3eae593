// Condition: a directory of the node has too little room.
//
// Detects: before the start and while it runs, less free bytes than the node needs; at the end,
// exit 1 or ZooKeeper's exit 10 with "No space left on device". What is not known is enough.
// Safe action: before the start, the reserve counts as room. After an end that nobody asked for: it
// is given back for one start on each full disk with less, but for a small floor, since only a JVM
// that runs deletes old segments and snapshots. Half of it stays for a start that an operator
// requests, because producers can fill the disk again at once. Else HELD, and looked at again.
// While it runs: a warning.
// Refuses: to delete segments or snapshots, to shorten a retention, and to try twice by itself. A
// broker that starts with nothing free dies half-way (its mapped index files have no blocks) and
// recovers again each time.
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
        "the broker is running, but for a tiered topic lower only local.retention.ms",
    .zookeeper =
        "free up space or enlarge the file system; you can delete old snapshots and transaction "
        "logs (PurgeTxnLog), but keep the newest three snapshots and all logs since the oldest of "
        "those",
    .controller =
        "free up space or enlarge the file system; you can delete files that are not Kafka's, but "
        "never delete any of its metadata"};

// Nobody asked for the end that made this start necessary. An order clears the code; then a
// broker's missing marker of a clean stop tells.
bool follows_an_unplanned_end(const StartFacts& facts) {
    if (facts.last_end_code.empty()) {
        return facts.identity.role == Role::kafka &&
               std::ranges::any_of(
                   facts.dirs, [](const DirFacts& dir) { return !dir.empty && !dir.clean_marker; });
    }
    return !facts.last_end_code.starts_with("STOPPED");
}

std::int64_t reserve_for(const StartFacts& facts, const DirFacts& dir) {
    return dir.has_reserve ? facts.reserve_bytes : dir.own_reserve_bytes;
}

std::int64_t releasable(const StartFacts& facts, const DirFacts& dir) {
    return std::max<std::int64_t>(0, reserve_for(facts, dir) - kJournalRoom);
}

bool has_floor(const StartFacts& facts) {
    return fullest(facts.dirs, facts.floor_bytes) == nullptr;
}

bool has_floor_with_reserves(const StartFacts& facts) {
    return std::ranges::none_of(facts.dirs, [&](const DirFacts& dir) {
        return lacks_room(dir, facts.floor_bytes - releasable(facts, dir));
    });
}

// It counts as room, and stays for the day when there is none.
bool suffices_with_reserve(const StartFacts& facts) {
    return has_floor(facts) && std::ranges::none_of(facts.dirs, [&](const DirFacts& dir) {
               return lacks_room(dir, facts.needed_free_bytes - reserve_for(facts, dir));
           });
}

// The first start gets half of a reserve if that is enough. Disks with room keep theirs.
GiveBackReserve release_for_start(const StartFacts& facts) {
    GiveBackReserve action{.keep_bytes = facts.reserve_bytes, .try_full_disk = true};
    for (const auto& dir : facts.dirs) {
        if (!lacks_room(dir, facts.needed_free_bytes) || releasable(facts, dir) == 0) {
            continue;
        }
        const auto half = releasable(facts, dir) / 2;
        const bool keeps_half =
            facts.full_disk == FullDisk::untried && !lacks_room(dir, facts.floor_bytes - half);
        (dir.has_reserve ? action.keep_bytes : action.keep_in_log_dirs[dir.reserve_holder]) =
            kJournalRoom + (keeps_half ? half : 0);
    }
    return action;
}

bool restart_gets_reserve(const StartFacts& facts) {
    return facts.identity.role == Role::kafka && has_floor_with_reserves(facts);
}

std::string way_out(const StartFacts& facts) {
    auto by_hand = kRemedies[facts.identity.role] +
                   "; the node starts automatically when there is enough space";
    if (!restart_gets_reserve(facts)) {
        return by_hand;
    }
    const auto restart = fmt::format(
        "pause the producers and run `ballast node restart {}` to start it with the space that is "
        "left or reserved",
        facts.identity.name);
    return facts.is_forecast
               ? fmt::format(
                     "delete records with `ballast topic truncate`. Only if a log directory is "
                     "offline, first {}; that interrupts its other partitions. Or {}",
                     restart, by_hand)
               : fmt::format("{}, then delete records with `ballast topic truncate`. Or {}",
                             restart, by_hand);
}

StartVerdict give_back(const StartFacts& facts, const DirFacts& dir, GiveBackReserve action,
                       std::string_view what_for) {
    return {.step = StartStep::act,
            .finding = {.code = std::string(kFull),
                        .reason = fmt::format("{}: {}", room_in_words(dir, facts.needed_free_bytes),
                                              what_for)},
            .look_again = std::chrono::seconds{1},
            .action = std::move(action)};
}

std::optional<StartVerdict> before_start(const StartFacts& facts) {
    const auto needed = facts.needed_free_bytes;
    const auto* dir = fullest(facts.dirs, needed);
    if (dir == nullptr || (!facts.is_forecast && suffices_with_reserve(facts)) ||
        (facts.full_disk == FullDisk::tried && has_floor(facts))) {
        return std::nullopt;
    }
    const bool may_try = facts.is_requested ||
                         (facts.full_disk == FullDisk::untried && follows_an_unplanned_end(facts));
    if (may_try && has_floor_with_reserves(facts)) {
        return give_back(
            facts, *dir, release_for_start(facts),
            "the node is started once anyway, so that it can delete old segments or snapshots");
    }
    if (!facts.is_forecast && dir->has_reserve && dir->free_bytes < kLeastForJournal) {
        return give_back(facts, *dir, {.keep_bytes = releasable(facts, *dir)},
                         "releasing reserved space for the agent's journal");
    }
    return StartVerdict{
        .step = StartStep::hold,
        .finding = {.code = std::string(kFull),
                    .reason = room_in_words(*dir, needed) +
                              (facts.full_disk == FullDisk::failed
                                   ? "; an attempt to start with less ran out of space"
                                   : ""),
                    .next_step = way_out(facts),
                    .restart_helps = restart_gets_reserve(facts)},
        .look_again = kLookAgain};
}

const LogEntry* no_space(const ExitFacts& facts) {
    if (runs_kafka(facts.role)) {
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

const Condition kDiskNearlyFull{.before_start = disk_nearly_full::before_start,
                                .after_exit = disk_nearly_full::after_exit,
                                .while_running = disk_nearly_full::while_running};

}  // namespace ballast::agent
