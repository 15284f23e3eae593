#include "tests/integration/support/broker_starts.hpp"

#include <gtest/gtest.h>

namespace ballast::test {
namespace {

WallTime at_second(int second) {
    return WallTime{} + std::chrono::seconds{second};
}

// A minute with 10 records a second, all of which fail in the seconds [from, until).
judge::Report report_failing(int from, int until, const std::string& error) {
    judge::Report report;
    for (int second = 0; second < 60; ++second) {
        const std::uint64_t failed = second >= from && second < until ? 10 : 0;
        report.seconds.push_back(
            {.at = at_second(second), .failed = failed, .latencies = {.count = 10 - failed}});
        report.failed += failed;
    }
    report.errors[error] = report.failed;
    return report;
}

TEST(BrokerStarts, ExplainAFewUnknownTopicsNearAStartAndNothingElse) {
    const auto few = report_failing(30, 32, "UNKNOWN_TOPIC_OR_PART");
    EXPECT_TRUE(starts_explain_failures(few, {at_second(29)}));
    EXPECT_FALSE(starts_explain_failures(few, {}));
    EXPECT_FALSE(starts_explain_failures(few, {at_second(5)}));
    EXPECT_FALSE(starts_explain_failures(report_failing(30, 32, "NOT_LEADER"), {at_second(29)}));
    EXPECT_FALSE(starts_explain_failures(report_failing(30, 36, "UNKNOWN_TOPIC"),
                                         {at_second(2), at_second(29)}));
    auto unanswered = few;
    ++unanswered.failed;
    EXPECT_FALSE(starts_explain_failures(unanswered, {at_second(29)}));
}

}  // namespace
}  // namespace ballast::test
