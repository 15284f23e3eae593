#include "coordinator/state/replication_choice.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include <set>

#include "common/cluster/replication_password.hpp"
#include "coordinator/state/file_lock.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

using ::testing::HasSubstr;
using ::testing::SizeIs;

constexpr const char* kPlaintext =
    "listener.security.protocol.map=CLIENTS:PLAINTEXT,REPLICATION:PLAINTEXT,AGENT:SASL_PLAINTEXT\n";
constexpr const char* kSasl =
    "listener.security.protocol.map=CLIENTS:PLAINTEXT,REPLICATION:SASL_PLAINTEXT\n";

// Fails every call from the n-th on, as a kill does for what comes after it.
class DyingCalls final : public FileCalls {
  public:
    explicit DyingCalls(int lives) : lives_(lives) {}
    int open(const std::filesystem::path& file, int flags, mode_t mode) override {
        return alive() ? FileCalls::open(file, flags, mode) : -1;
    }
    int fsync(int fd) override { return alive() ? FileCalls::fsync(fd) : -1; }
    int rename(const std::filesystem::path& from, const std::filesystem::path& to) override {
        return alive() ? FileCalls::rename(from, to) : -1;
    }
    int unlink(const std::filesystem::path& file) override {
        return alive() ? FileCalls::unlink(file) : -1;
    }

  private:
    int lives_;
    bool alive() { return lives_-- > 0; }
};

class ReplicationChoice : public ::testing::Test {
  protected:
    void SetUp() override {
        ASSERT_TRUE(make_folders(folder_.pki(), 0700));
        for (const int id : {0, 1, 2}) {
            add(Role::kafka, id);
        }
        add(Role::zookeeper, 1);
    }

    void add(Role role, int id) {
        NodeIdentity node;
        node.address = "127.12.2.1";
        node.cluster = "demo";
        node.role = role;
        node.id = id;
        node.name = std::string(to_string(role)) + "-" + std::to_string(id);
        node.secrets_dir = "/dev/shm/x";
        ASSERT_TRUE(write_node(folder_, node));
    }

    NodeFolder broker(int id) const { return folder_.node("kafka-" + std::to_string(id)); }
    void started(int id, const char* how) const {
        ASSERT_TRUE(make_folders(broker(id).config(), 0700));
        ASSERT_TRUE(write_file_durably(broker(id).config() / "server.properties", how, 0600));
    }
    // As its agent reads it at a start: what it had, else the choice.
    std::string meets(int id) const {
        const auto last = read_file(broker(id).config() / "server.properties").value_or("");
        return last.contains("REPLICATION:SASL")        ? "sasl"
               : last.contains("REPLICATION:PLAINTEXT") ? "plaintext"
               : password(id).empty()                   ? "plaintext"
                                                        : "sasl";
    }
    void expect_all_meet(const std::string& how) const {
        for (const int id : {0, 1, 2}) {
            EXPECT_EQ(meets(id), how) << id;
        }
    }
    void choose(bool lost_jvm = false) const {
        const auto chosen = choose_replication(folder_, lost_jvm);
        EXPECT_TRUE(chosen) << chosen.error().message;
    }
    std::string password(int id = 0) const {
        return read_file(replication_password(broker(id))).value_or("");
    }

    test::TemporaryFolder home_;
    ClusterFolder folder_{home_.path()};
};

TEST_F(ReplicationChoice, OfANewClusterIsOnePassword) {
    choose();
    expect_all_meet("sasl");
    EXPECT_EQ(password().size(), 65U);
    EXPECT_EQ(password(1), password());
    struct stat facts{};
    ASSERT_EQ(::stat((folder_.pki() / "replication.password").c_str(), &facts), 0);
    EXPECT_EQ(facts.st_mode & 0777U, 0600U);
    EXPECT_EQ(read_file(replication_password(folder_.node("zookeeper-1"))), password())
        << "servers with TLS make the password of their clients of it";
}

