// Condition: a ZooKeeper server cannot read its snapshots or its transaction log.
//
// Detects: exit 1 after "Unable to load database on disk" with one of the errors that only damaged
// files give. A missing right, a full or a failing disk say the same first line: not this; after a
// snapshot that could not be opened for one of these, the whole error is the same. Nor a
// record that is only longer than the server may read: JUTE_MAXBUFFER.
// Safe action: where the others have a quorum, renames version-2 and starts empty: the server has
// no vote before it has their data. Else HELD, and looked at again until they have one.
// Refuses: to delete anything, to cut the log (TxnLogToolkit), and to trust an empty snapshot
// (zookeeper.snapshot.trust.empty).

#include <array>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/jute_maxbuffer.hpp"
#include "agent/recovery/log_text.hpp"
#include "agent/recovery/zookeeper_resync.hpp"
#include "agent/recovery/zookeeper_unopened.hpp"

namespace ballast::agent {
namespace zookeeper_data_corrupt {
namespace {

constexpr std::string_view kCode = "ZOOKEEPER_DATA_CORRUPT";

// ZooKeeper 3.8: FileTxnLog, FileTxnSnapLog, FileSnap, FileHeader, jute.BinaryInputArchive.
constexpr std::array<std::string_view, 6> kDamage{
    "CRC check failed",
    "java.io.EOFException",
    "No snapshot found, but there are log entries",
    "Not able to find valid snapshots",
    "has invalid magic number",
    "Unreasonable length",
};

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    if (facts.role != Role::zookeeper || facts.exit_code != 1 || record_above_limit(facts) ||
        unopened_data(facts) != nullptr) {
        return std::nullopt;
    }
    const auto* entry = find_entry(facts, "Unable to load database on disk");
    const auto damage = sentence_with_any(entry, kDamage);
    if (!damage) {
        return std::nullopt;
    }
    return ExitVerdict{.after = AfterExit::restart,
                       .finding = {.code = std::string(kCode),
                                   .reason = "ZooKeeper cannot read its data: " + *damage}};
}

std::optional<StartVerdict> before_start(const StartFacts& facts) {
    if (facts.identity.role != Role::zookeeper || facts.last_end_code != kCode) {
        return std::nullopt;
    }
    return resync_or_hold(facts, kCode, "ZooKeeper could not read it at the last start");
}

}  // namespace
}  // namespace zookeeper_data_corrupt

const Condition kZooKeeperDataCorrupt{.before_start = zookeeper_data_corrupt::before_start,
                                      .after_exit = zookeeper_data_corrupt::after_exit};

}  // namespace ballast::agent
