#include "agent/recovery/zookeeper_resync.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "agent/recovery/disk_room.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::seconds kAskAgain{5};

std::string in_words(const PeerFacts& peer) {
    return peer.serving ? fmt::format("zookeeper-{} is serving{}", peer.id,
                                      peer.leader ? " as the leader" : "")
                        : fmt::format("zookeeper-{} at {}: {}", peer.id, peer.address,
                                      peer.why_not.empty() ? "not serving" : peer.why_not);
}

StartVerdict no_room(const DirFacts& dir, std::int64_t needed, std::string_view code,
                     std::string_view what) {
    return {.step = StartStep::hold,
            .finding = {.code = std::string(code),
                        .reason = fmt::format(
                            "the server's data is unusable: {}; the other servers are serving, but "
                            "there is not enough space for a second copy: {}",
                            what, room_in_words(dir, needed)),
                        .next_step = "free up space or enlarge the file system; the data is then "
                                     "moved aside and copied again automatically"},
            .look_again = kAskAgain};
}

}  // namespace

std::string quorum_in_words(const EnsembleFacts& ensemble) {
    const auto& others = ensemble.others;
    if (others.empty()) {
        return "it is the only server of its ensemble";
    }
    std::string each;
    for (const auto& peer : others) {
        each += (each.empty() ? "" : "; ") + in_words(peer);
    }
    const auto serving = std::ranges::count_if(others, &PeerFacts::serving);
    return fmt::format("{} of the {} servers needed for a quorum are serving without this one ({})",
                       serving, ensemble.quorum(), each);
}

std::optional<StartVerdict> resync_or_hold(const StartFacts& facts, std::string_view code,
                                           std::string_view what) {
    const auto dir = std::ranges::find(facts.dirs, false, &DirFacts::empty);
    if (dir == facts.dirs.end()) {
        return std::nullopt;
    }
    const auto data = dir->path / "version-2";
    // At a birth an empty server would vote at once.
    if (facts.ensemble.others_have_quorum() && !facts.identity.birth) {
        const auto needed = facts.needed_free_bytes + facts.zookeeper.copy_bytes();
        if (lacks_room(*dir, needed)) {
            return no_room(*dir, needed, code, what);
        }
        return StartVerdict{
            .step = StartStep::act,
            .finding = {.code = std::string(code),
                        .reason =
                            fmt::format("the server's data is unusable: {}; the other servers are "
                                        "serving, so {} is moved aside and copied again from them",
                                        what, data.string()),
                        .next_step = fmt::format("delete {}.quarantine-* when you no longer need "
                                                 "it for analysis, and check the disk",
                                                 data.string())},
            .look_again = kAskAgain,
            .action = MoveAside{.path = data}};
    }
    const bool alone = facts.ensemble.others.empty();
    return StartVerdict{
        .step = StartStep::hold,
        .finding =
            {.code = std::string(code),
             .reason = fmt::format(
                 "the server's data is unusable: {}; there is no quorum to copy the data from: {}",
                 what, quorum_in_words(facts.ensemble)),
             .next_step =
                 alone ? fmt::format("replace {} with a backup, then start the node", data.string())
                       : "start the other servers, and this one copies their data automatically "
                         "once they are serving; if they cannot start, copy a backup or another "
                         "server's version-2 in place of " +
                             data.string() + ", then start the node"},
        .look_again = kAskAgain};
}

}  // namespace ballast::agent
