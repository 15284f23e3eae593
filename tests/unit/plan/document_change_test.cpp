#include "coordinator/plan/changes/document_change.hpp"

#include <gmock/gmock.h>

#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

DocumentChange change(const std::string& from, const std::string& to,
                      const ClusterView& view = cluster_of(2, 1, {})) {
    const auto read = [](const std::string& body) {
        const auto document =
            document::read_accepted("apiVersion: ballast/v1\n" + body, "document");
        EXPECT_TRUE(document) << document::to_lines(document.error());
        return document.value_or(document::Document{});
    };
    return compare_documents(read(from), read(to), view);
}

TEST(DocumentChange, RestartsWhomItConcerns) {
    struct Case {
        const char* to;
        std::vector<std::string> nodes;
    };
    const Case cases[] = {
        {"", {}},
        {"logging: {format: json}", {"kafka-0", "kafka-1", "zookeeper-1"}},
        {"metrics: {web: /web.yml}", {"kafka-0", "kafka-1", "zookeeper-1"}},
        {"metrics: {rules: {kafka: /rules.yml}}", {"kafka-0", "kafka-1"}},
        {"metrics: {rules: {zookeeper: /rules.yml}}", {"zookeeper-1"}},
        {"kafka: {jvm: {home: /opt/java}}", {"kafka-0", "kafka-1"}},
        {"zookeeper: {jvm: {home: /opt/java}}", {"zookeeper-1"}},
        {"kafka: {config: {num.io.threads: 9}}", {"kafka-0", "kafka-1"}},
        {"kafka: {memory: 2Gi}", {"kafka-0", "kafka-1"}},
        {"kafka: {jvm: {heap: 1Gi, options: [-XX:+AlwaysPreTouch]}}", {"kafka-0", "kafka-1"}},
        {"zookeeper: {config: {maxClientCnxns: 100}}", {"zookeeper-1"}},
        {"logging: {level: DEBUG}", {"kafka-0", "kafka-1", "zookeeper-1"}},
    };
    for (const auto& [to, nodes] : cases) {
        const auto found = change("", to);
        EXPECT_EQ(found.nodes, nodes) << to;
        EXPECT_THAT(found.refused, IsEmpty()) << to;
        EXPECT_FALSE(found.may_lose()) << to;
    }
}

TEST(DocumentChange, SaysWhatCannotChangeAndTheWayThere) {
    for (const auto* to :
         {"kafka: {replicas: 5}", "kafka: {replicas: 1}", "zookeeper: {replicas: 5}", "name: other",
          "kafka: {storage: {dirs: [other]}}"}) {
        const auto found = change("", to);
        ASSERT_EQ(found.refused.size(), 1U) << to;
        EXPECT_THAT(found.refused.front().message, HasSubstr(": ")) << to;
    }
}

TEST(DocumentChange, AdvisesOnlyWhatThePlatformCanDo) {
    const std::string kraft = "kafka: {version: 4.0.2}\n";
    auto view = cluster_of(2, 0, {});
    for (const auto deployment : {Deployment::local, Deployment::hosts, Deployment::kubernetes}) {
        view.own.deployment = deployment;
        const auto refusal = change(kraft, kraft + "tls: {replication: true}", view).refused.at(0);
        EXPECT_EQ(refusal.message.contains("ballast down"), deployment == Deployment::local);
        EXPECT_EQ(change("", "kafka: {jvm: {home: /j}}", view).refused.empty(),
                  deployment != Deployment::kubernetes);
    }
}

TEST(DocumentChange, KeepsClientsOffThePortThatBrokersNeed) {
    const std::string taken = "kafka: {listeners: [{name: inner, port: 9089, type: internal}]}\n";
    EXPECT_THAT(change(taken, taken + "logging: {level: DEBUG}").refused, IsEmpty());
    const auto moved = change(taken, taken + "tls: {replication: true, replicationPort: 9089}");
    ASSERT_THAT(moved.refused, ::testing::SizeIs(1));
    EXPECT_EQ(moved.refused.front().code, "PORT_TAKEN");
}

