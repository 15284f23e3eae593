// Which rights a change of ACLs gives and takes.
#include "coordinator/guard/acl_rights.hpp"

#include <gmock/gmock.h>

#include "common/base/text.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/guard.hpp"

namespace ballast::guard {
namespace {

// "u read pay* 10.0.0.0/8", after "deny " for a deny ACL.
kafka::Acl acl_in(std::string_view text) {
    const bool denies = text.starts_with("deny ");
    const auto words = split(text.substr(denies ? 5 : 0), ' ');
    const bool is_prefix = words[2].size() > 1 && words[2].ends_with('*');
    return acls_of(
               {.denies = denies,
                .user = std::string(words[0]),
                .operations = {std::string(words[1])},
                .topics = {std::string(words[2].substr(0, words[2].size() - (is_prefix ? 1 : 0)))},
                .prefix = is_prefix,
                .host = words.size() > 3 ? std::string(words[3]) : ""})
        .value()
        .at(0);
}

AclChange adding(const char* added, const std::vector<const char*>& present, bool is_open = false) {
    AclChange change{.added = {acl_in(added)}, .context = {.document = document::Document{}}};
    std::ranges::transform(present, std::back_inserter(change.present), acl_in);
    change.context.document->authorization.allow_everyone = is_open;
    return change;
}

TEST(AclRights, AnAclGivesOnlyWhatIsNeitherHeldNorDenied) {
    struct Row {
        const char* added;
        std::vector<const char*> present;
        bool gains;
        bool is_open = false;
    };
    for (const auto& row :
         std::vector<Row>{{"u read pay", {}, true},
                          {"u read pay", {"u read pay*"}, false},
                          {"u read pay", {"u all *"}, false},
                          {"u read pay", {"* read p*"}, false},
                          {"u read pay", {"v read pay", "u write pay", "u read payroll*"}, true},
                          {"u read pay*", {"u read pay"}, true},
                          {"u describe pay", {"u write pay"}, false},
                          {"u describe-configs pay", {"u alter-configs pay"}, false},
                          {"u all pay", {"u read pay", "u write pay"}, true},
                          {"u read pay", {"deny u all p*"}, false},
                          {"u read pay", {"deny u read pay"}, true},  // It still allows `describe`.
                          {"u read pay", {"deny u all pay 10.0.0.1"}, true},
                          {"u read pay 10.1.2.3", {"u read pay 10.0.0.0/15"}, false},
                          {"u read pay 10.2.2.3", {"u read pay 10.0.0.0/15"}, true},
                          {"u read pay", {"u read pay 10.1.2.3"}, true},
                          {"* read pay", {"u read pay"}, true},
                          {"u read pay", {}, false, true},
                          {"u read pay*", {"u read payroll"}, false, true},
                          {"u read pay*", {"v read payroll"}, true, true},
                          {"* read *", {"u read payroll"}, true, true}}) {
        const auto change = adding(row.added, row.present, row.is_open);
        EXPECT_EQ(RightsChange(change).gains(change.added.front()), row.gains)
            << row.added << " beside " << testing::PrintToString(row.present);
    }
}

TEST(AclRights, ADenyAclThatGoesGivesOnlyWhatAnotherAclAllows) {
    const auto gains = [](const std::vector<const char*>& present) {
        auto change = adding("deny * read pay*", present);
        change.removed = std::exchange(change.added, {});
        return RightsChange(change).gains(change.removed.front());
    };
    EXPECT_FALSE(gains({"u write pay", "u read news"}));
    EXPECT_TRUE(gains({"u read payroll 10.0.0.1"}));
    EXPECT_FALSE(gains({"u read payroll", "deny u read p*"}));
}

TEST(AclRights, TwoAclsShareTheirNarrowerParts) {
    const auto common = [](const char* left, const char* right) {
        EXPECT_EQ(common_rights(acl_in(left), acl_in(right)),
                  common_rights(acl_in(right), acl_in(left)));
        return common_rights(acl_in(left), acl_in(right));
    };
    EXPECT_EQ(common("u read pay*", "* all payroll 10.0.0.1"), acl_in("u read payroll 10.0.0.1"));
    EXPECT_EQ(common("u read pay", "u write *"), acl_in("u describe pay"));
    EXPECT_EQ(common("u read pay", "u create pay"), std::nullopt);
    EXPECT_EQ(common("u read pay", "u read payroll*"), std::nullopt);
    EXPECT_EQ(common("u read pay", "v read pay"), std::nullopt);
}

// `acl remove USER produce` takes the right to write, while a consumer's ACL still allows
// `describe`.
TEST(AclRights, ARemovalNamesTheAclThatChangesNothing) {
    auto change = adding("u write pay", {"u write pay", "u describe pay", "u read pay"});
    change.added.clear();
    change.source = AclSource::command;
    change.removed = {acl_in("u write pay"), acl_in("u describe pay")};
    const auto effects = effects_of(change);
    ASSERT_EQ(effects.size(), 2U);
    EXPECT_THAT(effects[0].message, testing::HasSubstr("User:u loses this access"));
    EXPECT_THAT(effects[1].message, testing::HasSubstr("describe on topic pay"));
}

TEST(AclRights, AGrantToEveryoneWarnsAndIsNotForASession) {
    for (const auto* const grant : {"* all *", "ANONYMOUS read news"}) {
        const auto change = adding(grant, {});
        ASSERT_EQ(effects_of(change).size(), 1U);
        EXPECT_THAT(effects_of(change).front().message, testing::HasSubstr("without a login"));
        EXPECT_TRUE(approve(change, {}));
        EXPECT_EQ(approve(change, {.less_security = true, .is_session = true}).error().code,
                  "SESSION_NOT_ALLOWED");
    }
    EXPECT_TRUE(approve(adding("deny * all pay", {}), {.is_session = true}));
    EXPECT_TRUE(approve(adding("u all *", {}), {.is_session = true}));
}

}  // namespace
}  // namespace ballast::guard
