// One cluster of 3 ZooKeeper servers and 3 brokers through its whole life: what a user does first.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <algorithm>
#include <set>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "tests/integration/support/agent_login.hpp"
#include "tests/integration/support/broken_machine.hpp"
#include "tests/integration/support/java_clients.hpp"
#include "tests/integration/support/records.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

using ::testing::AllOf;
using ::testing::AnyOf;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::UnorderedElementsAre;

// Of the second `up`; the path of a folder with plugins follows.
constexpr const char* kDocument = R"(apiVersion: ballast/v1
name: life
kafka:
  listeners:
    - {name: external, port: 9094, type: name, advertised: "localhost:{port}+{id}"}
  plugins: [)";

class Lifecycle : public ::testing::Test {
  protected:
    // One cluster for all tests of this file: starting it is what costs.
    static void SetUpTestSuite() {
        cluster_ = new TestCluster("life");
        first_up_ = new Outcome(cluster_->up());
    }
    static void TearDownTestSuite() {
        delete cluster_;
        delete first_up_;
    }

    static TestCluster* cluster_;
    static Outcome* first_up_;
};

TestCluster* Lifecycle::cluster_ = nullptr;
Outcome* Lifecycle::first_up_ = nullptr;

TEST_F(Lifecycle, A_UpEndsWithSixReadyNodesAndSaysHowToGoOn) {
    ASSERT_EQ(first_up_->exit_code, 0);
    EXPECT_TRUE(cluster_->all_ready());
    EXPECT_EQ(cluster_->status()["nodes"].size(), 6U);
    EXPECT_THAT(first_up_->out, HasSubstr(cluster_->bootstrap()));
    EXPECT_THAT(first_up_->out, HasSubstr("ballast status"));
}

TEST_F(Lifecycle, B_StatusIsTheContract) {
    const auto status = cluster_->status();
    const auto members = status.getMemberNames();
    EXPECT_THAT(members, UnorderedElementsAre("cluster", "bootstrap", "nodes"));
    EXPECT_EQ(status["cluster"], "life");
    for (const auto& node : status["nodes"]) {
        EXPECT_THAT(node.getMemberNames(),
                    UnorderedElementsAre("name", "role", "id", "state", "ready", "code", "reason",
                                         "since", "pid", "agent_pid", "address", "restarts",
                                         "heap_bytes", "rss_bytes", "config_revision", "drained"));
        EXPECT_EQ(node["state"], "SERVING");
        EXPECT_EQ(node["code"], "");
        EXPECT_GT(node["pid"].asInt(), 0);
        EXPECT_GT(node["rss_bytes"].asInt64(), 10'000'000);
        const auto chosen =
            cluster_->folder() / "nodes" / node["name"].asString() / "config/default-heap";
        EXPECT_EQ(node["heap_bytes"].asString() + "\n",
                  node["role"] == "kafka" ? read_file(chosen).value() : "268435456\n");
    }
    for (const std::string form : {"table", "wide", "yaml"}) {
        const auto outcome = cluster_->ballast("status", {"-o", form});
        EXPECT_EQ(outcome.exit_code, 0) << outcome.err;
        EXPECT_THAT(outcome.out, HasSubstr("kafka-2"));
    }
}

TEST_F(Lifecycle, C_TopicsAreMadeShownAndDeleted) {
    ASSERT_EQ(cluster_->ballast("topic", {"create", "orders", "--partitions", "6"}).exit_code, 0);
    EXPECT_THAT(cluster_->ballast("topic", {"list"}).out, HasSubstr("orders"));
    const auto described = cluster_->ballast("topic", {"describe", "orders", "-o", "json"});
    const auto json = parse_json(described.out);
    ASSERT_TRUE(json) << described.out << described.err;
    EXPECT_EQ((*json)["partitions"].size(), 6U);
    EXPECT_EQ((*json)["partitions"][0]["replicas"].size(), 3U);
    ASSERT_EQ(cluster_->ballast("topic", {"create", "gone"}).exit_code, 0);
    EXPECT_EQ(cluster_->ballast("topic", {"delete", "gone", "--yes"}).exit_code, 0);
    EXPECT_NE(cluster_->ballast("topic", {"create", "wide", "--replication-factor", "9"}).exit_code,
              0);
}

