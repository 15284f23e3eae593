// Condition: the JVM lives and does nothing.
//
// Detects: it is stopped by a signal; or no answer for 10 s, and for 10 s threads that wait for the
// disk without end or no use of the CPU. One that does use the CPU is slow, which is no finding.
// Safe action: a warning; the node is FROZEN and not ready until it moves again.
// Refuses: to kill it: its session in ZooKeeper has ended already, a killed broker recovers its
// logs from the very disk that hangs, and what stopped it can let it go on.
#include <fmt/format.h>

#include "agent/recovery/all_conditions.hpp"
#include "common/base/units.hpp"

namespace ballast::agent {
namespace frozen {
namespace {

constexpr std::string_view kCode = "FROZEN";
constexpr std::chrono::seconds kLongest{10};

std::optional<Finding> while_running(const RunningFacts& facts) {
    if (facts.stopped_by_signal) {
        return Finding{.code = std::string(kCode),
                       .reason = fmt::format(
                           "process {} is suspended by a signal (such as SIGSTOP) or by a debugger",
                           facts.pid),
                       .next_step = fmt::format("kill -CONT {}", facts.pid)};
    }
    if (facts.unanswered < kLongest) {
        return std::nullopt;
    }
    if (facts.disk_wait >= kLongest) {
        return Finding{
            .code = std::string(kCode),
            .reason = fmt::format(
                "the JVM has not responded for {}: process {} has been waiting for disk I/O for {}",
                format_duration(facts.unanswered), facts.pid, format_duration(facts.disk_wait)),
            .next_step =
                "check the disk (dmesg, iostat -x, the status of the storage system); do not kill "
                "the JVM, because it resumes when the disk responds"};
    }
    if (facts.cpu_idle >= kLongest) {
        return Finding{
            .code = std::string(kCode),
            .reason = fmt::format(
                "the JVM has not responded for {}: process {} has used no CPU for {}",
                format_duration(facts.unanswered), facts.pid, format_duration(facts.cpu_idle)),
            .next_step =
                fmt::format("check whether the container or host is paused; if it is not, take a "
                            "thread dump (kill -QUIT {}) before you restart the node",
                            facts.pid)};
    }
    return std::nullopt;
}

}  // namespace
}  // namespace frozen

const Condition kFrozen{.while_running = frozen::while_running};

}  // namespace ballast::agent
