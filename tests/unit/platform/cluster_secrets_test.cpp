#include "coordinator/platform/kubernetes/cluster_secrets.hpp"

#include <gmock/gmock.h>

#include <atomic>

#include "common/cluster/replication_password.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

using test::FakeKubernetes;
using test::TemporaryFolder;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::UnorderedElementsAre;

class ClusterSecrets : public ::testing::Test {
  protected:
    // Of one coordinator after the other: each pod begins with an empty folder.
    struct Pod {
        TemporaryFolder root;
        ClusterFolder folder{root.path() / "demo"};
        mutable SecretStore store{folder};

        void write(const std::string& path, const std::string& text) const {
            ASSERT_TRUE(make_folders((folder.root / path).parent_path()));
            ASSERT_TRUE(write_file_durably(folder.root / path, text));
        }
        std::string read(const std::string& path) const {
            return read_file(folder.root / path).value_or("(none)");
        }
    };

    FakeKubernetes server_;
    ClusterNodes cluster_{.cluster = "demo",
                          .coordinator = "demo-coordinator.default.svc",
                          .nodes = {{"kafka-0", Role::kafka, 0, "demo-kafka-0.demo-kafka.svc"},
                                    {"zookeeper-1", Role::zookeeper, 1, "demo-zookeeper-1.z.svc"}}};

    Result<void> keep(const Pod& pod) { return pod.store.synchronize(server_.api(), cluster_); }
    Result<void> save(const Pod& pod) { return pod.store.save(server_.api()); }

    std::string key(const std::string& secret, const std::string& name) const {
        return server_.secret("demo-" + secret, name);
    }
    // All that is kept belongs together.
    void expect_sound() const {
        const auto authority = key("ca", "ca.crt");
        EXPECT_EQ(key("nodes", "ca.crt"), authority);
        for (const auto& [secret, name] :
             {std::pair{"ca", "operator"}, std::pair{"ca", "coordinator"},
              std::pair{"nodes", "demo-kafka-0"}, std::pair{"nodes", "demo-zookeeper-1"}}) {
            const auto look =
                look_at_certificate(key(secret, std::string(name) + ".crt"),
                                    key(secret, std::string(name) + ".key"), authority);
            ASSERT_TRUE(look) << name;
            EXPECT_TRUE(look->has_its_key && look->is_of_authority) << name;
        }
        EXPECT_EQ(key("nodes", kReplicationPassword).size(), 65U);
        EXPECT_THAT(key("ca", "token"), ::testing::StartsWith("operator:"));
    }
};

TEST_F(ClusterSecrets, DropTheKeyOfARemovedNode) {
    const Pod pod;
    cluster_.nodes.push_back({"kafka-1", Role::kafka, 1, "demo-kafka-1.demo-kafka.svc"});
    ASSERT_TRUE(keep(pod));
    ASSERT_NE(key("nodes", "demo-kafka-1.key"), "");
    cluster_.nodes.pop_back();
    ASSERT_TRUE(keep(pod));
    EXPECT_EQ(key("nodes", "demo-kafka-1.key") + key("nodes", "demo-kafka-1.crt"), "");
    expect_sound();
}

TEST_F(ClusterSecrets, AreMadeOnceAndOutliveTheCoordinator) {
    const Pod first;
    const auto kept = keep(first);
    ASSERT_TRUE(kept) << kept.error().message;
    expect_sound();
    EXPECT_THAT(server_.ids("secrets"),
                UnorderedElementsAre("secrets/demo-ca", "secrets/demo-nodes"));
    EXPECT_FALSE(server_.object("secrets/demo-ca")["metadata"].isMember("ownerReferences"));
    EXPECT_FALSE(server_.object("secrets/demo-nodes")["data"].isMember("ca.key"));

    const auto authority = server_.object("secrets/demo-ca");
    const auto nodes = server_.object("secrets/demo-nodes");
    const Pod second;
    ASSERT_TRUE(keep(second));
    EXPECT_EQ(server_.object("secrets/demo-ca"), authority);
    EXPECT_EQ(server_.object("secrets/demo-nodes"), nodes);
    for (const auto* file : {"pki/ca.key", "pki/operator.crt", "coordinator/token",
                             "coordinator/pki/node.key", "nodes/kafka-0/pki/node.crt"}) {
        EXPECT_EQ(read_file(first.folder.root / file).value(),
                  read_file(second.folder.root / file).value())
            << file;
    }
}

