#include "agent/node/format_log_dirs.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/properties.hpp"
#include "tests/unit/base/crashing_calls.hpp"
#include "tests/unit/config/support.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;

using ::testing::HasSubstr;
using ::testing::Not;

constexpr const char* kCluster = "AAECAwQFBgcICQoLDA0ODw";

class FormatLogDirs : public ::testing::Test {
  protected:
    FormatLogDirs() {
        node_ = test::example_node(Role::kafka, 0);
        node_.zookeepers.clear();
        node_.quorum = {.cluster_id = kCluster,
                        .controllers = {{0, "127.10.2.1"}, {1, "127.10.2.2"}, {2, "127.10.2.3"}},
                        .brokers = {}};
        node_.birth = true;
        for (const auto& dir : dirs()) {
            fs::create_directories(dir);
        }
    }
    std::vector<fs::path> dirs() const { return {folder_.path() / "a", folder_.path() / "b"}; }
    Result<void> format(FileCalls& calls = system_files()) const {
        return format_log_dirs(dirs(), node_, document::new_document("4.4.0"), WallTime{}, calls);
    }
    std::map<std::string, std::string> meta(const char* dir) const {
        return parse_properties(read_file(folder_.path() / dir / "meta.properties").value_or(""));
    }
    fs::path voters() const {
        return folder_.path() / "a" / "__cluster_metadata-0" /
               "00000000000000000000-0000000000.checkpoint";
    }

    test::TemporaryFolder folder_;
    NodeIdentity node_;
};

TEST_F(FormatLogDirs, GivesEachItsIdsAndTheFirstOneTheQuorum) {
    ASSERT_TRUE(format());
    auto first = meta("a");
    EXPECT_EQ(first["version"], "1");
    EXPECT_EQ(first["cluster.id"], kCluster);
    EXPECT_EQ(first["node.id"], "0");
    EXPECT_NE(first["directory.id"], meta("b")["directory.id"]);
    EXPECT_THAT(read_file(voters()).value(), HasSubstr("127.10.2.3"));
    EXPECT_THAT(read_file(folder_.path() / "a" / "bootstrap.checkpoint").value(),
                HasSubstr("metadata.version"));
    EXPECT_FALSE(fs::exists(folder_.path() / "b" / "__cluster_metadata-0"));
}

// Each controller writes the identities of all: they are the same for whoever writes them.
TEST_F(FormatLogDirs, AllControllersBeginWithTheSameVoters) {
    ASSERT_TRUE(format());
    const auto written = read_file(voters()).value();
    const auto own = meta("a")["directory.id"];
    fs::remove_all(folder_.path() / "a");
    fs::create_directories(folder_.path() / "a");
    ASSERT_TRUE(format());
    EXPECT_EQ(read_file(voters()).value(), written);
    EXPECT_EQ(meta("a")["directory.id"], own);
}

TEST_F(FormatLogDirs, LeavesWhatIsFormattedAsItIs) {
    ASSERT_TRUE(format());
    const auto before = meta("a");
    node_.birth = false;
    ASSERT_TRUE(format());
    EXPECT_EQ(meta("a"), before);
}

TEST_F(FormatLogDirs, OfALaterDiskIsAnotherIdentityWithoutAList) {
    ASSERT_TRUE(format());
    const auto before = meta("a")["directory.id"];
    fs::remove_all(folder_.path() / "a");
    fs::create_directories(folder_.path() / "a");
    node_.birth = false;
    ASSERT_TRUE(format());
    EXPECT_NE(meta("a")["directory.id"], before);
    EXPECT_FALSE(fs::exists(voters()));
}

TEST_F(FormatLogDirs, RefusesADirectoryWithRecordsAndNoWordOfWhose) {
    for (const char* record : {"orders-3", "__cluster_metadata-0/quorum-state"}) {
        const auto place = folder_.path() / "b" / record;
        fs::create_directories(place);
        const auto formatted = format();
        ASSERT_FALSE(formatted) << record;
        EXPECT_EQ(formatted.error().code, "NOT_FORMATTED");
        EXPECT_THAT(formatted.error().message, HasSubstr((folder_.path() / "b").string()));
        fs::remove_all(folder_.path() / "b");
        fs::create_directories(folder_.path() / "b");
    }
}

// A directory with its meta.properties is whole, whenever the machine dies.
TEST_F(FormatLogDirs, GoesOnAfterACrashAtAnyStep) {
    for (int calls = 0;; ++calls) {
        for (const auto& dir : dirs()) {
            fs::remove_all(dir);
            fs::create_directories(dir);
        }
        test::CrashingCalls crashing(calls);
        (void)format(crashing);
        if (fs::exists(folder_.path() / "a" / "meta.properties")) {
            EXPECT_TRUE(fs::exists(voters())) << calls;
        }
        ASSERT_TRUE(format()) << calls;
        EXPECT_TRUE(fs::exists(voters())) << calls;
        EXPECT_EQ(meta("b")["cluster.id"], kCluster);
        if (!crashing.crashed()) {
            EXPECT_GT(calls, 10);
            break;
        }
    }
}

}  // namespace
}  // namespace ballast::agent
