// Each rule of `ballast doctor` against one planted fault.
#include "coordinator/doctor/audit.hpp"
#include <gmock/gmock.h>
#include <cstdlib>
#include "common/base/files.hpp"
#include "coordinator/plan/health/verdict.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

using Fault = std::function<void(AuditFacts&)>;

Fault broker_has(const char* key, const char* value) {
    return [=](AuditFacts& facts) {
        for (const int id : {0, 1, 2}) {
            facts.brokers[id].values[key] = value;
            facts.brokers[id].changed.insert(key);
        }
    };
}

Fault topic_has(const char* key, const char* value) {
    return [=](AuditFacts& facts) {
        facts.topics["orders"].values[key] = value;
        facts.topics["orders"].changed.insert(key);
    };
}

Fault partition_is(std::int16_t min_isr, const std::vector<int>& replicas,
                   const std::vector<int>& isr) {
    return [=](AuditFacts& facts) {
        facts.view.kafka.partitions =
            cluster_of(3, 0, {{"orders", min_isr, {{replicas, isr}}}}).kafka.partitions;
    };
}

std::set<std::string> rules_broken_by(const Fault& fault, bool uses_zookeeper = false) {
    AuditFacts facts{.view = cluster_of(3, 0, {}, {"a", "b", "c"}),
                     .features = {{"metadata.version", 21}}};
    facts.view.agentless = std::make_shared<Agentless>(uses_zookeeper);
    for (auto& broker : facts.view.kafka.brokers) {
        broker.port += broker.id;
    }
    for (auto& broker : facts.view.nodes) {
        broker.version = "3.9";
    }
    for (const auto& step :
         {partition_is(2, {0, 1, 2}, {0, 1, 2}),
          broker_has("listeners", "APPS://:9093,LOCAL://127.0.0.1:9092"),
          broker_has("listener.security.protocol.map", "APPS:SASL_SSL,LOCAL:PLAINTEXT"),
          broker_has("authorizer.class.name", "StandardAuthorizer"), broker_has("broker.id", "1"),
          topic_has("cleanup.policy", "delete"), topic_has("retention.bytes", "-1"), fault}) {
        step(facts);
    }
    std::set<std::string> broken;
    for (const auto& rules : {audit_rules(), upgrade_rules()}) {
        for (const auto& rule : rules) {
            if (!rule.check(facts).empty()) {
                broken.emplace(rule.code);
            }
        }
    }
    return broken;
}