TEST_F(ClusterSecrets, HaveOneAuthorityWhereTwoCoordinatorsBegin) {
    std::vector<Pod> pods(4);
    std::vector<std::thread> threads;
    std::atomic<int> failed = 0;
    for (const auto& pod : pods) {
        threads.emplace_back([&] { failed += keep(pod) ? 0 : 1; });
    }
    for (auto& thread : threads) {
        thread.join();
    }
    EXPECT_EQ(failed, 0);
    expect_sound();
    for (const auto& pod : pods) {
        EXPECT_EQ(read_file(pod.folder.ca_certificate()).value(), key("ca", "ca.crt"));
        EXPECT_EQ(read_file(pod.folder.node("kafka-0").key()).value(),
                  key("nodes", "demo-kafka-0.key"));
    }
}

// After so many calls the coordinator is gone; the next one has nothing but the Secrets.
TEST_F(ClusterSecrets, AreFinishedByTheNextCoordinator) {
    for (std::size_t most = 0; most < 4; ++most) {
        server_.remove("secrets/demo-ca");
        server_.remove("secrets/demo-nodes");
        const auto begin = server_.calls().size();
        server_.before = [&](const std::string&) -> std::optional<http::Response> {
            return server_.calls().size() > begin + most
                       ? std::optional(FakeKubernetes::status(503, "", "gone"))
                       : std::nullopt;
        };
        ASSERT_FALSE(keep(Pod())) << most;
        server_.before = nullptr;
        const auto authority = server_.object("secrets/demo-ca");
        ASSERT_TRUE(keep(Pod())) << most;
        expect_sound();
        EXPECT_TRUE(authority.isNull() || authority == server_.object("secrets/demo-ca")) << most;
    }
}

TEST_F(ClusterSecrets, AreNotMadeAnewForNodesThatTrustALostAuthority) {
    ASSERT_TRUE(keep(Pod()));
    server_.remove("secrets/demo-ca");
    const auto refused = keep(Pod());
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().kind, ErrorKind::refused);
    EXPECT_THAT(refused.error().message,
                AllOf(HasSubstr("Secret demo-ca is missing"), HasSubstr("restore it")));
    EXPECT_TRUE(server_.object("secrets/demo-ca").isNull());
}

TEST_F(ClusterSecrets, FollowAnAuthorityThatAPersonReplaced) {
    ASSERT_TRUE(keep(Pod()));
    const auto password = key("nodes", kReplicationPassword);
    auto nodes = server_.object("secrets/demo-nodes");
    server_.remove("secrets/demo-ca");
    server_.remove("secrets/demo-nodes");
    ASSERT_TRUE(keep(Pod()));
    server_.put("secrets/demo-nodes", std::move(nodes));
    ASSERT_TRUE(keep(Pod()));
    expect_sound();
    EXPECT_EQ(key("nodes", kReplicationPassword), password) << "brokers that run use it";
}

TEST_F(ClusterSecrets, RenewWhatEndsSoonForItsKey) {
    ASSERT_TRUE(keep(Pod()));
    const auto authority = tls::Authority::load(key("ca", "ca.crt"), key("ca", "ca.key"));
    ASSERT_TRUE(authority);
    const auto node_key = key("nodes", "demo-kafka-0.key");
    const auto old = authority->issue({.name = "kafka-0",
                                       .role = tls::Role::node,
                                       .addresses = {"demo-kafka-0.demo-kafka.svc"},
                                       .key = node_key,
                                       .valid_for = std::chrono::days(20)});
    auto secret = server_.object("secrets/demo-nodes");
    secret["stringData"]["demo-kafka-0.crt"] = old->certificate;
    secret["data"]["of-a-person"] = "eA==";
    server_.put("secrets/demo-nodes", secret);
    const auto other = key("nodes", "demo-zookeeper-1.crt");
    ASSERT_TRUE(keep(Pod()));
    expect_sound();
    EXPECT_NE(key("nodes", "demo-kafka-0.crt"), old->certificate);
    EXPECT_EQ(key("nodes", "demo-kafka-0.key"), node_key);
    EXPECT_EQ(key("nodes", "demo-zookeeper-1.crt"), other);
    EXPECT_EQ(key("nodes", "of-a-person"), "x");
}

