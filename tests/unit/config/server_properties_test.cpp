#include "agent/config/server_properties.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/properties.hpp"
#include "common/document/controller_listeners.hpp"
#include "common/document/owned_keys.hpp"
#include "tests/unit/config/golden.hpp"
#include "tests/unit/config/support.hpp"

namespace ballast::agent {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

std::map<std::string, std::string> rendered(const std::string& body, int id = 0,
                                            ReplicationSecurity replication = {}) {
    return parse_properties(render_server_properties(test::parsed(body),
                                                     test::example_node(Role::kafka, id),
                                                     test::example_paths(), replication));
}

TEST(ServerProperties, AllowABrokerIdAbove1000WithZooKeeper) {
    const auto of_broker = [](int id) {
        auto node = test::example_node(Role::kafka, 1);
        node.id = id;
        return parse_properties(render_server_properties({}, node, test::example_paths()));
    };
    EXPECT_FALSE(of_broker(1000).contains("reserved.broker.max.id"));
    EXPECT_EQ(of_broker(1001).at("reserved.broker.max.id"), "9999");
}

TEST(ServerProperties, TwoBuffersOfTheLogCleanerFitIntoASmallHeap) {
    const std::string key = "log.cleaner.dedupe.buffer.size";
    EXPECT_EQ(rendered("kafka: {jvm: {heap: 256Mi}}").at(key), std::to_string(32 << 20));
    EXPECT_FALSE(rendered("kafka: {jvm: {heap: 512Mi}}").contains(key));
    EXPECT_EQ(rendered("kafka: {jvm: {heap: 256Mi}, config: {" + key + ": 9000000}}").at(key),
              "9000000");
}

TEST(ServerProperties, TheMovedInterBrokerListenerSharesItsSettingsOnlyOnceThatIsApplied) {
    const std::string moved =
        "kafka: {config: {listener.name.replication.ssl.allow.dn.changes: 'false', "
        "listener.name.replication.max.connections: 7, listener.name.replication2.max.connections: "
        "8}}\n"
        "tls: {replication: true, replicationPort: 9089";
    const std::string key = "listener.name.replication2.ssl.allow.dn.changes";
    EXPECT_EQ(rendered(moved + "}").at(key), "true");
    const auto shared = rendered(moved + ", sharedListenerSettings: true}");
    EXPECT_EQ(shared.at(key), "false");
    EXPECT_EQ(shared.at("listener.name.replication2.max.connections"), "8");
}

TEST(ServerProperties, OfTheExample) {
    const auto document = test::parsed(
        "kafka:\n  racks: [a, b, c]\n  config: {num.partitions: 6}\n  storage: {dirs: [data]}\n");
    test::expect_golden(render_server_properties(document, test::example_node(Role::kafka, 1),
                                                 test::example_paths()),
                        document, "server.properties");
}

TEST(ServerProperties, ABrokerThatIsFoundByANameListensOnAllAddresses) {
    auto node = test::example_node(Role::kafka, 0);
    const auto rendered_for = [&](const char* address) {
        node.address = address;
        return parse_properties(render_server_properties({}, node, test::example_paths()));
    };
    node.zookeepers = {{1, "zk-1.example"}, {2, "fd00::7"}};
    const auto by_name = rendered_for("kafka-0.example");
    EXPECT_EQ(by_name.at("listeners"),
              "CLIENTS://0.0.0.0:9092,REPLICATION://0.0.0.0:9091,AGENT://127.0.0.1:9090");
    EXPECT_EQ(by_name.at("advertised.listeners"),
              "CLIENTS://kafka-0.example:9092,REPLICATION://kafka-0.example:9091,"
              "AGENT://demo-kafka-0.agent.ballast:9090");
    EXPECT_EQ(by_name.at("zookeeper.connect"), "zk-1.example:2181,[fd00::7]:2181");
    EXPECT_EQ(rendered_for("fd00::8").at("listeners"),
              "CLIENTS://[fd00::8]:9092,REPLICATION://[fd00::8]:9091,AGENT://127.0.0.1:9090");
}

// Brokers 0 to 2 are controllers, too, or those with ids from 100 on.
NodeIdentity without_zookeeper(Role role, int id, bool own_nodes) {
    auto node = test::example_node(role, id);
    node.zookeepers.clear();
    node.quorum.cluster_id = "id";
    for (int i = 0; i < 3; ++i) {
        node.quorum.controllers.push_back(
            {own_nodes ? 100 + i : i, "127.10.2." + std::to_string(i + 1)});
    }
    return node;
}

auto rendered_for(const NodeIdentity& node) {
    return parse_properties(render_server_properties(test::parsed("kafka: {version: 4.4.0}\n"),
                                                     node, test::example_paths(),
                                                     ReplicationSecurity::sasl));
}

TEST(ServerProperties, OfABrokerThatIsAControllerToo) {
    const auto all = rendered_for(without_zookeeper(Role::kafka, 1, false));
    EXPECT_EQ(all.at("process.roles"), "broker,controller");
    EXPECT_EQ(all.at("node.id"), "1");
    EXPECT_EQ(all.at("controller.quorum.bootstrap.servers"),
              "127.10.2.1:9088,127.10.2.2:9088,127.10.2.3:9088");
    EXPECT_THAT(all.at("listeners"), HasSubstr(",CONTROLLER://127.10.2.2:9088"));
    EXPECT_THAT(all.at("advertised.listeners"), HasSubstr("CONTROLLER://127.10.2.2:9088"));
    EXPECT_THAT(all.at("listener.security.protocol.map"), HasSubstr("CONTROLLER:SASL_PLAINTEXT"));
    for (const auto* key : {"broker.id", "zookeeper.connect", "zookeeper.session.timeout.ms",
                            "controlled.shutdown.max.retries"}) {
        EXPECT_FALSE(all.contains(key)) << key;
    }
}

TEST(ServerProperties, OfAControllerThatHasMovedToTlsAndStillAcceptsPlaintext) {
    const auto text = render_server_properties(
        test::parsed("kafka: {version: 4.4.0}\n"
                     "tls: {replication: true, replicationMoves: true, controllerPort: 9087}\n"),
        without_zookeeper(Role::kafka, 1, false), test::example_paths(), ReplicationSecurity::sasl);
    const auto all = parse_properties(text);
    EXPECT_EQ(all.at("controller.listener.names"), "CONTROLLER2,CONTROLLER");
    EXPECT_EQ(all.at("controller.quorum.bootstrap.servers"),
              "127.10.2.1:9087,127.10.2.2:9087,127.10.2.3:9087");
    EXPECT_THAT(all.at("advertised.listeners"),
                HasSubstr("CONTROLLER2://127.10.2.2:9087,CONTROLLER://127.10.2.2:9088"));
    EXPECT_TRUE(all.contains("listener.name.controller2.ssl.keystore.location"));
    EXPECT_FALSE(all.contains("listener.name.controller.ssl.keystore.location"));
    EXPECT_THAT(document::controller_listeners_in(text),
                ElementsAre(testing::FieldsAre("CONTROLLER2", 9087, true),
                            testing::FieldsAre("CONTROLLER", 9088, false)));
}

TEST(ServerProperties, ABrokerThatCreatesTopicsKeepsTheDefaultFactor) {
    const auto broker = parse_properties(render_server_properties(
        test::parsed("kafka: {version: 4.4.0, config: {auto.create.topics.enable: true}}"),
        without_zookeeper(Role::kafka, 3, true), test::example_paths()));
    EXPECT_EQ(broker.at("default.replication.factor"), "3");
}

TEST(ServerProperties, OfABrokerAndOfAControllerOfItsOwn) {
    const auto broker = rendered_for(without_zookeeper(Role::kafka, 3, true));
    EXPECT_EQ(broker.at("process.roles"), "broker");
    EXPECT_THAT(broker.at("listeners"), testing::Not(HasSubstr("CONTROLLER")));
    EXPECT_FALSE(broker.contains("default.replication.factor")) << "controllers go by theirs";
    auto node = without_zookeeper(Role::controller, 100, true);
    node.address = "127.10.4.1";
    const auto controller = rendered_for(node);
    EXPECT_EQ(controller.at("process.roles"), "controller");
    EXPECT_EQ(controller.at("listeners"), "CONTROLLER://127.10.4.1:9088");
    EXPECT_EQ(controller.at("default.replication.factor"), "3");
    EXPECT_FALSE(controller.contains("inter.broker.listener.name"));
}

TEST(ServerProperties, Kafka4BrokersSendFrequentHeartbeatsAndKeepKafkasSessionTimeout) {
    const auto combined = rendered_for(without_zookeeper(Role::kafka, 1, false));
    EXPECT_EQ(combined.at("broker.heartbeat.interval.ms"), "500");
    EXPECT_FALSE(combined.contains("broker.session.timeout.ms"));
    const auto controller = rendered_for(without_zookeeper(Role::controller, 100, true));
    EXPECT_FALSE(controller.contains("broker.heartbeat.interval.ms"));
    EXPECT_FALSE(controller.contains("broker.session.timeout.ms"));

    const auto tuned =
        rendered("kafka: {version: 4.4.0, config: {broker.session.timeout.ms: 6000}}");
    EXPECT_EQ(tuned.at("broker.session.timeout.ms"), "6000");
    EXPECT_EQ(tuned.at("broker.heartbeat.interval.ms"), "500");
}

TEST(ServerProperties, OnlyKraftBrokersGiveUpOnASilentControllerEarly) {
    const std::string key = "controller.socket.timeout.ms";
    EXPECT_EQ(rendered_for(without_zookeeper(Role::kafka, 1, false)).at(key), "4500");
    EXPECT_FALSE(rendered_for(without_zookeeper(Role::controller, 100, true)).contains(key));
    EXPECT_FALSE(rendered("kafka: {version: 3.9.2}").contains(key));
}

// Controllers copy what ZooKeeper has; brokers have their metadata from there still.
TEST(ServerProperties, OnTheWayFromZooKeeper) {
    auto broker = without_zookeeper(Role::kafka, 1, true);
    auto controller = without_zookeeper(Role::controller, 101, true);
    broker.zookeepers = controller.zookeepers = {{1, "127.10.1.1"}};
    const auto copied = rendered_for(broker);
    EXPECT_EQ(copied.at("zookeeper.metadata.migration.enable"), "true");
    EXPECT_EQ(copied.at("broker.id"), "1");
    EXPECT_FALSE(copied.contains("process.roles"));
    EXPECT_THAT(copied.at("controller.quorum.bootstrap.servers"), HasSubstr(":9088"));
    const auto copies = rendered_for(controller);
    EXPECT_EQ(copies.at("zookeeper.metadata.migration.enable"), "true");
    EXPECT_EQ(copies.at("zookeeper.connect"), "127.10.1.1:2181");
    EXPECT_EQ(copies.at("process.roles"), "controller");
    EXPECT_EQ(copies.at("inter.broker.listener.name"), "REPLICATION") << "it leads brokers by that";
}

TEST(ServerProperties, ReachZooKeeperOverTlsWhereItHasThat) {
    const auto all = rendered("tls: {zookeeper: true}\nzookeeper: {version: 3.8.6}\n", 0);
    EXPECT_EQ(all.at("zookeeper.connect"), "127.10.1.1:2281,127.10.1.2:2281,127.10.1.3:2281");
    EXPECT_EQ(all.at("zookeeper.ssl.client.enable"), "true");
    EXPECT_EQ(all.at("zookeeper.ssl.truststore.location"),
              "/run/user/1000/ballast/demo/node/listener-ca.pem");
    EXPECT_FALSE(rendered("", 0).contains("zookeeper.ssl.client.enable"));
}

TEST(ServerProperties, ListenersOfTheDocumentStandBehindOurs) {
    const std::string body =
        "kafka:\n  listeners:\n"
        "    - {name: external, port: 9094, type: name, advertised: 'b-{id}.example:{port}'}\n"
        "    - {name: inner, port: 9099, type: internal}\n";
    for (const auto& [replication, protocol] :
         {std::pair{ReplicationSecurity::plaintext, "PLAINTEXT"},
          std::pair{ReplicationSecurity::sasl, "SASL_PLAINTEXT"}}) {
        const auto all = rendered(body, 1, replication);
        const auto plain = rendered("", 1, replication);
        EXPECT_EQ(all.at("listeners"),
                  plain.at("listeners") + ",EXTERNAL://0.0.0.0:9095,INNER://127.10.2.2:9099");
        EXPECT_EQ(all.at("advertised.listeners"),
                  plain.at("advertised.listeners") +
                      ",EXTERNAL://b-1.example:9094,INNER://127.10.2.2:9099");
        EXPECT_EQ(all.at("listener.security.protocol.map"),
                  std::string("CLIENTS:PLAINTEXT,REPLICATION:") + protocol +
                      ",AGENT:SASL_PLAINTEXT,EXTERNAL:PLAINTEXT,INNER:PLAINTEXT");
    }
}

TEST(ServerProperties, ListenersAskForWhatTheDocumentSays) {
    const auto all = rendered(
        "kafka:\n  listeners:\n"
        "    - {name: open, port: 9100, type: internal, tls: true}\n"
        "    - {name: certs, port: 9101, type: internal, tls: true, authentication: mtls}\n"
        "    - {name: words, port: 9102, type: internal, authentication: scram-sha-256}\n"
        "    - {name: both, port: 9103, type: internal, tls: true, authentication: "
        "scram-sha-512}\n");
    EXPECT_TRUE(all.at("listener.security.protocol.map")
                    .ends_with(",OPEN:SSL,CERTS:SSL,WORDS:SASL_PLAINTEXT,BOTH:SASL_SSL"));
    EXPECT_EQ(all.at("listener.name.open.ssl.client.auth"), "none");
    EXPECT_EQ(all.at("listener.name.certs.ssl.client.auth"), "required");
    EXPECT_TRUE(all.at("listener.name.certs.ssl.keystore.location").ends_with("/listener.pem"));
    EXPECT_EQ(all.at("listener.name.words.sasl.enabled.mechanisms"), "SCRAM-SHA-256");
    EXPECT_TRUE(all.contains("listener.name.both.scram-sha-512.sasl.jaas.config"));
    EXPECT_FALSE(all.contains("listener.name.words.ssl.keystore.location"));
}

TEST(ServerProperties, BrokersHaveASecondListenerWhileTheyMove) {
    const auto moving = rendered("tls: {replicationMoves: true}\n", 0, ReplicationSecurity::sasl);
    EXPECT_EQ(moving.at("listeners"),
              "CLIENTS://127.10.2.1:9092,REPLICATION://127.10.2.1:9091,"
              "REPLICATION2://127.10.2.1:9089,AGENT://127.10.2.1:9090");
    EXPECT_EQ(moving.at("listener.security.protocol.map"),
              "CLIENTS:PLAINTEXT,REPLICATION:SASL_PLAINTEXT,REPLICATION2:SASL_SSL,"
              "AGENT:SASL_PLAINTEXT");
    EXPECT_EQ(moving.at("inter.broker.listener.name"), "REPLICATION");
    for (const auto* key : {"listener.name.replication.plain.sasl.jaas.config",
                            "listener.name.replication2.plain.sasl.jaas.config",
                            "listener.name.replication2.ssl.keystore.location"}) {
        EXPECT_TRUE(moving.contains(key)) << key;
    }
    const auto* const moved = "tls: {replication: true, replicationPort: 9089}\n";
    const auto there = rendered(moved, 0, ReplicationSecurity::sasl);
    EXPECT_EQ(there.at("inter.broker.listener.name"), "REPLICATION2");
    EXPECT_THAT(there.at("listeners"), ::testing::Not(HasSubstr("REPLICATION:")));
    const auto text =
        render_server_properties(test::parsed(moved), test::example_node(Role::kafka, 0),
                                 test::example_paths(), ReplicationSecurity::sasl);
    EXPECT_EQ(replication_in(text), ReplicationSecurity::sasl) << "at the next start, too";
}

TEST(ServerProperties, TheClientsListenerTakesALoginToo) {
    const auto all = rendered(
        "kafka:\n  listeners:\n"
        "    - {name: clients, port: 9092, type: internal, tls: true, authentication: mtls}\n"
        "tls: {replication: true, certificates: \"/etc/tls/{node}\"}\n");
    EXPECT_EQ(all.at("listener.security.protocol.map"),
              "CLIENTS:SSL,REPLICATION:SSL,AGENT:SASL_PLAINTEXT");
    EXPECT_EQ(std::ranges::count(all.at("listeners"), ','), 2) << "no port twice";
    EXPECT_EQ(all.at("listener.name.clients.ssl.client.auth"), "required");
    EXPECT_TRUE(all.at("listener.name.clients.ssl.keystore.location").ends_with("/clients.pem"));
    EXPECT_TRUE(
        all.at("listener.name.replication.ssl.keystore.location").ends_with("/listener.pem"));
}

TEST(ServerProperties, KerberosAndTokensAreAskedForAsTheDocumentSays) {
    const auto all = rendered(
        "kafka:\n  listeners:\n"
        "    - {name: krb, port: 9104, type: name, authentication: kerberos, advertised: "
        "\"broker-{id}.example.org:9104\"}\n"
        "    - {name: tokens, port: 9105, type: internal, tls: true, authentication: oauthbearer}\n"
        "kerberos: {realm: EXAMPLE.ORG, keytab: /k}\n"
        "oauth: {keys: \"https://login/keys\", audience: kafka}\n");
    EXPECT_TRUE(
        all.at("listener.security.protocol.map").ends_with(",KRB:SASL_PLAINTEXT,TOKENS:SASL_SSL"));
    EXPECT_EQ(all.at("listener.name.krb.sasl.enabled.mechanisms"), "GSSAPI");
    EXPECT_TRUE(all.at("listener.name.krb.gssapi.sasl.jaas.config")
                    .ends_with("principal=\"kafka/broker-0.example.org@EXAMPLE.ORG\";"));
    EXPECT_EQ(all.at("sasl.oauthbearer.jwks.endpoint.url"), "https://login/keys");
    EXPECT_EQ(all.at("sasl.oauthbearer.expected.audience"), "kafka");
    EXPECT_FALSE(all.contains("sasl.oauthbearer.expected.issuer"));
}

TEST(ServerProperties, AuthorizationTurnsAclsOn) {
    const auto all = rendered("authorization: {superUsers: [ann, \"User:bob\"]}\n");
    EXPECT_EQ(all.at("authorizer.class.name"), "kafka.security.authorizer.AclAuthorizer");
    EXPECT_EQ(all.at("super.users"), "User:ann;User:bob;User:ballast-agent");
    EXPECT_EQ(all.at("allow.everyone.if.no.acl.found"), "false");
}

TEST(ServerProperties, AreTheSameForTheSameInput) {
    const document::Document document;
    const auto node = test::example_node(Role::kafka, 0);
    EXPECT_EQ(render_server_properties(document, node, test::example_paths()),
              render_server_properties(document, node, test::example_paths()));
}

struct Sizes {
    int brokers;
    const char* factor;
    const char* min_isr;
};

TEST(ServerProperties, ReplicationIsLoweredHonestlyForFewBrokers) {
    for (const auto& [brokers, factor, min_isr] :
         {Sizes{1, "1", "1"}, Sizes{2, "2", "1"}, Sizes{3, "3", "2"}, Sizes{5, "3", "2"}}) {
        const auto all = rendered("kafka: {replicas: " + std::to_string(brokers) + "}\n");
        EXPECT_EQ(all.at("default.replication.factor"), factor);
        EXPECT_EQ(all.at("offsets.topic.replication.factor"), factor);
        EXPECT_EQ(all.at("transaction.state.log.replication.factor"), factor);
        EXPECT_EQ(all.at("min.insync.replicas"), min_isr);
        EXPECT_EQ(all.at("transaction.state.log.min.isr"), min_isr);
    }
}

TEST(ServerProperties, MinIsrFollowsTheUsersReplicationFactor) {
    const auto all = rendered(
        "kafka:\n  config: {default.replication.factor: 1, "
        "transaction.state.log.replication.factor: 2}\n");
    EXPECT_EQ(all.at("min.insync.replicas"), "1");
    EXPECT_EQ(all.at("transaction.state.log.min.isr"), "1");
    EXPECT_EQ(all.at("offsets.topic.replication.factor"), "3");
}

TEST(ServerProperties, UsersWinOverDefaults) {
    const auto all = rendered(
        "kafka:\n  config:\n    auto.create.topics.enable: true\n    custom.key: \"a\\nb\"\n"
        "    zookeeper.session.timeout.ms: 9000\n    ssl.key.password: ${dir:/x:y}\n");
    EXPECT_EQ(all.at("auto.create.topics.enable"), "true");
    EXPECT_EQ(all.at("zookeeper.session.timeout.ms"), "9000");
    EXPECT_EQ(all.at("custom.key"), "a\nb");
    EXPECT_EQ(all.at("ssl.key.password"), "${dir:/x:y}");
}

TEST(ServerProperties, AValueSetsNoOtherKey) {
    const auto plain = rendered("kafka: {config: {custom.key: x}}\n");
    for (const std::string value :
         {R"(x\nbroker.id=7)", R"(x\r\nbroker.id=7)", R"(x\\\nlisteners=PLAINTEXT://0.0.0.0:1)",
          R"(\\u000abroker.id=7)", R"(x\\)"}) {
        auto all = rendered("kafka: {config: {custom.key: \"" + value + "\"}}\n");
        EXPECT_TRUE(all.contains("custom.key")) << value;
        all["custom.key"] = "x";
        EXPECT_EQ(all, plain) << value;
    }
}

TEST(ServerProperties, RacksAreDealtOutInTurn) {
    const std::string body = "kafka:\n  replicas: 4\n  racks: [a, b, c]\n";
    EXPECT_EQ(rendered(body, 0).at("broker.rack"), "a");
    EXPECT_EQ(rendered(body, 2).at("broker.rack"), "c");
    EXPECT_EQ(rendered(body, 3).at("broker.rack"), "a");
    EXPECT_FALSE(rendered("").contains("broker.rack"));
}

TEST(ServerProperties, LogDirsAreAbsolute) {
    const auto document = test::parsed("kafka:\n  storage: {dirs: [./data/, /mnt/d2, b/c]}\n");
    EXPECT_THAT(log_dirs(document, test::example_paths()),
                ElementsAre("/node/volume/data", "/mnt/d2", "/node/volume/b/c"));
}

// What Kafka 3.9.2 makes of such values. A cluster that lives under such a path goes on there, and
// its guards look where the records are.
TEST(ServerProperties, LogDirsAreThoseThatKafkaMakesOfTheValue) {
    const auto dirs = [](const std::string& volume, const std::string& list) {
        auto paths = test::example_paths();
        paths.volume = volume;
        const auto document = test::parsed("kafka:\n  storage: {dirs: [" + list + "]}\n");
        EXPECT_EQ(parse_properties(
                      render_server_properties(document, test::example_node(Role::kafka, 0), paths))
                      .at("log.dirs"),
                  volume + "/data");
        return log_dirs(document, paths);
    };
    EXPECT_THAT(dirs("/srv/a,b/volume", "data"), ElementsAre("/srv/a", "/node/log/b/volume/data"));
    EXPECT_THAT(dirs("/srv/a , /b", "data"), ElementsAre("/srv/a", "/b/data"));
    EXPECT_THAT(dirs("/srv/a,,b ", "data"), ElementsAre("/srv/a", "/node/log/b /data"));
    EXPECT_THAT(dirs("/srv/a b", "data"), ElementsAre("/srv/a b/data"));
}

TEST(ServerProperties, TheAgentStaysASuperUser) {
    const auto users = [](const std::string& value) {
        return rendered("kafka:\n  config: {super.users: \"" + value + "\"}\n").at("super.users");
    };
    EXPECT_EQ(rendered("").at("super.users"), "User:ballast-agent");
    EXPECT_EQ(users("User:a"), "User:a;User:ballast-agent");
    EXPECT_EQ(users(" User:a;User:b ;; "), "User:a;User:b;User:ballast-agent");
    EXPECT_EQ(users(";"), "User:ballast-agent");
}

TEST(ServerProperties, BrokersDoNotCollideOnTheAgentsListener) {
    const auto first = rendered("", 0).at("advertised.listeners");
    const auto second = rendered("", 1).at("advertised.listeners");
    EXPECT_THAT(first, HasSubstr("AGENT://demo-kafka-0.agent.ballast:9090"));
    EXPECT_THAT(second, HasSubstr("AGENT://demo-kafka-1.agent.ballast:9090"));
}

// Its user may do everything, and nothing on it is encrypted.
TEST(ServerProperties, TheAgentsListenerIsNeverOffLoopback) {
    struct Case {
        const char* node;
        const char* agent;
    };
    for (const auto& [node, agent] : {
             Case{"127.10.2.1", "127.10.2.1"},
             Case{"127.0.0.1", "127.0.0.1"},
             Case{"10.1.2.3", "127.0.0.1"},
             Case{"0.0.0.0", "127.0.0.1"},
             Case{"kafka-0.kafka.default.svc", "127.0.0.1"},
             Case{"127.example.com", "127.0.0.1"},
             Case{"fd00::1", "127.0.0.1"},
             Case{"", "127.0.0.1"},
         }) {
        auto identity = test::example_node(Role::kafka, 0);
        identity.address = node;
        const auto all =
            parse_properties(render_server_properties({}, identity, test::example_paths()));
        EXPECT_THAT(all.at("listeners"),
                    ::testing::EndsWith(",AGENT://" + std::string(agent) + ":9090"));
        EXPECT_THAT(all.at("advertised.listeners"),
                    ::testing::EndsWith(",AGENT://demo-kafka-0.agent.ballast:9090"));
    }
}

TEST(ServerProperties, ThePasswordIsNotInThem) {
    EXPECT_EQ(rendered("").at("listener.name.agent.plain.sasl.jaas.config"),
              "${dir:/run/user/1000/ballast/demo/node:agent.jaas}");
}

TEST(ServerProperties, BrokersLogInToOneAnother) {
    // What users wrote there never counted.
    const auto all = rendered(
        "kafka:\n  config:\n    super.users: User:admin\n"
        "    sasl.mechanism.inter.broker.protocol: SCRAM-SHA-256\n"
        "    listener.name.replication.sasl.enabled.mechanisms: GSSAPI\n",
        0, ReplicationSecurity::sasl);
    EXPECT_EQ(all.at("listener.security.protocol.map"),
              "CLIENTS:PLAINTEXT,REPLICATION:SASL_PLAINTEXT,AGENT:SASL_PLAINTEXT");
    EXPECT_EQ(all.at("sasl.mechanism.inter.broker.protocol"), "PLAIN");
    EXPECT_EQ(all.at("listener.name.replication.sasl.enabled.mechanisms"), "PLAIN");
    EXPECT_EQ(all.at("listener.name.replication.plain.sasl.jaas.config"),
              "${dir:/run/user/1000/ballast/demo/node:replication.jaas}");
    EXPECT_EQ(all.at("super.users"), "User:admin;User:ballast-agent;User:ballast-broker");
}

TEST(ServerProperties, TellHowTheBrokerMeetsTheOthers) {
    for (const auto replication : {ReplicationSecurity::plaintext, ReplicationSecurity::sasl}) {
        EXPECT_EQ(replication_in(render_server_properties({}, test::example_node(Role::kafka, 0),
                                                          test::example_paths(), replication)),
                  replication);
    }
    EXPECT_EQ(replication_in("# made anew\n"), std::nullopt);
}

// A key that the renderer sets and the document lets a user set would be decided by map order.
TEST(ServerProperties, WhatWeSetIsOwnedOrADefault) {
    const auto ours = rendered("");
    for (const auto& [key, _] : ours) {
        const bool is_default =
            key.starts_with("default.") || key.starts_with("min.") || key.starts_with("offsets.") ||
            key.starts_with("transaction.") || key.starts_with("auto.") ||
            key.starts_with("unclean.") || key.starts_with("zookeeper.session") ||
            key.starts_with("num.") || key.starts_with("controlled.shutdown.max") ||
            key.starts_with("controlled.shutdown.retry") || key == "super.users" ||
            key.starts_with("replica.fetch.backoff") || key.starts_with("fetch.purgatory");
        EXPECT_NE(is_default, document::find_owned_key(Role::kafka, key).has_value()) << key;
    }
}

}  // namespace
}  // namespace ballast::agent
