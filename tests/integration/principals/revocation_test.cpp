// What the clients of a deleted user can still do on real brokers.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <array>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <string>
#include <tuple>
#include <vector>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/revocations.hpp"
#include "common/tls/authority.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

constexpr const char* kRevocationDocument = R"(apiVersion: ballast/v1
name: revoked
kafka:
  version: {0}
  replicas: {1}
  jvm: {{heap: 256Mi}}
  config:  # With these, scaling needs no restart.
    default.replication.factor: {1}
    offsets.topic.replication.factor: {1}
    transaction.state.log.replication.factor: {1}
    share.coordinator.state.topic.replication.factor: {1}
  listeners:
    - {{name: certs, port: 9100, type: internal, tls: true, authentication: mtls}}
    - {{name: words, port: 9101, type: internal, tls: true, authentication: [scram-sha-512, plain]}}
{2}
)";
constexpr std::array kRevokedLogins{"mtls", "scram", "plain"};

class RevokedUsers : public ::testing::Test {
  protected:
    using Words = std::vector<std::string>;

    const TestCluster cluster{"revoked"};
    const std::filesystem::path folder = cluster.folder().parent_path();

    void start(const std::string& version, int brokers, const std::string& rest) const {
        ASSERT_TRUE(write_file_durably(folder / "cluster.yaml",
                                       fmt::format(kRevocationDocument, version, brokers, rest)));
        ASSERT_EQ(cluster.up({"--file", folder / "cluster.yaml"}).exit_code, 0);
        ASSERT_TRUE(cluster.create_topic("orders", {"--partitions", "2"}));
    }

    void run(const std::string& command, const Words& arguments) const {
        const auto outcome = cluster.ballast(command, arguments);
        EXPECT_EQ(outcome.exit_code, 0) << command << ": " << outcome.out << outcome.err;
    }

    // Copies the user's credentials under the name `copy`, as a team would.
    void copy_credentials(const std::string& user, const std::string& copy) const {
        std::filesystem::copy(cluster.folder() / "users" / user, folder / copy);
    }
    void create(const std::string& user) const {
        run("user", {"create", user});
        copy_credentials(user, user);
    }

    // Returns the files of three clients for each copy, which are named as in "alice.mtls".
    Words clients(const Words& copies, const std::string& broker) const {
        const auto address = cluster.ask_agent(broker, "/v1/node")["address"].asString();
        Words files;
        for (const auto& copy : copies) {
            const auto password = read_file(folder / copy / "password").value_or("");
            const auto sasl = [&](const char* mechanism, const char* module) {
                return fmt::format(
                    "bootstrap.servers={}:9101\nsecurity.protocol=SASL_SSL\nsasl.mechanism={}\n"
                    "sasl.jaas.config=org.apache.kafka.common.security.{} required "
                    "username=\"{}\" password=\"{}\";\n",
                    address, mechanism, module, copy.substr(0, copy.find('-')), trim(password));
            };
            const std::array settings{
                fmt::format("bootstrap.servers={}:9100\nsecurity.protocol=SSL\n"
                            "ssl.keystore.type=PEM\nssl.keystore.location={}\n",
                            address, (folder / copy / "client.pem").string()),
                sasl("SCRAM-SHA-512", "scram.ScramLoginModule"),
                sasl("PLAIN", "plain.PlainLoginModule")};
            for (std::size_t i = 0; i < settings.size(); ++i) {
                files.push_back(folder / fmt::format("{}.{}", copy, kRevokedLogins.at(i)));
                EXPECT_TRUE(write_file_durably(
                    files.back(),
                    fmt::format("{}ssl.truststore.type=PEM\nssl.truststore.location={}\n",
                                settings.at(i), (cluster.folder() / "pki/ca.crt").string())));
            }
        }
        return files;
    }

    static std::string run_clients(const std::string& verb, const Words& arguments) {
        Words argv{"java",
                   "-XX:TieredStopAtLevel=1",
                   "-cp",
                   kafka_home() / "libs/*",
                   std::string(PRINCIPALS_TEST_DIR) + "/RevokedClients.java",
                   verb};
        argv.insert(argv.end(), arguments.begin(), arguments.end());
        const auto outcome = run_command(argv, Seconds{300});
        EXPECT_EQ(outcome.exit_code, 0) << outcome.err;
        std::cout << outcome.out << std::flush;
        return outcome.out;
    }

