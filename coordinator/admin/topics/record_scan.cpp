#include "coordinator/admin/topics/record_scan.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <deque>
#include <map>

#include "common/base/base64.hpp"
#include "common/base/utf8.hpp"
#include "common/kafka/metadata_log.hpp"

namespace ballast {
namespace {

struct KeptRecord {
    KeptRecord(std::int32_t partition, const kafka::FetchedRecord& record, bool is_stable)
        : offset(record.offset), timestamp(record.timestamp) {
        constexpr std::size_t kHeaderBytes = 1024;
        constexpr std::size_t kValueBytes = std::size_t{64} << 10U;
        json["partition"] = partition;
        json["offset"] = offset;
        json["timestamp"] = timestamp;
        json["transactional"] = record.transactional;
        if (record.transactional) {
            json["outcome"] = !is_stable ? "pending" : record.aborted ? "aborted" : "committed";
        }
        json["key"] = shortened(record.key, kValueBytes);
        json["value"] = shortened(record.value, kValueBytes);
        json["headers"] = Json::arrayValue;
        for (const auto& [name, value] : record.headers) {
            auto& header = json["headers"].append(Json::objectValue);
            header["name"] = valid_utf8(name.substr(0, kHeaderBytes));
            header["value"] = shortened(value, kHeaderBytes);
            bytes += std::min(name.size(), kHeaderBytes);
        }
    }

    Json::Value shortened(kafka::FetchedRecord::Bytes field, std::size_t most) {
        Json::Value out;
        if (field) {
            out["base64"] = to_base64(field->substr(0, most));
            out["size"] = field->size();
            bytes += std::min(field->size(), most);
        }
        return out;
    }

    std::int64_t offset;
    std::int64_t timestamp;
    std::size_t bytes = 0;
    Json::Value json;
};

// Adds the size of the record to `bytes`.
bool record_contains(const kafka::FetchedRecord& record, std::string_view text,
                     std::int64_t& bytes) {
    bool is_found = text.empty();
    const auto search = [&](kafka::FetchedRecord::Bytes field) {
        if (field && !field->empty()) {
            bytes += std::ssize(*field);
            is_found = is_found ||
                       ::memmem(field->data(), field->size(), text.data(), text.size()) != nullptr;
        }
    };
    search(record.key);
    search(record.value);
    for (const auto& [name, value] : record.headers) {
        search(name);
        search(value);
    }
    return is_found;
}

// Kafka reads only forward, so a scan takes one window of offsets after another from either end of
// each range.
class RecordScan {
  public:
    RecordScan(const ScanOptions& options, const RecordFetcher& fetch, const Clock& clock)
        : options_(options), fetch_(fetch), clock_(clock), until_(clock.steady() + options.time) {}

    ScanResult run(const std::vector<ScanRange>& ranges) {
        for (const auto& range : ranges) {
            const auto share = options_.text.empty() ? options_.records / ranges.size() + 1 : 16;
            cursors_.push_back({range, static_cast<std::int64_t>(share)});
        }
        // A search ends with a full page, even if another partition has closer matches.
        while (std::ranges::any_of(cursors_, &Cursor::is_open) &&
               (options_.text.empty() || count_ < options_.records) && has_budget(0)) {
            for (auto& cursor : cursors_) {
                if (cursor.is_open() && has_budget(0)) {
                    advance(cursor);
                }
            }
        }
        for (const auto& cursor : cursors_) {
            result_.remaining.push_back(cursor.range);
        }
        while (count_ > 0) {
            auto last = take_last().second;
            result_.records[static_cast<Json::ArrayIndex>(count_)] = std::move(last.json);
        }
        return std::move(result_);
    }

  private:
    struct Cursor {
        ScanRange range;
        std::int64_t step = 1;
        bool is_cut = false;  // Its next record does not fit on the page.

        bool is_open() const { return !is_cut && !range.failure && range.from < range.to; }
    };
    struct Window {
        ScanRange unread;
        std::int64_t first = 0;
        std::deque<KeptRecord> records = {};
        std::size_t bytes = 0;
        std::optional<std::int64_t> dropped = {};  // This is the nearest match that did not fit.
    };

    const ScanOptions& options_;
    const RecordFetcher& fetch_;
    const Clock& clock_;
    SteadyTime until_;
    std::vector<Cursor> cursors_;
    std::map<Cursor*, std::vector<KeptRecord>> page_;  // No list is empty.
    std::size_t count_ = 0;
    std::size_t page_bytes_ = 0;
    ScanResult result_;

    bool has_budget(std::int64_t more_bytes) {
        result_.is_at_limit =
            result_.bytes + more_bytes >= options_.bytes || clock_.steady() >= until_;
        return !result_.is_at_limit;
    }

    bool fits(std::size_t records, std::size_t bytes) const {
        return records <= options_.records && bytes <= 2 * kMebi;
    }

