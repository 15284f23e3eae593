#include "coordinator/import/broker_import.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/document/listeners.hpp"

namespace ballast::cli {
namespace {

struct ImportOutcome {
    document::Document document;  // as it is read back
    std::string text;
    std::string warnings;
    std::string listeners;  // "clients:9092:SSL:mtls ..."
};

ImportOutcome import_outcome(const std::vector<std::string>& texts) {
    std::vector<ImportedProperties> files;
    for (const auto& text : texts) {
        files.push_back(parse_properties(text));
    }
    const auto imported = import_cluster(files);
    ImportOutcome out{.text = to_short_yaml(imported.document),
                      .warnings = join(imported.warnings, "\n")};
    const auto reading = document::read(out.text, "imported");
    EXPECT_TRUE(reading) << out.text << to_lines(reading.error());
    out.document = reading ? reading->document : document::Document{};
    for (const auto& one : out.document.kafka.listeners) {
        out.listeners += (out.listeners.empty() ? "" : " ") + one.name + ":" +
                         std::to_string(one.port) + ":" + security_protocol(one) + ":" +
                         one.authentication;
    }
    return out;
}

TEST(BrokerImport, NoListenerLosesItsSecurity) {
    struct Row {
        const char* file;
        const char* listeners;
        const char* warning;
    };
    const Row rows[]{
        {"listeners=PLAINTEXT://:9092", "", ""},
        {"listeners=SSL://:9092\nssl.client.auth=required", "clients:9092:SSL:mtls", "common name"},
        {"listeners=ssl://[::]:9093\nssl.client.auth=requested",
         "clients:9092:SSL:mtls ssl:9093:SSL:mtls", "also listen on 9092"},
        {"listeners=PLAINTEXT://localhost:9092, SSL://:9093", "ssl:9093:SSL:", "was bound to"},
        {"listeners=SASL_SSL://:9092\nsasl.enabled.mechanisms=PLAIN", "clients:9092:SASL_SSL:plain",
         "PLAIN passwords of listener SASL_SSL are not imported"},
        {"advertised.listeners=SASL_PLAINTEXT://"
         "a:9092\nsasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256",
         "clients:9092:SASL_PLAINTEXT:plain", "ballast user create"},
        {"listeners=IN://:9091,CLIENTS://:9094\ninter.broker.listener.name=IN\n"
         "listener.security.protocol.map=IN:PLAINTEXT,CLIENTS:SSL\n"
         "listener.name.clients.ssl.client.auth=required",
         "clients:9092:SSL:mtls clients2:9094:SSL:mtls", "own CA"},
        {"listeners=SSL://:8080", "clients:9092:SSL: ssl:9100:SSL:", "moves to port 9100"},
        {"listeners=OTHER://:9092", "clients:9092:SASL_SSL:scram-sha-512", "has no protocol"},
        {"ssl.client.auth=required", "", "plaintext without authentication"}};
    for (const auto& row : rows) {
        const auto outcome = import_outcome({row.file});
        EXPECT_EQ(outcome.listeners, row.listeners) << row.file;
        EXPECT_THAT(outcome.warnings, testing::HasSubstr(row.warning)) << row.file;
    }
}

TEST(BrokerImport, KeysOfAListenerFollowItAndItsSecretsDoNot) {
    const auto outcome = import_outcome(
        {"listeners=A_B://:9092\nlistener.security.protocol.map=A_B:SASL_SSL\n"
         "inter.broker.listener.name=A_B\nlistener.name.a_b.max.connections=7\n"
         "ssl.keystore.password=hunter2\nlistener.name.gone.ssl.key.password=hunter2\n"
         "listener.name.a_b.gssapi.sasl.jaas.config=M required keyTab=\"/k.keytab\" "
         "principal=\"kafka/a@EXAMPLE.ORG\";"});
    EXPECT_EQ(outcome.listeners, "clients:9092:SASL_SSL:kerberos");
    EXPECT_EQ(outcome.document.kafka.config,
              (ImportedProperties{{"listener.name.clients.max.connections", "7"}}));
    EXPECT_TRUE(outcome.document.security.replication_tls);
    EXPECT_EQ(outcome.document.security.realm, "EXAMPLE.ORG");
    EXPECT_EQ(outcome.document.security.keytab, "/k.keytab");
}

TEST(BrokerImport, WhatTheFileDoesNotSayMakesItInvalidRatherThanOpen) {
    for (const std::string mechanism : {"GSSAPI", "OAUTHBEARER"}) {
        const auto imported = import_cluster(
            {parse_properties("listeners=SASL_SSL://:9092\nsasl.enabled.mechanisms=" + mechanism)});
        EXPECT_FALSE(document::read(to_short_yaml(imported.document), "x")) << mechanism;
    }
}

TEST(BrokerImport, KeepsKraftAuthorizationAndLogDirectories) {
    const std::string common =
        "controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093\ncontroller.listener.names=CTL\n"
        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n"
        "super.users=User:admin;User:CN=a,O=b\n";
    const std::string broker =
        common + "listeners=PLAINTEXT://:9092,CTL://:9093\nlog.dirs=/a, /b\n";
    const auto combined = import_outcome({broker + "process.roles=broker,controller"}).document;
    EXPECT_FALSE(has_zookeeper(combined));
    EXPECT_EQ(combined.controllers.replicas, 0);
    EXPECT_THAT(combined.kafka.listeners, testing::IsEmpty());
    EXPECT_THAT(combined.kafka.config, testing::IsEmpty());
    EXPECT_THAT(combined.kafka.storage_dirs, testing::ElementsAre("/a", "/b"));
    EXPECT_THAT(combined.authorization.super_users,
                testing::ElementsAre("User:admin", "User:CN=a,O=b"));

    const auto controller = common + "process.roles=controller\nlisteners=CTL://:9093\nlog.dirs=/m";
    const auto dedicated = import_outcome({broker + "process.roles=broker", controller}).document;
    EXPECT_EQ(dedicated.controllers.replicas, 3);
    EXPECT_THAT(dedicated.kafka.storage_dirs, testing::ElementsAre("/a", "/b"));
    const auto alone = import_outcome({controller});
    EXPECT_TRUE(alone.document.authorization.is_on && !has_zookeeper(alone.document));
    EXPECT_THAT(alone.warnings, testing::HasSubstr("controller's file"));
}

TEST(BrokerImport, KafkasExampleFileStaysShort) {
    EXPECT_EQ(import_outcome({"broker.id=0\nlog.dirs=/tmp/kafka-logs\nnum.partitions=1",
                              "dataDir=/tmp/zookeeper\nmaxClientCnxns=0"})
                  .text,
              "apiVersion: ballast/v1\nkafka:\n  version: 3.9.2\n  config:\n    num.partitions: 1\n"
              "zookeeper:\n  config:\n    maxClientCnxns: 0\n");
}

TEST(BrokerImport, KeepsTheQuorumAndNamesTheVersionThatResults) {
    EXPECT_TRUE(has_zookeeper(import_outcome({"broker.id=0\nzookeeper.connect=a:2181"}).document));
    const auto kraft = import_outcome({"node.id=0\nprocess.roles=broker,controller"});
    EXPECT_THAT(kraft.warnings, testing::HasSubstr(kraft.document.kafka.version + " is used"));
}

TEST(AuthorizerOfTheOtherQuorum, IsRefusedOnlyWhereItIsNew) {
    const auto text = [](const std::string& version, const std::string& authorizer) {
        return "apiVersion: ballast/v1\nkafka: {version: " + version +
               ", config: {authorizer.class.name: " + authorizer + "}}\n";
    };
    const std::string standard = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    const std::string zookeepers = "kafka.security.authorizer.AclAuthorizer";
    EXPECT_TRUE(document::read(text("4.4.0", standard), "x"));
    EXPECT_TRUE(document::read(text("3.9.2", zookeepers), "x"));
    for (const auto& wrong : {text("3.9.2", standard), text("4.4.0", zookeepers)}) {
        const auto refused = document::read(wrong, "x");
        ASSERT_FALSE(refused) << wrong;
        EXPECT_EQ(refused.error().front().key, "kafka.config.authorizer.class.name");
        const auto accepted = document::read_accepted(wrong, "x").value();
        EXPECT_EQ(document::read(wrong, "x", &accepted).value().warnings.size(), 1U);
    }
}

TEST(BrokerImport, Port9092GetsTheKeysOfTheListenerThatItCopies) {
    const auto outcome =
        import_outcome({"listeners=SSL://:9093\nssl.client.auth=required\n"
                        "listener.name.ssl.ssl.principal.mapping.rules=DEFAULT"});
    EXPECT_THAT(outcome.document.kafka.config,
                testing::Contains(
                    testing::Pair("listener.name.clients.ssl.principal.mapping.rules", "DEFAULT")));
}

}  // namespace
}  // namespace ballast::cli