    static void expect_of_all(const std::string& said, const std::string& copy, const char* what) {
        for (const auto* const login : kRevokedLogins) {
            EXPECT_TRUE(said.contains(fmt::format("{}.{} {}", copy, login, what)))
                << copy << "." << login << " " << what;
        }
    }

    // The clients of both copies are connected while `ballast user COMMAND` runs.
    void expect_cut_off(const std::string& out, const std::string& in, const Words& command) const {
        auto arguments = clients({out, in}, "kafka-0");
        arguments.emplace_back("--");
        const auto line = cluster.command_line("user", command);
        arguments.insert(arguments.end(), line.begin(), line.end());
        const auto said = run_clients("watch", arguments);
        EXPECT_TRUE(said.contains("exit code 0"));
        expect_of_all(said, out, "is out");
        expect_of_all(said, in, "has lost none");
    }

    void expect_refused(const std::string& out, const std::string& in,
                        const std::string& broker) const {
        SCOPED_TRACE(broker);
        const auto said = run_clients("probe", clients({out, in}, broker));
        expect_of_all(said, out, "is out");
        expect_of_all(said, in, "is in");
    }

    void expect_quiet_log() const {
        const auto log = cluster.ballast("logs", {"kafka-0", "--grep", "Ballast has revoked"}).out;
        const auto lines = split(trim(log), '\n').size();
        EXPECT_TRUE(log.contains("User:alice") && !log.contains("ERROR") && lines <= 3) << log;
    }

    bool becomes(const std::string& node, const char* state) const {
        return eventually([&] { return cluster.ask_agent(node, "/v1/node")["state"] == state; },
                          Seconds{120});
    }

    pid_t coordinator_pid() const {
        const auto init =
            parse_json(read_file(cluster.folder() / "coordinator/run/init.json").value());
        return std::atoi(
            run_command({"pgrep", "-P", init.value()["pid"].asString(), "ballast-coord"})
                .out.c_str());
    }

    // Its agent hangs, so it misses the deletion as on a host that is down.
    void a_returning_broker_needs_no_coordinator() const {
        const auto agent = cluster.node("kafka-1")["agent_pid"].asInt();
        const auto coordinator = coordinator_pid();
        cluster.command("kafka-1", "stop");
        ASSERT_TRUE(becomes("kafka-1", "STOPPED"));
        ASSERT_TRUE(send_signal(agent, SIGSTOP));
        run("user", {"delete", "carol", "--yes"});
        EXPECT_TRUE(send_signal(coordinator, SIGSTOP));
        EXPECT_TRUE(send_signal(agent, SIGKILL));
        EXPECT_TRUE(becomes("kafka-1", "STOPPED"));
        cluster.command("kafka-1", "start");
        EXPECT_TRUE(becomes("kafka-1", "SERVING"));
        expect_refused("carol", "bob", "kafka-1");
        EXPECT_TRUE(send_signal(coordinator, SIGCONT));
    }

    void the_nodes_restore_a_lost_list() const {
        const auto file = cluster.folder() / "pki/revocations.txt";
        const auto list = read_file(file).value_or("");
        ASSERT_TRUE(list.contains(" carol\n"));
        ASSERT_TRUE(write_file_durably(file, "damaged", kPrivateFile));
        EXPECT_TRUE(eventually([&] { return read_file(file).value_or("") == list; }));
    }
};

TEST_F(RevokedUsers, AreOutOnEveryBrokerWithoutAnAuthorizer) {
    ASSERT_NO_FATAL_FAILURE(start("4.4.0", 2, "controllers: {replicas: 1, jvm: {heap: 256Mi}}"));
    for (const auto* const user : {"alice", "bob", "carol"}) {
        create(user);
    }
    expect_cut_off("alice", "bob", {"delete", "alice", "--yes"});
    expect_quiet_log();

    run("user", {"create", "alice"});
    copy_credentials("alice", "alice-2");
    expect_cut_off("alice-2", "bob", {"rotate", "alice", "--revoke"});
    copy_credentials("alice", "alice-3");

    a_returning_broker_needs_no_coordinator();
    the_nodes_restore_a_lost_list();

    run("scale", {"kafka", "3", "--wait"});
    expect_refused("alice", "alice-3", "kafka-2");
    EXPECT_FALSE(cluster.ballast("health").out.contains("REVOCATIONS_NOT_ENFORCED"));
}

