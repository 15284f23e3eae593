// Checks that the clients of a test were not harmed.
#pragma once

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <chrono>

#include "common/base/result.hpp"
#include "common/judge/report.hpp"

namespace ballast::test {

// The longest time that a record may wait, by what a test does to the cluster. All JVMs share two
// cores, so these are far above the figures of tests/bench. The second is below the time after
// which a broker that did not hand over its partitions is fenced; the third includes that time.
inline constexpr std::chrono::seconds kWaitWithoutRestart{5};
inline constexpr std::chrono::seconds kWaitForHandover{9};
inline constexpr std::chrono::seconds kWaitAfterCrash{25};

// Clients that write with acks=all, each record within `longest_wait`, and those that read.
inline void expect_unnoticed(const Result<judge::Report>& told, std::chrono::seconds longest_wait) {
    ASSERT_TRUE(told) << told.error().message;
    const auto& report = *told;
    fmt::print("LOAD longest wait {} ms of {} records, {} waited for more than 5 s\n",
               report.during.latencies.longest.count() / 1000, report.during.latencies.count,
               report.strict_failed);
    EXPECT_GT(report.during.latencies.count, 0U);
    EXPECT_LT(report.during.latencies.longest, longest_wait);
    EXPECT_EQ(report.failed, 0U) << ::testing::PrintToString(report.errors);
    EXPECT_EQ(report.lost, 0U);
    EXPECT_EQ(report.duplicated, 0U);
    EXPECT_EQ(report.reordered, 0U);
    for (const auto& consumer : report.consumers) {
        EXPECT_EQ(consumer.missed, 0U);
    }
}

}  // namespace ballast::test
