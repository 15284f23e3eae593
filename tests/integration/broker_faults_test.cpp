// Faults of brokers, injected into a real cluster: what the agent says, does and refuses, and that
// no acknowledged record is lost.
#include <fcntl.h>
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <signal.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <arpa/inet.h>

#include "common/base/files.hpp"
#include "tests/integration/support/fault_fixture.hpp"
#include "tests/integration/support/records.hpp"
#include "tests/integration/support/znodes.hpp"

namespace ballast::test {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

class BrokerFaults : public FaultFixture<BrokerFaults> {
  protected:
    static void SetUpTestSuite() { start_cluster("faults", {}); }
    static std::filesystem::path meta(const std::string& node) {
        return faults().data(node) / "meta.properties";
    }
};

std::string owner_of(const TestCluster& cluster, const std::string& znode) {
    const auto stat = cluster.stat_znode(znode);
    const auto at = stat.find("ephemeralOwner = ");
    return at == std::string::npos ? "" : stat.substr(at, stat.find('\n', at) - at);
}

TEST_F(BrokerFaults, OthersLeadAtOnceWhatAKilledBrokerLed) {
    const auto controller = owner_of(cluster(), "/controller");
    ASSERT_NE(controller, "");
    int id = 0;
    while (id < 2 && owner_of(cluster(), fmt::format("/brokers/ids/{}", id)) != controller) {
        ++id;
    }
    const auto name = fmt::format("kafka-{}", id);
    const auto before = cluster().node(name);
    ASSERT_TRUE(send_signal(before["pid"].asInt(), SIGKILL));
    EXPECT_TRUE(eventually([&] {
        return faults().events(name).contains(
            "removed the dead broker's registration from ZooKeeper");
    }));
    faults().produce_some();
    EXPECT_TRUE(faults().ready(name));
    EXPECT_EQ(cluster().node(name)["restarts"].asInt(), before["restarts"].asInt() + 1);
}

TEST_F(BrokerFaults, ABrokerWhoseRegistrationIsGoneIsNotReady) {
    const auto before = cluster().node("kafka-1");
    ASSERT_TRUE(delete_znode(cluster(), "/brokers/ids/1"));
    EXPECT_THAT(faults().see("kafka-1", "REGISTRATION_LOST"), HasSubstr("broker 1"));
    const auto now = cluster().node("kafka-1");
    EXPECT_FALSE(now["ready"].asBool());
    EXPECT_EQ(now["pid"], before["pid"]) << "whether it is restarted is not the agent's to say";
    faults().produce_some();
    EXPECT_EQ(cluster().ballast("node", {"restart", "kafka-1", "--force"}).exit_code, 0);
    EXPECT_TRUE(faults().ready("kafka-1"));
}

TEST_F(BrokerFaults, ALockedLogDirIsNotTouched) {
    ASSERT_TRUE(faults().stop("kafka-1"));
    const auto holder = fork();
    if (holder == 0) {
        const int fd = open((faults().data("kafka-1") / ".lock").c_str(), O_RDWR | O_CREAT, 0600);
        struct flock lock{
            .l_type = F_WRLCK, .l_whence = SEEK_SET, .l_start = 0, .l_len = 0, .l_pid = 0};
        _exit(fcntl(fd, F_SETLK, &lock) == 0 ? pause() : 1);
    }
    ASSERT_GT(holder, 0);
    ASSERT_TRUE(faults().start("kafka-1"));
    EXPECT_THAT(faults().see("kafka-1", "LOG_DIR_LOCKED"), HasSubstr(std::to_string(holder)));
    EXPECT_EQ(cluster().node("kafka-1")["state"], "HELD");
    send_signal(holder, SIGKILL);
    waitpid(holder, nullptr, 0);
    EXPECT_TRUE(faults().ready("kafka-1")) << "it starts by itself when the lock is free";
}

TEST_F(BrokerFaults, AFolderOverWhichKafkaEndsHoldsTheStart) {
    const auto folder = faults().data("kafka-1") / "lost+found";
    ASSERT_TRUE(faults().stop("kafka-1"));
    std::filesystem::create_directory(folder);
    ASSERT_TRUE(faults().start("kafka-1"));
    EXPECT_THAT(faults().see("kafka-1", "FOREIGN_FOLDER"), HasSubstr("lost+found"));
    EXPECT_EQ(cluster().node("kafka-1")["state"], "HELD");
    std::filesystem::remove(folder);
    EXPECT_TRUE(faults().ready("kafka-1")) << "it starts by itself when the folder is gone";
}

TEST_F(BrokerFaults, AVolumeOfAnotherClusterIsNotStarted) {
    ASSERT_TRUE(faults().stop("kafka-1"));
    const auto good = read_file(meta("kafka-1"));
    ASSERT_TRUE(good);
    const auto at = good->find("cluster.id=") + 11;
    auto other = *good;
    other[at] = other[at] == 'A' ? 'B' : 'A';
    ASSERT_TRUE(write_file_durably(meta("kafka-1"), other));
    ASSERT_TRUE(faults().start("kafka-1"));
    EXPECT_THAT(faults().see("kafka-1", "CLUSTER_ID_MISMATCH"), HasSubstr(other.substr(at, 8)));
    EXPECT_EQ(cluster().node("kafka-1")["state"], "HELD");
    EXPECT_EQ(*read_file(meta("kafka-1")), other) << "nobody edits meta.properties";
    ASSERT_TRUE(write_file_durably(meta("kafka-1"), *good));
    EXPECT_TRUE(faults().ready("kafka-1"));
}

TEST_F(BrokerFaults, AVolumeOfAnotherBrokerNamesItsOwner) {
    ASSERT_TRUE(faults().stop("kafka-1"));
    const auto good = read_file(meta("kafka-1"));
    ASSERT_TRUE(replace_in(meta("kafka-1"), "broker.id=1", "broker.id=2"));
    ASSERT_TRUE(faults().start("kafka-1"));
    EXPECT_THAT(faults().see("kafka-1", "BROKER_ID_MISMATCH"), HasSubstr("kafka-2"));
    ASSERT_TRUE(write_file_durably(meta("kafka-1"), *good));
    EXPECT_TRUE(faults().ready("kafka-1"));
}

TEST_F(BrokerFaults, AnEmptyVolumeStartsWhereOthersHaveEveryRecord) {
    ASSERT_TRUE(faults().stop("kafka-1"));
    const auto aside = faults().data("kafka-1").string() + ".aside";
    std::filesystem::rename(faults().data("kafka-1"), aside);
    // Its only replica was down when the topic was made: it has no record, and no state to tell so.
    ASSERT_TRUE(create_znode(cluster(), "/brokers/topics/never-led",
                             R"({"version":1,"partitions":{"0":[1]}})"));
    ASSERT_TRUE(faults().start("kafka-1"));
    EXPECT_TRUE(faults().ready("kafka-1"));
    EXPECT_TRUE(std::filesystem::exists(meta("kafka-1")));
    std::filesystem::remove_all(aside);
    ASSERT_EQ(cluster().ballast("topic", {"delete", "never-led", "--yes"}).exit_code, 0);
    // Its replicas must be full again before another test stops a broker.
    EXPECT_TRUE(eventually([&] { return faults().all_in_sync(); }));
}

TEST_F(BrokerFaults, AnEmptyVolumeDoesNotStartWhileItIsTheOnlyInSyncReplicaOfAnything) {
    // Partitions of a topic with one replica, one of them on each broker.
    ASSERT_TRUE(
        cluster().create_topic("single", {"--partitions", "3", "--replication-factor", "1"}));
    ASSERT_TRUE(faults().stop("kafka-1"));
    const auto aside = faults().data("kafka-1").string() + ".aside";
    std::filesystem::rename(faults().data("kafka-1"), aside);
    // Whoever repairs a volume by hand copies this file, and has no more records for it.
    std::filesystem::create_directory(faults().data("kafka-1"));
    std::filesystem::copy(aside + "/meta.properties", meta("kafka-1"));
    ASSERT_TRUE(faults().start("kafka-1"));
    EXPECT_THAT(faults().see("kafka-1", "VOLUME_LOST"), HasSubstr("single-"));
    EXPECT_EQ(cluster().node("kafka-1")["state"], "HELD");
    std::filesystem::remove_all(faults().data("kafka-1"));
    std::filesystem::rename(aside, faults().data("kafka-1"));
    EXPECT_TRUE(faults().ready("kafka-1")) << "the volume is back: it starts by itself";
    ASSERT_EQ(cluster().ballast("topic", {"delete", "single", "--yes"}).exit_code, 0);
}

TEST_F(BrokerFaults, WhoseDisksAreLostComesBackUnderItsIdOnceTheLossIsAccepted) {
    const auto make = [](const char* topic, const char* assignment) {
        return cluster()
            .ballast("kafka", {"topics", "--create", "--topic", topic, "--replica-assignment",
                               assignment, "--config", "min.insync.replicas=1"})
            .exit_code;
    };
    ASSERT_EQ(make("alone", "1"), 0);
    ASSERT_EQ(make("behind", "1:2"), 0);
    ASSERT_TRUE(faults().stop("kafka-2"));
    ASSERT_EQ(produce(cluster().bootstrap(), "behind", "last", 10).size(), 10U);
    const auto replace = [](std::vector<std::string> words) {
        words.insert(words.begin(), {"replace", "kafka-1"});
        return cluster().ballast("node", std::move(words), Seconds{120});
    };
    EXPECT_THAT(replace({}).err, HasSubstr("is running and has its data"));
    ASSERT_TRUE(faults().stop("kafka-1"));
    std::filesystem::remove_all(faults().data("kafka-1"));
    const auto away = replace({"--accept-loss", "--yes"});
    EXPECT_EQ(away.exit_code, 4);
    EXPECT_THAT(away.err, HasSubstr("offline replicas on kafka-2 may have records"));
    ASSERT_TRUE(faults().start("kafka-2"));
    ASSERT_TRUE(faults().ready("kafka-2"));
    const auto refused = replace({});
    EXPECT_EQ(refused.exit_code, 4);
    EXPECT_THAT(
        refused.err,
        AllOf(
            HasSubstr("alone-0: no other replica survives"),
            HasSubstr("behind-0: the other replicas are out of sync and lack its latest records")));
    const auto replaced = replace({"--accept-loss", "--yes"});
    EXPECT_EQ(replaced.exit_code, 0) << replaced.out << replaced.err;
    EXPECT_TRUE(eventually([&] { return faults().all_in_sync(); }));
    for (const auto* const topic : {"alone", "behind"}) {
        EXPECT_EQ(produce(cluster().bootstrap(), topic, "new", 10).size(), 10U) << topic;
        EXPECT_EQ(cluster().ballast("topic", {"delete", topic, "--yes"}).exit_code, 0);
    }
}

// All are in every ISR when the power goes. One that comes back empty, and first, would be elected.
TEST_F(BrokerFaults, AnEmptyVolumeIsNotTheFirstToComeBackAfterAnOutage) {
    ASSERT_TRUE(eventually([&] { return faults().all_in_sync(); }));
    const std::vector<std::string> brokers{"kafka-0", "kafka-1", "kafka-2"};
    for (const auto& broker : brokers) {
        ASSERT_EQ(cluster().ballast("node", {"hold", broker, "--reason", "an outage"}).exit_code,
                  0);
    }
    for (const auto& broker : brokers) {
        ASSERT_TRUE(send_signal(cluster().node(broker)["pid"].asInt(), SIGKILL));
    }
    for (const auto& broker : brokers) {
        ASSERT_TRUE(eventually([&] { return cluster().node(broker)["pid"].asInt() == 0; }));
    }
    std::filesystem::remove_all(faults().data("kafka-1"));
    ASSERT_EQ(cluster().ballast("node", {"release", "kafka-1", "--no-wait"}).exit_code, 0);
    EXPECT_THAT(faults().see("kafka-1", "VOLUME_LOST"), HasSubstr("in-sync replica"));
    EXPECT_FALSE(std::filesystem::exists(meta("kafka-1")));
    ASSERT_EQ(cluster().ballast("node", {"release", "kafka-0", "kafka-2"}).exit_code, 0);
    EXPECT_TRUE(faults().ready("kafka-1")) << "the others are there: it starts by itself";
    EXPECT_TRUE(eventually([&] { return faults().all_in_sync(); }));
}

TEST_F(BrokerFaults, ATakenPortIsNamedWithItsHolder) {
    const auto address = cluster().node("kafka-1")["address"].asString();
    ASSERT_TRUE(faults().stop("kafka-1"));
    const int taken = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const int on = 1;
    setsockopt(taken, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    sockaddr_in where{
        .sin_family = AF_INET, .sin_port = htons(9092), .sin_addr = {}, .sin_zero = {}};
    inet_pton(AF_INET, address.c_str(), &where.sin_addr);
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): the socket API's way
    ASSERT_EQ(bind(taken, reinterpret_cast<sockaddr*>(&where), sizeof where), 0);
    ASSERT_EQ(listen(taken, 1), 0);
    ASSERT_TRUE(faults().start("kafka-1"));
    const auto reason = faults().see("kafka-1", "PORT_TAKEN");
    EXPECT_THAT(reason, HasSubstr("9092"));
    EXPECT_THAT(reason, HasSubstr(std::to_string(getpid())));
    close(taken);
    EXPECT_TRUE(faults().ready("kafka-1"));
}

TEST_F(BrokerFaults, AFrozenBrokerIsShownAndNotKilled) {
    const auto pid = faults().jvm("kafka-1");
    ASSERT_GT(pid, 0) << "0 would be this test itself";
    ASSERT_TRUE(send_signal(pid, SIGSTOP));
    EXPECT_THAT(faults().see("kafka-1", "FROZEN"), HasSubstr("suspended by a signal"));
    EXPECT_EQ(cluster().node("kafka-1")["state"], "FROZEN");
    EXPECT_FALSE(cluster().node("kafka-1")["ready"].asBool());
    ASSERT_TRUE(send_signal(pid, SIGCONT));
    EXPECT_TRUE(faults().ready("kafka-1"));
    EXPECT_EQ(faults().jvm("kafka-1"), pid);
}

TEST_F(BrokerFaults, ADamagedJournalOfARunningNodeIsToldAndOfAStoppedOneHoldsIt) {
    const auto journal = cluster().node_folder("kafka-1") / "volume" / "state" / "journal.json";
    const auto pid = faults().jvm("kafka-1");
    ASSERT_TRUE(write_file_durably(journal, "rubbish"));
    send_signal(cluster().node("kafka-1")["agent_pid"].asInt(), SIGKILL);
    EXPECT_THAT(faults().see("kafka-1", "JOURNAL_DAMAGED"), HasSubstr("journal.json"));
    EXPECT_EQ(faults().jvm("kafka-1"), pid);
    EXPECT_TRUE(eventually([&] { return cluster().node("kafka-1")["state"] == "SERVING"; }));

    ASSERT_TRUE(faults().stop("kafka-1"));
    const auto agent = cluster().node("kafka-1")["agent_pid"].asInt();
    ASSERT_TRUE(send_signal(agent, SIGSTOP));  // it may still be writing that
    ASSERT_TRUE(write_file_durably(journal, "rubbish"));
    send_signal(agent, SIGKILL);
    faults().see("kafka-1", "JOURNAL_DAMAGED");
    EXPECT_EQ(cluster().node("kafka-1")["state"], "HELD");
    ASSERT_TRUE(faults().start("kafka-1"));
    EXPECT_TRUE(faults().ready("kafka-1"));
}

// ZooKeeper's own shell keeps a session alive that has the broker's znode.
class OtherBroker {
  public:
    OtherBroker(const FaultCluster& faults, int id, const std::string& endpoint) {
        const auto servers = faults.cluster().node("zookeeper-1")["address"].asString() + ":2181";
        pid_ = start_command(
            {"sh", "-c",
             R"((printf 'create -e /brokers/ids/%s %s\n' "$1" "$2"; exec sleep 300) | )"
             R"(exec java -cp "$3/libs/*" org.apache.zookeeper.ZooKeeperMain -server "$4")",
             "other-broker", std::to_string(id),
             R"({"version":5,"host":"10.9.8.7","port":9092,"endpoints":["PLAINTEXT://)" + endpoint +
                 R"("],"jmx_port":-1,"timestamp":"1"})",
             kafka_home(), servers});
        EXPECT_TRUE(eventually([&] {
            return faults.cluster()
                .stat_znode("/brokers/ids/" + std::to_string(id))
                .contains("ephemeralOwner");
        }));
    }
    ~OtherBroker() { end(); }
    OtherBroker(const OtherBroker&) = delete;
    OtherBroker& operator=(const OtherBroker&) = delete;
    void end() {
        if (pid_ > 0) {
            kill(-pid_, SIGKILL);  // the shell and both its programs
            wait_command(pid_, Seconds{10});
            pid_ = 0;
        }
    }

  private:
    pid_t pid_ = 0;
};

TEST_F(BrokerFaults, AnIdThatALiveBrokerHasIsNotTaken) {
    ASSERT_TRUE(faults().stop("kafka-1"));
    OtherBroker other(faults(), 1, "10.9.8.7:9092");
    ASSERT_TRUE(eventually([&] {
        return faults().start("kafka-1") &&
               cluster().node("kafka-1")["code"] == "STALE_REGISTRATION";
    }));
    EXPECT_THAT(faults().see("kafka-1", "BROKER_ID_IN_USE", Seconds{120}),
                HasSubstr("10.9.8.7:9092"));
    EXPECT_EQ(cluster().node("kafka-1")["state"], "HELD");
    faults().produce_some();
    other.end();
    EXPECT_TRUE(faults().ready("kafka-1")) << "the session has run out: it starts by itself";
}

TEST_F(BrokerFaults, ADamagedIndexIsToldAndHealedFromTheOtherReplicas) {
    ASSERT_TRUE(faults().stop("kafka-1"));
    const auto partition = faults().data("kafka-1") / "kept-0";
    // One entry, of an offset that is far ahead (OffsetIndex: relative offset, position).
    const std::string entry("\x7f\xff\xff\xf0\0\0\0\0", 8);
    ASSERT_TRUE(write_file_durably(partition / "00000000000000000000.index", entry));
    ASSERT_TRUE(faults().start("kafka-1"));
    ASSERT_TRUE(faults().ready("kafka-1"));
    // Kafka looks at it when it adds an entry, after 4096 bytes.
    EXPECT_TRUE(eventually(
        [&] {
            faults().produce_some();
            return cluster().node("kafka-1")["code"] == "CORRUPT_INDEX";
        },
        Seconds{240}));  // which partition gets how much is luck
    EXPECT_THAT(faults().see("kafka-1", "CORRUPT_INDEX"), HasSubstr("kept-0"));
    EXPECT_EQ(cluster().node("kafka-1")["state"], "SERVING");
    EXPECT_TRUE(std::filesystem::exists(partition / "00000000000000000000.index"));

    // The remedy that it names.
    ASSERT_TRUE(faults().stop("kafka-1"));
    const auto aside = faults().data("kafka-1").parent_path() / "aside";
    std::filesystem::rename(partition, aside);
    ASSERT_TRUE(faults().start("kafka-1"));
    EXPECT_TRUE(faults().ready("kafka-1"));
    EXPECT_TRUE(eventually([&] { return faults().all_in_sync(); }));
    std::filesystem::remove_all(aside);
}

}  // namespace
}  // namespace ballast::test
