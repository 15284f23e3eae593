#include "coordinator/host/client/suggestion.hpp"

#include <gtest/gtest.h>

#include "coordinator/state/cluster_folder.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

using test::ScopedVariable;

class Suggestion : public ::testing::Test {
  protected:
    test::TemporaryFolder root_;
    ScopedVariable data_home_{"XDG_DATA_HOME", root_.path().c_str()};
    ScopedVariable preset_{"BALLAST_CLUSTER", nullptr};

    void make_cluster(const std::string& name) {
        const auto dir = root_.path() / "ballast" / name;
        std::filesystem::create_directories(dir);
        ASSERT_TRUE(write_record({dir}, {.name = name, .created = "2026-01-31T09:00:00Z"}));
    }
};

TEST_F(Suggestion, LeavesTheNameOutWhereItIsMeantAnyway) {
    make_cluster("a");
    EXPECT_EQ(name_option("a"), "");
    make_cluster("b");
    EXPECT_EQ(name_option("a"), " --name a");
    const ScopedVariable preset("BALLAST_CLUSTER", "a");
    EXPECT_EQ(name_option("a"), "");
    EXPECT_EQ(name_option("b"), " --name b");
}

TEST_F(Suggestion, NamesTheClusterInEachCommandOfAText) {
    make_cluster("a");
    make_cluster("b");
    const std::pair<const char*, const char*> cases[]{
        {"ballast node show kafka-0", "ballast --name b node show kafka-0"},
        {"mend it (ballast node show NODE), then `ballast up`",
         "mend it (ballast --name b node show NODE), then `ballast --name b up`"},
        {"`ballast up --name b` starts it; ballast down ends it",
         "`ballast up --name b` starts it; ballast --name b down ends it"},
        {"its ballast-init ended; Ballast waits", "its ballast-init ended; Ballast waits"},
        {"see /opt/ballast up there", "see /opt/ballast up there"},
        {"ballast ", "ballast "},
        {"", ""}};
    for (const auto& [text, wanted] : cases) {
        EXPECT_EQ(suggest_for("b", text), wanted);
    }
    const ScopedVariable preset("BALLAST_CLUSTER", "b");
    EXPECT_EQ(suggest_for("b", "ballast up"), "ballast up");
}

}  // namespace
}  // namespace ballast