TEST_F(ClusterSecrets, GetAPairForANewNode) {
    ASSERT_TRUE(keep(Pod()));
    const auto first = key("nodes", "demo-kafka-0.crt");
    cluster_.nodes.push_back({"kafka-1", Role::kafka, 1, "demo-kafka-1.demo-kafka.svc"});
    ASSERT_TRUE(keep(Pod()));
    EXPECT_THAT(key("nodes", "demo-kafka-1.crt"), HasSubstr("BEGIN CERTIFICATE"));
    EXPECT_EQ(key("nodes", "demo-kafka-0.crt"), first);
}

TEST_F(ClusterSecrets, BringUsersAndTokensToTheNextPod) {
    const Pod first;
    ASSERT_TRUE(keep(first));
    first.write("users/my_app_/password", "one\n");
    first.write("users/gone/password.pending", "two\n");
    first.write("users/gone/.password.tmp", "three\n");
    first.write("pki/tokens.json", "{}");
    ASSERT_TRUE(save(first));
    EXPECT_THAT(server_.object("secrets/demo-user-credentials")["data"].getMemberNames(),
                UnorderedElementsAre("my__app___password", "gone_password.pending"));
    std::filesystem::remove_all(first.folder.root / "users/gone");
    ASSERT_TRUE(save(first));

    const Pod second;
    ASSERT_TRUE(keep(second));
    EXPECT_EQ(second.read("users/my_app_/password"), "one\n");
    EXPECT_EQ(second.read("pki/tokens.json"), "{}");
    EXPECT_FALSE(std::filesystem::exists(second.folder.root / "users/gone"));
    EXPECT_EQ(key("ca", "pki.tokens.json"), "{}");
    expect_sound();
}

TEST_F(ClusterSecrets, KeepUnsavedFilesAndTheChangesOfOthers) {
    const Pod pod;
    ASSERT_TRUE(keep(pod));
    auto secret = server_.object("secrets/demo-ca");
    secret["stringData"]["token"] = "operator:edited\n";
    secret["stringData"]["pki.x_.._.._outside"] = "x";
    server_.put("secrets/demo-ca", secret);
    pod.write("pki/tokens.json", "{}");
    ASSERT_TRUE(keep(pod));
    EXPECT_EQ(key("ca", "pki.tokens.json"), "{}");
    EXPECT_EQ(pod.read("coordinator/token"), "operator:edited\n");
    EXPECT_EQ(pod.read("outside"), "(none)");
}

TEST_F(ClusterSecrets, FollowEachStepOfACaRotationInAnotherPod) {
    ASSERT_TRUE(keep(Pod()));
    const auto old_ca = key("ca", "ca.crt");
    const auto node_key = key("nodes", "demo-kafka-0.key");
    for (const auto step : {AuthorityStep::trust, AuthorityStep::sign, AuthorityStep::forget}) {
        const Pod pod;
        ASSERT_TRUE(keep(pod));
        ASSERT_EQ(next_authority_step(pod.folder), step);
        ASSERT_TRUE(take_authority_step(pod.folder, "demo", SystemClock().wall()));
        // The coordinator dies between the two Secrets.
        const auto nodes = server_.object("secrets/demo-nodes");
        ASSERT_TRUE(save(pod));
        server_.put("secrets/demo-nodes", nodes);
    }
    ASSERT_TRUE(keep(Pod()));
    expect_sound();
    EXPECT_FALSE(key("ca", "ca.crt").contains(old_ca));
    EXPECT_FALSE(server_.object("secrets/demo-ca")["data"].isMember("pki.next-ca.key"));
    EXPECT_EQ(key("nodes", "demo-kafka-0.key"), node_key);
}

TEST_F(ClusterSecrets, RefuseMoreUsersThanASecretHolds) {
    const Pod pod;
    ASSERT_TRUE(keep(pod));
    pod.write("users/ann/client.pem", std::string((1U << 20U) + 1, 'x'));
    const auto saved = save(pod);
    ASSERT_FALSE(saved);
    EXPECT_EQ(saved.error().code, "SECRET_FULL");
}

}  // namespace
}  // namespace ballast::coordinator
