// A cluster of three brokers and one dedicated controller, or one ZooKeeper server if
// BALLAST_QUORUM is `zookeeper`.
#pragma once

#include <fmt/format.h>
#include <unistd.h>

#include <cstdlib>

#include "common/base/files.hpp"
#include "tests/integration/support/roll_fixture.hpp"

namespace ballast::test {

inline bool uses_zookeeper() {
    const char* const quorum = std::getenv("BALLAST_QUORUM");
    return quorum != nullptr && std::string_view(quorum) == "zookeeper";
}

template <class Suite>
class OperatorFixture : public RollFixture<Suite> {
  protected:
    using RollFixture<Suite>::cluster;

    static void start_with(const std::string& name) {
        const auto file = std::filesystem::temp_directory_path() /
                          fmt::format("ballast-{}-{}.yaml", name, ::getpid());
        ASSERT_TRUE(write_file_durably(
            file, fmt::format("apiVersion: ballast/v1\n{}: {{replicas: 1}}\nkafka:\n  version: {}\n"
                              "  jvm: {{heap: 256Mi}}\n"
                              "  config: {{offsets.topic.num.partitions: 3, "
                              "transaction.state.log.num.partitions: 3}}\n",
                              uses_zookeeper() ? "zookeeper" : "controllers",
                              uses_zookeeper() ? "3.9.2" : "4.4.0")));
        RollFixture<Suite>::start_cluster(name, {"--file", file});
        std::filesystem::remove(file);
        EXPECT_TRUE(cluster().create_topic(RollFixture<Suite>::kTopic, {"--partitions", "8"}));
    }

    static bool has_ended(const Json::Value& operation) {
        return operation["state"] == "DONE" || operation["state"] == "CANCELLED";
    }

    static void expect_healthy() {
        EXPECT_TRUE(
            eventually([] { return cluster().ballast("health").exit_code == 0; }, Seconds{120}))
            << cluster().ballast("health").out;
    }
};

}  // namespace ballast::test