TEST_F(RevokedUsers, AreOutWithZooKeeperEvenAsSuperUsers) {
    ASSERT_NO_FATAL_FAILURE(
        start("3.9.2", 1,
              "zookeeper: {replicas: 1}\nauthorization: {superUsers: [ANONYMOUS, alice, bob]}"));
    create("alice");
    create("bob");
    expect_cut_off("alice", "bob", {"delete", "alice", "--yes"});
    expect_quiet_log();

    run("user", {"create", "alice", "--allow-less-security"});
    copy_credentials("alice", "alice-2");
    cluster.power_cut();
    ASSERT_EQ(cluster.up().exit_code, 0);
    expect_refused("alice", "alice-2", "kafka-0");
}

// The builder reads its list from beside its class file.
std::filesystem::path copy_of_class_files() {
    std::filesystem::path classes = trim(run_command({"mktemp", "-d"}).out);
    std::filesystem::copy(EXTENSIONS_DIR "/classes", classes,
                          std::filesystem::copy_options::recursive);
    return classes;
}

TEST(PrincipalsClassFiles, RefuseARevokedCertificateWhateverTheMappingRulesAre) {
    const auto classes = copy_of_class_files();
    const auto authority = tls::Authority::create("demo").value();
    for (const char* const user : {"alice", "bob"}) {
        ASSERT_TRUE(
            write_file_durably(classes / user, authority.issue({.name = user})->certificate));
    }
    for (const std::string name : {"operator", "ann#0123456789abcdef"}) {
        const auto issued = authority.issue({.name = name, .role = tls::Role::operator_});
        ASSERT_TRUE(write_file_durably(classes / name, issued->certificate));
    }
    const Revocation entry{.number = 1, .certificates_until = kRevokedForGood};
    const Revocations list{
        {"alice", entry}, {"ann#0123456789abcdef", entry}, {"operator#0123456789abcdef", entry}};
    ASSERT_TRUE(write_file_durably(classes / "ballast/revocations", revocations_text(list)));
    const auto played = run_command(
        {"java", "-cp", (kafka_home("4.4.0") / "libs/*").string() + ":" + classes.string(),
         PRINCIPALS_TEST_DIR "/RevokedSubject.java", classes / "alice", classes / "operator",
         classes / "ann#0123456789abcdef", classes / "bob"});
    const std::string three = "refused\nrefused\nrefused\n";
    EXPECT_EQ(played.out,
              three + "User:OU=none,CN=bob\n" + three + "User:bob\n" + three + "User:team\n")
        << played.err;
    std::filesystem::remove_all(classes);
}

// Without the Java agent, Kafka 4.4 would not ask the builder again, and the proof says so.
TEST(PrincipalsClassFiles, CloseALoginBetweenTheListAndTheNewPassword) {
    const Revocations list{{"alice", {.number = 1}}};
    for (const auto& [version, has_agent, proof] :
         {std::tuple{"3.9.2", false, "asked"}, std::tuple{"4.4.0", false, "cached"},
          std::tuple{"4.4.0", true, "asked"}}) {
        const auto classes = copy_of_class_files();
        ASSERT_TRUE(write_file_durably(classes / "ballast/next", revocations_text(list)));
        const auto played = run_command(
            {"java",
             has_agent ? "-javaagent:" + (classes / "kafka-corrections.jar").string() : "-server",
             "-cp", (kafka_home(version) / "libs/*").string() + ":" + classes.string(),
             PRINCIPALS_TEST_DIR "/LatePassword.java", classes / "ballast"});
        EXPECT_EQ(
            played.out,
            fmt::format("at first: true\nafter the list: false true\nafter damage: false true\n"
                        "after the password: false true\n{} {}\n",
                        proof, revocations_digest(list)))
            << version << ": " << played.err;
        std::filesystem::remove_all(classes);
    }
}

}  // namespace
}  // namespace ballast::test
