#include "coordinator/upkeep/settings_plan.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

#include "coordinator/agents/setting_rules.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/operations/settings/new_settings.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/store/kept_inventories.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr const char* kUpkeepMinIsr = "min.insync.replicas";

// Brokers with files, and Kafka's cluster-wide values above them. look() applies one plan.
struct UpkeepCluster {
    using Values = std::map<std::string, std::string>;
    struct Broker {
        std::string revision;
        Values file;
    };

    document::Document document = document::new_document("4.4.0");
    std::vector<Broker> brokers;
    std::vector<test::TopicOf> topics;
    Values dynamic;
    bool eligible_leaders;
    bool are_all_brokers = true;
    bool has_operation = false;
    std::string controller_revision;  // empty: there is no dedicated controller
    SettingsRecord record;
    BrokerSettings recent;
    SettingsPlan plan;

    UpkeepCluster(int count, bool has_eligible_leaders) : eligible_leaders(has_eligible_leaders) {
        scale(count);
        if (eligible_leaders) {
            dynamic[kUpkeepMinIsr] = brokers[0].file[kUpkeepMinIsr];
        }
    }

    Broker started() const {
        const auto factor = std::min(document.kafka.replicas, 3);
        auto file = document.kafka.config;
        file.emplace(kUpkeepMinIsr, factor == 3 ? "2" : "1");
        file.emplace("offsets.topic.replication.factor", std::to_string(factor));
        return {document::revision(document), file};
    }
    void scale(int count) {
        document.kafka.replicas = count;
        brokers.resize(static_cast<std::size_t>(count), started());
    }
    void roll() { brokers.assign(brokers.size(), started()); }
    void set_topic(const std::vector<std::int32_t>& replicas, std::int16_t own = kOfTheLeader) {
        topics = {{"orders", own, {{replicas, replicas}}}};
    }

    std::vector<kafka::ConfigEntry> entries(const Broker& broker) const {
        std::map<std::string, kafka::ConfigEntry> all;
        const auto add = [&](const Values& values, kafka::ConfigSource source) {
            for (const auto& [name, value] : values) {
                all.try_emplace(name,
                                kafka::ConfigEntry{.name = name, .value = value, .source = source})
                    .first->second.synonyms.push_back({name, value, source});
            }
        };
        add(dynamic, kafka::ConfigSource::dynamic_broker_default);
        add(broker.file, kafka::ConfigSource::static_broker);
        std::vector<kafka::ConfigEntry> out;
        out.reserve(all.size());
        for (const auto& [name, entry] : all) {
            out.push_back(entry);
        }
        return out;
    }

    // Returns the min ISR of all brokers afterwards, or "differs".
    std::string look() {
        auto view =
            test::quorum_of(document.kafka.replicas, 1, topics, !controller_revision.empty());
        view.nodes.back().config_revision = controller_revision;
        std::vector<BrokerConfigs> told;
        told.reserve(brokers.size());
        for (const auto& broker : brokers) {
            told.push_back(
                {fmt::format("kafka-{}", told.size()), broker.revision, entries(broker)});
        }
        plan = plan_settings({.document = document,
                              .revision = document::revision(document),
                              .view = view,
                              .brokers = told,
                              .are_all_brokers = are_all_brokers,
                              .eligible_leaders = eligible_leaders,
                              .has_operation = has_operation,
                              .record = record,
                              .recent = std::exchange(recent, {})});
        record = read_settings_record(write_settings_record(plan.record)).value();
        EXPECT_EQ(record, plan.record);
        for (const auto& change : plan.changes) {
            if (change.value) {
                dynamic[change.name] = *change.value;
            } else {
                EXPECT_FALSE(eligible_leaders && change.name == kUpkeepMinIsr) << "Kafka refuses";
                dynamic.erase(change.name);
            }
        }
        if (dynamic.contains(kUpkeepMinIsr)) {
            return dynamic[kUpkeepMinIsr];
        }
        const auto first = brokers.front().file[kUpkeepMinIsr];
        return first == brokers.back().file[kUpkeepMinIsr] ? first : "differs";
    }

