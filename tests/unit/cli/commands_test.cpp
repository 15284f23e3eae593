#include <fcntl.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <json/value.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <thread>

#include "common/base/json.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "tests/unit/cli/fake_terminal.hpp"
#include "tests/unit/cli/run_line.hpp"

namespace ballast::cli {
namespace {

using test::FakeTerminal;
using testing::HasSubstr;

// A cluster of one ZooKeeper server and one broker that do not run.
class Commands : public testing::Test {
  protected:
    std::filesystem::path folder_;
    FakeTerminal fake_;
    Terminal terminal_ = fake_.make();

    void SetUp() override {
        std::string name = testing::TempDir() + "ballast-commands-XXXXXX";
        ASSERT_NE(::mkdtemp(name.data()), nullptr);
        folder_ = name;
        const ClusterFolder cluster{folder_ / "demo"};
        std::filesystem::create_directories(cluster.nodes());
        NodeIdentity kafka;
        kafka.cluster = "demo";
        kafka.name = "kafka-0";
        kafka.address = "127.250.2.1";
        kafka.kafka_home = "/opt/kafka";
        kafka.java_home = "/opt/java";
        kafka.secrets_dir = "/run/user/1/ballast";
        NodeIdentity zookeeper = kafka;
        zookeeper.role = Role::zookeeper;
        zookeeper.id = 1;
        zookeeper.name = "zookeeper-1";
        zookeeper.address = "127.250.1.1";
        for (NodeIdentity* node : {&kafka, &zookeeper}) {
            node->zookeepers = {{.id = 1, .address = "127.250.1.1"}};
            ASSERT_TRUE(write_node(cluster, *node));
        }
        ASSERT_TRUE(write_record(cluster, {.name = "demo",
                                           .created = "2026-01-31T09:00:00Z",
                                           .block = 250,
                                           .kafka_home = "/opt/kafka",
                                           .java_home = "/opt/java"}));
        const auto made = ensure_certificates(cluster, "demo", {kafka, zookeeper});
        ASSERT_TRUE(made) << made.error().message;
    }
    void TearDown() override { std::filesystem::remove_all(folder_); }

    ClusterChoice choice() const { return {.name = {}, .dir = folder_ / "demo"}; }

    int ballast(std::vector<std::string> words, const char* cluster = "demo") {
        words.insert(words.end(), {"--dir", folder_ / cluster});
        return run_line(words, terminal_);
    }

