#include "common/document/document.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/document/brokers_listeners.hpp"
#include "common/document/listeners.hpp"
#include "common/document/protocol_version.hpp"
#include "common/net/address.hpp"
#include "common/yaml/yaml.hpp"

namespace ballast::document {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr const char* kExample = R"(apiVersion: ballast/v1
name: demo
kafka:
  version: 3.9.2
  replicas: 3
  racks: [a, b, c]                       # dealt out in turn; optional
  jvm: {heap: 512Mi, options: []}
  config: {num.partitions: 6}            # server.properties keys
  storage: {dirs: [data]}                # relative to the node's volume, or absolute
zookeeper:
  replicas: 3
  jvm: {heap: 256Mi}
  config: {tickTime: 2000}
logging: {level: INFO, format: text}     # or json
)";

Document parsed(const std::string& text) {
    auto reading = read(text, "test.yaml");
    if (!reading) {
        ADD_FAILURE() << to_string(reading.error().front());
        return {};
    }
    return std::move(reading->document);
}

TEST(Document, ReadsTheExampleOfTheReadme) {
    const auto document = parsed(kExample);
    EXPECT_EQ(document.name, "demo");
    EXPECT_EQ(document.kafka.version, "3.9.2");
    EXPECT_THAT(document.kafka.racks, ElementsAre("a", "b", "c"));
    EXPECT_EQ(document.kafka.jvm.heap, 512 << 20);
    EXPECT_EQ(document.kafka.config.at("num.partitions"), "6");
    EXPECT_EQ(document.zookeeper.jvm.heap, 256 << 20);
    EXPECT_EQ(document.zookeeper.config.at("tickTime"), "2000");
    EXPECT_EQ(document.logging.format, "text");
}

TEST(Document, FromKafka4OnHasNoZooKeeper) {
    const auto four = parsed("apiVersion: ballast/v1\nkafka: {version: 4.4.0}\n");
    EXPECT_FALSE(has_zookeeper(four));
    EXPECT_FALSE(has_zookeeper(parsed(to_yaml(four))));
    EXPECT_TRUE(has_zookeeper(parsed("apiVersion: ballast/v1\nkafka: {version: 3.9.2}\n")));
    EXPECT_FALSE(has_zookeeper(
        parsed("apiVersion: ballast/v1\nkafka: {version: 3.9.2}\nzookeeper: {replicas: 0}\n")))
        << "Kafka 3.9 can do without";
    EXPECT_EQ(
        parsed("apiVersion: ballast/v1\nkafka: {version: 4.4.0}\ncontrollers: {replicas: 3}\n")
            .controllers.replicas,
        3);
    EXPECT_FALSE(has_zookeeper(new_document("4.0.2")));
}

TEST(Document, AShortOneHasDefaults) {
    const auto document = parsed("apiVersion: ballast/v1\n");
    EXPECT_EQ(document.name, "demo");
    EXPECT_EQ(document.kafka.replicas, 3);
    EXPECT_EQ(document.zookeeper.replicas, 0);
    EXPECT_THAT(document.kafka.storage_dirs, ElementsAre("data"));
}

TEST(Document, ConfigValuesKeepTheirText) {
    const auto document = parsed(
        "apiVersion: ballast/v1\nkafka:\n  config:\n    a: true\n    b: 1.50\n    c: \"007\"\n"
        "    d: yes\n    e: \"\"\n    f: 'x: y # z'\n");
    EXPECT_EQ(document.kafka.config.at("a"), "true");
    EXPECT_EQ(document.kafka.config.at("b"), "1.50");
    EXPECT_EQ(document.kafka.config.at("c"), "007");
    EXPECT_EQ(document.kafka.config.at("d"), "yes");
    EXPECT_EQ(document.kafka.config.at("e"), "");
    EXPECT_EQ(document.kafka.config.at("f"), "x: y # z");
}

TEST(Document, ValuesOfConfigProvidersAreLeftToTheBroker) {
    EXPECT_TRUE(read(
        "apiVersion: ballast/v1\nkafka: {config: {num.partitions: '${dir:/etc/kafka:p}'}}\n", "f"));
}