    bool has_drift() const {
        return !find_drift("kafka-0", entries(brokers[0]), changed_settings({}, document),
                           record.settings)
                    .empty();
    }
    std::string notices() const {
        std::string text;
        for (const auto& notice : plan.notices) {
            text += notice.code + " " + notice.message + " " + notice.next_step + "\n";
        }
        return text;
    }
};

TEST(UpkeepMinIsr, OfANewClusterIsNoDriftAndIsLeftAlone) {
    for (const bool eligible_leaders : {false, true}) {
        for (const int brokers : {1, 2, 3}) {
            UpkeepCluster cluster(brokers, eligible_leaders);
            cluster.set_topic({0});
            EXPECT_EQ(cluster.look(), brokers == 3 ? "2" : "1");
            EXPECT_THAT(cluster.plan.changes, IsEmpty());
            EXPECT_EQ(cluster.notices(), "");
            EXPECT_FALSE(cluster.has_drift());
        }
    }
}

TEST(UpkeepMinIsr, FollowsTheDocumentWithEligibleLeaders) {
    UpkeepCluster cluster(3, true);
    cluster.look();
    for (const auto* const value : {"3", " 1"}) {
        cluster.document.kafka.config[kUpkeepMinIsr] = value;
        EXPECT_EQ(cluster.look(), std::to_string(std::stoi(value)));
    }
    cluster.document.kafka.config.clear();
    EXPECT_EQ(cluster.look(), "2");
    EXPECT_FALSE(cluster.has_drift());

    cluster.document.kafka.config[kUpkeepMinIsr] = "${dir:/etc/kafka:min-isr}";
    EXPECT_EQ(cluster.look(), "2") << "no broker has resolved it yet";
    cluster.roll();
    cluster.brokers[0].file[kUpkeepMinIsr] = "3";
    EXPECT_EQ(cluster.look(), "3");
}

TEST(UpkeepMinIsr, ReplacesWhatKafkaTookFromAnOutdatedController) {
    UpkeepCluster cluster(3, false);
    cluster.look();
    cluster.eligible_leaders = true;
    cluster.dynamic[kUpkeepMinIsr] = "1";
    EXPECT_EQ(cluster.look(), "2");
}

TEST(UpkeepMinIsr, SetByHandStaysAndIsDrift) {
    for (const bool eligible_leaders : {false, true}) {
        UpkeepCluster cluster(3, eligible_leaders);
        cluster.look();
        cluster.dynamic[kUpkeepMinIsr] = "1";
        EXPECT_EQ(cluster.look(), "1");
        cluster.eligible_leaders = true;
        EXPECT_EQ(cluster.look(), "1");
        EXPECT_TRUE(cluster.has_drift());
        cluster.document.kafka.config[kUpkeepMinIsr] = "3";
        EXPECT_EQ(cluster.look(), "3");
    }
}

TEST(UpkeepMinIsr, WithoutARecordIsNotLoweredToADefault) {
    UpkeepCluster cluster(3, true);
    cluster.dynamic[kUpkeepMinIsr] = "3";
    EXPECT_EQ(cluster.look(), "3");
    EXPECT_TRUE(cluster.has_drift());
}

TEST(UpkeepMinIsr, WaitsWhileAnOfflinePartitionNeedsItsEligibleLeaders) {
    UpkeepCluster cluster(3, true);
    cluster.look();
    cluster.topics = {{"orders", kOfTheLeader, {{{0, 1, 2}, {}}}}};
    cluster.document.kafka.config[kUpkeepMinIsr] = "1";
    EXPECT_EQ(cluster.look(), "2");
    EXPECT_THAT(cluster.notices(), HasSubstr("offline partitions"));
    cluster.set_topic({0, 1, 2});
    EXPECT_EQ(cluster.look(), "1");
}

