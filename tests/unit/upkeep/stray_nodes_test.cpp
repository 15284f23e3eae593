#include "coordinator/upkeep/stray_nodes.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>

#include "common/base/text.hpp"
#include "common/document/members.hpp"
#include "common/document/migration.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

// Brokers 0 to 3, of which the last has no replicas, a ZooKeeper server and a controller.
struct StrayCluster {
    document::Document cluster;
    document::Document runs;  // on every node
    std::map<std::string, std::string> dynamic;
    std::map<std::string, std::string> defaults;
    ClusterView view = test::cluster_of(4, 1, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}});
    SettingsPlan plan;
    KnownConfigurations known;

    void start() {
        view.nodes.push_back({.name = "controller-100", .role = Role::controller, .id = 100});
        for (auto& node : view.nodes) {
            node.config_revision = document::revision(runs);
        }
        known[document::revision(runs)] = runs;
    }

    Strays strays() const {
        BrokerConfigs broker{.revision = document::revision(runs)};
        for (const auto& [name, value] : defaults) {
            broker.entries.push_back({.name = name, .value = value});
            broker.entries.back().synonyms.push_back({name, value, kafka::ConfigSource::built_in});
        }
        for (const auto& [name, value] : dynamic) {
            broker.entries.push_back({.name = name, .value = value});
            broker.entries.back().synonyms.push_back(
                {name, value, kafka::ConfigSource::dynamic_broker_default});
        }
        return find_stray_nodes({.document = cluster,
                                 .revision = document::revision(cluster),
                                 .view = view,
                                 .brokers = {broker}},
                                plan, known);
    }

    // The keys of one node of each role.
    std::string keys() const {
        std::vector<std::string> lines;
        for (const auto& stray : strays().nodes) {
            if (stray.name == "kafka-0" || !stray.name.starts_with("kafka")) {
                lines.push_back(stray.name + ": " + join(stray.keys, ", "));
            }
        }
        return join(lines, "; ");
    }
};

TEST(StrayNodes, DifferOnlyInKeysThatAffectThem) {
    using document::with_replicas;
    struct Row {
        const char* name;
        std::function<void(StrayCluster&)> prepare;
        const char* keys;
    };
    const std::vector<Row> rows{
        {"the same", [](auto&) {}, ""},
        {"a static setting", [](auto& s) { s.runs.kafka.config["queued.max.requests"] = "601"; },
         "kafka-0: kafka.config.queued.max.requests; "
         "controller-100: kafka.config.queued.max.requests"},
        {"brokers only", [](auto& s) { s.cluster.kafka.memory = 1 << 30; },
         "kafka-0: kafka.memory"},
        {"ZooKeeper only", [](auto& s) { s.cluster.zookeeper.config["maxClientCnxns"] = "9"; },
         "zookeeper-1: zookeeper.config.maxClientCnxns"},
        {"an added directory", [](auto& s) { s.runs.kafka.storage_dirs.emplace_back("more"); },
         "kafka-0: kafka.storage.dirs"},
        {"a cancelled upgrade", [](auto& s) { s.cluster.kafka.version = "3.8.1"; },
         "kafka-0: kafka.version; controller-100: kafka.version"},
        {"scaled",
         [](auto& s) {
             s.cluster.kafka.replicas = 4;
             s.cluster.zookeeper.replicas = 5;
         },
         ""},
        {"the rack of another broker",
         [](auto& s) {
             s.runs.kafka.racks = {"a", "b", "c"};
             s.cluster.kafka.racks = {"a", "b", "d"};
         },
         ""},
        {"a live setting",
         [](auto& s) {
             s.cluster.kafka.config["log.retention.hours"] = "1";
             s.dynamic["log.retention.ms"] = "3600000";
         },
         ""},
        {"a setting that repeats its default",
         [](auto& s) {
             s.cluster.kafka.config = {{"num.io.threads", "8"}, {"num.partitions", "2"}};
             s.defaults = {{"num.io.threads", "8"}, {"num.partitions", "1"}};
         },
         "kafka-0: kafka.config.num.partitions; controller-100: kafka.config.num.partitions"},
        {"min ISR", [](auto& s) { s.runs.kafka.config["min.insync.replicas"] = "1"; }, ""},
        {"a migration begins",
         [](auto& s) { s.cluster = with_replicas(s.runs, Role::controller, 3); }, ""},
        {"a migration has ended",
         [](auto& s) {
             s.runs.security.zookeeper_tls = true;
             s.runs.kafka.config["inter.broker.protocol.version"] = "3.9";
             s.runs = in_phase(with_replicas(s.runs, Role::controller, 3), document::kMoved);
             s.cluster = with_replicas(s.runs, Role::zookeeper, 0);
         },
         ""},
    };
    for (const auto& row : rows) {
        StrayCluster state;
        row.prepare(state);
        state.start();
        EXPECT_EQ(state.keys(), row.keys) << row.name;
    }
}

TEST(StrayNodes, WithAnUnknownRevisionCountOnlyIfTheyHaveJoinedWithIt) {
    StrayCluster state;
    state.runs.kafka.memory = 1 << 30;
    state.start();
    state.known.clear();
    EXPECT_TRUE(state.strays().nodes.empty()) << "the journal is lost";
    test::node(state.view, "kafka-1").config_revision = "unknown";
    EXPECT_TRUE(state.strays().nodes.empty());
    test::node(state.view, "kafka-3").config_revision = "of an old volume";
    const auto strays = state.strays().nodes;
    ASSERT_EQ(strays.size(), 1U);
    EXPECT_EQ(strays[0].name, "kafka-3");
    EXPECT_EQ(strays[0].runs, nullptr);
}

TEST(StrayNodes, IncludeADynamicSettingThatACancelledChangeLeft) {
    StrayCluster state;
    state.cluster.kafka.config["log.retention.hours"] = "1";
    state.plan.record.settings = {{.name = "log.retention.ms", .value = "3600000"},
                                  {.name = "min.insync.replicas", .value = "2"},
                                  {.name = "num.io.threads", .value = "9"}};
    EXPECT_THAT(state.strays().settings,
                ::testing::ElementsAre(::testing::Pair("num.io.threads", "9")));
    state.plan.changes = {{.name = "num.io.threads", .value = std::nullopt}};
    EXPECT_TRUE(state.strays().settings.empty()) << "it is being deleted";
}

TEST(StrayNodes, HaveAKnownConfigurationOnlyIfItsHashMatches) {
    const document::Document stored;
    const auto larger = document::revision(document::with_replicas(stored, Role::kafka, 5));
    const auto found =
        find_configurations({larger, "0123456789ab"}, {"", "{", document::to_yaml(stored)});
    ASSERT_EQ(found.size(), 1U);
    EXPECT_EQ(found.at(larger).kafka.replicas, 5);
}

}  // namespace
}  // namespace ballast::coordinator
