#include "agent/node/join.hpp"

#include <fcntl.h>
#include <sys/file.h>

#include "agent/node/controller_retirement.hpp"
#include "agent/node/machine_rack.hpp"
#include "agent/node/preparation.hpp"
#include "common/cluster/replication_password.hpp"
#include "tests/unit/base/scripted_calls.hpp"
#include "tests/unit/preparation/support.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;

using ::testing::HasSubstr;

class Join : public ::testing::Test {
  protected:
    void SetUp() override {
        for (const auto* const folder : {"cluster", "pki", "memory"}) {
            fs::create_directory(root_ / folder);
        }
        test::put(inputs_.nodes, R"({"schema":1,"cluster":"demo","coordinator":"demo.ns","nodes":[
            {"name":"zookeeper-1","role":"zookeeper","id":1,"address":"demo-zookeeper-1.ns"},
            {"name":"kafka-0","role":"kafka","id":0,"address":"demo-kafka-0.ns"}]})");
        test::put(inputs_.document, "apiVersion: ballast/v1\nname: demo\n");
        for (const auto* const file : {"ca.crt", "node.crt", "node.key", kReplicationPassword}) {
            test::put(inputs_.pki / file, file);
        }
    }

    NodeIdentity joined() const {
        const auto identity = join_cluster(inputs_);
        EXPECT_TRUE(identity) << identity.error().message;
        return identity.value_or(NodeIdentity{});
    }
    std::string refusal() const {
        const auto identity = join_cluster(inputs_);
        return identity ? "" : identity.error().message;
    }

    test::TemporaryFolder folder_;
    fs::path root_ = folder_.path();
    JoinInputs inputs_{.folder = {root_ / "volume" / "node"},
                       .nodes = root_ / "cluster" / "nodes.json",
                       .document = root_ / "cluster" / "cluster.yaml",
                       .pki = root_ / "pki",
                       .born = root_ / "born",
                       .secrets = root_ / "memory" / "own",
                       .kafka_home = "/opt/kafka",
                       .java_home = "/opt/java",
                       .archive_dir = "/opt/archives",
                       .host = "demo-zookeeper-1"};
};

TEST_F(Join, MakesAWholeFolder) {
    const auto identity = joined();
    EXPECT_EQ(identity.name, "zookeeper-1");
    EXPECT_EQ(identity.address, "demo-zookeeper-1.ns");
    EXPECT_TRUE(identity.birth);
    ASSERT_EQ(identity.zookeepers.size(), 1);
    const auto kept = parse_node_identity(read_file(inputs_.folder.identity()).value_or(""));
    ASSERT_TRUE(kept) << kept.error().message;
    EXPECT_EQ(to_json(*kept), to_json(identity));
    EXPECT_EQ(load_accepted(inputs_.folder)->name, "demo");
    EXPECT_EQ(read_file(inputs_.folder.key()).value_or(""), "node.key");
    EXPECT_EQ(test::mode_of(inputs_.folder.key()), 0600U);
}

TEST_F(Join, KeepsKeysInMemory) {
    joined();
    EXPECT_EQ(fs::canonical(inputs_.folder.key()), fs::canonical(inputs_.secrets / "pki/node.key"));
    // After a restart of the machine that folder is empty, the volume is not.
    fs::remove_all(inputs_.secrets);
    test::put(inputs_.pki / "node.crt", "renewed");
    joined();
    EXPECT_EQ(read_file(inputs_.folder.certificate()).value_or(""), "renewed");
}

TEST_F(Join, KeepsAnAcceptedDocument) {
    joined();
    test::put(inputs_.document, "apiVersion: ballast/v1\nname: other\n");
    joined();
    EXPECT_EQ(load_accepted(inputs_.folder)->name, "demo");
}

