// Connections of agents and of the coordinator: readers that go after the first piece, as `ballast
// logs kafka-0 | head -3` does, and certificates that are replaced. And agents that do die.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <algorithm>
#include <fstream>
#include <memory>
#include <string>
#include <vector>

#include "common/base/files.hpp"
#include "tests/integration/support/fault_cluster.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;

constexpr int kReaders = 20;

class Streams : public ::testing::Test {
  protected:
    static void SetUpTestSuite() {
        cluster_ = std::make_unique<TestCluster>("streams");
        ASSERT_EQ(cluster_->up({"--brokers", "1", "--zookeepers", "1"}).exit_code, 0);
        for (const std::string node : {"kafka-0", "zookeeper-1"}) {
            make_long(node, node.substr(0, node.find('-')));
            make_long(node, "events");
        }
    }
    static void TearDownTestSuite() { cluster_.reset(); }

    // Of many chunks: what the log has is there again, and often, as its older part.
    static void make_long(const std::string& node, const std::string& store) {
        const auto log = cluster_->node_folder(node) / "log" / (store + ".log");
        const auto lines = read_file(log);
        ASSERT_TRUE(lines) << lines.error().message;
        std::ofstream older(log.string() + ".1");
        for (std::size_t size = 0; size < (std::size_t{1} << 20U); size += lines->size()) {
            older << *lines;
        }
    }

    // How many readers got something before they hung up; `asked` is a command that writes on.
    static std::ptrdiff_t read_and_go(std::vector<std::string> asked, int readers) {
        std::vector<std::string> line{
            "bash", "-c", R"(for ((i = $0; i > 0; i--)); do "$@" 2>/dev/null | head -n 1; done)",
            std::to_string(readers)};
        line.insert(line.end(), std::make_move_iterator(asked.begin()),
                    std::make_move_iterator(asked.end()));
        return std::ranges::count(run_command(line).out, '\n');
    }
    static std::vector<std::string> ask_agent(const std::string& node, const std::string& target) {
        const auto pki = cluster_->folder() / "pki";
        return {"curl",
                "-sSN",
                "--cacert",
                pki / "ca.crt",
                "--cert",
                pki / "operator.crt",
                "--key",
                pki / "operator.key",
                "https://" + cluster_->node(node)["address"].asString() + ":7443" + target};
    }

    static std::string conditions(const std::string& node) {
        std::string codes;
        for (const auto& condition : cluster_->ask_agent(node, "/v1/node")["conditions"]) {
            codes += condition["code"].asString() + " ";
        }
        return codes;
    }

    // Until another agent answers for the node.
    static bool signal_agent(const std::string& node, int signal) {
        const auto agent = cluster_->node(node)["agent_pid"];
        return send_signal(agent.asInt(), signal) && eventually([&] {
                   const auto now = cluster_->node(node);
                   return now["ready"].asBool() && now["agent_pid"] != agent;
               });
    }

    static std::unique_ptr<TestCluster> cluster_;
};
std::unique_ptr<TestCluster> Streams::cluster_;

TEST_F(Streams, AnAgentOutlivesReadersThatGo) {
    for (const std::string node : {"kafka-0", "zookeeper-1"}) {
        const auto before = cluster_->node(node);
        for (const auto* target : {"/v1/logs", "/v1/logs?follow=true", "/v1/events"}) {
            EXPECT_EQ(read_and_go(ask_agent(node, target), kReaders), kReaders) << node << target;
        }
        EXPECT_EQ(read_and_go(cluster_->command_line("logs", {node}), 5), 5);
        EXPECT_EQ(cluster_->node(node)["agent_pid"], before["agent_pid"]) << node;
        EXPECT_EQ(conditions(node), "");
    }
}

