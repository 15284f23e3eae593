// The search for records without a timestamp, in partitions in memory.
#include "coordinator/admin/topics/record_ages.hpp"

#include <gmock/gmock.h>

#include "tests/unit/cli/record_batches.hpp"
#include "tests/unit/coordinator_agents/fake_cluster.hpp"

namespace ballast {
namespace {

class RecordAgesTest : public testing::Test {
  protected:
    // Every partition has a record at each `gap_`th offset.
    std::vector<AgeVerdict> check(int partitions, std::int64_t end,
                                  const AgeOptions& options = {}) {
        std::vector<OldRecords> ranges;
        for (int partition = 0; partition < partitions; ++partition) {
            ranges.push_back({"orders", partition, 0, 0, end});
        }
        return check_record_ages(ranges, options, std::bind_front(&RecordAgesTest::fetch, this),
                                 clock_);
    }

    Result<kafka::FetchResponse> fetch(const OldRecords& range, std::int64_t from,
                                       kafka::FetchOptions options) {
        clock_.now += fetch_time_;
        if (from < readable_from_) {
            return fail(ErrorKind::refused, "OFFSET_OUT_OF_RANGE");
        }
        kafka::FetchResponse fetched;
        for (auto offset = (from + gap_ - 1) / gap_ * gap_;
             std::ssize(fetched.batches) < options.bytes; offset += gap_) {
            fetched.batches += test::single_record_batch(
                offset, {lacks_timestamp_(range.partition, offset) ? -1 : 1});
        }
        bytes_ += std::ssize(fetched.batches);
        return fetched;
    }

    static constexpr std::int64_t kHuge = 1'000'000'000'000;
    std::function<bool(int, std::int64_t)> lacks_timestamp_ = [](int, std::int64_t) {
        return false;
    };
    std::int64_t gap_ = 1;
    std::int64_t readable_from_ = 0;
    std::int64_t bytes_ = 0;
    std::chrono::seconds fetch_time_{0};
    test::ManualClock clock_;
};

TEST_F(RecordAgesTest, FindsTheFirstRecordWithoutATimestampWhereverItIs) {
    for (const std::int64_t gap : {1, 7}) {
        gap_ = gap;
        for (std::int64_t first = 0; first < 110; first += gap) {
            lacks_timestamp_ = [&](int, std::int64_t offset) {
                return offset == first || offset == first + 49;
            };
            const auto verdict = check(1, 100).front();
            EXPECT_EQ(verdict.end, std::min<std::int64_t>(first, 100));
            EXPECT_EQ(verdict.without_timestamp.value_or(100), verdict.end);
        }
    }
}

TEST_F(RecordAgesTest, ChecksTheNewestRecordsOfEachPartitionOfALargeTopic) {
    lacks_timestamp_ = [](int partition, std::int64_t offset) {
        return partition == 29 && offset == kHuge - 1;
    };
    const auto verdicts = check(30, kHuge, {.bytes = kMebi});
    EXPECT_LT(bytes_, 3 * kMebi);
    EXPECT_GT(verdicts.back().end, 0) << "the search for its first such record comes next";
    for (const auto& verdict : std::span(verdicts).first(29)) {
        EXPECT_EQ(verdict.end, kHuge);
        EXPECT_THAT(verdict.unchecked,
                    testing::AllOf(testing::Gt(kHuge / 2), testing::Le(kHuge - 16)));
    }
    EXPECT_TRUE(verdicts.back().without_timestamp);
    EXPECT_LT(verdicts.back().end, kMebi)
        << "unread records of this partition must not count as old";
}

TEST_F(RecordAgesTest, ReadsTheNewestRecordsWhateverTheirSize) {
    for (const auto& verdict : check(5, 100, {.bytes = 1})) {
        EXPECT_LE(verdict.unchecked, 84);
    }
}

TEST_F(RecordAgesTest, KeepsAllOfALargePartitionWithoutTimestamps) {
    lacks_timestamp_ = [](int, std::int64_t) { return true; };
    EXPECT_EQ(check(1, kHuge).front().end, 0);
    EXPECT_LT(bytes_, kMebi);
}

TEST_F(RecordAgesTest, EndsInTime) {
    fetch_time_ = std::chrono::seconds{5};
    const auto verdicts = check(6, 16);
    EXPECT_EQ(verdicts.front().unchecked, 0);
    EXPECT_EQ(verdicts.back().unchecked, 16);
}

TEST_F(RecordAgesTest, CountsWhatCannotBeReadAsUnchecked) {
    readable_from_ = 50;
    const auto verdict = check(1, 100).front();
    EXPECT_EQ(verdict.unchecked, 84);
    EXPECT_TRUE(verdict.failure);
    lacks_timestamp_ = [](int, std::int64_t offset) { return offset == 99; };
    EXPECT_EQ(check(1, 100).front().end, 0);
}

TEST_F(RecordAgesTest, GoesBackOnlyToTheLastTimestampOnRequest) {
    for (std::int64_t run = 0; run <= 100; ++run) {
        lacks_timestamp_ = [&](int, std::int64_t offset) {
            return offset >= run || (offset % 3 == 0 && offset != run - 1);
        };
        EXPECT_EQ(check(1, 100, {.only_last_run = true}).front().end, run);
    }
    lacks_timestamp_ = [](int, std::int64_t offset) { return offset > 5; };
    EXPECT_EQ(check(1, kHuge, {.only_last_run = true, .bytes = kMebi}).front().end, 0);
}

}  // namespace
}  // namespace ballast