TEST_F(Lifecycle, D_TheRealClientsProduceAndConsume) {
    const auto acknowledged = produce(cluster_->bootstrap(), "orders", "librdkafka", 1000);
    EXPECT_EQ(acknowledged.size(), 1000U);
    const auto java = java_produce(cluster_->bootstrap(), "orders", "java", 200);
    ASSERT_EQ(java.exit_code, 0) << java.err;
    const auto read = consume_all(cluster_->bootstrap(), "orders");
    EXPECT_THAT(lost(acknowledged, read), IsEmpty());
    EXPECT_EQ(read.size(), 1200U);
    const auto java_read = java_consume(cluster_->bootstrap(), "orders", 1200);
    EXPECT_EQ(java_read.exit_code, 0) << java_read.err;
    EXPECT_THAT(java_read.out, HasSubstr("librdkafka-999"));
}

TEST_F(Lifecycle, E_LogsAreFilteredAndMerged) {
    const auto all = cluster_->ballast("logs", {"kafka-0", "--grep", "id=0. started"});
    EXPECT_EQ(all.exit_code, 0) << all.err;
    EXPECT_THAT(all.out, HasSubstr("KafkaServer"));
    const auto merged = cluster_->ballast("logs", {"--tail", "5"});
    EXPECT_THAT(merged.out, HasSubstr("zookeeper-1"));
    EXPECT_THAT(merged.out, HasSubstr("kafka-2"));
    const auto unknown = cluster_->ballast("logs", {"kafka-9"});
    EXPECT_EQ(unknown.exit_code, 1);
    EXPECT_THAT(unknown.err, HasSubstr("kafka-2"));
    EXPECT_EQ(cluster_->ballast("logs", {"--grep", "(("}).exit_code, 2);
}

TEST_F(Lifecycle, E2_LogLevelsOfRunningBrokersChangeAtOnce) {
    const auto level = [](const std::string& node) {
        const auto shown = cluster_->ballast("log-level", {node, "kafka.controller", "-o", "json"});
        const auto json = parse_json(shown.out);
        return json ? (*json)["loggers"][0]["level"].asString() : shown.err;
    };
    const auto normal = level("kafka-0");
    EXPECT_EQ(cluster_->ballast("log-level", {"kafka.controller", "debug"}).exit_code, 0);
    for (const auto* node : {"kafka-0", "kafka-1", "kafka-2"}) {
        EXPECT_EQ(level(node), "DEBUG") << node;
    }
    EXPECT_EQ(cluster_->ballast("log-level", {"kafka-0", "kafka.controller", normal}).exit_code, 0);
    EXPECT_EQ(level("kafka-0"), normal);
    EXPECT_EQ(level("kafka-1"), "DEBUG");
    EXPECT_EQ(cluster_->ballast("log-level", {"kafka.controller", "DEFAULT"}).exit_code, 0);
    EXPECT_NE(level("kafka-1"), "DEBUG");

    const auto none = cluster_->ballast("log-level", {"kafka-0", "no.such.logger", "DEBUG"});
    EXPECT_EQ(none.exit_code, 1);
    EXPECT_THAT(none.err, HasSubstr("kafka-0 has no logger 'no.such.logger'"));
    EXPECT_EQ(cluster_->ballast("log-level", {"root", "LOUD"}).exit_code, 2);
    const auto zookeeper = cluster_->ballast("log-level", {"zookeeper-1", "root"});
    EXPECT_EQ(zookeeper.exit_code, 4);
    EXPECT_THAT(zookeeper.err, HasSubstr("logging:")) << "what to do instead";
}