    std::filesystem::path file(const std::string& text) const {
        std::ofstream(folder_ / "cluster.yaml") << text;
        return folder_ / "cluster.yaml";
    }
};

TEST_F(Commands, StatusOfAClusterThatIsDownIsUnknown) {
    EXPECT_EQ(ballast({"status"}), 3);
    EXPECT_THAT(fake_.out, HasSubstr("demo: 0 of 2 nodes ready, bootstrap 127.250.2.1:9092\n"));
    EXPECT_THAT(fake_.out,
                HasSubstr("kafka-0  UNKNOWN  NODE_DOWN  its ballast-init is not running\n"));
    EXPECT_EQ(fake_.err, "");
    fake_.out.clear();
    EXPECT_EQ(ballast({"status", "-o", "json"}), 3);
    EXPECT_TRUE(parse_json(fake_.out)) << fake_.out;
    EXPECT_THAT(fake_.out, HasSubstr("\"code\": \"NODE_DOWN\""));
}

TEST_F(Commands, StatusWithoutAClusterSaysWhatToDo) {
    EXPECT_EQ(ballast({"status"}, "none"), 1);
    EXPECT_TRUE(fake_.err.starts_with("error: ")) << fake_.err;
    EXPECT_EQ(fake_.out, "");
}

TEST_F(Commands, StatusEndsWatchingWhenTheReaderIsGone) {
    fake_.reader_gone = true;
    EXPECT_EQ(ballast({"status", "--watch"}), 0);
}

// Runs the program and presses Ctrl-C until it ends: before it listens it ignores that, as any
// program that was started in the background. Its exit code, or -1 where it did not end.
int end_with_ctrl_c(std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), BALLAST_PROGRAM);
    std::vector<char*> argv;
    for (auto& argument : arguments) {
        argv.push_back(argument.data());
    }
    argv.push_back(nullptr);
    posix_spawn_file_actions_t files;
    ::posix_spawn_file_actions_init(&files);
    for (const int fd : {STDOUT_FILENO, STDERR_FILENO}) {
        ::posix_spawn_file_actions_addopen(&files, fd, "/dev/null", O_WRONLY, 0);
    }
    const auto before = std::signal(SIGINT, SIG_IGN);
    pid_t pid = 0;
    const int failed = ::posix_spawn(&pid, argv[0], &files, nullptr, argv.data(), ::environ);
    std::signal(SIGINT, before);
    ::posix_spawn_file_actions_destroy(&files);
    if (failed != 0) {
        return -1;
    }
    int status = 0;
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(30);
    while (::waitpid(pid, &status, WNOHANG) == 0) {
        ::kill(pid, std::chrono::steady_clock::now() < end ? SIGINT : SIGKILL);
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

TEST_F(Commands, WatchingAndFollowingEndWellWithCtrlC) {
    const std::vector<std::vector<std::string>> commands = {
        {"status", "--watch"},
        {"status", "--watch", "-o", "json"},
        {"logs", "-f"},
        {"events", "-f"},
    };
    for (auto command : commands) {
        const auto shown = fmt::format("{}", fmt::join(command, " "));
        command.insert(command.end(), {"--dir", choice().dir.string()});
        EXPECT_EQ(end_with_ctrl_c(command), 0) << shown;
    }
}

TEST_F(Commands, LogsNameAMissingNode) {
    EXPECT_EQ(ballast({"logs", "kafka-9"}), 1);
    EXPECT_THAT(fake_.err, HasSubstr("there is no node kafka-9; known nodes: "));
}

TEST_F(Commands, ConfigValidateSumsUpAGoodDocument) {
    const auto good = file("apiVersion: ballast/v1\nname: demo\nkafka: {replicas: 3}\n");
    EXPECT_EQ(ballast({"config", "validate", good}), 0) << fake_.err;
    EXPECT_THAT(fake_.out, HasSubstr("cluster.yaml: valid: cluster demo, Kafka "));
    fake_.out.clear();
    EXPECT_EQ(ballast({"config", "validate", good, "-o", "json"}), 0);
    EXPECT_THAT(fake_.out, HasSubstr("\"valid\": true"));
}

TEST_F(Commands, ConfigValidateSaysWhereAFileWouldBeRefused) {
    const auto warnings_about = [this](const std::string& lines) {
        fake_.err.clear();
        const auto path = file("apiVersion: ballast/v1\nname: fresh\n" + lines);
        EXPECT_EQ(ballast({"config", "validate", path}), 0) << fake_.err;
        return fake_.err;
    };
    EXPECT_THAT(
        warnings_about("tls: {replication: false}\n"),
        HasSubstr("tls.replication: `ballast init` and `ballast nodes prepare` would refuse"));
    EXPECT_EQ(warnings_about("security: open\ntls: {replication: false}\n"), "");
    EXPECT_THAT(warnings_about("users: [{name: shop}]\n"), HasSubstr("`ballast up` would refuse"));
    EXPECT_EQ(warnings_about("security: strict\nusers: [{name: shop}]\n"), "");
}

TEST_F(Commands, ConfigValidateListsEveryProblem) {
    const auto bad = file("apiVersion: ballast/v1\nname: demo\nkafka: {replica: 3}\nzoo: 1\n");
    EXPECT_EQ(ballast({"config", "validate", bad}), 1);
    EXPECT_EQ(fake_.out, "");
    EXPECT_THAT(fake_.err, HasSubstr("cluster.yaml:3:"));
    EXPECT_THAT(fake_.err, HasSubstr("cluster.yaml:4:"));
    EXPECT_EQ(ballast({"config", "validate", bad, "-o", "yaml"}), 1);
    EXPECT_THAT(fake_.out, HasSubstr("valid: false\n"));
    EXPECT_EQ(ballast({"config", "validate", folder_ / "none"}), 1);
    fake_.err.clear();
    EXPECT_EQ(ballast({"config", "render", bad}), 1);
    EXPECT_THAT(fake_.err, HasSubstr("cluster.yaml:3:"));
}

TEST_F(Commands, ConfigValidateRefusesATypingErrorAndWarnsOfOtherUnknownKeys) {
    const auto typo = file("apiVersion: ballast/v1\nkafka: {config: {log.retension.ms: 1}}\n");
    EXPECT_EQ(ballast({"config", "validate", typo}), 1);
    EXPECT_THAT(fake_.err, HasSubstr("did you mean log.retention.ms?"));
    const auto unknown = file("apiVersion: ballast/v1\nkafka: {config: {acme.gate.url: x}}\n");
    EXPECT_EQ(ballast({"config", "validate", unknown}), 0);
    EXPECT_THAT(fake_.err, HasSubstr("warning: "));
    EXPECT_EQ(ballast({"config", "validate", unknown, "-o", "json"}), 0);
    EXPECT_THAT(fake_.out, HasSubstr("\"warnings\": ["));
}

// As Kafka ships it, with a secret.
TEST_F(Commands, ConfigImportMakesADocumentOfServerProperties) {
    const auto properties = file(
        "# The id of the broker.\nbroker.id=0\nnum.partitions=1\nlog.dirs=/tmp/kafka-logs\n"
        "offsets.topic.replication.factor=1\nlog.retention.hours=168\n"
        "listener.name.agent.ssl.key.password=hunter2\n");
    EXPECT_EQ(ballast({"config", "import", properties}), 0) << fake_.err;
    EXPECT_EQ(fake_.out,
              "apiVersion: ballast/v1\nkafka:\n  version: 3.9.2\n"
              "  config:\n    log.retention.hours: 168\n"
              "    num.partitions: 1\n    offsets.topic.replication.factor: 1\n");
    EXPECT_THAT(fake_.err, HasSubstr("broker.id=0: each node has its own"));
    EXPECT_THAT(fake_.err, HasSubstr("use kafka.storage.dirs"));
    EXPECT_THAT(fake_.err,
                HasSubstr("offsets.topic.replication.factor: 1 is meant for a single broker"));
    EXPECT_THAT(fake_.err, testing::Not(HasSubstr("hunter2")));
    const auto made = file(fake_.out);
    EXPECT_EQ(ballast({"config", "validate", made}), 0) << fake_.err;
}

TEST_F(Commands, ConfigImportMentionsAnOpenClusterOnlyIfClientsNeedOne) {
    const auto notes = [&](const std::string& tls, const std::string& more) {
        fake_.err.clear();
        const auto resource = file(
            "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: {name: shop}\nspec:\n  "
            "kafka:\n"
            "    listeners: [{name: apps, port: 9093, type: internal, "
            "authentication: {type: scram-sha-512}, tls: " +
            tls + "}]\n" + more);
        EXPECT_EQ(ballast({"config", "import", resource, "--helm-values"}), 0) << fake_.err;
        return fake_.err;
    };
    const std::string acls = "    authorization: {type: simple}\n";
    EXPECT_THAT(notes("true", acls), testing::Not(HasSubstr("security: open")));
    EXPECT_THAT(notes("true", ""), HasSubstr("denies whatever no ACL allows"));
    EXPECT_THAT(notes("false", acls),
                testing::AllOf(HasSubstr("listeners apps"), HasSubstr("without ACLs")));
}

TEST_F(Commands, ConfigImportKnowsZooKeepersFile) {
    const auto properties = file("dataDir=/tmp/zookeeper\nclientPort=2181\nmaxClientCnxns=0\n");
    EXPECT_EQ(ballast({"config", "import", properties}), 0) << fake_.err;
    EXPECT_THAT(fake_.out, HasSubstr("zookeeper:\n  config:\n    maxClientCnxns: 0\n"));
    EXPECT_EQ(ballast({"config", "import", file("apiVersion: ballast/v1\n")}), 2);
    EXPECT_THAT(fake_.err, HasSubstr("give a server.properties or zoo.cfg"));
}

TEST_F(Commands, NamesAreForScripts) {
    EXPECT_EQ(ballast({"names", "nodes"}), 0);
    EXPECT_EQ(fake_.out, "zookeeper-1\nkafka-0\n");
    fake_.out.clear();
    EXPECT_EQ(ballast({"names", "nodes"}, "none"), 0);
    EXPECT_EQ(fake_.out, "");
    EXPECT_EQ(fake_.err, "");
}

TEST_F(Commands, TopicsOfAClusterThatIsDownAreUnreachable) {
    EXPECT_EQ(ballast({"topic", "list"}, "none"), 1);
}

TEST_F(Commands, VersionIsPrinted) {
    EXPECT_EQ(ballast({"version"}), 0);
    EXPECT_TRUE(fake_.out.starts_with("ballast ")) << fake_.out;
}

TEST_F(Commands, ForNodesNameAMissingOne) {
    EXPECT_EQ(ballast({"node", "show", "kafka-9"}), 1);
    EXPECT_EQ(ballast({"node", "stop", "kafka-9"}), 1);
    EXPECT_EQ(ballast({"events", "kafka-9"}), 1);
    EXPECT_EQ(ballast({"agent", "upgrade", "kafka-9", "--binary", BALLAST_PROGRAM}), 1);
    EXPECT_EQ(ballast({"support", "kafka-9"}), 1);
    EXPECT_EQ(fake_.out, "");
    EXPECT_THAT(fake_.err, HasSubstr("there is no node kafka-9; known nodes: "));
}

TEST_F(Commands, NodeShowOfANodeThatIsDownIsUnknown) {
    EXPECT_EQ(ballast({"node", "show", "kafka-0"}), 3);
    EXPECT_THAT(fake_.out,
                HasSubstr("kafka-0  UNKNOWN  NODE_DOWN  its ballast-init is not running\n"
                          "next: run `ballast up` to start nodes that are down"));
    fake_.out.clear();
    EXPECT_EQ(ballast({"node", "show", "kafka-0", "-o", "json"}), 3);
    EXPECT_TRUE(parse_json(fake_.out)) << fake_.out;
    EXPECT_THAT(fake_.out, HasSubstr("\"code\": \"NODE_DOWN\""));
}

TEST_F(Commands, OrdersToANodeThatIsDownAreUnreachable) {
    for (const char* verb : {"stop", "start", "restart", "hold", "release"}) {
        EXPECT_EQ(ballast({"node", verb, "kafka-0", "--timeout", "10s"}), 3) << verb;
    }
    EXPECT_THAT(fake_.err, HasSubstr("error: kafka-0: its agent is not responding: "));
}

TEST_F(Commands, OrdersAreCheckedAsAWhole) {
    EXPECT_EQ(ballast({"node", "stop", "kafka-0", "--force-after", "100ms"}), 2);
    EXPECT_THAT(fake_.err, HasSubstr("--force-after must be from 1s to 24h\n"));
    EXPECT_EQ(ballast({"node", "restart", "kafka-0", "zookeeper-1", "--no-wait"}), 2);
    EXPECT_THAT(fake_.err, HasSubstr("omit --no-wait, or specify a single node\n"));
}

TEST_F(Commands, EventsOfANodeThatIsDownAreReadFromItsFiles) {
    std::ofstream(ClusterFolder{choice().dir}.node("kafka-0").log() / "events.log")
        << R"({"ts":"2026-01-31T09:00:00.000Z","level":"WARN","logger":"ballast","message":"why",)"
           R"("fields":{"kind":"transition","state":"HELD","code":"WRONG_JAVA","by":"alice"}})"
        << '\n';
    EXPECT_EQ(ballast({"events"}), 0);
    EXPECT_EQ(fake_.out,
              "2026-01-31T09:00:00.000Z kafka-0      HELD        WRONG_JAVA  why (by alice)\n");
    EXPECT_THAT(fake_.err, HasSubstr("kafka-0: its agent is not responding"));
    fake_.out.clear();
    EXPECT_EQ(ballast({"events", "--grep", "by bob"}), 0);
    EXPECT_EQ(fake_.out, "");
    EXPECT_EQ(ballast({"events", "--grep", "by alice", "-o", "json"}), 0);
    EXPECT_TRUE(parse_json(fake_.out)) << fake_.out;
    EXPECT_EQ(ballast({"events", "--grep", "("}), 2);
}

TEST_F(Commands, AgentUpgradeWantsAProgram) {
    EXPECT_EQ(ballast({"agent", "upgrade", "--binary", folder_ / "none"}), 1);
    EXPECT_THAT(fake_.err, HasSubstr("none: No such file or directory\n"));
    const auto text = file("text");
    EXPECT_EQ(ballast({"agent", "upgrade", "--binary", text}), 1);
    EXPECT_THAT(
        fake_.err,
        HasSubstr("cluster.yaml is not an executable file, or you lack permission to run it\n"));
    EXPECT_EQ(ballast({"agent", "upgrade", "--binary", BALLAST_PROGRAM, "--timeout", "10s"}), 3);
    EXPECT_THAT(fake_.err, HasSubstr("zookeeper-1: its agent is not responding"));
    EXPECT_THAT(fake_.err, HasSubstr("not processed: kafka-0\n"));
}

TEST_F(Commands, SupportOfANodeThatIsDownIsAnArchiveAllTheSame) {
    const auto archive = folder_ / "a.tar.gz";
    EXPECT_EQ(ballast({"support", "kafka-0", "--output", archive}), 0);
    EXPECT_EQ(fake_.out, archive.string() + '\n');
    EXPECT_GT(std::filesystem::file_size(archive), 100U);
    EXPECT_EQ(ballast({"support", "kafka-0", "--output", archive}), 4);
    EXPECT_THAT(fake_.err, HasSubstr("already exists; choose another file with --output\n"));
    EXPECT_EQ(ballast({"support", "kafka-0", "--output", folder_ / "none" / "a"}), 1);
}

TEST_F(Commands, NodeUnitNamesAMissingNode) {
    EXPECT_EQ(ballast({"node", "unit", "kafka-5"}), 1);
    EXPECT_THAT(fake_.err, HasSubstr("there is no node kafka-5"));
}

TEST(Errors, SayWhatToDoNext) {
    FakeTerminal fake;
    Terminal terminal = fake.make();
    EXPECT_EQ(report_error(terminal, {ErrorKind::refused, "no\n  b\x1b[2J", {}}, "do that"), 4);
    EXPECT_EQ(fake.err, "error: no\n  b\xEF\xBF\xBD[2J\nnext: do that\n");
    for (const auto& [kind, code] :
         {std::pair{ErrorKind::invalid, 2}, std::pair{ErrorKind::not_found, 1},
          std::pair{ErrorKind::refused, 4}, std::pair{ErrorKind::unreachable, 3},
          std::pair{ErrorKind::timed_out, 5}, std::pair{ErrorKind::io, 1},
          std::pair{ErrorKind::internal, 1}}) {
        EXPECT_EQ(report_error(terminal, {kind, "x", {}}), code);
    }
}

TEST(Errors, OfTheCommandLineShowItsUsage) {
    FakeTerminal fake;
    Terminal terminal = fake.make();
    EXPECT_EQ(report_usage(terminal, {"topic delete", "NAME is missing", "the topic's name"}), 2);
    EXPECT_EQ(fake.err,
              "error: NAME is missing; the topic's name\n"
              "usage: ballast topic delete NAME [--allow-internal] [--dry-run] [--accept-loss]\n   "
              "        [-y] [-o FORMAT]\n"
              "next: ballast topic delete --help\n");
}

}  // namespace
}  // namespace ballast::cli
