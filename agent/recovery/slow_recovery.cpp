// Condition: a broker's recovery of its logs does not get on.
//
// Detects: no log was completed for 15 minutes while the broker loads its logs.
// Safe action: a warning. One huge log on a slow disk looks the same, and then it ends well.
// Refuses: to TERM or kill the broker: all that is recovered would be recovered again.
#include <fmt/format.h>

#include "agent/recovery/all_conditions.hpp"
#include "common/base/units.hpp"

namespace ballast::agent {
namespace slow_recovery {
namespace {

constexpr std::string_view kCode = "SLOW_RECOVERY";
constexpr std::chrono::minutes kLongest{15};

std::optional<Finding> while_running(const RunningFacts& facts) {
    if (!facts.recovering || facts.no_progress < kLongest) {
        return std::nullopt;
    }
    return Finding{
        .code = std::string(kCode),
        .reason = fmt::format("the broker is in log recovery and has not completed a log for {}",
                              format_duration(facts.no_progress)),
        .next_step =
            fmt::format("do not stop the broker, because recovery would start over; check that the "
                        "disk works (iostat -x) and that process {} is reading; raise "
                        "num.recovery.threads.per.data.dir to speed up the next recovery",
                        facts.pid)};
}

}  // namespace
}  // namespace slow_recovery

const Condition kSlowRecovery{.while_running = slow_recovery::while_running};

}  // namespace ballast::agent