TEST(DocumentChange, ChangesZooKeepersTlsTogetherWithItsVersion) {
    const std::string version = "zookeeper: {version: 3.8.6}\n";
    const auto with_tls = version + "tls: {zookeeper: true}";
    EXPECT_THAT(change("", with_tls).refused, IsEmpty());
    EXPECT_THAT(change("", with_tls).nodes, ElementsAre("kafka-0", "kafka-1", "zookeeper-1"));
    EXPECT_THAT(change(with_tls, version).refused, IsEmpty());
    EXPECT_THAT(change(with_tls, "").refused, IsEmpty());
}

TEST(DocumentChange, TakesAnotherVersionBeforeItsProtocol) {
    const auto* const old = "kafka: {version: 3.8.1}";
    const auto* const pinned =
        "kafka: {version: 3.9.2, config: {inter.broker.protocol.version: 3.8}}";
    const auto* const final =
        "kafka: {version: 3.9.2, config: {inter.broker.protocol.version: 3.9}}";
    EXPECT_THAT(change(old, pinned).refused, IsEmpty());
    EXPECT_THAT(change(old, pinned).nodes, ElementsAre("kafka-0", "kafka-1"));
    EXPECT_THAT(change(pinned, old).refused, IsEmpty()) << "there is a way back";
    EXPECT_THAT(change(pinned, final).refused, IsEmpty());
    EXPECT_EQ(change(old, final).refused.front().code, "NOT_AT_ONCE");
    const auto back = change(final, old);
    EXPECT_FALSE(back.refused.empty()) << "and none after that";
    EXPECT_EQ(back.differences.front().restarts, "");
}

TEST(DocumentChange, GoesToAnotherVersionWithoutZooKeeperAtOnce) {
    const auto found = change("kafka: {version: 3.9.2}\nzookeeper: {replicas: 0}",
                              "kafka: {version: 4.4.0}\nzookeeper: {replicas: 0}");
    EXPECT_THAT(found.refused, IsEmpty());
    EXPECT_THAT(found.nodes, ElementsAre("kafka-0", "kafka-1"));
}

TEST(DocumentChange, WalksAroundAVersionThatFailsBesideOthers) {
    const auto found = change("kafka: {version: 4.1.2}", "kafka: {version: 4.2.0}");
    ASSERT_THAT(found.refused, ::testing::SizeIs(1));
    EXPECT_THAT(found.refused.front().message, HasSubstr("use 4.2.1 or later"));
}

TEST(DocumentChange, MarksWhatMayCostRecords) {
    EXPECT_TRUE(change("", "kafka: {config: {log.retention.hours: 1}}").may_lose());
    EXPECT_TRUE(change("", "kafka: {config: {unclean.leader.election.enable: true}}").may_lose());
    EXPECT_FALSE(change("", "kafka: {config: {log.retention.check.interval.ms: 1000}}").may_lose());
}

TEST(DocumentChange, MarksEarlierDeletionOfOffsetsAndCompactedRecords) {
    for (const std::string key :
         {"offsets.retention.minutes", "log.cleaner.delete.retention.ms",
          "log.cleaner.min.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms"}) {
        const auto set_to = [&](const char* value) {
            return "kafka: {config: {" + key + ": " + value + "}}";
        };
        EXPECT_TRUE(change(set_to("2000"), set_to("1000")).may_lose()) << key;
        EXPECT_FALSE(change(set_to("1000"), set_to("2000")).may_lose()) << key;
    }
    EXPECT_TRUE(change("", "kafka: {config: {offsets.retention.minutes: 60}}").may_lose());
    EXPECT_FALSE(change("", "kafka: {config: {offsets.retention.minutes: 20160}}").may_lose());
    EXPECT_TRUE(change("kafka: {config: {offsets.retention.minutes: 20160}}", "").may_lose());

    document::Document unresolved;
    unresolved.kafka.config["offsets.retention.minutes"] = "${dir:/a:b}";
    EXPECT_TRUE(compare_documents({}, unresolved, {}).may_lose());
}

