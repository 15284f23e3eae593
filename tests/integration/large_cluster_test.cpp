// Starts 15 brokers in three racks, rolls them and removes three, under load.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <unistd.h>

#include <filesystem>

#include "common/base/files.hpp"
#include "tests/integration/support/roll_fixture.hpp"

namespace ballast::test {
namespace {

constexpr const char* kLargeDocument = R"(apiVersion: ballast/v1
name: large
kafka: {version: 4.4.0, replicas: 15, racks: [a, b, c], jvm: {heap: 256Mi}}
controllers: {replicas: 3, jvm: {heap: 256Mi}}
)";

class LargeCluster : public RollFixture<LargeCluster> {
  protected:
    static void SetUpTestSuite() {
        const auto document = std::filesystem::temp_directory_path() /
                              fmt::format("ballast-large-{}.yaml", ::getpid());
        ASSERT_TRUE(write_file_durably(document, kLargeDocument));
        start_cluster("large", {"--file", document});
        std::filesystem::remove(document);
    }

    void run_under_load(const std::string& command, std::vector<std::string> arguments) const {
        const auto judge = start_judge(60);
        ASSERT_TRUE(judge);
        judge->disturb();
        const auto began = std::chrono::steady_clock::now();
        const auto done = cluster().ballast(command, std::move(arguments), Seconds{900});
        EXPECT_EQ(done.exit_code, 0) << done.out << done.err;
        fmt::print("{} took {} s\n", command,
                   (std::chrono::steady_clock::now() - began) / Seconds{1});
        expect_unnoticed(judge->finish());
    }
};

TEST_F(LargeCluster, StartsRollsAndShrinksWithoutAFailedRecord) {
    for (const auto& [node, pid] : jvms()) {
        EXPECT_THAT(faults().events(node), ::testing::Not(::testing::HasSubstr("BACKOFF"))) << node;
    }
    ASSERT_TRUE(
        cluster().create_topic(kTopic, {"--partitions", "150", "--replication-factor", "3"}));
    run_under_load("roll", {"--role", "kafka", "--wait"});
    run_under_load("scale", {"kafka", "12"});
    EXPECT_EQ(jvms().size(), 15U);
}

}  // namespace
}  // namespace ballast::test