TEST(UpkeepScaling, RaisesMinIsrOnlyWhenEveryTopicCanSpareAReplica) {
    for (const bool eligible_leaders : {false, true}) {
        for (const bool has_record : {false, true}) {
            UpkeepCluster cluster(2, eligible_leaders);
            if (has_record) {
                cluster.look();
            }
            cluster.scale(3);
            EXPECT_EQ(cluster.look(), "1") << "new topics still get two replicas";
            EXPECT_THAT(cluster.notices(), HasSubstr("roll --node kafka-0 --node kafka-1 ("));
            cluster.set_topic({0, 1});
            cluster.roll();
            EXPECT_EQ(cluster.look(), "1");
            EXPECT_THAT(cluster.notices(), HasSubstr("block writes to orders"));
            EXPECT_FALSE(cluster.has_drift());
            cluster.topics = {{"orders", kOfTheLeader, {{{0, 1, 2}, {0, 1}}}}};
            EXPECT_EQ(cluster.look(), "1") << "the third replica is not in sync yet";
            cluster.set_topic({0, 1, 2});
            EXPECT_EQ(cluster.look(), "2");
            EXPECT_EQ(cluster.dynamic.contains(kUpkeepMinIsr), eligible_leaders);
            cluster.set_topic({0, 1});
            EXPECT_EQ(cluster.look(), "2") << "a small topic never lowers it again";
            EXPECT_EQ(cluster.notices(), "");
        }
    }
}

TEST(UpkeepScaling, HoldsMinIsrAlsoIfAllBrokersStartedWithTheNewDefault) {
    UpkeepCluster cluster(2, false);
    cluster.set_topic({0, 1});
    cluster.look();
    cluster.scale(3);
    cluster.roll();
    EXPECT_EQ(cluster.look(), "1");
    cluster.set_topic({0, 1}, 1);
    EXPECT_EQ(cluster.look(), "2") << "the topic has a value of its own";
}

TEST(UpkeepScaling, MakesAllBrokersAgreeWithoutARestart) {
    UpkeepCluster out(1, false);
    out.look();
    out.scale(3);
    EXPECT_EQ(out.look(), "2");

    UpkeepCluster in(3, false);
    in.look();
    in.scale(2);
    EXPECT_EQ(in.look(), "1");
    EXPECT_THAT(in.notices(), HasSubstr("3 instead of 2"));

    UpkeepCluster configured(2, true);
    configured.set_topic({0, 1});
    configured.look();
    configured.document.kafka.config[kUpkeepMinIsr] = "2";
    configured.scale(3);
    EXPECT_EQ(configured.look(), "2") << "the user's value is never held back";
}

TEST(UpkeepScaling, NamesDedicatedControllersUntilTheyRestart) {
    UpkeepCluster cluster(1, true);
    cluster.controller_revision = document::revision(cluster.document);
    cluster.look();
    cluster.scale(3);
    cluster.roll();
    cluster.look();
    EXPECT_THAT(cluster.notices(), HasSubstr("controller-100 still runs"));
    cluster.controller_revision = document::revision(cluster.document);
    cluster.look();
    EXPECT_EQ(cluster.notices(), "");
}

TEST(UpkeepSettings, StayOwnWithoutTheJournalAndGoOnceTheyAreInTheFiles) {
    UpkeepCluster cluster(3, true);
    cluster.document.kafka.config = {{"log.retention.hours", "1"}, {"num.io.threads", "9"}};
    cluster.dynamic.insert(
        {{"log.retention.ms", "3600000"}, {"num.io.threads", "9"}, {"by.hand", "1"}});
    cluster.look();
    EXPECT_THAT(cluster.plan.changes, IsEmpty());
    cluster.document.kafka.config["num.io.threads"] = "12";
    cluster.roll();
    cluster.are_all_brokers = false;
    cluster.look();
    EXPECT_THAT(cluster.plan.changes, IsEmpty());
    cluster.are_all_brokers = cluster.has_operation = true;
    cluster.look();
    EXPECT_THAT(cluster.plan.changes, IsEmpty());
    cluster.has_operation = false;
    cluster.look();
    EXPECT_EQ(cluster.dynamic, (UpkeepCluster::Values{{"by.hand", "1"}, {kUpkeepMinIsr, "2"}}));
    cluster.look();
    cluster.dynamic["num.io.threads"] = "9";
    cluster.look();
    EXPECT_THAT(cluster.plan.changes, IsEmpty()) << "this time somebody else set it";
}

