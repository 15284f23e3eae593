#include "coordinator/host/install/machine_install.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/files.hpp"
#include "common/cluster/desired_state.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

using test::TemporaryFolder;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

const MachineRecord kRecord{
    .cluster = "demo", .machine = "a", .nodes = {"zookeeper-1", "kafka-0"}, .coordinator = true};

std::vector<MachineService> services() {
    return services_of(kRecord, "/var/lib/ballast/demo", "/run/ballast/demo",
                       {.programs = "/usr/lib/ballast/bin",
                        .kafka_home = "/usr/lib/ballast/kafka/3.9.2",
                        .java_home = "/usr/lib/jvm/17",
                        .archives = {}});
}

// Keeps the configuration that `ballast-agent accept` would get.
struct RecordingAgent final : Processes {
    InitFact::State state = InitFact::State::none;
    std::string accepted;

    std::vector<Result<ToolOutcome>> run(const std::vector<ToolCommand>& commands,
                                         const std::function<bool()>& /*broken_off*/) override {
        accepted = read_file(commands.front().argv.back()).value();
        return {ToolOutcome{}};
    }
    Result<ProcessIdentity> start_detached(const std::vector<std::string>& /*argv*/,
                                           const std::filesystem::path& /*log*/) override {
        return {};
    }
    std::optional<int> ended(const ProcessIdentity& /*process*/) override { return {}; }
    Result<void> terminate(const ProcessIdentity& /*process*/) override { return {}; }
    InitFact find_init(const NodeFolder& /*folder*/) override {
        return {.state = state, .process = {}};
    }
    std::optional<Orphan> find_jvm(const NodeFolder& /*folder*/) override { return {}; }
};

TEST(MachineInstall, GivesEachNodeAUnitThatJoinsBeforeItStarts) {
    const auto units =
        units_of(kRecord, services(), "/usr/lib/ballast/bin", "kafka", {"data", "/mnt/disk 2"});
    ASSERT_TRUE(units) << units.error().message;
    ASSERT_EQ(units->size(), 3U);
    EXPECT_THAT(units->at(1).text,
                HasSubstr("\nRequiresMountsFor=\"/var/lib/ballast/demo/nodes/kafka-0/volume\" "
                          "\"/var/lib/ballast/demo/nodes/kafka-0/volume/data\" \"/mnt/disk 2\"\n"));
    EXPECT_THAT(units->at(0).text, Not(HasSubstr("/mnt/disk")));
    EXPECT_EQ(units->at(1).name, "ballast-demo-kafka-0.service");
    EXPECT_THAT(
        units->at(1).text,
        AllOf(HasSubstr("User=kafka\n"), HasSubstr("RuntimeDirectory=ballast/demo/kafka-0\n"),
              HasSubstr(R"(ExecStartPre="/usr/lib/ballast/bin/ballast-agent" "join" )"
                        R"("--node" "kafka-0" )"),
              HasSubstr(R"("--secrets-dir" "/run/ballast/demo/kafka-0")")));
    EXPECT_THAT(units->at(2).text, AllOf(HasSubstr("ballast-coordinator"), Not(HasSubstr("join"))));
}

TEST(MachineInstall, TellsAgentsThatRunWhereTheCoordinatorIs) {
    const TemporaryFolder home;
    const auto node = home.path() / "nodes/kafka-0";
    ASSERT_TRUE(make_folders(node));
    ASSERT_TRUE(write_file_durably(node / "nodes.json", "old"));
    ASSERT_TRUE(unpack({{"nodes.json", "new"}}, kRecord, home.path()));
    EXPECT_EQ(read_file(node / "nodes.json").value(), "new");
    EXPECT_FALSE(std::filesystem::exists(home.path() / "nodes/zookeeper-1/nodes.json"))
        << "a node that never ran joins at its first start";
}

TEST(MachineInstall, GivesStartupKeysOnlyToStoppedNodes) {
    const TemporaryFolder home;
    const auto node = ClusterFolder{home.path()}.node("kafka-0");
    document::Document bundle;
    ASSERT_TRUE(make_folders(node.state()));
    ASSERT_TRUE(write_file_durably(node.accepted(), to_yaml(bundle)));
    RecordingAgent agent;
    const auto deliver = [&] {
        return deliver_startup_keys(kRecord, home.path(), bundle, "/bin", agent).value();
    };
    bundle.kafka.config["num.io.threads"] = "16";
    EXPECT_TRUE(deliver().empty());
    EXPECT_EQ(agent.accepted, "");

    bundle.logging.format = "json";
    agent.state = InitFact::State::alive;
    EXPECT_EQ(deliver(), std::vector<std::string>{"kafka-0"});
    EXPECT_EQ(agent.accepted, "");

    agent.state = InitFact::State::none;
    EXPECT_TRUE(deliver().empty());
    EXPECT_THAT(agent.accepted, AllOf(HasSubstr("json"), Not(HasSubstr("num.io.threads"))));

    for (const auto& desired : {document::Document(), bundle}) {
        agent.accepted.clear();
        const bool is_current = desired.logging.format == "json";
        ASSERT_TRUE(store_desired_state(node, {is_current ? 3 : 2, to_yaml(desired), ""}));
        ASSERT_TRUE(deliver_startup_keys(kRecord, home.path(), bundle, "/bin", agent, true));
        EXPECT_EQ(agent.accepted.contains("json"), is_current);
    }
}

}  // namespace
}  // namespace ballast
