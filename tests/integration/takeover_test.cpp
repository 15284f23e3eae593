// JVMs whose ballast-inits were killed, and the `up` that gives them new ones under load.
#include <fmt/format.h>
#include <signal.h>

#include <map>

#include "common/judge/judge.hpp"
#include "tests/integration/support/fault_fixture.hpp"
#include "tests/integration/support/unnoticed.hpp"

namespace ballast::test {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

class Takeover : public FaultFixture<Takeover> {
  protected:
    static void SetUpTestSuite() {
        start_cluster("takeover", {"--brokers", "3", "--zookeepers", "1"});
    }
    static pid_t init_of(const std::filesystem::path& folder) {
        return read_json(folder / "run" / "init.json")["pid"].asInt();
    }
};

TEST_F(Takeover, BrokersGetNewInitsOneAfterTheOtherWhileClientsGoOn) {
    std::map<std::string, pid_t> before;
    for (const auto& node : cluster().status()["nodes"]) {
        before[node["name"].asString()] = node["pid"].asInt();
    }
    ASSERT_EQ(before.size(), 4U);
    const SystemClock clock;
    const auto load = judge::Judge::start(
        clock, {.bootstrap = cluster().bootstrap(), .topic = "kept", .records_per_second = 6 * 20});
    ASSERT_TRUE(load) << load.error().message;
    (*load)->disturb();

    for (const auto& [name, jvm] : before) {
        ASSERT_TRUE(send_signal(init_of(cluster().node_folder(name)), SIGKILL)) << name;
    }
    ASSERT_TRUE(send_signal(init_of(cluster().folder() / "coordinator"), SIGKILL));
    for (const auto& [name, jvm] : before) {
        EXPECT_THAT(faults().see(name, "INIT_LOST"), HasSubstr(std::to_string(jvm)));
    }

    const auto up = cluster().up();
    fmt::print("{}{}", up.out, up.err);
    for (const std::string broker : {"kafka-0", "kafka-1", "kafka-2"}) {
        EXPECT_TRUE(faults().ready(broker)) << broker;
        EXPECT_NE(faults().jvm(broker), before[broker]) << broker;
        EXPECT_NE(kill(before[broker], 0), 0) << "never two JVMs on one volume";
    }
    // A lone ZooKeeper server can never be spared: that is a person's to allow.
    EXPECT_EQ(up.exit_code, 4);
    EXPECT_THAT(up.err, AllOf(HasSubstr("zookeeper-1"), HasSubstr("--allow-unavailable")));
    EXPECT_EQ(kill(before["zookeeper-1"], 0), 0);
    EXPECT_EQ(cluster().node("zookeeper-1")["code"], "INIT_LOST");

    expect_unnoticed((*load)->finish(), kWaitForHandover);

    // Once its JVM has ended nothing is left to spare.
    ASSERT_TRUE(send_signal(before["zookeeper-1"], SIGTERM));
    ASSERT_TRUE(eventually([&] { return cluster().node("zookeeper-1")["code"] == "NODE_DOWN"; }));
    EXPECT_EQ(cluster().up().exit_code, 0);
    EXPECT_TRUE(cluster().all_ready());
}

}  // namespace
}  // namespace ballast::test