TEST(Document, OneBrokerAndOneServerAreFine) {
    EXPECT_TRUE(
        read("apiVersion: ballast/v1\nkafka: {replicas: 1}\nzookeeper: {replicas: 1}\n", "f"));
}

TEST(Document, WhatFollowsAReplicationFactorIsNoContradiction) {
    for (const char* config :
         {"default.replication.factor: 1", "transaction.state.log.replication.factor: 1",
          "min.insync.replicas: 3", "controller.socket.timeout.ms: 5000",
          "{min.insync.replicas: '${dir:/etc/kafka:isr}', offsets.topic.replication.factor: 1}"}) {
        EXPECT_TRUE(
            read(std::string("apiVersion: ballast/v1\nkafka:\n  config:\n    ") + config, "f"))
            << config;
    }
}

TEST(Document, ComesBackUnchangedFromItsYaml) {
    auto document = parsed(kExample);
    document.kafka.config["weird"] = "a: b # \"c\" \\ \n\t end ";
    document.kafka.config["empty"] = "";
    document.kafka.config["null"] = "null";
    document.kafka.config["Null"] = "NULL";
    document.kafka.config["tilde"] = "~";
    document.kafka.jvm.options = {"-Dx=a b", "-ea"};
    document.kafka.memory = 4LL << 30;
    document.kafka.jvm.home = "/opt/jdk 17";
    const auto again = parsed(to_yaml(document));
    EXPECT_EQ(to_yaml(again), to_yaml(document));
    EXPECT_EQ(again.kafka.config, document.kafka.config);
    EXPECT_EQ(again.kafka.jvm.options, document.kafka.jvm.options);
    EXPECT_EQ(again.kafka.jvm.home, document.kafka.jvm.home);
}

TEST(Document, MetricsAreWrittenOnlyWhereTheyAreSet) {
    auto document = parsed(kExample);
    EXPECT_FALSE(to_yaml(document).contains("metrics"));
    document.metrics = {.server_rules = "/etc/zookeeper rules.yml", .web = "/etc/web.yml"};
    const auto again = parsed(to_yaml(document));
    EXPECT_EQ(again.metrics.kafka_rules, "");
    EXPECT_EQ(again.metrics.server_rules, "/etc/zookeeper rules.yml");
    EXPECT_EQ(again.metrics.web, "/etc/web.yml");
}

TEST(Document, ListenersAndPluginsAreWrittenOnlyWhereTheyAreSet) {
    auto document = parsed(kExample);
    const auto without = document;
    EXPECT_FALSE(to_yaml(document).contains("listeners"));
    EXPECT_FALSE(to_yaml(document).contains("plugins"));
    document.kafka.plugins = {"/opt/plug ins", "/opt/a.jar"};
    document.kafka.listeners = {{"external", 9094, "nodeport", "node.example.com:32090+{id}"},
                                {"second", 9095, "internal", ""}};
    const auto again = parsed(to_yaml(document));
    EXPECT_EQ(to_yaml(again), to_yaml(document));
    EXPECT_EQ(again.kafka.plugins, document.kafka.plugins);
    ASSERT_EQ(again.kafka.listeners.size(), 2U);
    EXPECT_EQ(again.kafka.listeners[0].advertised, "node.example.com:32090+{id}");
    EXPECT_THAT(differences(without, again),
                ElementsAre(HasSubstr("kafka.listeners: [] -> [{name: external, port: 9094, "),
                            "kafka.plugins: [] -> [/opt/plug ins, /opt/a.jar]"));
}

