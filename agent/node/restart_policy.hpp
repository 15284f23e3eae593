// When a JVM that ended unasked starts again, and when it is held instead. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

#include "agent/node/journal.hpp"
#include "common/base/clock.hpp"

namespace ballast::agent {

struct RestartBudget {
    // PAF's numbers (supervision guide 2.5): so many unplanned ends in the window, or in a row
    // without serving in between, hold the node.
    std::size_t most_ends = 5;
    std::chrono::seconds window{300};
    std::chrono::milliseconds first_delay{1000};
    std::chrono::milliseconds longest_delay{60'000};
    // Instead of a hold where all these ends were the kernel's, for want of memory.
    std::chrono::milliseconds after_kernel{300'000};
};

enum class EndCause : std::uint8_t {
    jvm,
    excused,  // says nothing about the node
    kernel,   // had no memory left, which may be others' doing and pass
};

class RestartPolicy {
  public:
    // `kept` is what the journal has; it counts only within its boot, whose steady clock it uses.
    RestartPolicy(RestartHistory kept, const std::string& boot_id, RestartBudget budget = {});

    struct Verdict {
        bool hold = false;
        std::chrono::milliseconds delay{0};  // until the next start, when not held
        std::size_t ends = 0;                // unplanned ends that count, this one included
    };
    // Records one unplanned end. `jitter` in [0, 1) spreads the delay over its upper half. Excused
    // ones are counted apart: their delays grow, too, and they never hold.
    Verdict on_end(SteadyTime now, double jitter, EndCause cause);
    // A JVM was seen serving for the first time.
    void on_served(SteadyTime now);
    // An operator's start: the past is forgiven.
    void forgive();
    // A changed configuration forgives, too.
    void on_revision(const std::string& revision);
    // What is left of the delay before the next start.
    std::chrono::milliseconds remaining(SteadyTime now) const;

    const RestartBudget& budget() const { return budget_; }
    const RestartHistory& history() const { return history_; }

  private:
    RestartBudget budget_;
    RestartHistory history_;
};

}  // namespace ballast::agent