TEST(UpkeepSettings, OfACancelledOperationAreReverted) {
    UpkeepCluster cluster(3, true);
    cluster.look();
    cluster.recent = {{kUpkeepMinIsr, "1"}, {"num.io.threads", "9"}};
    cluster.dynamic = {{kUpkeepMinIsr, "1"}, {"num.io.threads", "9"}};
    cluster.look();
    EXPECT_EQ(cluster.dynamic, (UpkeepCluster::Values{{kUpkeepMinIsr, "2"}}));
}

TEST(UpkeepSettings, OfTheJournalCountOnlyUntilTheyAreRecorded) {
    std::vector<Operation> operations(2);
    operations[0].id = "settings-1";
    operations[0].work.document.settings = {{"a", "1"}};
    operations[1].id = "settings-2";
    operations[1].work.document.settings = {{"b", "2"}};
    const OperationBook book(operations);
    EXPECT_THAT(settings_given(book, "settings-1"), ElementsAre(BrokerSetting{"b", "2"}));
    EXPECT_EQ(settings_given(book, "settings-of-a-lost-journal").size(), 2U);
}

TEST(UpkeepSettings, RecordIsCheckedAndNeverRotatesOut) {
    for (const auto* const text : {"", "[]", "{}", R"({"cluster_id":"a","min_isr":{"value":0}})",
                                   R"({"cluster_id":"a","settings":[{"name":1}]})"}) {
        EXPECT_FALSE(read_settings_record(text)) << text;
    }
    EXPECT_TRUE(read_settings_record(R"({"cluster_id":"a","later":1})"));
    EXPECT_THAT(beyond_newest({"live-settings", "roll-1", "roll-2"}, 1), ElementsAre("roll-1"));
}

TEST(UpkeepDocumentChange, RemovingMinIsrSetsTheDefaultAndOnlyLoweringItAsks) {
    const document::Document unset;
    const auto with = [](const char* value) {
        document::Document document;
        document.kafka.config[kUpkeepMinIsr] = value;
        return document;
    };
    EXPECT_THAT(changed_settings(with("1"), unset), ElementsAre(BrokerSetting{kUpkeepMinIsr, "2"}));
    EXPECT_FALSE(compare_documents(with("1"), unset, {}).may_lose());
    EXPECT_FALSE(compare_documents(unset, with("2"), {}).may_lose());
    EXPECT_TRUE(compare_documents(unset, with("1"), {}).may_lose());
    EXPECT_TRUE(compare_documents(with("3"), unset, {}).may_lose());
    EXPECT_TRUE(compare_documents(unset, with("${dir:/a:b}"), {}).may_lose());
}

TEST(UpkeepDocumentChange, AReplicationFactorThatLowersTheDefaultMinIsrAsks) {
    const document::Document unset;
    document::Document two;
    two.kafka.config["default.replication.factor"] = "2";
    EXPECT_TRUE(compare_documents(unset, two, {}).may_lose());
    EXPECT_FALSE(compare_documents(two, unset, {}).may_lose());
}

TEST(UpkeepSettings, StayUntilDedicatedControllersHaveRestarted) {
    const std::string key = "unclean.leader.election.enable";
    UpkeepCluster cluster(3, true);
    cluster.controller_revision = document::revision(cluster.document);
    cluster.document.kafka.config[key] = cluster.dynamic[key] = "false";
    cluster.roll();
    cluster.look();
    EXPECT_TRUE(cluster.dynamic.contains(key));
    cluster.controller_revision = document::revision(cluster.document);
    cluster.look();
    EXPECT_FALSE(cluster.dynamic.contains(key));
}

TEST(UpkeepMinIsr, DoesNotWaitForTheCanary) {
    UpkeepCluster cluster(3, true);
    cluster.look();
    cluster.topics = {{"__ballast_canary", 1, {{{7, 8}, {}}}}};
    cluster.document.kafka.config[kUpkeepMinIsr] = "1";
    EXPECT_EQ(cluster.look(), "1");
}

}  // namespace
}  // namespace ballast::coordinator