TEST_F(Lifecycle, E3_AnyMBeanIsShown) {
    const auto state = "kafka.server:type=KafkaServer,name=BrokerState";
    const auto asked = cluster_->ballast("jmx", {state, "Value", "-o", "json"});
    EXPECT_EQ(asked.exit_code, 0) << asked.err;
    const auto beans = parse_json(asked.out).value_or(Json::Value())["beans"];
    ASSERT_EQ(beans.size(), 3U) << "of all brokers, and of no ZooKeeper server: " << asked.out;
    EXPECT_EQ(beans[1]["node"], "kafka-1");
    EXPECT_EQ(beans[1]["attributes"][0]["value"], 3) << "RUNNING";

    const auto all = cluster_->ballast("jmx", {"kafka-0", "-o", "json"});
    EXPECT_GT(parse_json(all.out).value_or(Json::Value())["beans"].size(), 500U) << all.err;
    const auto some = cluster_->ballast("jmx", {"kafka-0", "kafka.log:type=LogManager,*"});
    EXPECT_THAT(some.out, HasSubstr("kafka-0  kafka.log:type=LogManager,name=OfflineLogDirectory"));
    const auto memory = cluster_->ballast("jmx", {"zookeeper-1", "java.lang:type=Memory"});
    EXPECT_THAT(memory.out, HasSubstr("HeapMemoryUsage.used"));

    struct Wrong {
        std::vector<std::string> words;
        int exit_code;
        const char* message;
    };
    for (const auto& [words, exit_code, message] : std::vector<Wrong>{
             {{"kafka-0", "kafka.server"}, 2, "write domain:key=value"},
             {{"kafka.server"}, 2, "write domain:key=value"},
             {{"kafka-0", "no.such:type=Bean"}, 1, "no MBean on kafka-0 matches"},
             {{"kafka-0", "java.lang:type=Memory", "HeapUse"}, 1, "its attributes are: "},
             {{"kafka-0", "kafka.log:type=LogManager,*", "Walue"}, 1, "has that attribute"},
             {{"kafka-9", state}, 1, "kafka-2"}}) {
        const auto outcome = cluster_->ballast("jmx", words);
        EXPECT_EQ(outcome.exit_code, exit_code) << outcome.err;
        EXPECT_THAT(outcome.err, HasSubstr(message));
    }
}

TEST_F(Lifecycle, E4_MetricsAreSearched) {
    Outcome one;
    ASSERT_TRUE(eventually([&] {  // a first scrape may take longer than a busy machine allows
        one = cluster_->ballast("metrics", {"kafka-0", "--grep", "underreplicatedpart"});
        return one.exit_code == 0;
    })) << one.err;
    EXPECT_THAT(one.out,
                HasSubstr("\nkafka_server_replicamanager_underreplicatedpartitions 0.0\n"));
    Json::Value samples;
    ASSERT_TRUE(eventually([&] {
        const auto all =
            cluster_->ballast("metrics", {"--grep", "^jvm_threads_current", "-o", "json"});
        samples = parse_json(all.out).value_or(Json::Value())["samples"];
        return samples.size() == 6;
    })) << samples;
    EXPECT_EQ(samples[0]["node"], "zookeeper-1");
    EXPECT_GT(samples[0]["value"].asDouble(), 1);
    EXPECT_EQ(cluster_->ballast("metrics", {"kafka-0", "--grep", "no such thing"}).exit_code, 1);
    EXPECT_EQ(cluster_->ballast("metrics", {"--grep", "(("}).exit_code, 2);
}

TEST_F(Lifecycle, E5_ARuleFileIsTriedBeforeItIsUsed) {
    const auto file = cluster_->folder().parent_path() / "rules.yml";
    const auto check = [&](const std::string& rules, std::vector<std::string> more = {}) {
        EXPECT_TRUE(write_file_durably(file, rules));
        more.insert(more.begin(), {"check", file, "--node", "kafka-0"});
        return cluster_->ballast("metrics", std::move(more));
    };
    const std::string good =
        "rules:\n"
        "- pattern: kafka.server<type=ReplicaManager, name=(\\w+)><>Value\n"
        "  name: replicas_$1\n"
        "- pattern: kafka.typo<.*\n";
    const auto tried = check(good);
    EXPECT_EQ(tried.exit_code, 0) << tried.err;
    EXPECT_THAT(tried.out, HasSubstr("replicas_UnderReplicatedPartitions 0.0"));
    EXPECT_THAT(tried.out, HasSubstr("1 of 2 rules never match"));
    const auto json = parse_json(check(good, {"-o", "json"}).out).value_or(Json::Value());
    EXPECT_EQ(json["rules"][1]["matched"], 0);
    EXPECT_GT(json["rules"][0]["samples"].asInt(), 3);

    const auto wrong = check("rules:\n- pattern: a\n- pattern: (b\n");
    EXPECT_EQ(wrong.exit_code, 1);
    EXPECT_THAT(wrong.err, HasSubstr("rules.yml:3:"));
    EXPECT_THAT(wrong.err, HasSubstr("rules[1].pattern"));
    const auto runaway = check("rules:\n- pattern: (\\w+\\W*)+[Z]{3}\n");
    EXPECT_EQ(runaway.exit_code, 1) << runaway.out;
    EXPECT_THAT(runaway.out, HasSubstr("too many steps"));
    EXPECT_EQ(cluster_->ballast("metrics", {"check", file}).exit_code, 2) << "on which node?";
    EXPECT_EQ(cluster_->ballast("metrics", {"check", "/none", "--node", "kafka-0"}).exit_code, 1);
}

