// Starts every tool that `ballast kafka` offers, on every supported version of Kafka. The cluster
// exists only as files: with --help a tool parses its options and connects to nothing.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "coordinator/cli/topics/kafka_tools.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

class EveryKafkaTool : public testing::TestWithParam<const char*> {
  protected:
    ClusterFolder folder_{testing::TempDir() + "ballast-tools-" + std::to_string(::getpid())};

    void TearDown() override { std::filesystem::remove_all(folder_.root); }

    // Port 9092 needs authentication, so every tool gets its option for a settings file too.
    void write_cluster(const std::string& version) const {
        auto document = document::new_document(version);
        document.kafka.listeners = {{.name = "clients",
                                     .port = 9092,
                                     .type = "internal",
                                     .authentication = "scram-sha-512"}};
        ASSERT_TRUE(make_folders(folder_.nodes()) && make_folders(folder_.pki()));
        ASSERT_TRUE(write_cluster_document(folder_, document));
        ASSERT_TRUE(write_record(folder_, {.name = document.name,
                                           .created = "2026-01-31T09:00:00Z",
                                           .block = 250,
                                           .kafka_home = kafka_home(version)}));
        ASSERT_TRUE(write_node(folder_, {.cluster = document.name,
                                         .name = "kafka-0",
                                         .address = "127.250.2.1",
                                         .kafka_home = kafka_home(version),
                                         .secrets_dir = folder_.root / "secrets"}));
        ASSERT_TRUE(write_file_durably(folder_.pki() / kReplicationPassword, "unused\n"));
    }
};

TEST_P(EveryKafkaTool, StartsAndKnowsTheOptionsThatItIsGiven) {
    const std::string version = GetParam();
    if (!std::filesystem::exists(kafka_home(version) / "tools-libs")) {
        GTEST_SKIP() << "run ./quickstart --kafka " << version << " --no-up";
    }
    ASSERT_NO_FATAL_FAILURE(write_cluster(version));
    for (const auto& tool : cli::kafka_tools()) {
        std::vector<std::string> argv{binary_folder() / "ballast", "--dir", folder_.root, "kafka",
                                      std::string(tool.name)};
        if (tool.place == cli::BootstrapPlace::after) {
            argv.emplace_back("cluster-id");
        }
        argv.emplace_back("--help");
        const auto outcome = run_command(argv);
        const auto said = to_lower(outcome.out + outcome.err);
        SCOPED_TRACE(std::string(tool.name) + ": " + said.substr(0, 400));
        if (!tool_in_version(tool, version)) {
            EXPECT_EQ(outcome.exit_code, 1);
            EXPECT_THAT(said, testing::HasSubstr("needs kafka 4."));
            continue;
        }
        EXPECT_TRUE(said.contains("usage") || said.contains("description"));
        for (const char* fault : {"could not find or load", "noclassdeffound", "classnotfound",
                                  "not a recognized option", "unrecognized arguments"}) {
            EXPECT_FALSE(said.contains(fault)) << fault;
        }
    }
}

INSTANTIATE_TEST_SUITE_P(DefaultVersions, EveryKafkaTool, testing::Values("3.9.2", "4.4.0"));
INSTANTIATE_TEST_SUITE_P(OtherVersions, EveryKafkaTool,
                         testing::Values("3.7.2", "3.8.1", "4.0.2", "4.1.2", "4.2.2", "4.3.2"));

}  // namespace
}  // namespace ballast::test
