#include "coordinator/admin/groups/group_alteration.hpp"
#include "coordinator/inventory/inventory_json.hpp"
#include "tests/unit/declarations/declared_objects.hpp"

#include "common/base/json.hpp"

namespace ballast {
namespace {

class DeclaredGroups : public DeclaredObjects {
  protected:
    std::vector<std::string> declare_group(const std::string& members) {
        return declare("groups: [{name: g, " + members + "}]");
    }
    document::TextMap& own() { return kafka_.groups["g"]; }
    Result<guard::Effects> alter(const TopicAlterOptions& options, bool accepts_loss) {
        TRY(auto change, plan_group_change("g", kafka_.read_groups({"g"})->at("g"), options));
        return kafka_.command({.groups = {std::move(change)}}, accepts_loss);
    }
};

constexpr const char* kLock = "share.record.lock.duration.ms";
constexpr const char* kLimit = "share.delivery.count.limit";

TEST_F(DeclaredGroups, ASettingIsAppliedSetBackAndRemovedWithItsLine) {
    EXPECT_THAT(declare_group("config: {share.record.lock.duration.ms: 45s}"),
                ElementsAre(HasSubstr("30000 -> 45000")));
    own() = {{kLock, "20000"}, {kLimit, "7"}};
    EXPECT_THAT(pass(), ElementsAre(HasSubstr("20000 -> 45000")));
    EXPECT_THAT(report_.drift, ElementsAre(HasSubstr("is set to 7 but is not declared")));
    declare_group("config: {}");
    EXPECT_EQ(own(), (document::TextMap{{kLimit, "7"}}));
}

TEST_F(DeclaredGroups, SettingsComeBeforeTheTopicThatLetsAConsumerStart) {
    EXPECT_THAT(declare("topics: [{name: t, partitions: 1, replicas: 1}]\n"
                        "groups: [{name: g, config: {share.auto.offset.reset: earliest}}]"),
                ElementsAre(HasSubstr("group g"), HasSubstr("topic t")));
}

TEST_F(DeclaredGroups, SkippingRecordsNeedsAMarkThatCountsOnce) {
    const std::string entry = "config: {share.delivery.count.limit: 2}";
    EXPECT_THAT(declare_group(entry), IsEmpty());
    const auto confirmed = entry + ", " + advised_line();
    EXPECT_THAT(declare_group(confirmed), SizeIs(1));
    EXPECT_THAT(declare_group("config: {share.delivery.count.limit: 9}"), SizeIs(1));
    EXPECT_THAT(declare_group(confirmed), IsEmpty());
    EXPECT_EQ(own()[kLimit], "9");
}

TEST_F(DeclaredGroups, ACommandAsksAndThenOverridesTheDeclaration) {
    declare_group("config: {share.auto.offset.reset: earliest}");
    const TopicAlterOptions later{.config = {{"share.auto.offset.reset", "latest"}}};
    EXPECT_EQ(alter(later, false).error().code, "NOT_CONFIRMED");
    ASSERT_TRUE(alter(later, true));
    EXPECT_THAT(pass(), IsEmpty());
    ASSERT_TRUE(kafka_.drop("groups/g/share.auto.offset.reset"));
    EXPECT_THAT(pass(), ElementsAre(HasSubstr("latest -> earliest")));
}

TEST_F(DeclaredGroups, OnlyTheBrokersKeysAreAccepted) {
    EXPECT_THAT(declare_group("config: {share.delivery.count.limt: 9}"), IsEmpty());
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("did you mean share.delivery.count.limit")));
}

TEST_F(DeclaredGroups, AWrongKeyOrValueKeepsTheOthersAndHoldsBackTheGroupsAcls) {
    const auto with = [](const std::string& setting) {
        return "groups: [{name: g, config: {share.auto.offset.reset: earliest, " + setting +
               "}}]\nacls: [{user: u, operations: read, topics: a, groups: [g, other]}]";
    };
    for (const auto* const wrong :
         {"share.delivery.count.limt: 9", "share.delivery.count.limit: 99"}) {
        own().clear();
        declare(with(wrong));
        EXPECT_EQ(own(), (document::TextMap{{"share.auto.offset.reset", "earliest"}})) << wrong;
        EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("group g: ")));
        pass();
        EXPECT_EQ(std::ranges::count(*kafka_.acls, "g", &kafka::Acl::name), 0);
        EXPECT_THAT(*kafka_.acls, SizeIs(2));
    }
    declare(with("share.delivery.count.limit: 9"));
    EXPECT_THAT(report_.refused, IsEmpty());
    EXPECT_THAT(*kafka_.acls, SizeIs(3));
}

TEST_F(DeclaredGroups, AnExportBringsTheSettingsBack) {
    coordinator::Inventory exported;
    EXPECT_FALSE(to_json_value(exported).isMember("groups"));
    exported.groups["g"] = {{kLock, "45000"}};
    ASSERT_TRUE(
        import(coordinator::parse_inventory(to_json(to_json_value(exported))).value(), false));
    EXPECT_EQ(own(), exported.groups["g"]);
    EXPECT_THAT(coordinator::compare(exported, {}, false).left, ElementsAre(HasSubstr("is kept")));
    EXPECT_THAT(coordinator::compare(exported, {}, true).groups.at("g").unset, ElementsAre(kLock));
}

}  // namespace
}  // namespace ballast
