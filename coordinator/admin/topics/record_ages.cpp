#include "coordinator/admin/topics/record_ages.hpp"

#include <algorithm>

namespace ballast {
namespace {

// Kafka reads only forward, so the check goes back through a range in growing windows. Once it has
// met a record without a timestamp, it no longer trusts unread records, and goes forward from the
// start of the range instead.
class AgeCheck {
  public:
    AgeCheck(const AgeLimits& limits, const OldRecordFetcher& fetch, const Clock& clock)
        : limits_(limits), fetch_(fetch), clock_(clock), until_(clock.steady() + limits.time) {}

    std::vector<AgeVerdict> run(const std::vector<OldRecords>& ranges) {
        std::vector<AgeVerdict> verdicts;
        std::vector<std::size_t> open;
        for (const auto& range : ranges) {
            if (range.from < range.to) {
                open.push_back(verdicts.size());
            }
            verdicts.push_back({.end = range.to, .unchecked = range.to - range.from});
        }
        constexpr std::int64_t kLongestWindow = std::int64_t{1} << 40U;
        for (std::int64_t window = 16; !open.empty() && has_budget();
             window = std::min(4 * window, kLongestWindow)) {
            for (const auto index : open) {
                read_older(ranges[index], window, verdicts[index]);
            }
            std::erase_if(open, [&](std::size_t index) {
                const auto& verdict = verdicts[index];
                return limits_.only_newest || verdict.unchecked == 0 || verdict.failure;
            });
        }
        for (std::size_t i = 0; i < ranges.size(); ++i) {
            if (verdicts[i].lacks_timestamp) {
                verdicts[i].end = read(ranges[i], ranges[i].from, verdicts[i].end).offset;
            }
        }
        return verdicts;
    }

  private:
    // Where a read ended, and why, unless it reached its end or a limit.
    struct Stop {
        std::int64_t offset = 0;
        bool lacks_timestamp = false;
        std::optional<Error> failure = {};
    };

    const AgeLimits& limits_;
    const OldRecordFetcher& fetch_;
    const Clock& clock_;
    SteadyTime until_;
    std::int64_t bytes_ = 0;

    bool has_budget() const { return bytes_ < limits_.bytes && clock_.steady() < until_; }

    void read_older(const OldRecords& range, std::int64_t window, AgeVerdict& verdict) {
        const auto to = range.from + verdict.unchecked;
        const auto from = to - std::min(window, verdict.unchecked);
        auto stop = read(range, from, to);
        if (stop.lacks_timestamp) {
            verdict = {.end = stop.offset, .lacks_timestamp = true};
        } else if (stop.failure) {
            verdict.failure = std::move(stop.failure);
        } else {
            verdict.unchecked -= stop.offset - from;
        }
    }

    Stop read(const OldRecords& range, std::int64_t from, std::int64_t to) {
        Stop stop{.offset = from};
        // The first fetch is small, so that the limit reaches the newest records of many
        // partitions.
        for (auto size = 16 * 1024; stop.offset < to && !stop.lacks_timestamp && has_budget();
             size = std::min(4 * size, kafka::FetchOptions().bytes)) {
            if (auto done = fetch_once(range, to, size, stop); !done) {
                stop.failure = std::move(done).error();
                break;
            }
        }
        return stop;
    }

    Result<void> fetch_once(const OldRecords& range, std::int64_t to, std::int32_t size,
                            Stop& stop) {
        TRY(const auto fetched, fetch_(range, stop.offset, {.bytes = size}));
        bytes_ += std::ssize(fetched.batches);
        const auto from = stop.offset;
        const auto visit = [&](const kafka::FetchedRecord& record) {
            if (record.offset < to && record.timestamp < 0) {
                stop = {.offset = record.offset, .lacks_timestamp = true};
            }
            return record.offset < to - 1 && !stop.lacks_timestamp && has_budget();
        };
        TRY(const auto next, kafka::visit_records(fetched.batches, from, visit));
        if (next <= from) {
            return fail(ErrorKind::unreachable, "the leader returned nothing; try again");
        }
        if (!stop.lacks_timestamp) {
            stop.offset = std::min(next, to);
        }
        return {};
    }
};

}  // namespace

std::vector<AgeVerdict> check_record_ages(const std::vector<OldRecords>& ranges,
                                          const AgeLimits& limits, const OldRecordFetcher& fetch,
                                          const Clock& clock) {
    return AgeCheck(limits, fetch, clock).run(ranges);
}

}  // namespace ballast
