// Condition: the machine's clock was set.
//
// Detects: the wall clock against the steady one, by 5 s or more.
// Safe action: a warning. Nothing of Ballast waits by the wall clock, ZooKeeper's sessions neither.
// Refuses: to set a clock, and to restart anything.
#include <fmt/format.h>

#include "agent/recovery/all_conditions.hpp"
#include "common/base/units.hpp"

namespace ballast::agent {
namespace clock_jump {
namespace {

constexpr std::string_view kCode = "CLOCK_JUMP";
constexpr std::chrono::seconds kSmallest{5};

std::optional<Finding> while_running(const RunningFacts& facts) {
    const auto jump = facts.clock_jump;
    if (jump > -kSmallest && jump < kSmallest) {
        return std::nullopt;
    }
    const bool forward = jump > std::chrono::milliseconds{0};
    std::string effect;
    if (facts.role == Role::zookeeper) {
        effect = "ZooKeeper sessions use a monotonic clock and are not affected";
    } else if (forward) {
        effect =
            "Kafka may delete segments too early (retention.ms), and transactions and delegation "
            "tokens may expire";
    } else {
        effect =
            "new records get earlier timestamps than older ones, and records are kept longer than "
            "retention.ms";
    }
    return Finding{
        .code = std::string(kCode),
        .reason = fmt::format("the wall clock jumped {} by {}; {}", forward ? "forward" : "back",
                              format_duration(forward ? jump : -jump), effect),
        .next_step =
            "configure chrony or ntpd to slew the clock on all hosts of the cluster; an agent "
            "refuses commands from a coordinator whose clock differs by a few seconds"};
}

}  // namespace
}  // namespace clock_jump

const Condition kClockJump{.while_running = clock_jump::while_running};

}  // namespace ballast::agent
