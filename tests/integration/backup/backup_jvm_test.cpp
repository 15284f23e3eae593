// The coordinator's state and the CA are deleted and restored beside a running broker.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "tests/integration/kafka_four/single_broker.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;

constexpr const char* kBackedUpCluster = R"(apiVersion: ballast/v1
name: four
zookeeper: {replicas: 0}
kafka:
  version: 4.4.0
  replicas: 1
  jvm: {heap: 256Mi}
  config: {offsets.topic.num.partitions: 1}
  listeners:
    - {name: clients, port: 9092, type: internal, tls: true, authentication: scram-sha-512}
)";

using BackedUpBroker = SingleKraftBroker;

TEST_F(BackedUpBroker, KeepsRunningWhileTheCoordinatorIsRestored) {
    const auto folder = cluster().folder();
    const std::string configuration_file = folder.parent_path() / "cluster.yaml";
    const std::string backup = folder.parent_path() / "four.backup";
    ASSERT_TRUE(write_file_durably(configuration_file, kBackedUpCluster));
    up(0, {"--file", configuration_file});
    run(0, "user", {"create", "app"});
    run(0, "apply", {"--wait", "--set", "kafka.config.message.max.bytes=2000000"});
    ASSERT_FALSE(HasFailure());
    const auto observe = [&] {
        return std::vector{cluster().node("kafka-0")["pid"].asString(),
                           read_file(folder / "pki/ca.crt").value_or(""),
                           run(0, "revisions", {"-o", "json"}), run(0, "client-config", {"app"})};
    };
    const auto operations = [&] { return run(0, "operations", {"list"}); };
    const auto before = observe();
    ASSERT_NE(before.front(), "0") << cluster().node("kafka-0");
    EXPECT_THAT(operations(), HasSubstr("DONE"));
    EXPECT_THAT(run(0, "backup", {backup, "--unencrypted"}), HasSubstr("contains the CA key"));
    EXPECT_THAT(run(4, "restore", {backup}), HasSubstr("the coordinator is running"));

    const auto init = parse_json(read_file(folder / "coordinator/run/init.json").value()).value();
    ASSERT_GT(init["pid"].asInt(), 1);
    ASSERT_EQ(::kill(init["pid"].asInt(), SIGTERM), 0);
    ASSERT_TRUE(eventually([&] { return cluster().ballast("restore", {backup}).exit_code == 0; }));
    for (const auto* path : {"coordinator", "pki", "users", "cluster.yaml", "cluster.json"}) {
        std::filesystem::remove_all(folder / path);
    }

    run(0, "restore", {backup});
    up(0);
    EXPECT_EQ(observe(), before);
    EXPECT_THAT(operations(), HasSubstr("DONE"));
}

}  // namespace
}  // namespace ballast::test