TEST_F(Join, TakesTheKafkaOfItsImageAndSpeaksAsBefore) {
    const auto brings = [&](const std::string& version) {
        inputs_.kafka_home = root_ / ("image-with-" + version) / "kafka";
        fs::create_directories(inputs_.kafka_home / "libs");
        test::put(inputs_.kafka_home / "libs" / ("kafka_2.13-" + version + ".jar"), "");
        joined();
        return load_accepted(inputs_.folder).value_or(document::Document{}).kafka;
    };
    test::put(inputs_.document, "apiVersion: ballast/v1\nname: demo\nkafka: {version: 3.8.1}\n");
    EXPECT_TRUE(brings("3.8.1").config.empty());
    const auto newer = brings("3.9.2");
    EXPECT_EQ(newer.version, "3.9.2");
    EXPECT_EQ(newer.config.at("inter.broker.protocol.version"), "3.8");
    EXPECT_EQ(brings("3.8.1").version, "3.8.1");

    // Side by side on a machine, a version that is missing is told and not replaced.
    inputs_.kafka_home = root_ / "kafka-3.9.2";
    fs::create_directories(inputs_.kafka_home / "libs");
    test::put(inputs_.kafka_home / "libs" / "kafka_2.13-3.9.2.jar", "");
    joined();
    EXPECT_EQ(load_accepted(inputs_.folder)->kafka.version, "3.8.1");
}

TEST_F(Join, OnAMachineWithTwoNodesGoesByTheName) {
    test::put(inputs_.nodes, R"({"schema":1,"cluster":"demo","coordinator":"a","born_together":true,
        "nodes":[{"name":"zookeeper-1","role":"zookeeper","id":1,"address":"a",
                  "ports":{"agent":7444,"probes":7081,"metrics":9405}},
                 {"name":"kafka-0","role":"kafka","id":0,"address":"a"}]})");
    inputs_.born.clear();
    inputs_.name = "kafka-0";
    EXPECT_EQ(joined().name, "kafka-0");
    EXPECT_FALSE(joined().birth) << "ZooKeeper knows whether it had records";
    inputs_.name = "kafka-1";
    EXPECT_THAT(refusal(), HasSubstr("there is no node kafka-1"));
    inputs_.name = "zookeeper-1";
    inputs_.folder = {root_ / "volume" / "server"};
    EXPECT_TRUE(joined().birth);
    EXPECT_EQ(read_identity(inputs_.folder)->ports, kSecondAgent);
}

TEST_F(Join, LetsTheMachineSayTheRackWhereALabelIsNamed) {
    joined();
    EXPECT_EQ(load_machine_rack(inputs_.folder).error().kind, ErrorKind::not_found);
    inputs_.rack_label = "zone";
    joined();
    EXPECT_EQ(load_machine_rack(inputs_.folder)->label, "zone");
    EXPECT_FALSE(load_machine_rack(inputs_.folder)->rack);
    ASSERT_TRUE(keep_machine_rack(inputs_.folder, {.label = "zone", .rack = "eu-1a"}));
    joined();
    EXPECT_EQ(load_machine_rack(inputs_.folder)->rack, "eu-1a");
    inputs_.rack_label = "room";
    joined();
    EXPECT_FALSE(load_machine_rack(inputs_.folder)->rack) << "a zone is no room";
    inputs_.rack_label = "";
    joined();
    EXPECT_EQ(load_machine_rack(inputs_.folder).error().kind, ErrorKind::not_found);
}

TEST_F(Join, IsABirthOnlyWhereNobodyHasSeenOne) {
    EXPECT_TRUE(joined().birth);
    EXPECT_TRUE(joined().birth) << "it has not served yet";
    auto identity = joined();
    identity.birth = false;  // as its agent writes it, once it has served
    test::put(inputs_.folder.identity(), to_json(identity));
    EXPECT_FALSE(joined().birth);
    // A wiped volume.
    fs::remove_all(root_ / "volume");
    EXPECT_TRUE(joined().birth);
    test::put(inputs_.born, "");
    EXPECT_TRUE(joined().birth);
    test::put(inputs_.born, "uid-of-a-claim\n");
    EXPECT_FALSE(joined().birth);
}

