// A coordinator that is killed at each step of each write to its disk while it changes a running
// cluster's document: it converges, and no node restarts twice.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <array>
#include <cstdlib>

#include "common/base/files.hpp"
#include "tests/integration/support/fault_fixture.hpp"
#include "tests/integration/support/sample.hpp"

namespace ballast::test {
namespace {

namespace fs = std::filesystem;

class CoordinatorKillPoints : public FaultFixture<CoordinatorKillPoints> {
  protected:
    static void SetUpTestSuite() {
        start_cluster("coordkill", {"--brokers", "2", "--zookeepers", "1"});
        armed_ = cluster().folder().parent_path() / "kill-point";
        const auto init = read_json(coordinator_folder() / "run" / "init.json")["pid"].asInt();
        ready_ = faults().up() && send_signal(init, SIGTERM) &&
                 eventually([&] { return ::kill(init, 0) != 0; }) &&
                 run_command(prepared(cluster().command_line("up"))).exit_code == 0;
    }
    void SetUp() override { ASSERT_TRUE(ready_); }
    void TearDown() override { fs::remove(armed_); }

    static fs::path coordinator_folder() { return cluster().folder() / "coordinator"; }
    // What the command starts can be killed by `armed_`, too.
    static std::vector<std::string> prepared(std::vector<std::string> command) {
        command.insert(command.begin(),
                       {"env", std::string("LD_PRELOAD=") + BALLAST_KILL_POINT_LIBRARY,
                        "BALLAST_KILL_POINT=" + armed_.string()});
        return command;
    }
    static std::size_t starts(const std::string& broker) {
        const auto events = cluster().ballast("events", {broker}).out;
        std::size_t count = 0;
        for (auto at = events.find("starting the JVM"); at != std::string::npos;
             at = events.find("starting the JVM", at + 1)) {
            ++count;
        }
        return count;
    }
    static std::string in_force(const std::string& broker, const std::string& setting) {
        const auto value = cluster().ballast("config", {"get", broker, setting});
        return value.out.substr(0, value.out.find('\n'));
    }

    // Each time the setting becomes the other value, with the coordinator killed at a later step.
    static void kill_at_each_step(const std::string& setting,
                                  const std::array<std::string, 2>& values, int stride,
                                  std::size_t restarts) {
        int kills = 0;
        for (int step = 1 + (sample_number() % stride); step < 2000; step += stride) {
            SCOPED_TRACE(fmt::format("{}, killed at step {}", setting, step));
            const auto& value = values.at(static_cast<std::size_t>((step - 1) / stride % 2));
            const std::array before{starts("kafka-0"), starts("kafka-1")};
            ASSERT_TRUE(write_file_durably(armed_, std::to_string(step)));
            // Whoever got no answer asks again, until nothing differs.
            const auto wanted = fmt::format("kafka.config.{}={}", setting, value);
            ASSERT_TRUE(eventually(
                [&] {
                    return cluster().ballast("apply", {"--wait", "--set", wanted}).exit_code == 0;
                },
                Seconds{180}))
                << cluster().ballast("operations", {"explain"}).out;
            const bool killed = !fs::remove(armed_);
            // The kill may have come just after the command saw the end of its operation.
            ASSERT_TRUE(eventually(
                [] { return cluster().ballast("operations", {"list"}).exit_code == 0; }));
            EXPECT_EQ(in_force("kafka-0", setting), value);
            EXPECT_EQ(in_force("kafka-1", setting), value);
            EXPECT_EQ(starts("kafka-0"), before[0] + restarts);
            EXPECT_EQ(starts("kafka-1"), before[1] + restarts);
            if (!killed) {
                fmt::print("KILLED at {} steps (every {}. of about {}) of a change of {}\n", kills,
                           stride, step, setting);
                EXPECT_GT(kills, 1);
                return;
            }
            ++kills;
        }
        FAIL() << "it has no end";
    }
    // Every n-th step; $BALLAST_KILL_POINTS=1 for all.
    static int stride(int usual) {
        const char* wanted = std::getenv("BALLAST_KILL_POINTS");
        return wanted == nullptr ? usual : std::max(1, std::atoi(wanted));
    }

    static fs::path armed_;
    static bool ready_;
};

fs::path CoordinatorKillPoints::armed_;
bool CoordinatorKillPoints::ready_ = false;

TEST_F(CoordinatorKillPoints, OfSettingsThatBrokersTakeWhileTheyRun) {
    kill_at_each_step("num.io.threads", {"9", "10"}, stride(10), 0);
}

TEST_F(CoordinatorKillPoints, OfADocumentByWhichBrokersRestart) {
    // Two strides must fit into the change, wherever the sample starts.
    kill_at_each_step("queued.max.requests", {"600", "700"}, stride(3) * 5, 1);
}

}  // namespace
}  // namespace ballast::test