TEST_F(ReplicationChoice, StaysAsLongAsTheCluster) {
    choose();
    const auto first = password();
    for (const int id : {0, 1}) {
        started(id, kSasl);
    }
    choose();
    EXPECT_EQ(password(), first);
    expect_all_meet("sasl");
}

TEST_F(ReplicationChoice, OfAnOlderClusterWaitsUntilNoBrokerRuns) {
    for (const int id : {0, 1, 2}) {
        started(id, kPlaintext);
    }
    choose(true);  // a JVM without its ballast-init
    expect_all_meet("plaintext");
    {
        const auto init = FileLock::take(broker(2).init_lock());
        ASSERT_TRUE(init);
        choose();
        expect_all_meet("plaintext");
        EXPECT_EQ(password(), "");
    }
    choose();
    expect_all_meet("sasl");
}

// Whatever is killed at whichever write: brokers that systemd starts then agree, and the next `up`
// finishes it.
TEST_F(ReplicationChoice, KilledAtAnyMomentLeavesBrokersThatAgree) {
    int moments = 0;
    for (bool killed = true; killed; ++moments) {
        for (const int id : {0, 1, 2}) {
            std::filesystem::remove(replication_password(broker(id)));
            started(id, kPlaintext);
        }
        std::filesystem::remove(folder_.pki() / "replication.password");
        DyingCalls calls(moments);
        killed = !choose_replication(folder_, false, calls);
        EXPECT_THAT((std::set{meets(0), meets(1), meets(2)}), SizeIs(1)) << moments;
        choose();
        expect_all_meet("sasl");
    }
    EXPECT_GT(moments, 20);
}

// An older Ballast started them in between.
TEST_F(ReplicationChoice, IsMadeAgainForBrokersThatCameBackToPlaintext) {
    choose();
    const auto first = password();
    started(0, kPlaintext);
    started(1, kPlaintext);
    EXPECT_EQ(meets(0), "plaintext");
    choose();
    expect_all_meet("sasl");
    EXPECT_NE(password(), first);
}

TEST_F(ReplicationChoice, ABrokerThatComesLaterHasItToo) {
    choose();
    add(Role::kafka, 3);
    const auto init = FileLock::take(broker(0).init_lock());
    choose();
    EXPECT_EQ(password(3), password());
}

// A cluster's folder that was moved, or restored by a copy that followed links.
TEST_F(ReplicationChoice, LinksAreMended) {
    choose();
    const auto link = replication_password(broker(1));
    std::filesystem::remove(link);
    ASSERT_TRUE(write_file_durably(link, "old\n", 0600));
    std::filesystem::remove(replication_password(broker(2)));
    std::filesystem::create_symlink("/nowhere", replication_password(broker(2)));
    choose();
    EXPECT_EQ(password(1), password());
    EXPECT_EQ(password(2), password());
}

TEST_F(ReplicationChoice, AnAuthorizerWithoutNamesIsTold) {
    const auto warning = [this](const std::string& config) {
        const auto document = document::read_accepted(
            "apiVersion: ballast/v1\nkafka: {config: {" + config + "}}\n", "x");
        EXPECT_TRUE(document);
        return authorizer_warning(folder_, document.value_or(document::Document{}));
    };
    const std::string authorizer = "authorizer.class.name: kafka.security.authorizer.AclAuthorizer";
    EXPECT_EQ(warning(authorizer), "");
    EXPECT_THAT(warning("authorizer.class.name: "
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer"),
                HasSubstr("kafka.security.authorizer.AclAuthorizer"));
    started(1, kPlaintext);
    EXPECT_THAT(warning(authorizer), HasSubstr("`ballast down` and then `ballast up`"));
    EXPECT_EQ(warning("num.partitions: 3"), "");
    EXPECT_EQ(warning("authorizer.class.name: ''"), "");
    started(1, kSasl);
    EXPECT_EQ(warning(authorizer), "");
}

}  // namespace
}  // namespace ballast
