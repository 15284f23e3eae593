// `ballast config import` never changes the meaning of a file without saying so.
#include <gmock/gmock.h>

#include "coordinator/import/properties_file.hpp"

namespace ballast::cli {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

ImportedCluster imported_from(std::string_view text) {
    std::vector<std::string> warnings;
    return import_cluster({read_server_properties(text, warnings).value()});
}

TEST(ImportMeaning, RefusesOtherFormats) {
    const std::pair<const char*, const char*> rows[]{
        {"controller:\n  replicaCount: 3\n", "know only 0"},
        {"# values\nimage: \"kafka\"\n", "know only 0"},
        {"config:\n  num.partitions: 3\n", "line 1 is not a setting"},
        {"---\nnum.partitions: 3\n", "line 1 is not a setting"},
        {"# sizes\r\nkafka.a:\r\n  num.partitions: 3\r\nkafka.b:\r\n  num.partitions: 6\r\n",
         "line 2 is not a setting"},
        {"log.cleanup.policy:\n  - compact\n", "line 2 is not a setting"},
        {"broker.id=1\nplugin.gr\xfcn=1\n", "plugin.gr\uFFFDn is not UTF-8"},
        {R"({"num.partitions": 3})", "know only 0"},
        {"[Service]\nUser=kafka\n", "know only 0"},
        {"KAFKA_NUM_PARTITIONS=3\n", "know only 0"},
        {"broker.rack=K\xf6ln", "broker.rack is not UTF-8"},
        {"bootstrap.servers=a:9092\nsecurity.protocol=SSL\n", "client"},
        {"log4j.rootLogger=INFO\n", "know only 0"},
        {"# nothing\n", "no settings"}};
    for (const auto& [text, why] : rows) {
        std::vector<std::string> warnings;
        const auto read = read_server_properties(text, warnings);
        ASSERT_FALSE(read) << text;
        EXPECT_THAT(read.error().message, HasSubstr(why));
    }
}

TEST(ImportMeaning, DoesNotQuoteALoneWord) {
    std::vector<std::string> warnings;
    const auto read = read_server_properties("ssl.keystore.password=\nS3cret\n", warnings);
    ASSERT_FALSE(read);
    EXPECT_THAT(read.error().message, HasSubstr("line 2 is not a setting"));
    EXPECT_THAT(read.error().message, Not(HasSubstr("S3cret")));
}

TEST(ImportMeaning, AcceptsEmptySettingsOfPlugins) {
    std::vector<std::string> warnings;
    const auto read = read_server_properties(
        "tickTime=2000\nexporter=\nplugin.prefix =\nplugin.words=a \\\n  - b\n", warnings);
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(read->size(), 4U);
}

TEST(ImportMeaning, NamesTheValuesAndListenersThatItDrops) {
    const ImportedProperties first{{"process.roles", "broker"}, {"num.io.threads", "4"}};
    const ImportedProperties second{
        {"process.roles", "broker"},
        {"num.io.threads", "8"},
        {"listeners", "PLAINTEXT://10.0.0.1:9092,INSIDE://:9091,QUORUM://:9093"},
        {"controller.listener.names", "QUORUM"},
        {"inter.broker.listener.name", "INSIDE"}};
    const ImportedProperties controller{
        {"process.roles", "controller"}, {"num.io.threads", "2"}, {"ssl.key.password", "hunter2"}};
    const auto imported = import_cluster({first, second, controller});
    EXPECT_EQ(imported.document.kafka.config.at("num.io.threads"), "8");
    for (const auto* const line :
         {"num.io.threads=4: a later file", "num.io.threads=2: the broker's file",
          "ssl.key.password of the controller",
          "listener INSIDE:", "listener QUORUM:", "the host 10.0.0.1 of listener PLAINTEXT"}) {
        EXPECT_THAT(imported.left_out, Contains(HasSubstr(line)));
    }
    EXPECT_THAT(imported.left_out, Not(Contains(HasSubstr("hunter2"))));
}

TEST(ImportMeaning, ReadsWhatJavaReads) {
    for (const auto* text :
         {"num.partitions: 3\r\n", "  num.partitions 3", "listeners=\nnum.partitions=3",
          "# Gr\xf6\xdf"
          "e\nnum.partitions=3",
          "num.partitions=\\\n  3\n"}) {
        EXPECT_EQ(imported_from(text).document.kafka.config.at("num.partitions"), "3") << text;
    }
    std::vector<std::string> warnings;
    EXPECT_EQ(read_server_properties("broker.rack=K\\u00f6ln", warnings)->at("broker.rack"),
              "K\u00f6ln");
    EXPECT_THAT(warnings, IsEmpty());
    EXPECT_TRUE(read_server_properties("broker.rack=K\u00f6ln", warnings));
    EXPECT_THAT(warnings, Contains(HasSubstr("ISO-8859-1")));
}

TEST(ImportMeaning, NamesEachDefaultThatChanges) {
    const auto changed = imported_from("min.insync.replicas=1").changed_defaults;
    EXPECT_THAT(changed, Contains("auto.create.topics.enable: false instead of true"));
    EXPECT_THAT(changed, Contains("default.replication.factor: 3 instead of 1"));
    EXPECT_THAT(changed, Not(Contains(HasSubstr("min.insync.replicas"))));
}

TEST(ImportMeaning, LeavesOutTheSecurityOfTheOldEnsemble) {
    const auto imported = imported_from("zookeeper.connect=a:2181\nzookeeper.set.acl=true");
    EXPECT_THAT(imported.document.kafka.config, IsEmpty());
    EXPECT_THAT(imported.warnings, Contains(HasSubstr("tls.zookeeper")));
    const auto read = document::read(
        "apiVersion: ballast/v1\nkafka: {version: 3.9.2, config: {zookeeper.set.acl: true}}", "x");
    ASSERT_FALSE(read);
    EXPECT_EQ(read.error().front().key, "kafka.config.zookeeper.set.acl");
}

TEST(ImportMeaning, FindsTheOAuthSettingsOfAListener) {
    const auto imported = imported_from(
        "listeners=APP://:9092\nlistener.security.protocol.map=APP:SASL_SSL\n"
        "listener.name.app.sasl.enabled.mechanisms=OAUTHBEARER\n"
        "sasl.oauthbearer.expected.audience=other\n"
        "listener.name.app.oauthbearer.sasl.oauthbearer.expected.audience=kafka\n"
        "listener.name.app.sasl.oauthbearer.jwks.endpoint.url=https://id.example/keys\n");
    EXPECT_EQ(imported.document.security.oauth_audience, "kafka");
    EXPECT_EQ(imported.document.security.oauth_keys, "https://id.example/keys");
    EXPECT_THAT(imported.document.kafka.config, IsEmpty());
}

TEST(ImportMeaning, AReferenceFollowsARenamedListener) {
    const std::string key = "remote.log.metadata.manager.listener.name";
    EXPECT_EQ(imported_from("listeners=PLAINTEXT://:9092\n" + key + "=PLAINTEXT")
                  .document.kafka.config.at(key),
              "CLIENTS");
    const auto dangling = imported_from("listeners=PLAINTEXT://:9092\n" + key + "=GONE");
    EXPECT_FALSE(document::read(to_short_yaml(dangling.document), "x"));
}

TEST(ImportMeaning, WarnsOfAClassThatNeedsAPlugin) {
    EXPECT_THAT(imported_from("metric.reporters=com.example.Reporter").warnings,
                Contains(HasSubstr("kafka.plugins")));
}

}  // namespace
}  // namespace ballast::cli
