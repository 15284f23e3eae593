#include "common/cluster/cluster_nodes.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

namespace ballast {
namespace {

using ::testing::HasSubstr;

constexpr const char* kDemo = R"({"schema":1,"cluster":"demo","coordinator":"demo-coordinator.ns",
  "nodes":[{"name":"zookeeper-1","role":"zookeeper","id":1,"address":"demo-zookeeper-1.demo.ns"},
           {"name":"kafka-1","role":"kafka","id":1,"address":"demo-kafka-1.demo.ns"},
           {"name":"kafka-10","role":"kafka","id":10,"address":"demo-kafka-10.demo.ns"}]})";

TEST(ClusterNodes, TellWhoIsWho) {
    const auto cluster = parse_cluster_nodes(kDemo);
    ASSERT_TRUE(cluster) << cluster.error().message;
    EXPECT_EQ(cluster->cluster, "demo");
    EXPECT_EQ(cluster->coordinator, "demo-coordinator.ns");
    ASSERT_EQ(cluster->zookeepers().size(), 1);
    EXPECT_EQ(cluster->zookeepers()[0].id, 1);
    EXPECT_EQ(cluster->zookeepers()[0].address, "demo-zookeeper-1.demo.ns");
}

TEST(ClusterNodes, AreFoundByTheirHost) {
    const auto cluster = parse_cluster_nodes(kDemo);
    ASSERT_TRUE(cluster);
    const auto name = [&](const char* host) {
        const auto* const node = cluster->on_host(host);
        return node == nullptr ? "" : node->name;
    };
    EXPECT_EQ(name("demo-kafka-1"), "kafka-1");
    EXPECT_EQ(name("demo-kafka-10.demo.ns"), "kafka-10");
    EXPECT_EQ(name("demo-kafka"), "");
    EXPECT_EQ(name(""), "");
}

TEST(ClusterNodes, RefuseWhatTheyCannotMean) {
    struct Row {
        std::string json;
        const char* wanted;
    };
    const std::string broker = R"({"name":"kafka-0","role":"kafka","id":0,"address":"a"})";
    for (const auto& [json, wanted] : std::vector<Row>{
             {R"({"schema":2,"cluster":"demo","members":[]})",
              "/schema: this version of Ballast reads schema 1, not"},
             {R"({"cluster":"demo"})", "/schema"},
             {R"({"schema":1,"cluster":"demo","coordinator":"a b"})", "a b"},
             {R"({"schema":1,"cluster":"demo","nodes":[{"name":"x","role":"cook","id":0}]})",
              "'cook' is not a role"},
             {R"({"schema":1,"cluster":"demo","nodes":[)" + broker + "," + broker + "]}",
              "kafka-0 (kafka 0) appears twice"}}) {
        const auto cluster = parse_cluster_nodes(json);
        ASSERT_FALSE(cluster) << json;
        EXPECT_THAT(cluster.error().message, HasSubstr(wanted));
    }
}

}  // namespace
}  // namespace ballast
