#include "coordinator/platform/hosts/node_unit.hpp"

#include <gtest/gtest.h>

#include <cstdio>
#include <cstdlib>

#include "common/base/files.hpp"
#include "coordinator/admin/node_choice.hpp"

namespace ballast {
namespace {

UnitInput sample_unit() {
    NodeIdentity node;
    node.name = "kafka-0";
    node.cluster = "demo";
    return {.node = node,
            .node_dir = "/home/u/.local/share/ballast/demo/nodes/kafka-0",
            .init = "/opt/ballast/bin/ballast-init",
            .agent = "/opt/ballast/bin/ballast-agent",
            .user = "kafka"};
}

TEST(NodeUnit, RunsInitAndOnlyInitGetsTerm) {
    const auto unit = render_unit(sample_unit());
    ASSERT_TRUE(unit);
    EXPECT_TRUE(
        unit->contains("\nExecStart=\"/opt/ballast/bin/ballast-init\" --node-dir "
                       "\"/home/u/.local/share/ballast/demo/nodes/kafka-0\" --agent "
                       "\"/opt/ballast/bin/ballast-agent\"\n"))
        << *unit;
    for (const char* setting :
         {"\nDescription=Ballast: kafka-0 of cluster demo\n", "\nUser=kafka\n",
          "\nRestart=on-failure\n", "\nKillMode=process\n", "\nTimeoutStopSec=15min\n",
          "\nLimitNOFILE=1000000\n", "\nLimitCORE=0\n", "\nNoNewPrivileges=yes\n",
          "\nWantedBy=multi-user.target\n"}) {
        EXPECT_TRUE(unit->contains(setting)) << setting;
    }
}

TEST(NodeUnit, QuotesWhatSystemdWouldRead) {
    EXPECT_EQ(quote_for_systemd("/a b"), "\"/a b\"");
    EXPECT_EQ(quote_for_systemd("a\"b\\c"), "\"a\\\"b\\\\c\"");
    EXPECT_EQ(quote_for_systemd("100%$HOME"), "\"100%%$$HOME\"");
}

TEST(NodeUnit, LetsNobodyKillTheJvm) {
    const auto unit = render_unit(sample_unit());
    ASSERT_TRUE(unit);
    // With the others the JVM ends with its ballast-init: systemd.kill(5).
    for (const char* setting : {"KillMode=mixed", "KillMode=control-group", "OOMPolicy=kill",
                                "OOMPolicy=stop", "SendSIGHUP", "FinalKillSignal"}) {
        EXPECT_FALSE(unit->contains(setting)) << setting;
    }
}

TEST(NodeUnit, QuotesAProgramWithoutVariables) {
    EXPECT_EQ(quote_for_systemd("100%$HOME", SystemdWord::program), "\"100%%$HOME\"");
}

TEST(NodeUnit, SystemdFindsNothingWrongWithIt) {
    if (std::system("command -v systemd-analyze >/dev/null") != 0) {
        GTEST_SKIP() << "systemd-analyze is not there: install the package systemd";
    }
    std::string folder = std::filesystem::temp_directory_path() / "ballast-unit-XXXXXX";
    ASSERT_NE(::mkdtemp(folder.data()), nullptr);
    const auto programs = std::filesystem::path(folder) / "100% a $HOME ü";
    std::filesystem::create_directory(programs);
    std::filesystem::copy_file("/bin/true", programs / "ballast-init");
    UnitInput input = sample_unit();
    input.init = programs / "ballast-init";
    input.node_dir = "/100% a \"b\" 'c' \\d $HOME ü";
    input.user = "root";
    const auto verify = [&](const std::string& text) {
        const auto file = folder + "/ballast-kafka-0.service";
        EXPECT_TRUE(write_file_durably(file, text));
        const auto command = "systemd-analyze verify --man=no " + file + " 2>&1";
        std::string said;
        FILE* pipe = ::popen(command.c_str(), "r");
        for (int c = 0; pipe != nullptr && (c = std::fgetc(pipe)) != EOF;) {
            said += static_cast<char>(c);
        }
        const int status = pipe == nullptr ? -1 : ::pclose(pipe);
        return status == 0 && said.empty() ? std::string()
                                           : said + "status " + std::to_string(status);
    };
    const auto unit = render_unit(input);
    ASSERT_TRUE(unit);
    EXPECT_EQ(verify(*unit), "");
    EXPECT_NE(verify(*unit + "\n[Service]\nKillMode=nobody\n"), "") << "else it judges nothing";
    std::filesystem::remove_all(folder);
}

TEST(NodeUnit, RefusesWhatCannotStandInALine) {
    UnitInput input = sample_unit();
    input.node_dir = "/a\nExecStartPre=/bin/evil";
    EXPECT_FALSE(render_unit(input));
    input = sample_unit();
    input.node_dir = "/a\xFF";
    EXPECT_FALSE(render_unit(input)) << "systemd ignores a line that is no UTF-8";
    input = sample_unit();
    input.init = "/it's/ballast-init";
    EXPECT_FALSE(render_unit(input)) << "systemd takes no quotes in a program's path";
    input = sample_unit();
    input.user = "x\n";
    EXPECT_FALSE(render_unit(input));
}

TEST(NodeChoice, TakesAllOrTheNamedInTheClustersOrder) {
    NodeIdentity a;
    a.name = "zookeeper-1";
    NodeIdentity b;
    b.name = "kafka-0";
    const std::vector nodes{a, b};
    EXPECT_EQ(choose_nodes(nodes, {})->size(), 2U);
    const auto both = choose_nodes(nodes, {"kafka-0", "zookeeper-1", "kafka-0"});
    ASSERT_TRUE(both);
    ASSERT_EQ(both->size(), 2U);
    EXPECT_EQ(both->front().name, "zookeeper-1");
    const auto none = choose_nodes(nodes, {"kafka-7"});
    ASSERT_FALSE(none);
    EXPECT_EQ(none.error().message, "there is no node kafka-7; known nodes: zookeeper-1, kafka-0");
}

}  // namespace
}  // namespace ballast