TEST_F(Lifecycle, E6_ANodeTellsWhatItsServerSaysOfItsWork) {
    const auto told = [](const std::string& node, const char* member) {
        const auto shown = cluster_->ballast("node", {"show", node, "-o", "json"});
        return parse_json(shown.out).value_or(Json::Value())[member];
    };
    ASSERT_TRUE(eventually([&] { return told("kafka-0", "gc").isObject(); }));
    EXPECT_EQ(told("kafka-0", "broker")["state"], "RUNNING");
    EXPECT_EQ(told("kafka-0", "broker")["under_replicated"], 0);
    EXPECT_EQ(told("kafka-0", "broker")["offline_log_dirs"], 0);
    EXPECT_GT(told("kafka-0", "broker")["request_handler_idle"].asDouble(), 0.5);
    ASSERT_TRUE(eventually([&] { return told("zookeeper-1", "zookeeper").isObject(); }));
    EXPECT_THAT(told("zookeeper-1", "zookeeper")["mode"].asString(), AnyOf("leader", "follower"));
    const auto probe = run_command(
        {"curl", "-sS",
         "http://" + cluster_->node("kafka-0")["address"].asString() + ":7080/startupz?verbose"});
    EXPECT_THAT(probe.out, HasSubstr("[+]broker ok: BrokerState RUNNING"));
}

TEST_F(Lifecycle, F_UpAgainChangesNothing) {
    const auto before = cluster_->status();
    const auto again = cluster_->up();
    EXPECT_EQ(again.exit_code, 0);
    EXPECT_THAT(again.out, HasSubstr("already"));
    const auto after = cluster_->status();
    for (Json::ArrayIndex i = 0; i < before["nodes"].size(); ++i) {
        EXPECT_EQ(before["nodes"][i]["pid"], after["nodes"][i]["pid"]);
    }
}

TEST_F(Lifecycle, G_AnotherSizeIsRefusedWhileItRuns) {
    const auto outcome = cluster_->ballast("up", {"--brokers", "5"});
    EXPECT_EQ(outcome.exit_code, 4);
    EXPECT_THAT(outcome.err + outcome.out, HasSubstr("3 -> 5"));
    EXPECT_EQ(cluster_->status()["nodes"].size(), 6U);
}

TEST_F(Lifecycle, H_TheAgentTakesOrdersOnlyWithACertificate) {
    const auto url = "https://" + cluster_->node("kafka-0")["address"].asString() + ":7443/v1/node";
    const auto ca = cluster_->folder() / "pki" / "ca.crt";
    EXPECT_NE(run_command({"curl", "-sS", "--cacert", ca, url}).exit_code, 0);
    const auto node_pki = cluster_->node_folder("kafka-1") / "pki";
    const auto as_node = run_command(
        {"curl", "-sS", "--cacert", ca, "--cert", node_pki / "node.crt", "--key",
         node_pki / "node.key", "-H", "Content-Type: application/json", "-d",
         R"({"id":"x","verb":"stop"})", "-o", "/dev/null", "-w", "%{http_code}",
         "https://" + cluster_->node("kafka-0")["address"].asString() + ":7443/v1/commands"});
    EXPECT_EQ(as_node.out, "403") << as_node.err;
}

