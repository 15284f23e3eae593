#include "agent/metrics/collection/rule_source.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/files.hpp"
#include "tests/unit/jmx_client/temporary_folder.hpp"

namespace ballast::agent::metrics {
namespace {

using ::testing::HasSubstr;
using ::testing::SizeIs;

class RuleSourceTest : public ::testing::Test {
  protected:
    jmx::test::TemporaryFolder folder_;
    std::filesystem::path file_ = folder_.path() / "rules.yml";

    void write(const std::string& text) const { ASSERT_TRUE(write_file_durably(file_, text)); }
};

TEST(RuleSource, HasRulesOfItsOwnForEachRole) {
    for (const auto role : {Role::kafka, Role::zookeeper}) {
        RuleSource source(role, {});
        EXPECT_TRUE(source.refresh()) << "at first";
        EXPECT_FALSE(source.refresh());
        EXPECT_GT(source.configuration()->rules.size(), 3U);
        EXPECT_EQ(source.problem(), "");
    }
}

TEST_F(RuleSourceTest, ReadsAFileAnewWhenItChanges) {
    write("rules: [{pattern: a}]\n");
    RuleSource source(Role::kafka, file_);
    EXPECT_TRUE(source.refresh());
    EXPECT_FALSE(source.refresh());
    EXPECT_THAT(source.configuration()->rules, SizeIs(1));
    write("rules: [{pattern: a}, {pattern: b}]\n");
    EXPECT_TRUE(source.refresh());
    EXPECT_THAT(source.configuration()->rules, SizeIs(2));
    EXPECT_EQ(source.reloads(), 2U);
    EXPECT_EQ(source.failed_reloads(), 0U);
}

TEST_F(RuleSourceTest, GoesOnWithTheLastGoodOnesWhenTheFileBecomesWrong) {
    write("rules: [{pattern: a}]\n");
    RuleSource source(Role::kafka, file_);
    EXPECT_TRUE(source.refresh());
    write("rules:\n- {pattern: (b}\n");
    for (int i = 0; i < 3; ++i) {
        EXPECT_FALSE(source.refresh());
    }
    EXPECT_THAT(source.problem(), HasSubstr("rules.yml:2:"));
    EXPECT_EQ(source.failed_reloads(), 1U);
    EXPECT_THAT(source.configuration()->rules, SizeIs(1));
    std::filesystem::remove(file_);
    EXPECT_FALSE(source.refresh());
    EXPECT_THAT(source.problem(), HasSubstr(file_.string()));
    write("rules: []\n");
    EXPECT_TRUE(source.refresh());
    EXPECT_EQ(source.problem(), "");
}

TEST_F(RuleSourceTest, HasItsOwnWhereTheFileIsWrongFromTheBeginning) {
    write("rules: 7\n");
    RuleSource source(Role::kafka, file_);
    EXPECT_TRUE(source.refresh());
    EXPECT_THAT(source.problem(), HasSubstr("rules"));
    EXPECT_GT(source.configuration()->rules.size(), 3U);
}

}  // namespace
}  // namespace ballast::agent::metrics
