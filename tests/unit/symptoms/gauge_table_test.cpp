#include "agent/symptoms/gauge_table.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <cmath>
#include <functional>

#include "common/base/files.hpp"

namespace ballast::agent {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

// It gives the reading of one gauge after so many seconds.
using Course = std::function<GaugeReading(double)>;

Course constant(double value, double detail = 0) {
    return [=](double /*at*/) {
        return GaugeReading{.values = {{"", value}}, .details = {{"", detail}}};
    };
}

struct GaugedBroker {
    GaugeHistories histories;
    SteadyTime now = SteadyTime{} + 1h;

    GaugedBroker(std::string_view bean, int seconds, const Course& course) {
        const auto rows = gauge_rows();
        const auto row = std::ranges::find_if(
            rows, [&](const GaugeRow& one) { return one.gauge.bean.contains(bean); });
        for (int at = 0; at <= seconds; at += 5) {
            std::vector<GaugeReading> readings(rows.size());
            auto& reading = readings.at(static_cast<std::size_t>(row - rows.begin())) = course(at);
            reading.at = now += 5s;
            histories.add(std::move(readings));
        }
    }

    std::vector<agent_api::Symptom> symptoms() const {
        return histories.symptoms({"kafka-1", 1, 4711, 256 << 20}, {}, now);
    }
};

TEST(GaugeTable, NoAdviceGivesTheHostThePidOfAPod) {
    const GaugedBroker broker("type=OperatingSystem", 0, constant(950, 1000));
    EXPECT_THAT(broker.symptoms().at(0).next_step, HasSubstr("prlimit --pid 4711"));
    EXPECT_THAT(
        broker.histories.symptoms({.pid = 4711, .is_in_pod = true}, {}, broker.now).at(0).next_step,
        ::testing::AllOf(HasSubstr("container runtime"), ::testing::Not(HasSubstr("4711"))));
}

Course collector(const std::string& name, double ms_per_second, double pause_ms) {
    return [=](double at) {
        return GaugeReading{.values = {{name, at * ms_per_second}},
                            .details = {{name, at * ms_per_second / pause_ms}}};
    };
}

TEST(GaugeTable, EachRuleTellsDistressFromOrdinaryWork) {
    const std::vector<std::tuple<std::string_view, int, Course, std::string>> cases{
        {"group-coordinator", 0, constant(0), ""},
        {"group-coordinator", 0, constant(1), "critical GROUP_COORDINATOR_FAILED"},
        {"share-coordinator", 0, constant(1), "critical SHARE_COORDINATOR_FAILED"},
        {"LogAppendRetry", 100, constant(3), ""},
        {"LogAppendRetry", 120, constant(3), "warning TRANSACTION_COORDINATOR_FAILED"},
        // The coordinator decides whether it is more than that.
        {"LateTransactions", 600, constant(1), "info TRANSACTION_LATE"},
        {"ReplicaAlterLogDirs", 60, constant(1000), "info MOVING_BETWEEN_DISKS"},
        {"uncleanable", 0, constant(1), "warning COMPACTION_STOPPED"},
        {"LogCleaner,name=Dead", 10, constant(1), "warning THREAD_DEAD"},
        {"FetcherManager,name=Dead", 10, constant(1), "warning THREAD_DEAD"},
        {"FailedPartitions", 30, constant(1), ""},
        {"FailedPartitions", 45, constant(1), "warning REPLICATION_FAILED"},
        {"LogDirectoryOffline", 0, constant(1), "warning LOG_DIR_OFFLINE"},
        {"ProducerIdCount", 60, [](double at) { return constant(1000 * at)(0); }, ""},
        {"ProducerIdCount", 200, [](double at) { return constant(1000 * at)(0); },
         "warning PRODUCER_IDS_GROWING"},
        {"ProducerIdCount", 200, constant(200'000), "info PRODUCER_IDS_GROWING"},
        {"ProducerIdCount", 600, [](double at) { return constant(200'000 + at)(0); },
         "info PRODUCER_IDS_GROWING"},
        {"ProducerIdCount", 0, constant(500'000), "warning PRODUCER_IDS_GROWING"},
        {"RequestHandlerAvg", 55, constant(0.01), ""},
        {"RequestHandlerAvg", 60, constant(0.01), "info THREADS_SATURATED"},
        {"NetworkProcessorAvg", 60, constant(0.5), ""},
        {"LocalTimeMs", 30, [](double at) { return constant(at, 1500)(0); }, "info WRITES_SLOW"},
        {"GarbageCollector", 60, collector("G1 Young Generation", 100, 50), ""},
        {"GarbageCollector", 60, collector("ZGC Cycles", 900, 3000), ""},
        {"GarbageCollector", 60, collector("G1 Old Generation", 50, 1500), "info GC_PAUSES_LONG"},
        {"GarbageCollector", 60, collector("G1 Old Generation", 400, 500),
         "warning GC_PAUSES_LONG"},
        {"RemoteCopyErrors", 60, [](double at) { return constant(at > 40 ? 9 : 0)(0); }, ""},
        {"RemoteCopyErrors", 70, [](double at) { return constant(std::floor(at / 30))(0); },
         "warning REMOTE_UPLOADS_BEHIND"},
        {"RemoteCopyErrors", 120, [](double at) { return constant(std::min(at, 60.0))(0); }, ""},
        {"RemoteCopyLag", 400, constant(1e9), ""},
        {"RemoteCopyLag", 400, [](double at) { return constant(std::fmod(at, 90))(0); }, ""},
        {"RemoteCopyLag", 400, [](double at) { return constant(at)(0); },
         "warning REMOTE_UPLOADS_BEHIND"},
        {"TasksAvgIdle", 400, constant(1, 7), ""},
        {"TasksAvgIdle", 400, [](double at) { return constant(0.9, at)(0); }, ""},
        {"TasksAvgIdle", 400, constant(0.9, 7), "warning REMOTE_UPLOADS_BEHIND"},
        {"DelayedRemoteFetch", 30, [](double at) { return constant(at, at)(0); },
         "info REMOTE_READS_FAIL"},
        {"DelayedRemoteFetch", 30, [](double at) { return constant(at, 7)(0); },
         "warning REMOTE_READS_FAIL"},
        {"RemoteFetchErrors", 30, [](double at) { return constant(at)(0); },
         "warning REMOTE_READS_FAIL"},
        {"AuxStateErrors", 30, [](double at) { return constant(at)(0); },
         "warning REMOTE_READS_FAIL"},
        {"OperatingSystem", 0, constant(800, 1000), ""},
        {"OperatingSystem", 0, constant(900, 1000), "warning OPEN_FILES_NEAR_LIMIT"},
        {"OperatingSystem", 0, constant(900), ""},
    };
    for (const auto& [bean, seconds, course, expected] : cases) {
        std::string found;
        for (const auto& symptom : GaugedBroker(bean, seconds, course).symptoms()) {
            found += symptom.severity + " " + symptom.code;
        }
        EXPECT_EQ(found, expected) << bean << " for " << seconds << " s";
    }
}

TEST(GaugeTable, WritesCompleteOnlyIfTheLastReadingHasSome) {
    const GaugedBroker flowing("LocalTimeMs", 30, [](double at) { return constant(at, 2)(0); });
    EXPECT_TRUE(flowing.histories.completes_writes(flowing.now));
    EXPECT_FALSE(flowing.histories.completes_writes(flowing.now + 10s));
    const GaugedBroker stalled("LocalTimeMs", 30,
                               [](double at) { return constant(std::min(at, 25.0), 2)(0); });
    EXPECT_FALSE(stalled.histories.completes_writes(stalled.now));
}

TEST(GaugeTable, AMissingOrOldGaugeIsUnknown) {
    EXPECT_TRUE(GaugedBroker("RequestHandlerAvg", 120, [](double) { return GaugeReading{}; })
                    .symptoms()
                    .empty());
    GaugedBroker broker("group-coordinator", 0, constant(1));
    broker.now += 31s;
    EXPECT_TRUE(broker.symptoms().empty());
}

TEST(GaugeTable, TheTimeOfRequestsIsThatOfTheLastSeconds) {
    const GaugedBroker broker("LocalTimeMs", 100, [](double at) {
        const auto slow = std::max(0.0, at - 80);
        return constant(1e6 + slow, (1e6 + 400 * slow) / (1e6 + slow))(0);
    });
    EXPECT_NEAR(broker.histories.produce_ms(broker.now).value_or(0), 400, 0.1);
}

TEST(GaugeTable, EachRowIsInTheManualAndEachWarningHasAnAlert) {
    const std::filesystem::path root = BALLAST_SOURCES;
    const auto manual = read_file(root / "docs/reference/health-codes.md").value();
    const auto alerts = read_file(root / "charts/ballast/monitoring/alerts.yml").value();
    for (const auto& row : gauge_rows()) {
        EXPECT_TRUE(manual.contains(fmt::format("\n| `{}` |", row.code))) << row.code;
        EXPECT_TRUE(std::string_view(row.severity) == agent_api::kInformation ||
                    std::string_view(row.code) ==
                        "LOG_DIR_OFFLINE" ||  // Its alert reads the gauge.
                    alerts.contains(row.code))
            << row.code;
    }
}

}  // namespace
}  // namespace ballast::agent
