// When each record of one producer arrived, as one side saw it: its acknowledgement at the
// producer, or the record at a consumer. Records are due at fixed times, whether or not earlier
// ones arrived, and a latency is the time of arrival minus the time at which the record was due:
// what stood in line counts. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "common/base/clock.hpp"

namespace ballast::judge {

using Microseconds = std::chrono::microseconds;

struct Schedule {
    SteadyTime start;
    Microseconds period{50'000};

    SteadyTime due(std::uint64_t sequence) const {
        return start + period * static_cast<std::int64_t>(sequence);
    }
    // The first record that is due at `time` or later.
    std::uint64_t first_from(SteadyTime time) const;
};

// From `from` until before `until`.
struct Period {
    SteadyTime from;
    SteadyTime until;
};

// Time in which nothing arrived.
struct Gap {
    SteadyTime from;
    Microseconds length{0};
};

// Sequences count from 0 in the order in which the records are due.
class RecordLog {
  public:
    explicit RecordLog(Schedule schedule, std::uint64_t first = 0)
        : schedule_(schedule), forgotten_(first), settled_(first) {}

    const Schedule& schedule() const { return schedule_; }
    // All records before it were expected or arrived.
    std::uint64_t next() const { return forgotten_ + fates_.size(); }
    // One more record is on its way: next().
    void expect() { fates_.push_back(kOpen); }
    void arrive(std::uint64_t sequence, SteadyTime now);
    void fail(std::uint64_t sequence);      // with an answer, be it the client's own
    void time_out(std::uint64_t sequence);  // without one; it counts as failed, too
    bool has(std::uint64_t sequence) const;

    // The producer's client alone is to blame for what is still open, and for what was due since
    // `from` and timed out after the last arrival: neither counts. What was due before `from`
    // nobody could write then: it stays a gap, and failed where it has failed. Gives the number of
    // those that had timed out and do not count any more.
    std::uint64_t excuse(SteadyTime from, SteadyTime now);

    // Since the start, also of what was forgotten.
    std::uint64_t arrived() const { return arrived_; }
    std::uint64_t failed() const { return failed_; }
    std::uint64_t open() const;
    // Times that were excused, of what is not forgotten.
    const std::vector<Gap>& excused() const { return excused_; }
    // How long nothing has arrived that was due: since the oldest open record, or since the first
    // that failed after the last arrival; 0: nothing waits.
    Microseconds waiting(SteadyTime now) const;

    // Latencies of the records that arrived and were due in the period.
    void add_latencies(const Period& period, std::vector<Microseconds>& to) const;
    std::uint64_t failed_in(const Period& period) const;
    // Times of at least `least` between arrivals of records due in the period; its begin and its
    // end count as arrivals.
    std::vector<Gap> gaps(const Period& period, Microseconds least) const;

    // Bounds the memory of a log that has no end: 4 bytes a record.
    void forget_before(SteadyTime time);

  private:
    // Microseconds, or one of these.
    static constexpr std::uint32_t kOpen = UINT32_MAX;
    static constexpr std::uint32_t kFailed = UINT32_MAX - 1;
    static constexpr std::uint32_t kTimedOut = UINT32_MAX - 2;
    static constexpr std::uint32_t kExcused = UINT32_MAX - 3;
    static constexpr std::uint32_t kHeldUp = UINT32_MAX - 4;   // open when its client was excused
    static constexpr std::uint32_t kLongest = UINT32_MAX - 5;  // 71 minutes

    Schedule schedule_;
    std::uint64_t forgotten_;
    std::deque<std::uint32_t> fates_;
    std::uint64_t settled_;                 // all before it arrived or failed
    std::optional<std::uint64_t> failing_;  // the first that failed after the last arrival
    std::vector<Gap> excused_;
    std::uint64_t arrived_ = 0;
    std::uint64_t failed_ = 0;

    void settle(std::uint64_t sequence, std::uint32_t fate);
    void settle_failed(std::uint64_t sequence, std::uint32_t fate);
    std::uint64_t oldest_waiting() const;  // next(): none
    // Calls visit(sequence, fate) for the records due in the period.
    template <class Visit>
    void each_in(const Period& period, Visit visit) const;
};

// Of a set of latencies; 0 where there is none.
struct Latencies {
    std::uint64_t count = 0;
    Microseconds p50{0};
    Microseconds p99{0};
    Microseconds p999{0};
    Microseconds longest{0};
};
Latencies summarise(std::vector<Microseconds> latencies);

}  // namespace ballast::judge
