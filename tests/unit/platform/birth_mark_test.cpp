#include "coordinator/platform/kubernetes/birth_mark.hpp"

#include <gmock/gmock.h>

namespace ballast::coordinator {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

ClusterNodes cluster(int brokers) {
    ClusterNodes cluster{.cluster = "demo", .coordinator = "demo-coordinator.a.svc", .nodes = {}};
    for (int id = 0; id < brokers; ++id) {
        cluster.nodes.push_back({.name = "kafka-" + std::to_string(id),
                                 .role = Role::kafka,
                                 .id = id,
                                 .address = "demo-kafka-" + std::to_string(id) + ".a.svc"});
    }
    return cluster;
}

TEST(BirthMark, IsReadAsItWasWritten) {
    Json::Value object;
    object["data"] = to_data(
        {.claims = {"b", "a"}, .files = {.document = {.name = "demo"}, .nodes = cluster(2)}});
    EXPECT_EQ(object["data"]["claims"], "a\nb\n");
    const auto mark = read_birth_mark(object);
    ASSERT_TRUE(mark) << mark.error().message;
    EXPECT_THAT(mark->claims, ElementsAre("a", "b"));
    ASSERT_EQ(mark->files.nodes.nodes.size(), 2U);
    EXPECT_EQ(mark->files.nodes.nodes[1].address, "demo-kafka-1.a.svc");
    EXPECT_EQ(mark->files.nodes.coordinator, "demo-coordinator.a.svc");
    EXPECT_EQ(mark->files.document.kafka.replicas, 3);
}

TEST(BirthMark, ThatIsDamagedIsNotTakenForNone) {
    Json::Value object;
    object["metadata"]["name"] = "demo-born";
    object["data"]["claims"] = "a\n";
    object["data"]["cluster.yaml"] = "kafka: 3";
    const auto mark = read_birth_mark(object);
    ASSERT_FALSE(mark);
    EXPECT_THAT(mark.error().message, HasSubstr("ConfigMap demo-born: cluster.yaml"));
}

TEST(BirthMark, StandsAsLongAsOneVolumeDoes) {
    using enum BirthStep;
    struct Row {
        const char* what;
        std::optional<VolumeClaims> mark;
        VolumeClaims own;
        bool serves;
        int empty_nodes;  // of 2
        BirthStep step;
    };
    const Row rows[] = {
        {"before the first quorum", {}, {"z1", "z2"}, false, 0, none},
        {"the first quorum serves", {}, {"z1", "z2"}, true, 0, write},
        {"volumes without claims", {}, {}, true, 0, none},
        {"all is said", VolumeClaims{"z1"}, {"z1"}, true, 0, none},
        {"a claim was added", VolumeClaims{"z1"}, {"z1", "k0"}, true, 0, write},
        {"a new claim, no quorum", VolumeClaims{"z1"}, {"z1", "z2"}, false, 0, none},
        {"all but a broker's", VolumeClaims{"z1", "k0"}, {"k0", "n1"}, false, 2, none},
        {"no node has reported", VolumeClaims{"z1", "k0"}, {"n1", "n2"}, false, 0, none},
        {"one volume was restored", VolumeClaims{"z1", "k0"}, {"n1", "n2"}, false, 1, none},
        {"a restored cluster serves", VolumeClaims{"z1", "k0"}, {"n1", "n2"}, true, 0, write},
        {"all are new and empty", VolumeClaims{"z1", "k0"}, {"n1", "n2"}, false, 2, take_back},
    };
    for (const auto& row : rows) {
        std::optional<BirthMark> mark;
        if (row.mark) {
            mark = BirthMark{.claims = *row.mark, .files = {.document = {}, .nodes = cluster(2)}};
        }
        ClusterView view;
        view.zookeeper = {{.id = 1, .serving = row.serves}};
        for (const auto& node : cluster(row.empty_nodes).nodes) {
            view.nodes.push_back({.name = node.name, .heard = view.now, .never_served = true});
        }
        EXPECT_EQ(next_birth_step(mark, row.own, view), row.step) << row.what;
    }
}

TEST(BirthMark, NeedsMoreThanHalfOfTheServers) {
    ClusterView view;
    EXPECT_FALSE(has_quorum(view));
    view.zookeeper = {{.id = 1, .serving = true}, {.id = 2}, {.id = 3}};
    EXPECT_FALSE(has_quorum(view));
    view.zookeeper[2].serving = true;
    EXPECT_TRUE(has_quorum(view));
}

TEST(BirthMark, KeepsTheNodesAndTakesTheirNewAddresses) {
    auto wanted = cluster(3);
    wanted.nodes[0].address = "demo-kafka-0.b.svc";
    const auto fewer = settle(cluster(2), wanted);
    ASSERT_EQ(fewer.nodes.size(), 2U);
    EXPECT_EQ(fewer.nodes[0].address, "demo-kafka-0.b.svc");
    EXPECT_EQ(settle(cluster(5), wanted).nodes.size(), 5U);
}

}  // namespace
}  // namespace ballast::coordinator