TEST(DocumentChange, MarksTheEndOfTieredStorage) {
    document::Document on;
    on.kafka.config["remote.log.storage.system.enable"] = "true";
    EXPECT_TRUE(compare_documents(on, {}, {}).may_lose());
    EXPECT_FALSE(compare_documents({}, on, {}).may_lose());
}

// `ballast up` makes such a change on a stopped cluster.
TEST(DocumentChange, MarksTheRiskOfAChangeThatARunningClusterRefuses) {
    const std::string kraft = "kafka: {version: 4.0.2}\nzookeeper: {replicas: 0}\n";
    const auto found = change(kraft + "tls: {replication: true}", kraft);
    EXPECT_FALSE(found.refused.empty());
    EXPECT_TRUE(found.is_less_secure());
}

document::Document with_settings(const std::map<std::string, std::string>& config) {
    document::Document document;
    document.kafka.config = config;
    return document;
}

TEST(DocumentChange, NamesTheSettingsThatDiffer) {
    EXPECT_THAT(
        changed_settings(with_settings({{"a", "1"}, {"b", "2"}, {"c", "3"}}),
                         with_settings({{"a", "1"}, {"b", "9"}, {"d", "4"}})),
        ElementsAre(BrokerSetting{"b", "9"}, BrokerSetting{"d", "4"}, BrokerSetting{"c", {}}));
}

TEST(DocumentChange, RestartsNobodyWhereKafkaTakesAllOfIt) {
    const SettingVerdict threads{.key = "num.io.threads",
                                 .result = SettingClass::live,
                                 .setting = {"num.io.threads", "9"},
                                 .why = {}};
    const SettingVerdict queue{.key = "queued.max.requests",
                               .result = SettingClass::restart,
                               .setting = {"queued.max.requests", "9"},
                               .why = {}};
    auto view = cluster_of(2, 1, {});
    node(view, "kafka-1").state = "STARTING";

    auto live = change("", "kafka: {config: {num.io.threads: 9}}");
    judge_change(live, {threads}, view);
    EXPECT_EQ(live.differences.front().restarts, "none");
    EXPECT_THAT(live.settings, ElementsAre(threads.setting));
    EXPECT_THAT(live.nodes, ElementsAre("kafka-0", "kafka-1")) << "it may be what repairs kafka-1";

    for (const auto* to : {"kafka: {config: {num.io.threads: 9, queued.max.requests: 9}}",
                           "kafka: {config: {num.io.threads: 9}}\nlogging: {level: DEBUG}"}) {
        auto mixed = change("", to);
        judge_change(mixed, {threads, queue}, view);
        EXPECT_THAT(mixed.settings, IsEmpty()) << to;
        EXPECT_NE(mixed.differences.front().restarts, "none") << to;
    }

    auto twice = change("", "kafka: {config: {log.retention.hours: 9}}");
    judge_change(twice,
                 {{.key = "log.retention.hours",
                   .result = SettingClass::live,
                   .setting = {"log.retention.ms", "1"},
                   .why = {}},
                  {.key = "log.retention.ms",
                   .result = SettingClass::live,
                   .setting = {"log.retention.ms", {}},
                   .why = {}}},
                 view);
    EXPECT_THAT(twice.settings, IsEmpty()) << "Kafka takes one value";
}

TEST(DocumentChange, IsRefusedWithWhatWasSetByHand) {
    auto found = change("", "kafka: {config: {num.io.threads: 9}}");
    judge_change(found,
                 {{.key = "num.io.threads",
                   .result = SettingClass::refused,
                   .setting = {"num.io.threads", "9"},
                   .why = "set to 12 by hand"}},
                 cluster_of(2, 1, {}));
    ASSERT_EQ(found.refused.size(), 1U);
    EXPECT_EQ(found.refused.front().message, "set to 12 by hand");
    EXPECT_EQ(found.differences.front().restarts, "");
}

}  // namespace
}  // namespace ballast::coordinator::test