TEST_F(Join, CountsTheMembersThatTheClusterWasBornWith) {
    fs::create_directory(root_ / "born");
    inputs_.born = root_ / "born" / "claims";
    const auto wanted = read_file(inputs_.nodes).value();
    test::put(root_ / "born/nodes.json", R"({"schema":1,"cluster":"demo","nodes":[
        {"name":"zookeeper-1","role":"zookeeper","id":1,"address":"demo-zookeeper-1.ns"},
        {"name":"zookeeper-2","role":"zookeeper","id":2,"address":"demo-zookeeper-2.ns"},
        {"name":"zookeeper-3","role":"zookeeper","id":3,"address":"demo-zookeeper-3.ns"}]})");
    test::put(root_ / "born/cluster.yaml",
              "apiVersion: ballast/v1\nname: demo\nlogging: {level: WARN}\n");
    test::put(inputs_.born, "");
    EXPECT_EQ(joined().zookeepers.size(), 1U) << "the mark is being taken back";
    fs::remove_all(root_ / "volume");
    test::put(inputs_.born, "uid-of-a-claim\n");
    EXPECT_EQ(joined().zookeepers.size(), 3U);
    EXPECT_EQ(load_accepted(inputs_.folder)->logging.level, "WARN");
    EXPECT_NE(read_file(inputs_.folder.nodes()).value(), wanted);
}

TEST_F(Join, RefusesWhatIsNotItsOwn) {
    joined();
    inputs_.host = "demo-kafka-0";
    EXPECT_THAT(refusal(),
                HasSubstr("is the directory of zookeeper-1 in cluster demo, not of kafka-0"));
    inputs_.host = "web-0";
    EXPECT_THAT(refusal(), HasSubstr("no node has the address web-0"));
}

TEST_F(Join, RefusesANodeThatRuns) {
    joined();
    const int lock = ::open(inputs_.folder.init_lock().c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    ASSERT_EQ(::flock(lock, LOCK_EX | LOCK_NB), 0);
    EXPECT_THAT(refusal(), HasSubstr("zookeeper-1 is already running"));
    ::close(lock);
}

TEST_F(Join, BrokenOffAnywhereIsFinishedByTheNext) {
    constexpr int kStepsOfAWrite = 8;  // the last closes its folder: nothing is lost there
    for (int step = 0;; step += (step + 2) % kStepsOfAWrite == 0 ? 2 : 1) {
        SCOPED_TRACE(step);
        fs::remove_all(root_ / "volume");
        fs::remove_all(inputs_.secrets);
        test::ScriptedCalls calls;
        calls.crash_at = step;
        bool whole = false;
        try {
            whole = join_cluster(inputs_, calls).has_value();
        } catch (const test::Crash&) {
            whole = false;
        }
        EXPECT_TRUE(joined().birth);
        EXPECT_EQ(load_accepted(inputs_.folder)->name, "demo");
        if (whole) {
            EXPECT_GT(step, 10);
            return;
        }
    }
}

TEST_F(Join, KnowsWhichBrokersVoteAndLeavesTheirBirthToTheCoordinator) {
    const auto before = read_file(inputs_.nodes).value();
    test::put(inputs_.nodes,
              R"({"schema":1,"cluster":"demo","cluster_id":"id","voting_brokers":1,"nodes":[
        {"name":"kafka-0","role":"kafka","id":0,"address":"a"},
        {"name":"kafka-1","role":"kafka","id":1,"address":"b"}]})");
    test::put(inputs_.born, "a claim");
    inputs_.name = "kafka-0";
    EXPECT_EQ(joined().quorum.controller_addresses(), "a");
    EXPECT_TRUE(joined().birth);
    test::put(inputs_.nodes, before);
    EXPECT_EQ(joined().quorum.cluster_id, "id") << "an older list takes no controllers away";
}

TEST_F(Join, LeadsToNoStartWithoutTheControllersOfItsDocument) {
    test::put(inputs_.document,
              "apiVersion: ballast/v1\ncontrollers: {replicas: 3, migration: moved}\n");
    inputs_.name = "kafka-0";
    EXPECT_EQ(check_start({.folders = inputs_.folder, .identity = joined()}).error().code,
              "CONTROLLERS_UNKNOWN");
}

TEST_F(Join, LeadsToNoStartOnARetiredVolume) {
    joined();
    ASSERT_TRUE(retire_controller(inputs_.folder, inputs_.folder.volume() / "data"));
    EXPECT_EQ(check_start({.folders = inputs_.folder, .identity = joined()}).error().code,
              "CONTROLLER_RETIRED");
}

}  // namespace
}  // namespace ballast::agent