TEST_F(Lifecycle, H2_TheAgentListenerTakesOnlyItsOwnPassword) {
    const auto identity = parse_json(*read_file(cluster_->node_folder("kafka-0") / "node.json"));
    const auto password =
        read_file(std::filesystem::path((*identity)["secrets_dir"].asString()) / "agent.password");
    ASSERT_TRUE(password);
    const auto address = cluster_->node("kafka-0")["address"].asString();
    EXPECT_EQ(agent_login(address, *password), "3 brokers");
    EXPECT_THAT(agent_login(address, "guess"), HasSubstr("AUTHENTICATION_FAILED"));
}

// As logind does it (RemoveIPC) when the user who said `ballast up` logs out.
TEST_F(Lifecycle, H3_SecretsThatALogoutDeletesComeBack) {
    const auto identity = parse_json(*read_file(cluster_->node_folder("kafka-0") / "node.json"));
    const std::filesystem::path folder = (*identity)["secrets_dir"].asString();
    const auto password = read_file(folder / "agent.password");
    ASSERT_TRUE(password);
    std::filesystem::remove_all(folder.parent_path());
    ASSERT_TRUE(
        eventually([&] { return read_file(folder / "agent.password").value_or("") == *password; }));
    // The next agent knows only what lies there, and the coordinator asks through it.
    ASSERT_TRUE(send_signal(cluster_->node("kafka-0")["agent_pid"].asInt(), SIGKILL));
    EXPECT_TRUE(
        eventually([&] { return cluster_->ballast("may-stop", {"kafka-0"}).exit_code == 0; }));
}

TEST_F(Lifecycle, I_TheDeathOfAnAgentIsInvisibleToItsBroker) {
    const auto before = cluster_->node("kafka-1");
    const auto acknowledged_before = produce(cluster_->bootstrap(), "orders", "before-kill", 100);
    ASSERT_TRUE(send_signal(before["agent_pid"].asInt(), SIGKILL));
    EXPECT_EQ(produce(cluster_->bootstrap(), "orders", "agent-dead", 100).size(), 100U);
    ASSERT_TRUE(eventually([&] {
        const auto now = cluster_->node("kafka-1");
        return now["ready"].asBool() && now["agent_pid"] != before["agent_pid"];
    }));
    EXPECT_EQ(cluster_->node("kafka-1")["pid"], before["pid"]);
}

TEST_F(Lifecycle, J_ABrokerThatDiesIsStartedAgain) {
    const auto before = cluster_->node("kafka-2");
    ASSERT_TRUE(send_signal(before["pid"].asInt(), SIGKILL));
    ASSERT_TRUE(eventually(
        [&] {
            const auto now = cluster_->node("kafka-2");
            return now["ready"].asBool() && now["pid"] != before["pid"];
        },
        Seconds{120}));
    EXPECT_GT(cluster_->node("kafka-2")["restarts"].asInt(), before["restarts"].asInt());
}

TEST_F(Lifecycle, K_StopStaysOverUpAndStartEndsIt) {
    ASSERT_EQ(cluster_->command("zookeeper-3", "stop"), 202);
    ASSERT_TRUE(eventually([&] { return cluster_->node("zookeeper-3")["state"] == "STOPPED"; }));
    const auto up = cluster_->ballast("up");
    EXPECT_EQ(up.exit_code, 1);
    EXPECT_THAT(up.out + up.err, HasSubstr("zookeeper-3"));
    EXPECT_EQ(cluster_->node("zookeeper-3")["state"], "STOPPED");
    ASSERT_EQ(cluster_->command("zookeeper-3", "start"), 202);
    EXPECT_TRUE(eventually([&] { return cluster_->node("zookeeper-3")["ready"].asBool(); }));
}