// What brokers of a laptop, of a pod and of a machine with an address of its own make of it.
TEST(Listeners, AreWhereClientsOutsideFindEachBroker) {
    struct Case {
        Listener listener;
        const char* node;
        const char* listens;
        const char* told;
    };
    const Listener sum{"x", 9094, "nodeport", "node.example:32090+{id}"};
    const Listener name{"x", 9094, "name", "b-{id}.example:{port}"};
    const Listener ipv6{"x", 9094, "name", "[2001:db8::1]:{port}+{id}"};
    const Listener internal{"x", 9094, "internal", ""};
    const Case cases[] = {
        {sum, "127.10.2.12", "0.0.0.0:9105", "node.example:32101"},
        {sum, "demo-kafka-11.demo", "0.0.0.0:9094", "node.example:32101"},
        {name, "10.0.0.7", "0.0.0.0:9094", "b-11.example:9094"},
        {ipv6, "10.0.0.7", "0.0.0.0:9094", "[2001:db8::1]:9105"},
        {internal, "127.10.2.12", "127.10.2.12:9094", "127.10.2.12:9094"},
        {internal, "kafka-11.demo", "0.0.0.0:9094", "kafka-11.demo:9094"},
    };
    for (const auto& [listener, node, listens, told] : cases) {
        const auto here = listening_endpoint(listener, node, 11);
        EXPECT_EQ(with_port(here.host, here.port), listens) << node;
        const auto there = advertised_endpoint(listener, node, 11);
        ASSERT_TRUE(there) << there.error().message;
        EXPECT_EQ(with_port(there->host, there->port), told) << node;
    }
}

TEST(Document, RevisionsFollowTheContent) {
    const auto document = parsed(kExample);
    auto other = document;
    EXPECT_EQ(revision(document), revision(other));
    EXPECT_EQ(revision(document).size(), 12U);
    other.kafka.config["num.partitions"] = "7";
    EXPECT_NE(revision(document), revision(other));
}

TEST(Document, TellsDifferences) {
    const auto from = parsed(kExample);
    auto to = from;
    to.kafka.replicas = 5;
    to.kafka.config["num.partitions"] = "12";
    to.zookeeper.config.erase("tickTime");
    to.logging.level = "WARN";
    to.metrics.web = "/etc/web.yml";
    EXPECT_THAT(differences(from, to),
                ElementsAre("kafka.replicas: 3 -> 5", "logging.level: INFO -> WARN",
                            "metrics.web: (default) -> /etc/web.yml",
                            "kafka.config.num.partitions: 6 -> 12",
                            "zookeeper.config.tickTime: 2000 -> (default)"));
    EXPECT_THAT(differences(from, from), IsEmpty());
}

TEST(AuthorizationDifferences, SayWhatHappensToAccess) {
    const Document off;
    auto denying = off;
    denying.authorization.is_on = true;
    auto allowing = denying;
    allowing.authorization.allow_everyone = true;
    EXPECT_THAT(differences(off, denying),
                ElementsAre("authorization.superUsers: set to [], which enables the authorizer"));
    EXPECT_THAT(differences(allowing, denying),
                ElementsAre("authorization.allowEveryoneIfNoAclFound: true -> false"));
    EXPECT_THAT(
        differences(allowing, off),
        ElementsAre("authorization.superUsers: [] is removed, which disables the authorizer",
                    "authorization.allowEveryoneIfNoAclFound: true -> (default)"));
}

TEST(Document, ChangesHaveKeyAndMaskedValues) {
    const auto from = parsed(kExample);
    auto to = from;
    to.kafka.replicas = 5;
    to.kafka.config["ssl.key.password"] = "hunter2";
    using ::testing::FieldsAre;
    EXPECT_THAT(changes(from, to),
                ElementsAre(FieldsAre("kafka.replicas", "3", "5"),
                            FieldsAre("kafka.config.ssl.key.password", "(default)", "(a secret)")));
}

TEST(Document, DifferencesTellNoSecrets) {
    const auto from = parsed(kExample);
    auto to = from;
    to.kafka.config["ssl.key.password"] = "hunter2";
    to.kafka.config["listener.name.clients.plain.sasl.jaas.config"] = "password=hunter2";
    to.kafka.jvm.options = {"-Djavax.net.ssl.keyStorePassword=hunter2"};
    auto told = differences(from, to);
    ASSERT_EQ(told.size(), 3U);
    EXPECT_THAT(told[0], HasSubstr("-> [-Djavax.net.ssl.keyStorePassword=(a secret)]"));
    auto later = to;
    later.kafka.jvm.options = {"-Djavax.net.ssl.keyStorePassword=hunter22"};
    told[0] = differences(to, later).at(0);
    for (const auto& line : told) {
        EXPECT_THAT(line, ::testing::Not(HasSubstr("hunter2")));
        EXPECT_THAT(line, HasSubstr("changed"));
    }
}

