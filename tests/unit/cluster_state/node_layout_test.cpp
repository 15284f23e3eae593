#include "coordinator/platform/local/node_layout.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <pwd.h>
#include <unistd.h>

#include "common/base/files.hpp"
#include "coordinator/platform/local/new_nodes.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

TEST(NodeLayout, PutsZooKeeperFirstAndTellsEachNodeAllServers) {
    document::Document document;
    document.name = "demo";
    document.kafka.replicas = 2;
    document.zookeeper.replicas = 3;
    const auto nodes = lay_out_nodes(document, {.block = 12,
                                                .birth = true,
                                                .kafka_home = "/kafka",
                                                .kafka_java = "/java17",
                                                .zookeeper_java = "/java11",
                                                .secrets = "/dev/shm/x"});
    ASSERT_EQ(nodes.size(), 5U);
    EXPECT_EQ(nodes[0].name, "zookeeper-1");
    EXPECT_EQ(nodes[0].address, "127.12.1.1");
    EXPECT_EQ(nodes[0].java_home, "/java11");
    EXPECT_EQ(nodes[3].name, "kafka-0");
    EXPECT_EQ(nodes[3].id, 0);
    EXPECT_EQ(nodes[3].address, "127.12.2.1");
    EXPECT_EQ(nodes[3].java_home, "/java17");
    EXPECT_EQ(nodes[4].secrets_dir, "/dev/shm/x/kafka-1");
    EXPECT_TRUE(nodes[4].birth);
    ASSERT_EQ(nodes[4].zookeepers.size(), 3U);
    EXPECT_EQ(nodes[4].zookeepers[2].address, "127.12.1.3");
}

TEST(NodeLayout, RefusesNewNodesThatDoNotFitIntoMemory) {
    const test::TemporaryFolder temporary;
    auto present = document::new_document("4.4.0");
    present.kafka.jvm.heap = 1LL << 40;
    auto wanted = present;
    wanted.kafka.replicas = 50;
    const auto check = [&](const document::Document& document) {
        return coordinator::check_room(
            {temporary.path()}, present, document,
            lay_out_nodes(document,
                          {.block = 12, .quorum = {.cluster_id = "id", .controllers = 3}}));
    };
    EXPECT_TRUE(check(present));
    const auto refused = check(wanted);
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, ::testing::HasSubstr("MiB of memory"));
}

TEST(NodeLayout, WithoutZooKeeperMakesTheFirstBrokersControllers) {
    auto document = document::new_document("4.4.0");
    document.kafka.replicas = 5;
    const auto nodes =
        lay_out_nodes(document, {.block = 12, .quorum = {.cluster_id = "id", .controllers = 3}});
    ASSERT_EQ(nodes.size(), 5U);
    for (const auto& node : nodes) {
        EXPECT_TRUE(node.has_left_zookeeper());
        EXPECT_EQ(node.quorum.has_controller(node.id), node.id < 3);
        EXPECT_EQ(node.quorum.brokers.size(), 5U);
    }
    EXPECT_EQ(nodes[4].quorum.controllers[2].address, "127.12.2.3");
    EXPECT_EQ(first_controllers(1), 1);
    EXPECT_EQ(first_controllers(2), 1) << "of two the loss of one would be the loss of both";
    EXPECT_EQ(first_controllers(9), 3);
}

TEST(NodeLayout, GivesControllersOfTheirOwnIdsThatNoBrokerHas) {
    auto document = document::new_document("4.4.0");
    document.controllers.replicas = 3;
    const auto nodes = lay_out_nodes(document, {.block = 12, .quorum = {.cluster_id = "id"}});
    ASSERT_EQ(nodes.size(), 6U);
    EXPECT_EQ(nodes[0].name, "controller-100");
    EXPECT_EQ(nodes[0].address, "127.12.4.1");
    EXPECT_EQ(nodes[3].name, "kafka-0");
    EXPECT_TRUE(nodes[3].quorum.has_controller(102));
    EXPECT_FALSE(nodes[3].quorum.has_controller(0));
}

// Their document says which of the two they use.
TEST(NodeLayout, OnTheWayFromZooKeeperGivesBrokersBothKindsOfPeers) {
    auto document = document::new_document("3.9.2");
    document.zookeeper.replicas = 1;
    document.controllers.replicas = 3;
    document.kafka.replicas = 1;
    const auto lay_out = [&](const QuorumLayout& quorum) {
        return lay_out_nodes(document, {.block = 12, .quorum = quorum});
    };
    const auto begun = lay_out({.cluster_id = "id"});
    ASSERT_EQ(begun.size(), 5U);
    EXPECT_FALSE(begun[0].quorum.is_used()) << "a ZooKeeper server knows no controllers";
    EXPECT_TRUE(begun[1].quorum.is_used() && begun[1].zookeepers.size() == 1) << "it copies";
    EXPECT_TRUE(begun[1].birth) << "controllers begin, though the cluster is old";
    EXPECT_FALSE(begun[4].birth);
    const auto copied = lay_out({.cluster_id = "id", .are_born = true});
    EXPECT_FALSE(copied[1].birth);
    EXPECT_TRUE(copied[4].quorum.has_controller(100) && copied[4].zookeepers.size() == 1);
}

enum class NodeTrace : std::uint8_t { missing, empty, served, only_log };