TEST_F(Lifecycle, L_DownThenUpKeepsTopicsAndRecords) {
    const auto acknowledged = produce(cluster_->bootstrap(), "orders", "kept", 500);
    ASSERT_EQ(acknowledged.size(), 500U);
    const auto down = cluster_->down();
    ASSERT_EQ(down.exit_code, 0) << down.out << down.err;
    for (const auto* node : {"kafka-0", "kafka-1", "kafka-2"}) {
        EXPECT_TRUE(std::filesystem::exists(cluster_->node_folder(node) / "volume" / "data" /
                                            ".kafka_cleanshutdown"))
            << node;
    }
    const auto status = cluster_->ballast("status");
    EXPECT_EQ(status.exit_code, 3);
    EXPECT_THAT(status.out,
                AllOf(HasSubstr("was stopped by `ballast down` at "), Not(HasSubstr("UNKNOWN"))));
    const auto health = cluster_->ballast("health");
    EXPECT_EQ(health.exit_code, 3);
    EXPECT_THAT(health.err, HasSubstr("was stopped by `ballast down` at "));
    EXPECT_EQ(cluster_->ballast("logs", {"kafka-0", "--tail", "1"}).exit_code, 0);
    const auto plugins = cluster_->folder().parent_path() / "plugins";
    std::filesystem::create_directory(plugins);
    const auto document = cluster_->folder().parent_path() / "life.yaml";
    ASSERT_TRUE(write_file_durably(document, std::string(kDocument) + plugins.string() + "]\n"));
    const auto checked = run_command({binary_folder() / "ballast", "config", "validate", document});
    EXPECT_EQ(checked.exit_code, 0) << "it may be right on the brokers' machines";
    EXPECT_THAT(checked.out + checked.err, HasSubstr("kafka.plugins: brokers would fail to start"));
    const auto refused = cluster_->up({"--file", document});
    EXPECT_EQ(refused.exit_code, 4) << refused.out;
    EXPECT_THAT(refused.err, HasSubstr("kafka.plugins: " + plugins.string()));
    std::filesystem::copy(kafka_home() / "libs" / "jopt-simple-5.0.4.jar", plugins / "plugin.jar");
    ::setenv("KAFKA_OPTS", "-Dballast.test=kept", 1);
    const auto up = cluster_->up({"--file", document});
    ::unsetenv("KAFKA_OPTS");
    ASSERT_EQ(up.exit_code, 0);
    EXPECT_THAT(up.out, HasSubstr("KAFKA_OPTS=-Dballast.test=kept is set from now on"));
    const auto at_once = cluster_->ballast("health");
    EXPECT_EQ(at_once.exit_code, 0) << at_once.out;
    EXPECT_THAT(lost_for_good(cluster_->bootstrap(), "orders", acknowledged), IsEmpty());
}

TEST_F(Lifecycle, L1_AClientOutsideNeedsNoOtherAddress) {
    const std::string outside = "127.0.0.1:9094";
    const auto acknowledged = produce(outside, "orders", "outside", 300);
    EXPECT_EQ(acknowledged.size(), 300U) << "each broker leads some of the partitions";
    EXPECT_THAT(lost(acknowledged, consume_all(outside, "orders")), IsEmpty());
}

TEST_F(Lifecycle, L1_PluginsAreOnTheClassPathBesideTheClassDataArchive) {
    const auto process =
        std::filesystem::path("/proc") / std::to_string(cluster_->node("kafka-0")["pid"].asInt());
    EXPECT_THAT(read_file(process / "cmdline").value(), HasSubstr("plugins/plugin.jar"));
    EXPECT_THAT(read_file(process / "maps").value(), HasSubstr("kafka.jsa"));
}

