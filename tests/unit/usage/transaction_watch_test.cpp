#include "coordinator/usage/transaction_watch.hpp"

#include <gmock/gmock.h>

#include <set>

#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

class WatchedTransactions : public ::testing::Test {
  protected:
    WatchedTransactions() { watch_.set_late_after(20min); }

    std::vector<PartitionTransactions> read_stable(std::int64_t offset,
                                                   SteadyTime::duration after) {
        const std::array read{PartitionTransactions{
            .topic = "orders", .leader = 0, .stable_offset = offset, .end_offset = 311}};
        return watch_.take_offsets(read, now_ += after);
    }

    TransactionWatch watch_;
    SteadyTime now_{10h};
};

TEST_F(WatchedTransactions, AreLateByTheirTimestampUntilTheyEnd) {
    EXPECT_THAT(read_stable(10, 15s), IsEmpty()) << "most transactions end before the next reading";
    auto stuck = read_stable(10, 15s);
    ASSERT_THAT(stuck, SizeIs(1));
    stuck[0].open = {{.start_offset = 10, .age = 1h, .is_late = true}};
    watch_.take_descriptions(stuck, now_);
    EXPECT_EQ(watch_.notices(now_).at(0).code, "TRANSACTION_LATE");
    EXPECT_THAT(watch_.notices(now_).at(0).message, HasSubstr("orders-0"));
    EXPECT_THAT(read_stable(10, 15s), IsEmpty()) << "it is described once";
    read_stable(311, 15s);
    EXPECT_THAT(watch_.notices(now_), IsEmpty());
}

TEST_F(WatchedTransactions, WithOldTimestampsAreLateOnlyByTheClock) {
    read_stable(10, 15s);
    auto stuck = read_stable(10, 15s);
    stuck.at(0).open = {{.start_offset = 10, .age = 1h, .is_coordinated = true}};
    watch_.take_descriptions(stuck, now_);
    read_stable(10, 19min);
    EXPECT_THAT(watch_.notices(now_, true), IsEmpty());
    read_stable(10, 1min);
    EXPECT_THAT(watch_.notices(now_, true).at(0).next_step,
                HasSubstr("find-hanging --broker-id 0"));
    // Another broker's gauge stays above 0 after the abort.
    const auto view = test::cluster_of(2, 0, {{"orders", 1, {{{0}, {0}}}}});
    EXPECT_THAT(watch_.choose_of(view.kafka.partitions, {1}), IsEmpty());
    EXPECT_THAT(watch_.notices(now_, true), IsEmpty());
}

TEST_F(WatchedTransactions, AreLateByObservationIfTheyCannotBeDescribed) {
    read_stable(10, 15s);
    auto stuck = read_stable(10, 15s);
    stuck.at(0).problem = Error{ErrorKind::refused, "", "TOPIC_AUTHORIZATION_FAILED"};
    watch_.take_descriptions(stuck, now_);
    EXPECT_THAT(read_stable(10, 19min), IsEmpty());
    EXPECT_THAT(watch_.notices(now_ + 1h), IsEmpty()) << "only a reading shows that it is open";
    read_stable(10, 1min);
    EXPECT_THAT(watch_.notices(now_), SizeIs(1));
}

TEST_F(WatchedTransactions, AreNotLateWhileTheStableOffsetAdvances) {
    for (int i = 0; i < 100; ++i) {
        read_stable(i, 1min);
        EXPECT_THAT(watch_.notices(now_), IsEmpty());
    }
}

TEST_F(WatchedTransactions, CostABoundedNumberOfPartitionsInEachReading) {
    constexpr std::int32_t kPartitions = 200'000;
    PartitionTableBuilder builder;
    builder.begin_topic("orders", false, 1);
    for (std::int32_t i = 0; i < kPartitions; ++i) {
        ASSERT_TRUE(
            builder.add_partition({.partition = i, .replicas = {0}, .isr = {0}, .leader = 0}));
    }
    const auto table = std::move(builder).build();
    std::set<std::int32_t> seen;
    for (int reading = 0; reading < 10; ++reading) {
        auto chosen = watch_.choose(table);
        EXPECT_LE(chosen.size(), 2 * TransactionWatch::kWindow);
        for (auto& partition : chosen) {
            seen.insert(partition.partition);
            partition.stable_offset = 0;
            partition.end_offset = 1;
        }
        EXPECT_LE(watch_.take_offsets(chosen, now_ += 15s).size(), 20U);
    }
    EXPECT_THAT(seen, SizeIs(kPartitions));
    watch_.choose(PartitionTable());
    EXPECT_FALSE(watch_.has_open_transactions()) << "the topic was deleted";
}

TEST_F(WatchedTransactions, AllowALargeLogTimeToLoad) {
    const std::array loads{TransactionLoad{0, 0s}, TransactionLoad{1, 500s}};
    watch_.take_loads(loads, now_);
    watch_.take_loads(loads, now_ += 45s);
    EXPECT_THAT(watch_.notices(now_), IsEmpty());
    watch_.take_loads(loads, now_ += 15s);
    ASSERT_THAT(watch_.notices(now_), SizeIs(1));
    EXPECT_THAT(watch_.notices(now_)[0].message, HasSubstr("kafka-0"));
    watch_.take_loads({}, now_);
    EXPECT_THAT(watch_.notices(now_), IsEmpty());
}

}  // namespace
}  // namespace ballast::coordinator