    std::pair<Cursor*, KeptRecord> take_last() {
        const auto time = [](const auto& entry) { return entry.second.back().timestamp; };
        const auto last = options_.newest_first ? std::ranges::min_element(page_, {}, time)
                                                : std::ranges::max_element(page_, {}, time);
        std::pair taken(last->first, std::move(last->second.back()));
        last->second.pop_back();
        if (last->second.empty()) {
            page_.erase(last);
        }
        --count_;
        page_bytes_ -= taken.second.bytes;
        return taken;
    }

    void leave_for_next_page(Cursor& cursor, std::int64_t offset) const {
        cursor.is_cut = true;
        if (options_.newest_first) {
            cursor.range.to = offset + 1;
        } else {
            cursor.range.from = offset;
        }
    }

    void keep(Window& window, KeptRecord record) const {
        window.bytes += record.bytes;
        auto& records = window.records;
        records.insert(options_.newest_first ? records.begin() : records.end(), std::move(record));
        while (!fits(records.size(), window.bytes)) {
            window.dropped = records.back().offset;
            window.bytes -= records.back().bytes;
            records.pop_back();
        }
        if (window.dropped && !options_.newest_first) {
            window.unread.to = *window.dropped;
        }
    }

    Result<void> fetch_into(Window& window, const ScanRange& range, std::int32_t size) {
        auto& unread = window.unread;
        TRY(auto fetched,
            fetch_(unread.partition, unread.from, {.read_committed = true, .bytes = size}));
        // An open transaction must not hide the records behind it.
        const bool is_stable = !fetched.batches.empty() || unread.from < fetched.last_stable_offset;
        if (!is_stable) {
            TRY(fetched, fetch_(unread.partition, unread.from, {.bytes = size}));
        }
        // A search widens its window to whole batches, so that it does not fetch them again.
        const auto batch = kafka::BatchStart::read(fetched.batches);
        if (batch && !options_.text.empty() && unread.from == window.first) {
            unread.from = window.first = std::clamp(batch->first_offset, range.from, window.first);
        }
        std::int64_t bytes = 0;
        const auto visit = [&](const kafka::FetchedRecord& record) {
            if (record.offset < unread.to && record_contains(record, options_.text, bytes)) {
                keep(window, {unread.partition, record, is_stable});
            }
            return record.offset < unread.to - 1 && has_budget(bytes);
        };
        TRY(const auto next,
            kafka::visit_records(fetched.batches, unread.from, visit, std::move(fetched.aborted)));
        result_.bytes += std::max(bytes, std::ssize(fetched.batches));
        if (next <= unread.from) {
            return fail(ErrorKind::unreachable, "the leader returned nothing; try again");
        }
        unread.from = std::min(next, unread.to);
        return {};
    }

    void advance(Cursor& cursor) {
        constexpr std::int64_t kLongestStep = std::int64_t{1} << 40U;
        auto& range = cursor.range;
        const bool streams = !options_.newest_first && !options_.text.empty();
        const auto step = std::min(streams ? kLongestStep : cursor.step, range.to - range.from);
        const auto first = options_.newest_first ? range.to - step : range.from;
        const auto bytes_before = result_.bytes;
        Window window{.unread = {range.partition, first, first + step}, .first = first};
        // The first fetch is small, because a page needs only a few records of each partition.
        for (auto size = 32 * 1024; window.unread.from < window.unread.to && has_budget(0);
             size = std::min(4 * size, kafka::FetchOptions{}.bytes)) {
            if (auto done = fetch_into(window, range, size); !done) {
                range.failure = in_context(
                    done.error(), fmt::format("cannot read from offset {}", window.unread.from));
            }
            if (range.failure || (streams && result_.bytes - bytes_before >= kMebi)) {
                break;
            }
        }
        if (!options_.newest_first) {
            range.from = window.unread.from;
        } else if (window.unread.from == window.unread.to) {
            range.to = window.first;
        } else {
            return;  // A part of this window would leave a gap.
        }
        if (result_.bytes - bytes_before < 2 * kMebi) {
            cursor.step = std::min(4 * step, kLongestStep);
        }
        add_to_page(cursor, window);
    }

    void add_to_page(Cursor& cursor, Window& window) {
        if (window.dropped) {
            leave_for_next_page(cursor, *window.dropped);
        }
        count_ += window.records.size();
        page_bytes_ += window.bytes;
        for (auto& record : window.records) {
            page_[&cursor].push_back(std::move(record));
        }
        while (!fits(count_, page_bytes_)) {
            const auto [owner, record] = take_last();
            leave_for_next_page(*owner, record.offset);
        }
    }
};

}  // namespace

ScanResult scan_records(const std::vector<ScanRange>& ranges, const ScanOptions& options,
                        const RecordFetcher& fetch, const Clock& clock) {
    return RecordScan(options, fetch, clock).run(ranges);
}

}  // namespace ballast
