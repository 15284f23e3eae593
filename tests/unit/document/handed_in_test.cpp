// What a document means that a person hands in, beside the one that the cluster has.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/document/document.hpp"

namespace ballast::document {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr const char* kBegin = "apiVersion: ballast/v1\n";

std::vector<std::string> warnings_of(const std::string& body, const Document* accepted = nullptr) {
    const auto reading = read(kBegin + body, "f", accepted);
    if (!reading) {
        ADD_FAILURE() << to_lines(reading.error());
        return {};
    }
    std::vector<std::string> out;
    for (const auto& warning : reading->warnings) {
        out.push_back(to_string(warning));
    }
    return out;
}

// Empty if the document is accepted.
std::string refusals_of(const std::string& body, const Document* accepted = nullptr) {
    const auto reading = read(kBegin + body, "f", accepted);
    return reading ? "" : to_lines(reading.error());
}

std::string with_config(const std::string& config) {
    return "kafka: {config: {" + config + "}}\n";
}

// As the first released version wrote what it had accepted.
std::string accepted_text(const std::string& config, const std::string& zookeeper_config = "{}") {
    return "apiVersion: ballast/v1\nname: old\nkafka:\n  version: 3.9.2\n  replicas: 3\n"
           "  racks: []\n  jvm:\n    heap: 1000000000\n    options: []\n  config:\n    " +
           config +
           "\n  storage:\n    dirs: [data]\nzookeeper:\n  replicas: 3\n  jvm:\n    options: []\n"
           "  config: " +
           zookeeper_config + "\nlogging:\n  level: INFO\n  format: text\n";
}

// Everything that versions since then refuse, and the first one took.
class AcceptedBefore : public ::testing::TestWithParam<const char*> {};

TEST_P(AcceptedBefore, OpensForEverAndMayBeHandedInAgain) {
    const auto text = accepted_text(GetParam());
    const auto accepted = read_accepted(text, "cluster.yaml");
    ASSERT_TRUE(accepted) << to_lines(accepted.error());
    EXPECT_EQ(to_yaml(*accepted), to_yaml(*read_accepted(to_yaml(*accepted), "again")));

    EXPECT_FALSE(read(text, "f")) << "new: refused";
    const auto again = read(text, "f", &*accepted);
    ASSERT_TRUE(again) << to_lines(again.error());
    EXPECT_EQ(again->warnings.size(), 1U);
    EXPECT_EQ(revision(again->document), revision(*accepted));

    auto other_key = text;
    other_key.replace(other_key.find("level: INFO"), 11, "level: WARN");
    EXPECT_TRUE(read(other_key, "f", &*accepted));
}

INSTANTIATE_TEST_SUITE_P(
    Values, AcceptedBefore,
    ::testing::Values("replica.fetch.max.bytes: 2.197152e+07", "log.roll.hours: 1e2",
                      "log.preallocate: \"yes\"", "compression.type: GZIP", "log.roll.ms: 0",
                      "log.cleaner.min.cleanable.ratio: 50", "inter.broker.protocol.version: 4.0",
                      "replica.fetch.wait.max.ms: 40000", "ssl.key.password: \"${env:PASSWORD}\"",
                      "ssl.keystore.location: \"${file:/x:y}\"", "log.retension.ms: 1",
                      "retention.ms: 1", "listener.name.CLIENTS.ssl.keystore.type: PEM",
                      "min.insync.replicas: 5", "socket.request.max.bytes: 1000",
                      "rsm.config.fetch.chunk.cache.path: /ballast"));

TEST(HandedIn, AChangedValueIsRefusedAsANewOne) {
    const auto accepted = read_accepted(accepted_text("log.roll.hours: 1e2"), "f");
    ASSERT_TRUE(accepted);
    EXPECT_FALSE(read(accepted_text("log.roll.hours: 1e3"), "f", &*accepted));
}

TEST(HandedIn, AHeapIsAsTheJvmReadsItWhereItIsNew) {
    const std::string text = std::string(kBegin) + "name: old\nkafka: {jvm: {heap: 1G}}\n";
    EXPECT_EQ(read(text, "f")->document.kafka.jvm.heap, 1 << 30);
    const auto accepted = read_accepted(accepted_text("num.partitions: 1"), "f");
    ASSERT_TRUE(accepted);
    const auto again = read(text, "f", &*accepted);
    ASSERT_TRUE(again);
    EXPECT_EQ(again->document.kafka.jvm.heap, 1'000'000'000);
    ASSERT_EQ(again->warnings.size(), 1U);
    EXPECT_THAT(again->warnings.front().hint, HasSubstr("use 1Gi"));
    // Another size is a new line.
    EXPECT_EQ(read(std::string(kBegin) + "kafka: {jvm: {heap: 2G}}\n", "f", &*accepted)
                  ->document.kafka.jvm.heap,
              2LL << 30);
    // `memory` counts as Kubernetes does.
    EXPECT_EQ(read(std::string(kBegin) + "kafka: {memory: 2G}\n", "f")->document.kafka.memory,
              2'000'000'000);
}

TEST(HandedIn, NearMissesAreRefused) {
    EXPECT_EQ(refusals_of(with_config("log.retension.ms: 86400000")),
              "f:2:18: kafka.config.log.retension.ms: Kafka 4.4 has no such key and "
              "ignores it; did you mean log.retention.ms?");
    for (const auto& [config, meant] :
         {std::pair{"retention.ms: 1", "for the broker default, use log.retention.ms"},
          {"listener.name.clients.ssl.keystore.typ: JKS",
           "listener.name.clients.ssl.keystore.type?"},
          {"listener.name.CLIENTS.ssl.keystore.type: PEM", "use one of clients"},
          {"LOG_RETENTION_MS: 1", "log.retention.ms?"},
          {"lgo.retention.ms: 1", "log.retention.ms?"},
          {"log.retention.days: 1", "did you mean log.retention."},
          {"min.insync.replica: 1", "min.insync.replicas?"},
          {"log.retension.ms: 1, metric.reporters: a.B", "log.retention.ms?"}}) {
        EXPECT_THAT(refusals_of(with_config(config)), HasSubstr(meant)) << config;
    }
    EXPECT_THAT(refusals_of("zookeeper: {config: {snapcount: 1000}}\n"), HasSubstr("snapCount?"));
}

TEST(HandedIn, AKafkaThatIsNewerThanTheTablesMayHaveSimilarKeys) {
    const auto on = [](const std::string& version, const std::string& config) {
        return refusals_of("kafka: {version: " + version + ", config: {" + config + "}}\n");
    };
    EXPECT_THAT(on("4.4.0", "group.share.max.standby.replicas: 1"), HasSubstr("did you mean"));
    EXPECT_EQ(on("4.40.0", "group.share.max.standby.replicas: 1"), "");
    EXPECT_THAT(on("4.40.0", "log.retension.ms: 1"), HasSubstr("log.retention.ms?"));
}

TEST(HandedIn, OtherUnknownKeysAreTold) {
    EXPECT_THAT(warnings_of("kafka: {version: 3.7.2, config: {compression.lz4.level: 3}}\n"),
                ElementsAre(HasSubstr("Kafka 3.7 has no such key")));
    EXPECT_THAT(warnings_of("zookeeper: {config: {jute.maxbuffer: 4194304}}\n"),
                ElementsAre(HasSubstr("zookeeper.jvm.options")));
    for (const char* config :
         {"acme.gate.url: x", "s3.ssl.keystore.location: /x", "audit.retention.ms: 1",
          "logs.retention.ms: 1, metric.reporters: a.B",
          "log.retention.days: 1, metric.reporters: a.B",
          "listener.name.later.ssl.keystore.type: PEM"}) {
        EXPECT_EQ(refusals_of(with_config(config)), "") << config;
    }
}

TEST(HandedIn, KeysOfPlugInsAreTheirOwn) {
    EXPECT_THAT(warnings_of("kafka:\n  config:\n    authorizer.class.name: com.example.Gate\n"
                            "    acme.gate.url: http://x\n    super.users: User:a\n"
                            "    allow.everyone.if.no.acl.found: true\n"
                            "    listener.name.clients.scram-sha-512.sasl.jaas.config: x\n"),
                IsEmpty());
}

TEST(HandedIn, WhatKafkaTakesIsTaken) {
    for (const char* config :
         {"{log.retention.hours: 0, log.retention.ms: 3600000}", "{log.retention.ms: -1}",
          "{num.io.threads: '+8'}", "{delete.topic.enable: TRUE}", "{log.cleanup.policy: ''}",
          "{log.cleaner.io.buffer.load.factor: 9e-1}", "{inter.broker.protocol.version: 3.8-IV0}",
          "{max.connections.per.ip: 0}", "{log.cleanup.policy: 'compact, delete'}"}) {
        EXPECT_THAT(warnings_of(std::string("kafka: {version: 3.9.2, config: ") + config + "}\n"),
                    IsEmpty())
            << config;
    }
}

TEST(HandedIn, ContradictionsAreRefusedAndTheirAdviceWorks) {
    struct Row {
        std::string wrong;
        const char* advice;
        std::string right;
    };
    const std::string large = "message.max.bytes: 10485760, ";
    for (const auto& [wrong, advice, right] : std::vector<Row>{
             {"min.insync.replicas: '+4'", "use 2", "min.insync.replicas: 2"},
             {"transaction.state.log.min.isr: 9", "use 2", "transaction.state.log.min.isr: 2"},
             {"min.insync.replicas: 2, default.replication.factor: 1", "use 1",
              "min.insync.replicas: 1, default.replication.factor: 1"},
             {large + "socket.request.max.bytes: 2097152", "use 10485760 or more",
              large + "socket.request.max.bytes: 10485760"},
             {large + "log.segment.bytes: 2097152", "use 10485760 or more",
              large + "log.segment.bytes: 10485760"},
             {"message.max.bytes: 209715200", "use at most 104857600",
              "message.max.bytes: 104857600"},
             {"queued.max.request.bytes: 1000", "use 104857600 or more",
              "queued.max.request.bytes: -1"},
             {"group.max.session.timeout.ms: 5000", "use 6000 or more",
              "group.max.session.timeout.ms: 6000"},
             {"broker.heartbeat.interval.ms: 10000", "use at most 9000",
              "broker.heartbeat.interval.ms: 3000"},
             {"rlmm.config.remote.log.metadata.topic.replication.factor: 4", "use at most 3",
              "rlmm.config.remote.log.metadata.topic.replication.factor: 3"}}) {
        EXPECT_THAT(refusals_of(with_config(wrong)), HasSubstr(advice)) << wrong;
        EXPECT_THAT(warnings_of(with_config(right)), IsEmpty()) << right;
    }
    EXPECT_THAT(
        warnings_of(with_config("offsets.topic.replication.factor: 1, log.segment.bytes: 1048576")),
        IsEmpty());
}

TEST(HandedIn, ACacheDirectoryMustNotOverlapData) {
    const auto with_cache = [](const std::string& path,
                               const std::string& dirs = "data, /disks/cache/data") {
        return "kafka: {storage: {dirs: [" + dirs +
               "]}, config: {rsm.config.fetch.chunk.cache.path: '" + path + "'}}\n";
    };
    for (const char* path :
         {"/disks/cache", "/disks/cache/", "/disks/x/../cache/data", "/disks/cache/data/chunks",
          "/ballast", "/var/lib", "/", ".", "${dir:/x:y}"}) {
        EXPECT_THAT(refusals_of(with_cache(path)), HasSubstr("can erase")) << path;
    }
    for (const char* path : {"/disks/cache/chunks", "/disks/cache/data2", "/ballast-cache"}) {
        EXPECT_THAT(warnings_of(with_cache(path)), IsEmpty()) << path;
    }
    const auto accepted = read(kBegin + with_cache("/disks/cache", "data"), "f");
    ASSERT_TRUE(accepted);
    EXPECT_THAT(refusals_of(with_cache("/disks/cache"), &accepted->document),
                HasSubstr("/disks/cache/data"));
}

TEST(HandedIn, WordsAreReadAsPeopleSpellThem) {
    const auto reading = read(
        std::string(kBegin) + "kafka: {replicas: \"3\"}\nlogging: {level: info, format: JSON}\n",
        "f");
    ASSERT_TRUE(reading) << to_lines(reading.error());
    EXPECT_EQ(reading->document.kafka.replicas, 3);
    EXPECT_EQ(reading->document.logging.level, "INFO");
    EXPECT_EQ(reading->document.logging.format, "json");
}

TEST(HandedIn, AFileWithAMarkIsRead) {
    const std::string text = std::string(kBegin) + "name: marked\n";
    std::string little = "\xFF\xFE";
    std::string big = "\xFE\xFF";
    for (const char c : text) {
        little += std::string{c, '\0'};
        big += std::string{'\0', c};
    }
    for (const auto& file : {little, big, "\xEF\xBB\xBF" + text}) {
        const auto reading = read(file, "f");
        ASSERT_TRUE(reading) << to_lines(reading.error());
        EXPECT_EQ(reading->document.name, "marked");
    }
}

struct Foreign {
    const char* text;
    const char* what;
    const char* way;
};

class ForeignFile : public ::testing::TestWithParam<Foreign> {};

TEST_P(ForeignFile, GetsOneSentenceAndTheWay) {
    const auto reading = read(GetParam().text, "f");
    ASSERT_FALSE(reading);
    ASSERT_EQ(reading.error().size(), 1U) << to_lines(reading.error());
    EXPECT_THAT(reading.error().front().message, HasSubstr(GetParam().what));
    EXPECT_THAT(reading.error().front().hint, HasSubstr(GetParam().way));
}

INSTANTIATE_TEST_SUITE_P(
    Files, ForeignFile,
    ::testing::Values(
        Foreign{"apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: my-cluster}\n"
                "spec: {kafka: {replicas: 3}}\n",
                "a Strimzi Kafka resource", "spec.kafka.config"},
        Foreign{"apiVersion: apps/v1\nkind: StatefulSet\n", "a Kubernetes StatefulSet resource",
                "ballast/v1"},
        Foreign{"version: '3'\nservices:\n  kafka: {image: apache/kafka}\n", "a Compose file",
                "KAFKA_LOG_RETENTION_MS"},
        Foreign{"# The id of the broker\n\nbroker.id=0\nlisteners=PLAINTEXT://:9092\n",
                "a properties file", "config import"},
        Foreign{"tickTime = 2000\r\ndataDir=/x\r\n", "a properties file", "config import"}));

}  // namespace
}  // namespace ballast::document
