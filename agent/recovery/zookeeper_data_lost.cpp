// Condition: a ZooKeeper server without data, in an ensemble that has been born.
//
// Detects: the data dir is empty before the start and this is no birth. How many others have lost
// theirs as well cannot be seen from here: a server that is held looks like one that is down.
// Safe action: none is needed where the others have a quorum: it starts, ignores elections while
// it is empty (zookeeper.db.autocreate=false, ZOOKEEPER-261), copies their data and votes then.
// Else HELD, and looked at again until they have one.
// Refuses: to start without such a quorum, and to make `initialize`: empty servers that elect one
// of themselves are a new, empty ensemble under the old name.
#include <fmt/format.h>

#include <algorithm>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/zookeeper_resync.hpp"

namespace ballast::agent {
namespace zookeeper_data_lost {
namespace {

constexpr std::string_view kCode = "ZOOKEEPER_DATA_LOST";
constexpr std::chrono::seconds kLookAgain{1};

std::optional<StartVerdict> before_start(const StartFacts& facts) {
    if (facts.identity.role != Role::zookeeper || facts.identity.birth || facts.dirs.empty() ||
        !std::ranges::all_of(facts.dirs, &DirFacts::empty) || facts.ensemble.others_have_quorum()) {
        return std::nullopt;
    }
    const auto data = (facts.dirs.front().path / "version-2").string();
    return StartVerdict{
        .step = StartStep::hold,
        .finding = {.code = std::string(kCode),
                    .reason = fmt::format(
                        "the server has no data ({} is empty) although the ensemble is already "
                        "bootstrapped, and there is no quorum to copy the data from: {}",
                        data, quorum_in_words(facts.ensemble)),
                    .next_step =
                        "if its disk is not mounted, mount it. Otherwise " +
                        (facts.ensemble.others.empty()
                             ? "restore a backup to " + data + ", then start the node"
                             : "start the other servers, and this one starts automatically "
                               "once they are serving; if a majority has lost its data, "
                               "copy the newest remaining version-2, or a backup, to " +
                                   data + " on enough servers to form a quorum")},
        .look_again = kLookAgain};
}

}  // namespace
}  // namespace zookeeper_data_lost

const Condition kZooKeeperDataLost{.before_start = zookeeper_data_lost::before_start};

}  // namespace ballast::agent
