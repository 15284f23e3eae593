// Condition: a ZooKeeper server ended with an exit status of its own.
//
// Detects: the codes of org.apache.zookeeper.server.ExitCode (3.6 to 3.9) that no other condition
// explains; exit 1 where it cannot open a file of its data.
// Safe action: a data dir that it cannot use: HELD. Else starts it again, within the budget.
// Refuses: to touch its data for an exit status alone.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/log_text.hpp"
#include "agent/recovery/zookeeper_unopened.hpp"

namespace ballast::agent {
namespace zookeeper_failed {
namespace {

constexpr std::string_view kCode = "ZOOKEEPER_FAILED";

struct Row {
    int exit_code;
    AfterExit after;
    std::string_view meaning;
    std::string_view next_step;
};

constexpr std::array kRows{
    Row{3, AfterExit::hold, "it cannot use its data directory",
        "check the owner, permissions and mount of the data directory, then run: ballast node "
        "start "},
    Row{4, AfterExit::restart, "its AdminServer cannot start", ""},
    Row{10, AfterExit::restart, "it cannot write a snapshot",
        "check whether the disk is full or failing (df, dmesg)"},
    Row{12, AfterExit::restart, "it is missing a committed transaction",
        "if this happens again while the other servers are serving, stop the node, move its "
        "version-2 directory aside, and start it; it then copies the data from them"},
    Row{13, AfterExit::restart, "a quorum packet is damaged or too large",
        "if this happens again, check that jute.maxbuffer is the same on all servers"},
    Row{14, AfterExit::restart, "it cannot listen on its quorum port",
        "find the process that uses the port (ss -ltnp, as root)"},
};

// Its files may be whole: ZooKeeper goes on without a snapshot that it cannot open, and then calls
// its data broken.
std::optional<ExitVerdict> cannot_open(const ExitFacts& facts) {
    const auto* entry = unopened_data(facts);
    if (entry == nullptr) {
        return std::nullopt;
    }
    return ExitVerdict{
        .after = AfterExit::hold,
        .finding = {.code = std::string(kCode),
                    .reason = "ZooKeeper cannot open its data: " + complaint_of(*entry),
                    .next_step = "check the file's owner and permissions, its disk (dmesg) and the "
                                 "limit on open files, then run: ballast node start " +
                                 facts.node}};
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    if (auto verdict = cannot_open(facts)) {
        return verdict;
    }
    const auto row = std::ranges::find(kRows, facts.exit_code, &Row::exit_code);
    if (facts.role != Role::zookeeper || facts.signal != 0 || row == kRows.end()) {
        return std::nullopt;
    }
    const auto* entry = last_complaint(facts);
    return ExitVerdict{
        .after = row->after,
        .finding = {.code = std::string(kCode),
                    .reason = fmt::format("ZooKeeper exited because {}{}{}", row->meaning,
                                          entry == nullptr ? "" : "; its last error was: ",
                                          entry == nullptr ? "" : complaint_of(*entry)),
                    .next_step = fmt::format("{}{}", row->next_step,
                                             row->after == AfterExit::hold ? facts.node : "")}};
}

}  // namespace
}  // namespace zookeeper_failed

const Condition kZooKeeperFailed{.after_exit = zookeeper_failed::after_exit};

}  // namespace ballast::agent