const std::map<std::string, Fault> kFaults{
    {"INTERNAL_TOPIC_REPLICAS",
     [](AuditFacts& facts) {
         PartitionTableBuilder table;
         table.begin_topic("__consumer_offsets", true, 1);
         ASSERT_TRUE(table.add_partition({.replicas = {0}, .isr = {0}, .leader = 0}));
         facts.view.kafka.partitions = std::move(table).build();
     }},
    {"GROUP_COORDINATOR_FAILED",
     [](AuditFacts& facts) { facts.failed_group_partitions = {"__consumer_offsets-0"}; }},
    {"TRANSACTION_COORDINATOR_FAILED",
     [](AuditFacts& facts) { facts.failed_transaction_coordinators = {"kafka-0"}; }},
    {"TRANSACTION_LATE", [](AuditFacts& facts) { facts.late_transactions = {"orders-0"}; }},
    {"SINGLE_REPLICA", partition_is(1, {0}, {0})},
    {"SHARED_ADDRESS", [](AuditFacts& facts) { facts.view.kafka.brokers[2].port = 9092; }},
    {"LISTENER_MISSING", [](AuditFacts& facts) { facts.view.kafka.brokers[2] = {.id = 2}; }},
    {"OFFSETS_TOPIC_IMPOSSIBLE", broker_has("offsets.topic.replication.factor", "4")},
    {"FACTOR_ABOVE_BROKERS", broker_has("transaction.state.log.replication.factor", "4")},
    {"TWO_REPLICAS", partition_is(1, {0, 1}, {0, 1})},
    {"MIN_ISR_TOO_HIGH", partition_is(3, {0, 1, 2}, {0, 1, 2})},
    {"MIN_ISR_ONE", partition_is(1, {0, 1, 2}, {0, 1, 2})},
    {"LEADERS_NOT_PREFERRED", partition_is(2, {0, 1, 2}, {1, 0, 2})},
    {"UNCLEAN_ELECTION", topic_has("unclean.leader.election.enable", "true")},
    {"TINY_SEGMENTS", topic_has("segment.ms", "1000")},
    {"SETTING_REFUSED", broker_has("log.segment.bytes", "1024")},
    {"MIGRATION_UNFINISHED", broker_has("zookeeper.metadata.migration.enable", "true")},
    {"REMOVED_TOPIC_SETTINGS", topic_has("message.downconversion.enable", "false")},
    {"UNLIMITED_RETENTION", topic_has("retention.ms", "-1")},
    {"INTERNAL_TOPIC_EXPIRES",
     [](AuditFacts& facts) {
         facts.topics["orders"].values["remote.storage.enable"] = "true";
         facts.topics["__remote_log_metadata"].values = {{"cleanup.policy", "delete"},
                                                         {"retention.ms", "60000"}};
     }},
    {"FLUSH_EVERY_RECORD", topic_has("flush.messages", "1")},
    {"TOPIC_THROTTLE_LEFT", topic_has("follower.replication.throttled.replicas", "0:1")},
    {"BROKER_THROTTLE_LEFT", broker_has("follower.replication.throttled.rate", "")},
    {"GROUP_BEHIND_RETENTION",
     [](AuditFacts& facts) { facts.groups = {{.has_missed_records = true}}; }},
    {"LOG_DIR_OFFLINE",
     [](AuditFacts& facts) { facts.disks[0].directories.directories = {{.error = 56}}; }},
    {"LOG_DIR_IN_TMP",
     [](AuditFacts& facts) {
         facts.disks[0].directories.directories = {{.path = "/tmp/kafka-logs"}};
     }},
    {"DISK_NEARLY_FULL",
     [](AuditFacts& facts) {
         facts.disks[0].directories.directories = {{.total_bytes = 100, .usable_bytes = 19}};
     }},
    {"FEW_BROKERS", [](AuditFacts& facts) { facts.view.nodes.pop_back(); }},
    {"QUORUM_SIZE", [](AuditFacts& facts) { facts.view.kafka.quorum.voters.resize(4); }},
    {"FEW_ZOOKEEPER_SERVERS", broker_has("zookeeper.connect", "a:2181,b:2181/kafka")},
    {"NO_RACKS", [](AuditFacts& facts) { facts.view.kafka.brokers = {{.id = 0, .host = "a"}}; }},
    {"RACK_MISSING", [](AuditFacts& facts) { facts.view.kafka.brokers[1].rack.clear(); }},
    {"ADVERTISES_LOOPBACK", [](AuditFacts& facts) { facts.is_remote = true; }},
    {"SETTINGS_DIFFER",
     [](AuditFacts& facts) { facts.brokers[1].values["message.max.bytes"] = "1"; }},
    {"TOO_MANY_REPLICAS",
     [](AuditFacts& facts) {
         TopicOf topic{"large", 2, {}};
         topic.partitions.assign(10'001, {{0, 1, 2}, {0, 1, 2}});
         facts.view.kafka.partitions = cluster_of(3, 0, {topic}).kafka.partitions;
     }},
    {"DEFAULT_ONE_REPLICA", broker_has("default.replication.factor", "1")},
    {"INTERNAL_DEFAULT_ONE_REPLICA", broker_has("offsets.topic.replication.factor", "1")},
    {"AUTO_CREATE_TOPICS", broker_has("auto.create.topics.enable", "true")},
    {"NO_CONTROLLED_SHUTDOWN", broker_has("controlled.shutdown.enable", "false")},
    {"LOG_CLEANER_OFF", broker_has("log.cleaner.enable", "false")},
    {"SHORT_OFFSET_RETENTION", broker_has("offsets.retention.minutes", "1440")},
    {"PLAINTEXT_LISTENER", broker_has("listeners", "APPS://:9093, local://:9092")},
    {"SASL_WITHOUT_TLS", broker_has("listener.security.protocol.map", "APPS:SASL_PLAINTEXT")},
    {"NO_AUTHORIZER", broker_has("authorizer.class.name", "")},
    {"OPEN_ACL",
     [](AuditFacts& facts) {
         facts.acls = {{.principal = "User:*", .host = "*", .operation = 2, .permission = 3}};
     }},
    {"OLD_TLS_VERSIONS", broker_has("ssl.enabled.protocols", "TLSv1.2,TLSv1.1")},
    {"CERTIFICATE_EXPIRES_NOW",
     [](AuditFacts& facts) { facts.certificates["a"] = WallTime() - std::chrono::days{1}; }},
    {"CERTIFICATE_EXPIRES_SOON",
     [](AuditFacts& facts) { facts.certificates["a"] = WallTime() + std::chrono::days{29}; }},
    {"ZOOKEEPER_AUTHORIZER",
     broker_has("authorizer.class.name", "kafka.security.authorizer.AclAuthorizer")},
    {"CONTROL_PLANE_LISTENER", broker_has("control.plane.listener.name", "APPS")},
    {"OLD_MESSAGE_FORMAT",
     [](AuditFacts& facts) {
         facts.topics["orders"].values["message.format.version"] = "0.10.2-IV0";
     }},
    {"METADATA_VERSION_TOO_OLD", [](AuditFacts& facts) { facts.features[0].level = 6; }},
    {"REMOVED_SETTINGS", broker_has("inter.broker.protocol.version", "3.9")},
};
const std::map<std::string, Fault> kZooKeeperFaults{
    {"USES_ZOOKEEPER", broker_has("inter.broker.protocol.version", "3.9-IV0")},
    {"PROTOCOL_TOO_OLD", broker_has("inter.broker.protocol.version", "2.8-IV1")},
    {"PROTOCOL_NOT_PINNED", [](AuditFacts& facts) { facts.view.nodes[0].version = "3.8"; }},
    {"GENERATED_BROKER_ID", [](AuditFacts& facts) { facts.brokers[0].changed.erase("broker.id"); }},
    {"POLICY_PLUGINS", broker_has("create.topic.policy.class.name", "org.example.Policy")},
};

TEST(Audit, EachFaultBreaksItsRuleAndNoOther) {
    for (const auto& [code, fault] : kFaults) {
        EXPECT_EQ(rules_broken_by(fault), std::set{code});
    }
    for (const auto& [code, fault] : kZooKeeperFaults) {
        EXPECT_EQ(rules_broken_by(fault, true), (std::set<std::string>{code, "USES_ZOOKEEPER"}));
    }
    EXPECT_THAT(rules_broken_by(topic_has("segment.bytes", "1024")),
                testing::ElementsAre("SEGMENTS_TOO_SMALL", "TINY_SEGMENTS"));
    // That rule and MIN_ISR_ABOVE_REPLICAS never come alone, and the latter has its own test.
    EXPECT_EQ(kFaults.size() + kZooKeeperFaults.size() + 2,
              audit_rules().size() + upgrade_rules().size());
}

TEST(Audit, AMinimumAboveTheReplicasRejectsWritesOnlyBeforeKafka37) {
    for (const bool is_old : {false, true}) {
        const auto broken = rules_broken_by([&](AuditFacts& facts) {
            partition_is(2, {0}, {0})(facts);
            facts.view.kafka.brokers[0].caps_min_isr = !is_old;
            EXPECT_EQ(judge(facts.view, {}).verdict == Verdict::unsafe, is_old);
        });
        EXPECT_EQ(broken.contains("MIN_ISR_ABOVE_REPLICAS"), is_old);
    }
}

TEST(Audit, JudgesTheTargetReplicasOfAReassignment) {
    const auto broken_by = [](const TopicOf& topic) {
        return rules_broken_by([&](AuditFacts& facts) {
            facts.view.kafka.partitions = cluster_of(3, 0, {topic}).kafka.partitions;
        });
    };
    EXPECT_THAT(broken_by({"a", 1, {{{1, 0}, {0}}}, {1}, {0}}),
                ::testing::ElementsAre("SINGLE_REPLICA"));
    EXPECT_THAT(broken_by({"a", 1, {{{1, 2, 0}, {0, 1}}}, {2}, {0}}),
                ::testing::ElementsAre("TWO_REPLICAS"));
}

TEST(Audit, TheFactorOfAnExistingOffsetsTopicIsNoFault) {
    EXPECT_THAT(rules_broken_by([](AuditFacts& facts) {
                    kFaults.at("OFFSETS_TOPIC_IMPOSSIBLE")(facts);
                    facts.view.kafka.partitions =
                        cluster_of(3, 0, {{"__consumer_offsets", 2, {{{0, 1, 2}, {0, 1, 2}}}}})
                            .kafka.partitions;
                }),
                ::testing::IsEmpty());
}

TEST(AttachedHealth, NeverMentionsAgentsOrTheirCommands) {
    auto view = quorum_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}});
    view.agentless = std::make_shared<Agentless>();
    view.nodes[0].state = "DRAINING";
    view.nodes[1].heard.reset();
    view.kafka.brokers.pop_back();
    view.kafka.controller.reset();
    view.kafka.quorum.leader.reset();
    view.kafka.quorum.voters[0].has_left = true;
    const auto findings = judge(view, {}).findings;
    EXPECT_GE(findings.size(), 6U);
    for (const auto& finding : findings) {
        EXPECT_THAT(finding.message + finding.next_step,
                    ::testing::Not(::testing::ContainsRegex("agent|ballast (node|logs)")));
    }
}

