// The files in owned/ come from running clusters. Their formats are those of these commits:
// pki/tokens.json 1716e057, hosts/b.json dc71b9b9, and a1432330 for placement, nodes/ and the other
// files in pki/.
#include <gmock/gmock.h>

#include "common/cluster/replication_password.hpp"
#include "coordinator/admin/tokens/named_tokens.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/platform/hosts/stored_state.hpp"
#include "coordinator/state/backup_schedule.hpp"

namespace ballast {
namespace {

TEST(StoredByTheCoordinator, ANamedTokenKeepsItsRole) {
    const auto tokens = read_named_tokens({BALLAST_OWNED}).value();
    ASSERT_EQ(tokens.size(), 1U);
    EXPECT_EQ(tokens.front().name, "alice");
    EXPECT_EQ(tokens.front().role, tls::Role::operator_);
    EXPECT_THAT(tokens.front().digest, testing::StartsWith("bf065d9e"));
}

TEST(StoredByTheCoordinator, AJoinedHostKeepsItsIdentityAndRequests) {
    const auto hosts = read_joined_hosts({BALLAST_OWNED}).value();
    ASSERT_EQ(hosts.size(), 1U);
    EXPECT_EQ(hosts.front().address, "10.77.0.2");
    EXPECT_EQ(hosts.front().subject, "host-bca5b87fa6f1c15241ef03e79b8e60a2");
    EXPECT_EQ(hosts.front().requests.at("controller-101").state, "running");
}

TEST(StoredByTheCoordinator, ThePlacementScheduleAndPasswordsOfATakeoverAreRead) {
    const ClusterFolder folder{BALLAST_OWNED};
    EXPECT_EQ(load_placement(folder.root), (CoordinatorPlacement{1798527329, "10.77.0.2"}));
    EXPECT_EQ(read_backup_schedule(folder).value().period, std::chrono::hours{1});
    const auto passwords =
        parse_replication_passwords(read_file(folder.pki() / kReplicationPassword).value());
    EXPECT_THAT(passwords.current, testing::StartsWith("0e739981"));
    EXPECT_THAT(passwords.also_accepted(), testing::StartsWith("f0210c73"));
}

TEST(StoredByTheCoordinator, ANodeKeepsTheDesiredState) {
    const auto node = coordinator::read_node_states({BALLAST_OWNED}).at("kafka-1");
    EXPECT_EQ(node.state.generation, 4);
    EXPECT_EQ(node.document.kafka.config.at("log.retention.hours"), "720");
    EXPECT_TRUE(coordinator::matching_members(node.document, {node.state.members}));
}

}  // namespace
}  // namespace ballast