TEST_F(Streams, TheCoordinatorOutlivesReadersThatGo) {
    const auto folder = cluster_->folder() / "coordinator";
    const auto coordinator = [&] {
        return run_command({"pgrep", "-f", "ballast-coordinator.*" + folder.string()}).out;
    };
    const auto before = coordinator();
    ASSERT_NE(before, "");
    const auto tokens = *read_file(folder / "token");
    const auto token = tokens.substr(0, tokens.find('\n'));
    const auto header = folder / "header";  // not in a command line
    ASSERT_TRUE(write_file_durably(
        header, "Authorization: Bearer " + token.substr(token.find(':') + 1), 0600));
    const auto address = read_json(folder / "coordinator.json")["address"].asString();
    // curl finds out that its reader went when the next event comes, a second later.
    EXPECT_EQ(read_and_go({"curl", "-sSN", "-H", "@" + header.string(),
                           "http://" + address + ":8080/v1/events"},
                          5),
              5);
    EXPECT_EQ(coordinator(), before);
}

TEST_F(Streams, CertificatesThatAreReplacedAreUsedWithoutARestart) {
    const auto ca = cluster_->folder() / "pki" / "ca";
    const auto before = cluster_->node("kafka-0");
    for (const auto& node :
         {cluster_->node_folder("kafka-0"), cluster_->folder() / "coordinator"}) {
        const auto made = run_command(
            {"bash", "-c",
             R"(openssl x509 -x509toreq -in "$0.crt" -key "$0.key" -copy_extensions copyall |
                openssl x509 -req -CA "$1.crt" -CAkey "$1.key" -copy_extensions copyall \
                    -set_serial 0xBA11A57 -days 400 -out "$0.new" && mv "$0.new" "$0.crt")",
             node / "pki" / "node", ca});
        ASSERT_EQ(made.exit_code, 0) << made.err;
        EXPECT_TRUE(eventually([&] {
            return read_file(node / "run" / "agent.log")->contains("node.crt was reloaded");
        })) << node;
    }
    const auto shown =
        run_command({"bash", "-c", R"(openssl s_client -connect "$0:7443" </dev/null 2>/dev/null |
                          openssl x509 -noout -serial)",
                     before["address"].asString()});
    EXPECT_EQ(shown.out, "serial=0BA11A57\n") << shown.err;
    const auto now = cluster_->node("kafka-0");
    EXPECT_EQ(now["agent_pid"], before["agent_pid"]);
    EXPECT_EQ(now["code"], before["code"]);
    EXPECT_EQ(cluster_->ballast("health").exit_code, 0) << "the coordinator hears the agents";
}

TEST_F(Streams, AnAgentThatDiesIsToldAndCounted) {
    const auto jvm = cluster_->node("kafka-0")["pid"];
    ASSERT_TRUE(signal_agent("kafka-0", SIGTERM));
    EXPECT_EQ(conditions("kafka-0"), "") << "it was asked to";

    ASSERT_TRUE(signal_agent("kafka-0", SIGKILL));
    EXPECT_TRUE(eventually([] { return conditions("kafka-0") == "AGENT_DIED "; }));
    EXPECT_THAT(cluster_->ballast("status").out, HasSubstr("agent exited unexpectedly once"));
    ASSERT_TRUE(signal_agent("kafka-0", SIGKILL));
    EXPECT_TRUE(eventually([] {
        return cluster_->node("kafka-0")["reason"].asString().contains(
            "exited unexpectedly 2 times");
    }));
    const auto events = cluster_->ballast("events", {"kafka-0", "--grep", "AGENT_DIED"});
    EXPECT_EQ(std::ranges::count(events.out, '\n'), 2) << events.out << events.err;

    ASSERT_TRUE(signal_agent("kafka-0", SIGTERM));
    EXPECT_TRUE(eventually([] {
        return cluster_->node("kafka-0")["reason"].asString().contains(
            "exited unexpectedly 2 times");
    })) << "the count outlives agents that end in order";
    EXPECT_EQ(cluster_->node("kafka-0")["pid"], jvm);
}

}  // namespace
}  // namespace ballast::test