TEST(Audit, TheUnsetDefaultsOfABrokerThatIsNoControllerSayNothing) {
    const auto rules_with = [](const Fault& fault) {
        return rules_broken_by([&](AuditFacts& facts) {
            broker_has("process.roles", "broker,controller")(facts);
            broker_has("default.replication.factor", "3")(facts);
            facts.brokers[2].values["process.roles"] = "broker";
            facts.brokers[2].values["default.replication.factor"] = "1";
            facts.brokers[2].changed.erase("default.replication.factor");
            fault(facts);
        });
    };
    EXPECT_THAT(rules_with([](AuditFacts&) {}), testing::IsEmpty());
    EXPECT_THAT(rules_with(broker_has("auto.create.topics.enable", "true")),
                testing::IsSupersetOf({"DEFAULT_ONE_REPLICA", "SETTINGS_DIFFER"}));
    EXPECT_THAT(rules_with(broker_has("process.roles", "broker,controller")),
                testing::Contains("DEFAULT_ONE_REPLICA"));
}

TEST(Audit, AThrottleDuringAReassignmentIsNoFault) {
    EXPECT_THAT(
        rules_broken_by([](AuditFacts& facts) {
            kFaults.at("TOPIC_THROTTLE_LEFT")(facts);
            facts.view.kafka.partitions =
                cluster_of(3, 0, {{"orders", 2, {{{0, 1, 2}, {0, 1}}}, {2}}}).kafka.partitions;
        }),
        ::testing::IsEmpty());
}

