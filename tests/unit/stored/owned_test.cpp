// The files in owned/ come from running clusters. Their formats are those of these commits:
// pki/tokens.json 1716e057, hosts/b.json dc71b9b9.
#include <gmock/gmock.h>

#include "coordinator/admin/tokens/named_tokens.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"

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

}  // namespace
}  // namespace ballast