// One that was made before brokers logged in to one another, with its nodes started as by systemd.
TEST_F(Lifecycle, L2_AnOlderClusterKeepsToPlaintextUntilNoBrokerRuns) {
    const std::vector<std::string> brokers{"kafka-0", "kafka-1", "kafka-2"};
    const auto properties = [](const std::string& broker) {
        return cluster_->node_folder(broker) / "config" / "server.properties";
    };
    const auto all_are = [&](const std::string& protocol) {
        return std::ranges::all_of(brokers, [&](const auto& broker) {
            return read_file(properties(broker))->contains(",REPLICATION:" + protocol + ",");
        });
    };
    const auto acknowledged = produce(cluster_->bootstrap(), "orders", "older", 100);
    ASSERT_EQ(cluster_->down().exit_code, 0);
    ASSERT_TRUE(all_are("SASL_PLAINTEXT"));
    std::filesystem::remove(cluster_->folder() / "pki" / "replication.password");
    for (const auto& broker : brokers) {
        std::filesystem::remove(cluster_->node_folder(broker) / "pki" / "replication.password");
        std::filesystem::remove(properties(broker));
    }
    for (const auto* const server : {"zookeeper-1", "zookeeper-2", "zookeeper-3"}) {
        ASSERT_TRUE(launch(*cluster_, server, {}));
    }
    for (const auto& broker : brokers) {
        ASSERT_TRUE(launch(*cluster_, broker, {}));
    }
    ASSERT_EQ(cluster_->up().exit_code, 0);
    const auto before = cluster_->node("kafka-1");
    ASSERT_TRUE(send_signal(before["pid"].asInt(), SIGKILL));
    EXPECT_TRUE(eventually(
        [&] {
            const auto now = cluster_->node("kafka-1");
            return now["ready"].asBool() && now["pid"] != before["pid"];
        },
        Seconds{120}));
    EXPECT_TRUE(eventually([] {
        const auto topic =
            parse_json(cluster_->ballast("topic", {"describe", "orders", "-o", "json"}).out);
        return topic && !(*topic)["partitions"].empty() &&
               std::ranges::all_of((*topic)["partitions"], [](const auto& partition) {
                   return partition["isr"].size() == 3;
               });
    }));
    EXPECT_TRUE(all_are("PLAINTEXT"));
    ASSERT_EQ(cluster_->down().exit_code, 0);
    ASSERT_EQ(cluster_->up().exit_code, 0);
    EXPECT_TRUE(all_are("SASL_PLAINTEXT"));
    EXPECT_THAT(lost_for_good(cluster_->bootstrap(), "orders", acknowledged), IsEmpty());
}

TEST_F(Lifecycle, M_APowerCutWithEmptyTmpfsLosesNothingAcknowledged) {
    const auto acknowledged = produce(cluster_->bootstrap(), "orders", "cut", 500);
    ASSERT_EQ(acknowledged.size(), 500U);
    const auto identity = parse_json(*read_file(cluster_->node_folder("kafka-0") / "node.json"));
    cluster_->power_cut();
    std::filesystem::remove_all(
        std::filesystem::path((*identity)["secrets_dir"].asString()).parent_path());
    const auto up = cluster_->up();
    ASSERT_EQ(up.exit_code, 0);
    // What this machine's last `up` set stays with the brokers.
    EXPECT_THAT(up.out,
                HasSubstr("KAFKA_OPTS=-Dballast.test=kept is kept from the previous start"));
    const auto pid = std::to_string(cluster_->node("kafka-0")["pid"].asInt());
    EXPECT_THAT(read_file("/proc/" + pid + "/cmdline").value(), HasSubstr("-Dballast.test=kept"));
    EXPECT_THAT(lost_for_good(cluster_->bootstrap(), "orders", acknowledged), IsEmpty());
}

TEST_F(Lifecycle, N_NoPasswordIsInAnArgumentOrAnEnvironment) {
    const auto identity = parse_json(*read_file(cluster_->node_folder("kafka-0") / "node.json"));
    const auto node = cluster_->node("kafka-0");
    const auto logs = cluster_->ballast("logs", {"kafka-0"}).out;
    for (const std::filesystem::path& file :
         {std::filesystem::path((*identity)["secrets_dir"].asString()) / "agent.password",
          cluster_->folder() / "pki" / "replication.password"}) {
        const auto content = read_file(file);
        ASSERT_TRUE(content) << file;
        const auto password = trim(*content);
        ASSERT_GE(password.size(), 32U);
        for (const auto pid : {node["pid"].asInt(), node["agent_pid"].asInt()}) {
            for (const auto* what : {"cmdline", "environ"}) {
                const auto text = read_file("/proc/" + std::to_string(pid) + "/" + what);
                ASSERT_TRUE(text);
                EXPECT_FALSE(text->contains(password)) << pid << " " << what;
            }
        }
        EXPECT_FALSE(logs.contains(password)) << file;
    }
}

}  // namespace
}  // namespace ballast::test
