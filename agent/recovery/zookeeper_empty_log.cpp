// Condition: the newest transaction log of a ZooKeeper server has no bytes.
//
// Detects: before the start; a full disk leaves such a file, and a start with it ends with
// "EOFException" (up to ZooKeeper 3.8).
// Safe action: moves that one file out of version-2 and starts: it holds no transaction, so nobody
// else is needed. In version-2 it would be read under any name that begins with "log.".
// Refuses: to move a log that has bytes, and to take the data around it for damaged.
#include <fmt/format.h>

#include "agent/recovery/all_conditions.hpp"

namespace ballast::agent {
namespace zookeeper_empty_log {
namespace {

constexpr std::string_view kCode = "ZOOKEEPER_EMPTY_LOG";

std::optional<StartVerdict> before_start(const StartFacts& facts) {
    const auto& log = facts.zookeeper.empty_log;
    if (facts.identity.role != Role::zookeeper || log.empty()) {
        return std::nullopt;
    }
    return StartVerdict{
        .step = StartStep::act,
        .finding = {.code = std::string(kCode),
                    .reason =
                        fmt::format("{} is empty and contains no transaction, so it is moved aside",
                                    log.string())},
        .action = MoveAside{.path = log, .to = log.parent_path().parent_path()}};
}

}  // namespace
}  // namespace zookeeper_empty_log

const Condition kZooKeeperEmptyLog{.before_start = zookeeper_empty_log::before_start};

}  // namespace ballast::agent