bool bootstraps_after(const document::Document& document, bool has_cluster_served,
                      NodeTrace controller, NodeTrace broker, const char* broker_started_with) {
    const test::TemporaryFolder root;
    const ClusterFolder folder{root.path()};
    EXPECT_TRUE(write_record(folder, {.name = "demo", .block = 12, .born = has_cluster_served}));
    for (auto node : lay_out_nodes(document, {.block = 12, .quorum = {.cluster_id = "id"}})) {
        const auto trace = node.role == Role::controller ? controller : broker;
        node.birth = trace == NodeTrace::empty;
        node.kafka_home = node.java_home = node.secrets_dir = "/somewhere";
        if (trace == NodeTrace::empty || trace == NodeTrace::served) {
            EXPECT_TRUE(write_node(folder, node));
        }
        if (trace == NodeTrace::only_log) {
            const auto log = metadata_log_of(folder, document, node);
            EXPECT_TRUE(make_folders(log));
            EXPECT_TRUE(write_file_durably(log / "00000000000000000000.log", "records"));
        }
        if (node.role == Role::kafka && broker_started_with != nullptr) {
            const auto config = folder.node(node.name).config();
            EXPECT_TRUE(make_folders(config));
            EXPECT_TRUE(write_file_durably(config / "server.properties", broker_started_with));
        }
    }
    return !quorum_layout(folder, document, read_nodes(folder).value()).value().are_born;
}

TEST(NodeLayout, ControllersBootstrapOnlyWithoutAnyTraceOfTheirQuorum) {
    using enum NodeTrace;
    auto document = document::new_document("4.4.0");
    document.controllers.replicas = document.kafka.replicas = 1;
    const auto is_blank = [](NodeTrace trace) { return trace == missing || trace == empty; };
    for (const auto controller : {missing, empty, served, only_log}) {
        for (const auto broker : {missing, empty, served, only_log}) {
            for (const bool has_served : {false, true}) {
                EXPECT_EQ(bootstraps_after(document, has_served, controller, broker, nullptr),
                          !has_served && is_blank(controller) && is_blank(broker))
                    << static_cast<int>(controller) << static_cast<int>(broker) << has_served;
            }
        }
    }
}

TEST(NodeLayout, AMigrationBootstrapsUntilABrokerHasUsedTheControllers) {
    using enum NodeTrace;
    auto document = document::new_document("3.9.2");
    document.controllers.replicas = document.kafka.replicas = document.zookeeper.replicas = 1;
    EXPECT_TRUE(bootstraps_after(document, true, empty, served, "zookeeper.connect=z"));
    EXPECT_TRUE(bootstraps_after(document, true, empty, only_log, "zookeeper.connect=z"))
        << "after a revert";
    EXPECT_FALSE(bootstraps_after(document, true, empty, served,
                                  "zookeeper.connect=z\nzookeeper.metadata.migration.enable=true\n"
                                  "controller.listener.names=CONTROLLER"));
}

TEST(NodeLayout, TheControllersOfASplitJoinTheQuorumOfTheBrokers) {
    auto document = document::new_document("4.4.0");
    auto nodes =
        lay_out_nodes(document, {.block = 12, .quorum = {.cluster_id = "id", .controllers = 1}});
    document.controllers.replicas = 3;
    document.controllers.split = document::kSplitVoting;
    const auto lay_out = [&] {
        return lay_out_nodes(document,
                             {.block = 12, .quorum = quorum_layout({}, document, nodes).value()});
    };
    nodes = lay_out();
    EXPECT_FALSE(nodes.front().birth);
    EXPECT_TRUE(lay_out().back().quorum.has_controller(0));
    EXPECT_EQ(lay_out().back().quorum.controllers.size(), 4U);
    document.controllers.split = document::kSplitRestarting;
    EXPECT_FALSE(lay_out().back().quorum.has_controller(0));
}

TEST(SecretsFolder, IsInMemoryAndDiffersByBlock) {
    const test::ScopedVariable runtime("XDG_RUNTIME_DIR", "/tmp");  // not tmpfs, not private
    const auto one = secrets_folder("demo", 10);
    ASSERT_TRUE(one) << one.error().message;
    EXPECT_TRUE(one->string().starts_with("/dev/shm/ballast-"));
    EXPECT_NE(*one, secrets_folder("demo", 11).value());
}

TEST(SecretsFolder, IsNotOneThatALogoutTakesAway) {
    const std::filesystem::path lingering = "/tmp/ballast-test-linger";
    std::filesystem::create_directory(lingering);
    EXPECT_TRUE(outlives_logins("/srv/runtime", lingering));
    EXPECT_FALSE(outlives_logins("/run/user/1000", lingering));
    ASSERT_TRUE(write_file_durably(lingering / ::getpwuid(::getuid())->pw_name, ""));
    EXPECT_TRUE(outlives_logins("/run/user/1000", lingering));
    std::filesystem::remove_all(lingering);
}

TEST(SecretsFolder, FollowsAPrivateRuntimeFolder) {
    const std::filesystem::path folder = "/dev/shm/ballast-test-runtime";
    std::filesystem::create_directory(folder);
    std::filesystem::permissions(folder, std::filesystem::perms::owner_all);
    const test::ScopedVariable runtime("XDG_RUNTIME_DIR", folder.c_str());
    EXPECT_EQ(secrets_folder("demo", 10).value(), folder / "ballast" / "demo-10");
    std::filesystem::permissions(folder, std::filesystem::perms::all);
    EXPECT_NE(secrets_folder("demo", 10).value(), folder / "ballast" / "demo-10");
    std::filesystem::remove(folder);
}

}  // namespace
}  // namespace ballast
