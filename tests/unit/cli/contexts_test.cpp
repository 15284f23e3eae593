#include "coordinator/cli/client/contexts.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/files.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::cli {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class ContextsOfAUser : public ::testing::Test {
  protected:
    test::TemporaryFolder root_;
    std::filesystem::path data_ = root_.path() / "ballast";
    Contexts contexts_{data_};
    Context demo_{.name = "demo", .release = "demo", .name_space = "default", .kubectl = ""};
};

TEST_F(ContextsOfAUser, AreKeptByName) {
    EXPECT_THAT(contexts_.list().value(), IsEmpty());
    const Context before{.name = "b", .release = "demo", .name_space = "b", .kubectl = "far"};
    ASSERT_TRUE(contexts_.add(demo_));
    ASSERT_TRUE(contexts_.add(before));
    ASSERT_TRUE(contexts_.add(demo_)) << "the same again";
    EXPECT_THAT(contexts_.list().value(), ElementsAre(before, demo_));
    ASSERT_TRUE(contexts_.remove("b"));
    EXPECT_THAT(contexts_.list().value(), ElementsAre(demo_));
    const auto missing = contexts_.remove("b");
    ASSERT_FALSE(missing);
    EXPECT_EQ(missing.error().kind, ErrorKind::not_found);
}

TEST_F(ContextsOfAUser, NeverTakeAnothersName) {
    ASSERT_TRUE(contexts_.add(demo_));
    auto other = demo_;
    other.name_space = "team-b";
    const auto taken = contexts_.add(other);
    ASSERT_FALSE(taken);
    EXPECT_EQ(taken.error().kind, ErrorKind::refused);
    EXPECT_THAT(taken.error().message, HasSubstr("demo in default"));

    std::filesystem::create_directories(data_ / "laptop");
    ASSERT_TRUE(write_record({data_ / "laptop"}, {.name = "laptop", .created = "2026-01-31"}));
    other.name = "laptop";
    const auto local = contexts_.add(other);
    ASSERT_FALSE(local);
    EXPECT_THAT(local.error().message, HasSubstr("already exists on this host"));
}

TEST_F(ContextsOfAUser, TellOfADamagedFile) {
    ASSERT_TRUE(contexts_.add(demo_));
    ASSERT_TRUE(write_file_durably(data_ / "contexts.json", R"({"contexts":[{"name":1}]})"));
    const auto list = contexts_.list();
    ASSERT_FALSE(list);
    EXPECT_THAT(list.error().message, HasSubstr("contexts.json: /contexts/0/name"));
}

TEST(KubectlCommand, IsTheSameCommandInThePod) {
    const Context context{
        .name = "prod", .release = "demo", .name_space = "kafka", .kubectl = "far"};
    struct Row {
        std::vector<std::string> words;
        std::vector<std::string> there;
    };
    for (const auto& [words, there] : std::vector<Row>{
             {{"health", "--name", "prod"}, {"health"}},
             {{"-n", "prod", "logs", "-n", "50"}, {"logs", "-n", "50"}},
             {{"--name=prod", "roll", "--reason", "prod"}, {"roll", "--reason", "prod"}}}) {
        std::vector<std::string> wanted{"kubectl",
                                        "--context=far",
                                        "--namespace=kafka",
                                        "exec",
                                        "deployment/demo-coordinator",
                                        "--container=coordinator",
                                        "--",
                                        "ballast"};
        wanted.insert(wanted.end(), there.begin(), there.end());
        EXPECT_EQ(kubectl_command(context, words, PodInput::none), wanted);
    }
    EXPECT_THAT(kubectl_command({.name = "a", .release = "a", .name_space = "", .kubectl = ""}, {},
                                PodInput::terminal),
                ElementsAre("kubectl", "exec", "--stdin", "--tty", "deployment/a-coordinator",
                            "--container=coordinator", "--", "ballast"));
}

}  // namespace
}  // namespace ballast::cli
