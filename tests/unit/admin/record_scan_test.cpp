// Scans of partitions in memory.
#include "coordinator/admin/topics/record_scan.hpp"

#include <gmock/gmock.h>

#include "tests/unit/cli/record_batches.hpp"
#include "tests/unit/coordinator_agents/fake_cluster.hpp"

namespace ballast {
namespace {

using test::single_record_batch;
using test::StoredRecord;

class RecordScanTest : public testing::Test {
  protected:
    Result<kafka::FetchResponse> fetch(std::int32_t partition, std::int64_t from,
                                       kafka::FetchOptions options) {
        clock_.now += fetch_time_;
        if (partition == broken_) {
            return fail(ErrorKind::unreachable, "the leader is gone");
        }
        kafka::FetchResponse fetched{.last_stable_offset = stable_};
        const auto& log = logs_[partition];
        const auto end =
            options.read_committed ? log.lower_bound(std::max(from, stable_)) : log.end();
        for (auto at = log.lower_bound(from);
             at != end && std::ssize(fetched.batches) < options.bytes; ++at) {
            fetched.batches += single_record_batch(at->first, at->second);
        }
        if (options.read_committed) {
            fetched.aborted = aborted_;
        }
        return fetched;
    }

    // Without ranges, it scans all partitions.
    ScanResult scan(const ScanOptions& options, std::vector<ScanRange> ranges = {}) {
        if (ranges.empty()) {
            for (const auto& [partition, log] : logs_) {
                ranges.push_back({partition, 0, log.rbegin()->first + 1});
            }
        }
        return scan_records(ranges, options, std::bind_front(&RecordScanTest::fetch, this), clock_);
    }

    std::vector<std::int64_t> times_of_all_pages(const ScanOptions& options) {
        std::vector<std::int64_t> times;
        ScanResult page;
        for (int left = 1000; left > 0; --left) {
            page = scan(options, page.remaining);
            EXPECT_LE(page.records.size(), options.records);
            for (const auto& record : page.records) {
                times.push_back(record["timestamp"].asInt64());
            }
            if (page.records.empty() && !page.is_at_limit) {
                break;
            }
        }
        return times;
    }

    std::map<std::int32_t, std::map<std::int64_t, StoredRecord>> logs_;
    kafka::AbortedTransactions aborted_;
    std::int64_t stable_ = 1'000'000'000;
    std::int32_t broken_ = -1;
    std::chrono::seconds fetch_time_{0};
    test::ManualClock clock_;
};

TEST_F(RecordScanTest, PagesThroughUnevenCompactedPartitionsInOrderOfTime) {
    std::vector<std::int64_t> times;
    for (std::int64_t time = 0; time < 300; ++time) {
        logs_[time % 7 == 0 ? 0 : time < 90 ? 1 : 2][time * time] = {time};
        times.push_back(time);
    }
    EXPECT_EQ(times_of_all_pages({.records = 7}), times);
    std::ranges::reverse(times);
    EXPECT_EQ(times_of_all_pages({.newest_first = true, .records = 7}), times);
}

TEST_F(RecordScanTest, SearchesKeysValuesAndHeadersAcrossItsLimits) {
    for (int time = 0; time < 900; ++time) {
        logs_[time % 3][time / 3] = {time, std::string(10'000, 'x')};
    }
    logs_[0][1].key = "a needle";
    logs_[1][100].value = std::string(70'000, 'x') + "needle";
    logs_[2][200].header = "needles";
    for (const bool newest_first : {false, true}) {
        const ScanOptions options{.newest_first = newest_first, .text = "needle", .bytes = kMebi};
        EXPECT_TRUE(scan(options).is_at_limit);
        EXPECT_LT(scan(options).bytes, 2 * kMebi);
        EXPECT_THAT(times_of_all_pages(options), testing::UnorderedElementsAre(3, 301, 602));
    }
    EXPECT_FALSE(scan({.text = "needle"}).is_at_limit);
    fetch_time_ = std::chrono::seconds{4};
    const auto began = clock_.now;
    EXPECT_TRUE(scan({.text = "needle"}).is_at_limit);
    EXPECT_EQ(clock_.now - began, 3 * fetch_time_);
}

TEST_F(RecordScanTest, KeepsAPageOfLargeRecordsSmall) {
    for (int time = 0; time < 80; ++time) {
        logs_[time % 2][time / 2] = {time, std::string(70'000, 'x')};
    }
    EXPECT_EQ(scan({.newest_first = true, .records = 100}).records.size(), 31U);
    EXPECT_EQ(times_of_all_pages({.newest_first = true, .records = 100}).size(), 80U);
}

TEST_F(RecordScanTest, TellsTheOutcomeOfInterleavedTransactions) {
    logs_[0] = {{0, {.producer = 7}},
                {1, {.producer = 7, .is_marker = true}},
                {2, {.producer = 7}},
                {3, {.producer = 8}},
                {4, {.producer = 8, .is_marker = true}},
                {5, {.producer = 7}},
                {6, {.producer = 7, .is_marker = true}},
                {7, {.producer = 7}},
                {8, {.producer = 7, .is_marker = true}},
                {9, {.producer = 8}},
                {10, {}}};
    aborted_ = {{7, 2}};
    stable_ = 9;
    std::vector<std::string> outcomes;
    const auto page = scan({});
    for (const auto& record : page.records) {
        outcomes.push_back(record["outcome"].asString());
    }
    EXPECT_THAT(outcomes, testing::ElementsAre("committed", "aborted", "committed", "aborted",
                                               "committed", "pending", ""));
}

TEST_F(RecordScanTest, ReportsAFailedPartitionAndReadsTheOthers) {
    logs_[0][0] = logs_[1][0] = {};
    broken_ = 0;
    const auto page = scan({.newest_first = true});
    ASSERT_EQ(page.records.size(), 1U);
    EXPECT_EQ(page.records[0]["partition"], 1);
    EXPECT_TRUE(page.remaining[0].failure);
    EXPECT_EQ(page.remaining[0].to, 1);
    EXPECT_TRUE(scan({}, {{1, 5, 9}}).remaining[0].failure)
        << "an empty fetch is not the end of the log";
}

}  // namespace
}  // namespace ballast