TEST(Audit, TheReferencePageListsEveryRule) {
    std::string page =
        "# Rules of `ballast doctor`\n\nThis page is generated from the rules. To update it, run "
        "`BALLAST_UPDATE_DOCS=1 tests/run --unit existing_unit`.\n";
    for (const auto& [title, rules] :
         {std::pair("Audit", audit_rules()), std::pair("Upgrades and KRaft", upgrade_rules())}) {
        page += fmt::format("\n## {}\n\n| Code | Severity | Reason | Remedy |\n|---|---|---|---|\n",
                            title);
        for (const auto& rule : rules) {
            page += fmt::format("| `{}` | {} | {} | {} |\n", rule.code, to_string(rule.severity),
                                rule.reason, rule.remedy);
        }
    }
    const auto* const file = BALLAST_SOURCES "/docs/reference/doctor-rules.md";
    if (std::getenv("BALLAST_UPDATE_DOCS") != nullptr) {
        ASSERT_TRUE(write_file_durably(file, page));
    }
    EXPECT_EQ(read_file(file).value_or(""), page);
}

TEST(Audit, FindsNothingInAnInternalTopicAsKafkaCreatesIt) {
    for (const auto& [name, policy, retention] :
         {std::tuple{"__consumer_offsets", "compact", "604800000"},
          {"__transaction_state", "compact", "604800000"},
          {"__share_group_state", "delete", "-1"},
          {"__remote_log_metadata", "delete", "-1"},
          {"__ballast_mirror.old", "compact", "604800000"},
          {"__ballast_canary", "delete", "3600000"}}) {
        const auto broken = rules_broken_by([&](AuditFacts& facts) {
            facts.topics[name].values = {
                {"cleanup.policy", policy}, {"retention.ms", retention}, {"retention.bytes", "-1"}};
        });
        EXPECT_THAT(broken, testing::IsEmpty()) << name;
    }
}

}  // namespace

}  // namespace ballast::coordinator::test
