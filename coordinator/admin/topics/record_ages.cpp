#include "coordinator/admin/topics/record_ages.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace ballast {
namespace {

// Kafka reads only forward, so the check goes back through each range in growing windows. A round
// reads one window of every range.
class AgeCheck {
  public:
    AgeCheck(const AgeOptions& options, const OldRecordFetcher& fetch, const Clock& clock)
        : options_(options), fetch_(fetch), clock_(clock), until_(clock.steady() + options.time) {}

    std::vector<AgeVerdict> run(const std::vector<OldRecords>& ranges) {
        std::vector<Cursor> cursors;
        for (const auto& range : ranges) {
            cursors.push_back({&range,
                               {.end = range.to, .unchecked = range.to - range.from},
                               range.from < range.to});
        }
        constexpr std::int64_t kLongestWindow = std::int64_t{1} << 40U;
        for (std::int64_t size = 16; std::ranges::any_of(cursors, &Cursor::is_open) && has_budget();
             size = std::min(4 * size, kLongestWindow)) {
            read_round(cursors, size);
        }
        std::vector<AgeVerdict> verdicts;
        std::ranges::transform(cursors, std::back_inserter(verdicts), &Cursor::verdict);
        return verdicts;
    }

  private:
    struct Cursor {
        const OldRecords* range = nullptr;
        AgeVerdict verdict;
        bool is_open = false;
    };
    struct Window {
        std::int64_t next = 0;
        std::int64_t to = 0;
        bool has_timestamp = false;
        // The first such record, or with `only_last_run` the first after the last timestamp.
        std::optional<std::int64_t> without_timestamp = {};
    };

    const AgeOptions& options_;
    const OldRecordFetcher& fetch_;
    const Clock& clock_;
    SteadyTime until_;
    std::int64_t bytes_ = 0;
    bool is_first_round_ = true;

    bool has_budget() const {
        return (is_first_round_ || bytes_ < options_.bytes) && clock_.steady() < until_;
    }

    void read_round(std::vector<Cursor>& cursors, std::int64_t size) {
        for (auto& cursor : cursors) {
            if (cursor.is_open) {
                read_older(cursor, size);
            }
        }
        bytes_ = std::exchange(is_first_round_, false) ? 0 : bytes_;
        for (auto& cursor : cursors) {
            if (cursor.is_open && cursor.verdict.without_timestamp && !options_.only_last_run) {
                find_first_without_timestamp(cursor);
            }
        }
    }

    void read_older(Cursor& cursor, std::int64_t size) {
        auto& verdict = cursor.verdict;
        const auto start = cursor.range->from;
        const auto to = start + verdict.unchecked;
        const auto from = to - std::min(size, verdict.unchecked);
        const auto window = read(cursor, from, to);
        if (window.without_timestamp) {
            verdict.without_timestamp = window.without_timestamp;
            verdict.end = start;  // Unread records of this range no longer count as old.
        }
        if (window.next < to) {
            cursor.is_open = !verdict.failure;
            return;
        }
        verdict.unchecked = from - start;
        cursor.is_open = from > start && !(options_.only_last_run && window.has_timestamp);
        if (!cursor.is_open) {
            verdict.end = verdict.without_timestamp.value_or(verdict.end);
        }
    }

    void find_first_without_timestamp(Cursor& cursor) {
        auto& verdict = cursor.verdict;
        const auto window = read(cursor, cursor.range->from, *verdict.without_timestamp);
        verdict.end = window.next;
        if (window.without_timestamp) {
            verdict.without_timestamp = window.without_timestamp;
        }
        cursor.is_open = false;
    }

    bool has_found(const Window& window) const {
        return window.without_timestamp && !options_.only_last_run;
    }

    Window read(Cursor& cursor, std::int64_t from, std::int64_t to) {
        Window window{.next = from, .to = to};
        // The first fetch is small, because most windows are.
        for (auto size = 16 * 1024; window.next < to && !has_found(window) && has_budget();
             size = std::min(4 * size, kafka::FetchOptions().bytes)) {
            if (auto done = fetch_into(window, *cursor.range, size); !done) {
                cursor.verdict.failure = std::move(done).error();
                break;
            }
        }
        return window;
    }

    Result<void> fetch_into(Window& window, const OldRecords& range, std::int32_t size) {
        TRY(const auto fetched, fetch_(range, window.next, {.bytes = size}));
        bytes_ += std::ssize(fetched.batches);
        const auto visit = [&](const kafka::FetchedRecord& record) {
            if (record.offset >= window.to) {
                return false;
            }
            if (record.timestamp >= 0) {
                window.has_timestamp = true;
                window.without_timestamp.reset();
            } else if (!window.without_timestamp) {
                window.without_timestamp = record.offset;
            }
            return record.offset < window.to - 1 && !has_found(window) && clock_.steady() < until_;
        };
        TRY(const auto next, kafka::visit_records(fetched.batches, window.next, visit));
        if (next <= window.next) {
            return fail(ErrorKind::unreachable, "the leader returned nothing; try again");
        }
        window.next = has_found(window) ? *window.without_timestamp : std::min(next, window.to);
        return {};
    }
};

}  // namespace

std::vector<AgeVerdict> check_record_ages(const std::vector<OldRecords>& ranges,
                                          const AgeOptions& options, const OldRecordFetcher& fetch,
                                          const Clock& clock) {
    return AgeCheck(options, fetch, clock).run(ranges);
}

}  // namespace ballast