TEST(Document, AllowsGrowthAndForbidsLoss) {
    const auto from = parsed(kExample);
    auto grown = from;
    grown.kafka.replicas = 5;
    grown.kafka.storage_dirs = {"./data/", "more"};
    grown.kafka.config["num.partitions"] = "12";
    EXPECT_THAT(forbidden_changes(from, grown), IsEmpty());

    const auto forbidden = [&](auto change) {
        auto to = from;
        change(to);
        const auto problems = forbidden_changes(from, to);
        return problems.size() == 1 ? problems.front().key : std::string("none or several");
    };
    EXPECT_EQ(forbidden([](auto& to) { to.name = "other"; }), "name");
    EXPECT_EQ(forbidden([](auto& to) { to.kafka.replicas = 2; }), "kafka.replicas");
    EXPECT_EQ(forbidden([](auto& to) { to.zookeeper.replicas = 5; }), "zookeeper.replicas");
    EXPECT_EQ(forbidden([](auto& to) { to.kafka.storage_dirs = {"other"}; }), "kafka.storage.dirs");
    EXPECT_EQ(forbidden([](auto& to) { to.kafka.version = "3.8.1"; }), "kafka.version");
}

TEST(Document, KeepsTheProtocolUntilAnotherIsNamed) {
    Document old;
    old.kafka.version = "3.8.1";
    auto next = old;
    next.kafka.version = "3.9.2";
    const auto upgraded = with_protocol_kept(old, next);
    EXPECT_EQ(upgraded.kafka.config.at(kProtocolKey), "3.8");
    EXPECT_EQ(revision(with_protocol_kept(upgraded, next)), revision(upgraded))
        << "a file that does not name it";
    EXPECT_THAT(forbidden_changes(upgraded, old), IsEmpty());

    auto final = upgraded;
    final.kafka.config[kProtocolKey] = "3.9-IV0";
    EXPECT_EQ(revision(with_protocol_kept(upgraded, final)), revision(final));
    EXPECT_EQ(protocol_version(final), "3.9");
    EXPECT_EQ(forbidden_changes(final, old).size(), 1U);
    EXPECT_EQ(forbidden_changes(final, upgraded).size(), 1U) << "nor the protocol alone";
    EXPECT_THAT(forbidden_changes(upgraded, final), IsEmpty());

    auto patch = old;
    patch.kafka.version = "3.8.0";
    EXPECT_EQ(revision(with_protocol_kept(old, patch)), revision(patch)) << "they speak the same";
}

TEST(Document, KeepsThePortWhereBrokersMeet) {
    Document moved;
    moved.security = {.replication_tls = true, .replication_port = 9089, .replication_moves = true};
    const auto text = to_yaml(moved);
    const auto again = read_accepted(text, "");
    ASSERT_TRUE(again) << to_lines(again.error());
    EXPECT_EQ(to_yaml(*again), text);
    Document file;
    file.security.replication_tls = true;
    EXPECT_EQ(revision(with_meetings_kept(moved, file)), revision(moved));
    file.security.replication_tls = false;
    const auto in_clear = with_meetings_kept(moved, file).security;
    EXPECT_EQ(in_clear.replication_port, 9089);
    EXPECT_FALSE(in_clear.replication_moves) << "all start together";
}

TEST(Yaml, QuotesWhatWouldMeanSomethingElse) {
    for (const std::string text :
         {"",     " a",   "a ", "a: b", "#x", "null", "Null", "NULL", "~",    "[a]",
          "{a}",  "*a",   "&a", "!a",   "'",  "\"",   "- a",  "-",    "a\nb", "\t",
          "\x01", "\x7f", "ü",  "%x",   "@x", "`x",   "|",    ">",    "a #b"}) {
        const auto tree = yaml::parse("k: " + yaml::quote(text) + "\n");
        ASSERT_TRUE(tree) << text;
        ASSERT_NE(tree->find("k"), nullptr) << text;
        EXPECT_EQ(tree->find("k")->text, text);
    }
}

}  // namespace
}  // namespace ballast::document
