// Checks that the clients of a test were not harmed.
#pragma once

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "common/base/json.hpp"
#include "common/base/result.hpp"
#include "common/base/text.hpp"
#include "common/judge/report.hpp"
#include "tests/integration/support/broker_starts.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {

// Only a ZooKeeper-mode broker logs this line.
inline std::vector<WallTime> zookeeper_mode_starts(const TestCluster& cluster, WallTime since) {
    const auto logs =
        cluster.ballast("logs", {"--grep", "KafkaServer id=[0-9]+. started", "-o", "json"});
    std::vector<WallTime> starts;
    for (const auto line : split(logs.out, '\n')) {
        const auto entry = parse_json(line).value_or(Json::Value());
        if (const auto at = parse_rfc3339(entry["ts"].asString()); at && *at >= since) {
            starts.push_back(*at);
        }
    }
    return starts;
}

// The report without the failures that starts_explain_failures() allows. Prints their count.
inline judge::Report without_failures_at_starts(judge::Report report, const TestCluster& cluster) {
    const auto starts = zookeeper_mode_starts(cluster, report.seconds.at(0).at);
    const bool explained = starts_explain_failures(report, starts);
    fmt::print(
        "EXCUSED {} records with an unknown topic, around {} starts of ZooKeeper-mode brokers\n",
        explained ? report.failed + report.strict_failed : 0, starts.size());
    if (explained) {
        report.failed = report.strict_failed = 0;
    }
    return report;
}

// Clients that write with acks=all, each record within 30 s, and those that read.
inline void expect_unnoticed(const Result<judge::Report>& told) {
    ASSERT_TRUE(told) << told.error().message;
    const auto& report = *told;
    fmt::print("LOAD longest wait {} ms of {} records, {} waited for more than 5 s\n",
               report.during.latencies.longest.count() / 1000, report.during.latencies.count,
               report.strict_failed);
    EXPECT_GT(report.during.latencies.count, 0U);
    EXPECT_EQ(report.failed, 0U) << ::testing::PrintToString(report.errors);
    EXPECT_EQ(report.lost, 0U);
    EXPECT_EQ(report.duplicated, 0U);
    EXPECT_EQ(report.reordered, 0U);
    for (const auto& consumer : report.consumers) {
        EXPECT_EQ(consumer.missed, 0U);
    }
}

// For a test that starts ZooKeeper-mode brokers while its clients run.
inline void expect_unnoticed(const Result<judge::Report>& told, const TestCluster& cluster) {
    ASSERT_TRUE(told) << told.error().message;
    expect_unnoticed(without_failures_at_starts(*told, cluster));
}

}  // namespace ballast::test
