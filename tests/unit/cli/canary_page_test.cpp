#include "coordinator/cli/status/canary_page.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/unit/cli/page_fixture.hpp"

namespace ballast::cli {
namespace {

using namespace std::chrono_literals;
using testing::AllOf;
using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;

class CanaryPage : public test::PageFixture {
  protected:
    CanaryPage() {
        report_.topic = "orders";
        report_.partitions = 12;
        report_.acknowledged = 18'889;
        report_.during.latencies = {
            .count = 18'889, .p50 = 81ms, .p99 = 3'700ms, .p999 = 4'400ms, .longest = 4'400ms};
        report_.times.under_replicated = 697s;
        report_.times.leader_moves = 26;
        report_.times.catch_up_bytes = 5'000;
    }
    std::string text() const { return render_report(report_, OutputFormat::text, terminal_); }

    judge::Report report_;
};

TEST_F(CanaryPage, SaysWhatClientsFeltAndWhatThePartitionsWentThrough) {
    EXPECT_THAT(
        text(),
        AllOf(HasSubstr("orders: 18889 records acknowledged, 0 failed, 0 lost"), HasSubstr("3.7 s"),
              Not(HasSubstr("BEFORE")),
              EndsWith(
                  "12 partitions: 0.0 partition-seconds offline, 0.0 under min.insync.replicas, "
                  "697.0 under-replicated; 26 leader changes; 5 KiB for followers to catch up\n")));
    report_.times.catch_up_bytes = 3 << 20U;
    EXPECT_THAT(text(), HasSubstr("; 3 MiB for followers"));
}

TEST_F(CanaryPage, TellsWhenItsOwnClientWasToBlameAndStallsTheWorstTen) {
    for (int i = 0; i < 12; ++i) {
        report_.stalls.push_back({.partition = i, .from = {}, .length = 600ms + 100ms * i});
    }
    report_.not_judged = {{.partition = 3, .from = {}, .length = 25s}};
    EXPECT_THAT(text(), AllOf(HasSubstr("partition 3 was not evaluated from"), HasSubstr("1.7 s"),
                              Not(HasSubstr("600 ms")), EndsWith("and 2 shorter stalls\n")));
}

TEST_F(CanaryPage, JsonHasTheSameFigures) {
    report_.lost = 1;
    const auto told = json(render_report(report_, OutputFormat::json, terminal_));
    EXPECT_FALSE(told["clean"].asBool());
    EXPECT_EQ(told["lost"], 1);
    EXPECT_EQ(told["leader_moves"], 26);
    EXPECT_EQ(told["catch_up_bytes"], 5'000);
    EXPECT_EQ(told["partition_seconds"]["under_replicated"].asDouble(), 697);
    EXPECT_EQ(told["during"]["p99_ms"].asDouble(), 3'700);
}

}  // namespace
}  // namespace ballast::cli
