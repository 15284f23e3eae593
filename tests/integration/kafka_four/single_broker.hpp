// A KRaft cluster of one small broker.
#pragma once

#include <gmock/gmock.h>

#include <string>
#include <utility>
#include <vector>

#include "common/base/files.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {

class SingleKraftBroker : public ::testing::Test {
  protected:
    // Writes a configuration with these further entries in kafka.config, and returns its path.
    std::string configuration(const std::string& version, const std::string& config) const {
        const auto file = cluster_.folder().parent_path() / "cluster.yaml";
        EXPECT_TRUE(write_file_durably(
            file,
            "apiVersion: ballast/v1\nname: four\nzookeeper: {replicas: 0}\nkafka:\n"
            "  version: " +
                version +
                "\n  replicas: 1\n  jvm: {heap: 256Mi}\n"
                "  config: {offsets.topic.num.partitions: 1, " +
                config + "}\n"));
        return file;
    }

    // Runs a command, expects this exit code, and returns all that it printed.
    std::string run(int exit_code, const std::string& command,
                    std::vector<std::string> arguments = {}) const {
        const auto line = command + " " + ::testing::PrintToString(arguments);
        const auto outcome = cluster_.ballast(command, std::move(arguments));
        EXPECT_EQ(outcome.exit_code, exit_code) << line << "\n" << outcome.out << outcome.err;
        return outcome.out + outcome.err;
    }

    std::string up(int exit_code, std::vector<std::string> arguments = {}) const {
        arguments.insert(arguments.end(), {"--no-archive", "--timeout", "280s"});
        return run(exit_code, "up", std::move(arguments));
    }

    const TestCluster& cluster() const { return cluster_; }

  private:
    TestCluster cluster_{"four"};
};

}  // namespace ballast::test
