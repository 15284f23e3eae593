#include "coordinator/cli/up/up_report.hpp"

#include <gtest/gtest.h>

namespace ballast::cli {
namespace {

TEST(UpReport, ANodeHasTheStateThatItsAgentReports) {
    NodeWatch watch;
    watch.name = "kafka-3";
    watch.started_now = true;
    watch.report = agent_api::NodeReport{.state = "SERVING", .ready = true};
    const auto result = to_result(watch);
    EXPECT_EQ(result["name"].asString(), "kafka-3");
    EXPECT_EQ(result["state"].asString(), "SERVING");
    EXPECT_TRUE(result["ready"].asBool());
    EXPECT_TRUE(result["started"].asBool());
}

TEST(UpReport, TheLastReportDoesNotCountAfterTheInitHasExited) {
    NodeWatch watch;
    watch.report = agent_api::NodeReport{.state = "SERVING", .ready = true};
    watch.init_status = 1;
    const auto result = to_result(watch);
    EXPECT_EQ(result["state"].asString(), "UNKNOWN");
    EXPECT_EQ(result["reason"].asString(), "its ballast-init exited with status 1");
    EXPECT_FALSE(result["ready"].asBool());
}

}  // namespace
}  // namespace ballast::cli
