// Condition: a ZooKeeper server that is no member of its ensemble, and no member to follow.
//
// Detects: the server is not among the members that it last knew: never added, or removed.
// Safe action: none is needed where a member serves: the server follows it, without a vote.
// Refuses: to start without one. By the list of all nodes such servers could elect one of
// themselves, and be a second ensemble under the first one's name.
#include <fmt/format.h>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/zookeeper_resync.hpp"

namespace ballast::agent {
namespace zookeeper_left_out {
namespace {

constexpr std::string_view kCode = "ZOOKEEPER_LEFT_OUT";
constexpr std::chrono::seconds kLookAgain{1};

std::optional<StartVerdict> before_start(const StartFacts& facts) {
    if (!facts.zookeeper.left_out || !facts.ensemble.members.empty()) {
        return std::nullopt;
    }
    return StartVerdict{
        .step = StartStep::hold,
        .finding = {.code = std::string(kCode),
                    .reason = fmt::format("the server is not a member of the ensemble, and there "
                                          "is no member that it can follow: {}",
                                          quorum_in_words(facts.ensemble)),
                    .next_step =
                        "start the other servers, and this one follows them automatically; to make "
                        "it a member, run `ballast scale zookeeper N`"},
        .look_again = kLookAgain};
}

}  // namespace
}  // namespace zookeeper_left_out

const Condition kZooKeeperLeftOut{.before_start = zookeeper_left_out::before_start};

}  // namespace ballast::agent
