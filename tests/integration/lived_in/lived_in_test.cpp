// Ballast's answers on a busy Kafka 4.4 cluster, compared with those of Kafka's own tools.
// Tenants.java fills the cluster, and check.py has the checks.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "common/base/files.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

constexpr const char* kConfiguration = R"(apiVersion: ballast/v1
name: lived
controllers: {replicas: 1, jvm: {heap: 256Mi}}
authorization: {superUsers: ["User:ANONYMOUS"]}
kafka:
  version: 4.4.0
  replicas: 4
  racks: [a, b, c]
  jvm: {heap: 384Mi}
  listeners: [{name: login, port: 9095, type: internal, tls: true, authentication: scram-sha-512},
    {name: clients, port: 9092, type: internal}]
  config:
    offsets.topic.num.partitions: 8
    share.coordinator.state.topic.num.partitions: 4
    group.initial.rebalance.delay.ms: 0
    auto.leader.rebalance.enable: false
)";

TEST(LivedInCluster, BallastAgreesWithKafkasTools) {
    const TestCluster cluster("lived");
    const auto file = cluster.folder().parent_path() / "lived.yaml";
    ASSERT_TRUE(write_file_durably(file, kConfiguration));
    const auto started = cluster.up({"--file", file});
    ASSERT_EQ(started.exit_code, 0) << started.err;
    const auto checked =
        run_command({"python3", "-B", BALLAST_LIVED_IN "/check.py", binary_folder() / "ballast",
                     cluster.name(), cluster.folder(), cluster.bootstrap(), kafka_home("4.4.0")},
                    Seconds{1000});
    fmt::print("{}", checked.out);
    EXPECT_EQ(checked.exit_code, 0) << checked.err;
}

}  // namespace
}  // namespace ballast::test
