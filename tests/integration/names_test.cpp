// Nodes that are found by name come back with other addresses, and everybody finds them.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <json/json.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "tests/integration/support/named_nodes.hpp"
#include "tests/integration/support/new_topic.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

namespace fs = std::filesystem;
using ::testing::HasSubstr;

fs::path java_home() {
    for (const auto& entry : fs::directory_iterator("/usr/lib/jvm")) {
        if (entry.path().filename().string().contains("17") && fs::is_directory(entry)) {
            return entry.path();
        }
    }
    return {};
}

class Names : public ::testing::Test {
  protected:
    // Goes after the nodes, which keep their secrets there.
    struct Secrets {
        fs::path folder = fmt::format("/dev/shm/ballast-named-{}", getpid());
        ~Secrets() { fs::remove_all(folder); }
    };
    Secrets secrets_;
    NamedNodes nodes_;

    void SetUp() override {
        // JVMs that are started often and do little.
        setenv("KAFKA_JVM_PERFORMANCE_OPTS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1", 1);
        if (!nodes_.problem().empty()) {
            GTEST_SKIP() << nodes_.problem();
        }
        ASSERT_TRUE(nodes_.add(identity("zookeeper-1", Role::zookeeper, 1), "10.78.0.11"));
        ASSERT_TRUE(nodes_.add(identity("kafka-0", Role::kafka, 0), "10.78.0.12"));
        ASSERT_TRUE(nodes_.add_coordinator("10.78.0.13"));
        for (const auto* name : {"zookeeper-1", "kafka-0", "coordinator"}) {
            ASSERT_TRUE(nodes_.start(name)) << name;
        }
    }

    NodeIdentity identity(const std::string& name, Role role, int id) const {
        return {.cluster = "named",
                .role = role,
                .id = id,
                .name = name,
                .address = NamedNodes::host(name),
                .kafka_home = kafka_home(),
                .java_home = java_home(),
                .zookeepers = {{1, NamedNodes::host("zookeeper-1")}},
                .birth = role == Role::zookeeper,
                .archive_dir = {},
                .secrets_dir = secrets_.folder / name};
    }

    // As the coordinator sees it.
    Json::Value node(const std::string& name) const {
        const auto answer = nodes_.ask_coordinator("/v1/nodes");
        told_ = answer ? answer->body : answer.error().message;
        const auto parsed = answer ? parse_json(answer->body) : Result<Json::Value>(std::unexpect);
        for (const auto& one : parsed ? (*parsed)["nodes"] : Json::Value()) {
            if (one["name"] == name) {
                return one;
            }
        }
        return {};
    }
    // What was last heard of a silent one does not count.
    bool is_ready(const std::string& name) const {
        const auto seen = node(name);
        return seen["ready"].asBool() && seen["silence"].asString().empty();
    }
    void expect_ready(const std::string& name) const {
        const auto began = std::chrono::steady_clock::now();
        EXPECT_TRUE(eventually([&] { return is_ready(name); })) << name << told_;
        fmt::print("{} ready after {} ms\n", name,
                   std::chrono::duration_cast<std::chrono::milliseconds>(
                       std::chrono::steady_clock::now() - began)
                       .count());
    }
    // Its broker asks ZooKeeper for that, and clients ask for the broker by its name.
    static void expect_topic(const std::string& name) {
        Result<void> created;
        EXPECT_TRUE(eventually([&] {
            auto admin =
                TopicCreator::open(NamedNodes::host("kafka-0") + ":9092", std::chrono::seconds{5});
            created = admin ? admin->create_topic({.name = name, .partitions = 1})
                            : std::unexpected(admin.error());
            return created || created.error().code == "TOPIC_ALREADY_EXISTS";
        })) << created.error().message;
    }

    mutable std::string told_;
};

TEST_F(Names, NodesAreFoundAgainAfterTheyMoved) {
    expect_ready("zookeeper-1");
    expect_ready("kafka-0");
    expect_topic("before");

    ASSERT_TRUE(nodes_.stop("zookeeper-1"));
    ASSERT_TRUE(eventually([&] { return !node("zookeeper-1")["silence"].asString().empty(); }));
    ASSERT_TRUE(nodes_.move("zookeeper-1", "10.78.0.21"));
    ASSERT_TRUE(nodes_.start("zookeeper-1"));
    expect_ready("zookeeper-1");
    expect_topic("between");

    ASSERT_TRUE(nodes_.stop("kafka-0"));
    ASSERT_TRUE(eventually([&] { return !node("kafka-0")["silence"].asString().empty(); }));
    ASSERT_TRUE(nodes_.move("kafka-0", "10.78.0.22"));
    ASSERT_TRUE(nodes_.start("kafka-0"));
    expect_ready("kafka-0");
    expect_topic("after");

    std::string members;
    for (const auto& file : fs::directory_iterator(nodes_.folder("zookeeper-1") / "config")) {
        if (file.path().filename().string().starts_with("zoo.cfg.dynamic")) {
            members += read_file(file.path()).value_or("");
        }
    }
    EXPECT_THAT(members, HasSubstr("server.1=zookeeper-1.test:2888")) << "ZooKeeper keeps names";
}

}  // namespace
}  // namespace ballast::test
