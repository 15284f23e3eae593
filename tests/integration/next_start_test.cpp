// A broker that could not start again is not stopped by a rolling restart, and goes on serving.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <filesystem>
#include <optional>
#include <string>

#include "common/base/bytes.hpp"
#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "tests/integration/support/broken_machine.hpp"
#include "tests/integration/support/fault_fixture.hpp"

namespace ballast::test {
namespace {

namespace fs = std::filesystem;

using ::testing::HasSubstr;

constexpr const char* kNode = "kafka-0";

class NextStart : public FaultFixture<NextStart> {
  protected:
    static void SetUpTestSuite() {
        no_mounts_ = own_mounts();
        start_cluster("next", {"--brokers", "1", "--zookeepers", "1"});
    }
    static void TearDownTestSuite() {
        // A mount point cannot be purged.
        cluster().down();
        disk_.reset();
        FaultFixture<NextStart>::TearDownTestSuite();
    }

    static fs::path folder() { return cluster().node_folder(kNode); }
    static Json::Value node() { return cluster().ask_agent(kNode, "/v1/node"); }

    static Json::Value order_restart(bool allow_unavailable) {
        const auto seen = node();
        Json::Value order;
        order["id"] = "test-" + random_hex(8);
        order["verb"] = "restart";
        order["epoch"] = seen["epoch"].asInt() + 1;
        order["expected_incarnation"] = seen["incarnation"];
        order["expires"] = to_rfc3339(SystemClock().wall() + Seconds{8}, true);
        order["allow_unavailable"] = allow_unavailable;
        return cluster().ask_agent(kNode, "/v1/commands", to_json(order),
                                   TestCluster::kCoordinator);
    }
    // What a rolling restart says of the node; it is over then.
    static std::string roll() {
        const auto begun = cluster().ballast("roll", {"--node", kNode, "--allow-unavailable"});
        if (begun.exit_code != 0) {
            return begun.err;
        }
        std::string told;
        EXPECT_TRUE(eventually([&] {
            told = cluster().ballast("operations", {"show", "-o", "json"}).out;
            return told.contains("was not restarted");
        }));
        EXPECT_EQ(cluster().ballast("operations", {"cancel"}).exit_code, 0);
        EXPECT_TRUE(eventually([] {
            return cluster()
                .ballast("operations", {"show", "-o", "json"})
                .out.contains("\"CANCELLED\"");
        }));
        return told;
    }

    static void expect_spared(const std::string& code) {
        const auto jvm = faults().jvm(kNode);
        for (const bool allow_unavailable : {false, true}) {
            EXPECT_TRUE(eventually([&] {  // slow disks are told first
                const auto refused = order_restart(allow_unavailable)["error"];
                EXPECT_EQ(refused["code"], "CANNOT_START_AGAIN");
                return refused["message"].asString().contains(code);
            }));
        }
        EXPECT_EQ(node()["next_start"]["code"], code);
        EXPECT_EQ(faults().jvm(kNode), jvm);
        EXPECT_EQ(cluster().node(kNode)["state"], "SERVING");
        faults().produce_some();
    }
    static void expect_restart() {
        const auto jvm = faults().jvm(kNode);
        EXPECT_TRUE(eventually([] { return order_restart(true)["verb"] == "restart"; }));
        EXPECT_TRUE(eventually([&] {
            const auto now = faults().jvm(kNode);
            return now > 0 && now != jvm;
        }));
        EXPECT_TRUE(faults().ready(kNode));
    }

    static std::string no_mounts_;
    static std::optional<Mounted> disk_;  // of the broker, from its test on
};

std::string NextStart::no_mounts_;
std::optional<Mounted> NextStart::disk_;

TEST_F(NextStart, WithADamagedDocumentIsNotTried) {
    const auto accepted = folder() / "volume" / "state" / "accepted.yaml";
    const auto good = read_file(accepted);
    ASSERT_TRUE(good);
    ASSERT_TRUE(write_file_durably(accepted, "kafka: [", 0600));
    expect_spared("BAD_DOCUMENT");
    ASSERT_TRUE(write_file_durably(accepted, *good, 0600));
}

TEST_F(NextStart, WithoutItsJavaIsNotTried) {
    // The same Java by another name, which can be taken away.
    const auto own = folder() / "java";
    const auto identity = folder() / "node.json";
    const fs::path home = read_json(identity)["java_home"].asString();
    fs::create_directory(own);
    for (const auto& entry : fs::directory_iterator(home)) {
        fs::create_symlink(entry.path(), own / entry.path().filename());
    }
    const auto use = [&](const fs::path& from, const fs::path& to) {
        const auto agent = cluster().node(kNode)["agent_pid"].asInt();
        return replace_in(identity, "\"" + from.string() + "\"", "\"" + to.string() + "\"") &&
               send_signal(agent, SIGKILL) && eventually([&] {
                   const auto now = cluster().node(kNode);
                   return now["ready"].asBool() && now["agent_pid"].asInt() != agent;
               });
    };
    ASSERT_TRUE(use(home, own));
    fs::remove(own / "bin");
    expect_spared("JAVA_MISSING");
    ASSERT_TRUE(use(own, home));
    fs::remove_all(own);
}

TEST_F(NextStart, OnAFullDiskIsNotTriedAndIsOnceThereIsRoom) {
    if (!no_mounts_.empty()) {
        GTEST_SKIP() << no_mounts_;
    }
    constexpr int kDiskMebi = 1024;  // a tenth of it must be free
    ASSERT_TRUE(leave(cluster(), kNode));
    fs::remove(folder() / "volume" / "state" / "reserve");  // of a large disk
    auto disk = Mounted::memory(folder() / "volume", kDiskMebi);
    ASSERT_TRUE(disk);
    disk_.emplace(*std::move(disk));
    ASSERT_TRUE(launch(cluster(), kNode, {}));
    ASSERT_TRUE(faults().ready(kNode));
    ASSERT_TRUE(disk_->leave_free(90));
    expect_spared("DISK_FULL");
    const auto jvm = faults().jvm(kNode);
    EXPECT_THAT(roll(), HasSubstr("DISK_FULL"));
    EXPECT_EQ(faults().jvm(kNode), jvm);
    disk_->make_room();
    expect_restart();
}

// The same cluster serves for what an agent is told and cannot write down.
TEST_F(NextStart, IsNotMadeAfterAStopThatTheDiskTookLate) {
    if (!no_mounts_.empty()) {
        GTEST_SKIP() << no_mounts_;
    }
    const auto says_not_kept = [] {
        return cluster().ballast("status").out.contains("not saved to disk yet");
    };
    {
        const auto closed = Mounted::read_only(folder() / "volume" / "state");
        ASSERT_TRUE(closed);
        ASSERT_EQ(cluster().command(kNode, "stop"), 202);
        EXPECT_TRUE(eventually(says_not_kept));
    }
    EXPECT_TRUE(eventually([&] { return !says_not_kept(); }, Seconds{120}));
    const auto agent = cluster().node(kNode)["agent_pid"].asInt();
    ASSERT_TRUE(send_signal(agent, SIGKILL));
    EXPECT_TRUE(eventually([&] {
        const auto now = cluster().node(kNode);
        return now["agent_pid"].asInt() != agent && now["code"] == "STOPPED_ON_PURPOSE";
    }));
    ASSERT_TRUE(faults().start(kNode));
}

}  // namespace
}  // namespace ballast::test
