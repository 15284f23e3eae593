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
        VolumeClaims present;
        VolumeClaims own;
        bool serves;
        BirthStep step;
    };
    const Row rows[] = {
        {"before the first quorum", {}, {"z1", "z2"}, {"z1", "z2"}, false, none},
        {"the first quorum serves", {}, {"z1", "z2"}, {"z1", "z2"}, true, write},
        {"volumes without claims", {}, {"other"}, {}, true, none},
        {"all is said", VolumeClaims{"z1"}, {"z1", "other"}, {"z1"}, true, none},
        {"a claim was added", VolumeClaims{"z1"}, {"z1", "k0"}, {"z1", "k0"}, true, write},
        {"a new claim, no quorum", VolumeClaims{"z1"}, {"z1", "z2"}, {"z1", "z2"}, false, none},
        {"a wiped majority",
         VolumeClaims{"z1", "z2", "z3"},
         {"z3", "n1", "n2"},
         {"z3", "n1", "n2"},
         false,
         none},
        {"all but a broker's", VolumeClaims{"z1", "k0"}, {"k0", "n1"}, {"k0", "n1"}, false, none},
        {"its label was taken off", VolumeClaims{"z1"}, {"z1"}, {}, false, none},
        {"all are new", VolumeClaims{"z1", "k0"}, {"n1", "n2"}, {"n1", "n2"}, false, take_back},
        {"all are gone", VolumeClaims{"z1"}, {}, {}, false, take_back},
        {"taken back by half", VolumeClaims{}, {"n1"}, {"n1"}, false, take_back},
    };
    for (const auto& row : rows) {
        std::optional<BirthMark> mark;
        if (row.mark) {
            mark = BirthMark{.claims = *row.mark, .files = {}};
        }
        EXPECT_EQ(next_birth_step(mark, row.present, row.own, row.serves), row.step) << row.what;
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
