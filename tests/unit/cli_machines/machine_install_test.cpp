#include "coordinator/cli/install/machine_install.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/files.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::cli {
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

TEST(MachineInstall, PutsNoMachineOverAnother) {
    const TemporaryFolder home;
    const auto files = [](const char* machine) {
        return MachineFiles{{"machine.json", std::string(R"({"cluster":"demo","machine":")") +
                                                 machine + R"(","nodes":[]})"},
                            {"keys/kafka-0/node.key", machine}};
    };
    const auto install = [&](const char* machine) {
        return unpack(files(machine), record_in(files(machine)).value(), home.path());
    };
    ASSERT_TRUE(install("a"));
    EXPECT_TRUE(install("a")) << "a newer archive of the same machine";
    const auto refused = install("b");
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().kind, ErrorKind::refused);
    EXPECT_EQ(read_file(home.path() / "keys/kafka-0/node.key").value(), "a");
}

TEST(MachineInstall, OfTheSameArchiveAgainKeepsTheDocumentInForce) {
    const test::TemporaryFolder home;
    const auto document = home.path() / "cluster.yaml";
    ASSERT_TRUE(unpack({{"cluster.yaml", "first"}}, kRecord, home.path()));
    ASSERT_TRUE(write_file_durably(document, "applied since"));
    ASSERT_TRUE(unpack({{"cluster.yaml", "first"}}, kRecord, home.path()));
    EXPECT_EQ(read_file(document), "applied since");
    ASSERT_TRUE(unpack({{"cluster.yaml", "second"}}, kRecord, home.path()));
    EXPECT_EQ(read_file(document), "second");
}

}  // namespace
}  // namespace ballast::cli
