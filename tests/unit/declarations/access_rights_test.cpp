// Files that widen, narrow and bring back rights and users.
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "tests/unit/declarations/declared_objects.hpp"

namespace ballast {
namespace {

class DeclaredRights : public DeclaredObjects {
  protected:
    static std::string user_with(const std::string& acl) {
        return "users: [{name: u, acls: [{" + acl + "}]}]";
    }
    bool may(const std::string& topic, const std::string& operation = "READ") const {
        return kafka_.would_allow(*kafka_.acls, {"u", topic, operation});
    }
    std::string code() const { return access_line().substr(access_line().find(' ') + 1); }

    const std::string narrow = user_with("operations: read, topics: pay");
    const std::string prefix = user_with("operations: read, topics: pay, prefix: true");
    const std::string all = user_with("operations: all, topics: pay");
    const std::string nothing = "users: [{name: u}]";
};

TEST_F(DeclaredRights, ANameThatMatchesNothingIsRefusedUnlessKafkaHasItAlready) {
    const auto text = user_with("operations: read, topics: [pay, 'a,b']") +
                      "\nquotas: [{user: 'shop ', limits: {producer_byte_rate: 1024}}]";
    declare(text);
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("no topic can be named 'a,b'"),
                                             HasSubstr("no user can be named 'shop '")));
    EXPECT_TRUE(may("pay"));
    ASSERT_THAT(*kafka_.acls, SizeIs(1));
    auto earlier = *kafka_.acls->begin();
    earlier.name = "a,b";
    kafka_.acls->insert(earlier);
    kafka_.quotas[{{"user", "shop "}}]["producer_byte_rate"] = 1;
    declare(text);
    EXPECT_THAT(report_.refused, IsEmpty());
    declare(narrow);
    EXPECT_THAT(*kafka_.acls, SizeIs(1));
}

TEST_F(DeclaredRights, ARevertNeedsNoConsentAndAWaitingAclKeepsTheOneThatItReplaces) {
    for (const auto& wide : {prefix, all}) {
        kafka_.files = {};
        kafka_.acls->clear();
        kafka_.logins.clear();
        for (const auto& text : {narrow, wide, narrow}) {
            declare(text);
            EXPECT_THAT(report_.refused, IsEmpty());
        }
        EXPECT_THAT(*kafka_.acls, ElementsAre(sim::read_acl("u", "pay")));
        EXPECT_THAT(declare(wide), IsEmpty());
        const auto line = access_line();
        EXPECT_THAT(pass(), IsEmpty());
        EXPECT_THAT(*kafka_.acls, ElementsAre(sim::read_acl("u", "pay")));
        EXPECT_THAT(declare(wide + line), SizeIs(2));
        EXPECT_THAT(*kafka_.acls, SizeIs(1));
    }
}

TEST_F(DeclaredRights, WhatTheFileNarrowsGoesAtOnceAndTheCommonRightsStay) {
    declare(all);
    declare(prefix);
    declare(all);
    EXPECT_THAT(report_.refused, SizeIs(1));
    const auto line = access_line();
    EXPECT_THAT(pass(), IsEmpty());
    EXPECT_TRUE(may("pay"));
    EXPECT_FALSE(may("pay", "WRITE"));
    EXPECT_FALSE(may("payroll"));
    declare(all + line);
    EXPECT_TRUE(may("pay", "WRITE"));
    EXPECT_THAT(*kafka_.acls, SizeIs(1));
}

TEST_F(DeclaredRights, AWiderOrNarrowerAclDoesNotRestoreARevokedRight) {
    declare(narrow);
    ASSERT_TRUE(kafka_.command({.acls = {{.removed = {sim::read_acl("u", "pay")}}}}, false));
    for (const auto& wide : {all, prefix, user_with("operations: read, topics: '*'"),
                             nothing + "\nacls: [{user: '*', operations: read, topics: pay}]"}) {
        EXPECT_THAT(declare(wide), IsEmpty()) << wide;
        EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("gives back access that was revoked")));
    }
    declare(all);
    declare(all + access_line());
    kafka_.acls->clear();
    EXPECT_THAT(pass(), SizeIs(1)) << "what another tool removes is set back";
    declare(nothing);
    EXPECT_THAT(declare(user_with("operations: write, topics: pay")), IsEmpty());
}

TEST_F(DeclaredRights, ThePrintedLineConfirmsTheRevertOfADenyAcl) {
    declare(narrow);
    declare(user_with("operations: read, topics: pay, deny: true"));
    EXPECT_THAT(declare(narrow), IsEmpty());
    EXPECT_THAT(declare(narrow + access_line()), SizeIs(2));
    EXPECT_TRUE(may("pay"));
}

TEST_F(DeclaredRights, AFirstGrantBesideARevocationNeedsNoConsent) {
    declare(narrow + "\nacls: [{user: '*', operations: read, topics: news}]");
    declare(nothing + "\nacls: [{user: '*', operations: read, topics: news, delete: true}]");
    EXPECT_THAT(*kafka_.acls, IsEmpty());
    EXPECT_THAT(
        declare(user_with("operations: write, topics: pay}, {operations: read, topics: news")),
        SizeIs(2));
}

TEST_F(DeclaredRights, AWaitingAclDoesNotLoseAnOpenTopicToAFirstGrant) {
    kafka_.configuration.authorization.allow_everyone = true;
    const std::string others = "\nacls: [{user: v, operations: read, topics: [pay";
    declare_and_confirm(narrow + others + "]}]");
    declare(nothing + others + "]}]");
    declare(prefix + others + ", payroll]}]");
    const auto codes = report_.refused.at(0).substr(0, report_.refused.at(0).find(" for User:v"));
    declare(prefix + others + ", payroll]}]\nconfirmAccess: " + codes.substr(codes.rfind(' ')));
    EXPECT_THAT(report_.refused, SizeIs(1));
    EXPECT_FALSE(may("pay"));
    EXPECT_TRUE(may("payroll"));
    EXPECT_FALSE(kafka_.allows("ANONYMOUS", "payroll"));
}

TEST_F(DeclaredRights, TheCodesOfTwoTeamsStayValidWhenTheirChangesAreMerged) {
    const auto readers = [](const char* u, const char* v, const char* w) {
        return fmt::format(
            "acls: [{{user: u, operations: read, topics: [{}]}}, {{user: v, operations: read, "
            "topics: [{}]}}, {{user: w, operations: read, topics: [{}]}}]",
            u, v, w);
    };
    declare(readers("x, y", "x, y", "x, y"));
    declare(readers("x", "x", "x"));
    pass({.file = file(readers("x, y", "x, y", "x")), .is_preview = true});
    const auto first_team = code();
    pass({.file = file(readers("x", "x", "x, y")), .is_preview = true});
    const auto second_team = code();
    const auto merged = readers("x, y", "x, y", "x, y");
    EXPECT_THAT(pass({.file = file(merged + "\nconfirmAccess: " + first_team), .is_preview = true}),
                SizeIs(2));
    EXPECT_EQ(code(), second_team);
    const auto both = fmt::format("{}\nconfirmAccess: [{}, {}]", merged, first_team, second_team);
    EXPECT_THAT(declare(both), SizeIs(3));
    EXPECT_THAT(pass(), IsEmpty());
    EXPECT_FALSE(report_.is_outdated);
    declare(readers("x", "x", "x"));
    EXPECT_THAT(declare(both), IsEmpty()) << "each code counts once";
}

TEST_F(DeclaredRights, OneShortCodeConfirmsDozensOfPrincipals) {
    const auto readers = [](const char* topics) {
        std::string text = "acls:";
        for (int user = 0; user < 40; ++user) {
            text += fmt::format("\n- {{user: u{}, operations: read, topics: [{}]}}", user, topics);
        }
        return text;
    };
    for (const auto* const topics : {"x, y", "x", "x, y"}) {
        declare(readers(topics));
    }
    EXPECT_THAT(code(), SizeIs(17));
    EXPECT_THAT(declare(readers("x, y") + access_line()), SizeIs(40));
}

TEST_F(DeclaredRights, AReturningUserGetsOnlyThePasswordThatWasConfirmed) {
    const std::string user = "users: [{name: u, passwordFile: /password}]";
    kafka_.password_files["u"] = "leaked";
    declare(user);
    declare("users: [{name: u, delete: true}]");
    kafka_.password_files["u"] = "fresh";
    declare(user);
    const auto for_fresh = user + access_line();
    kafka_.password_files["u"] = "leaked";
    EXPECT_THAT(pass({.file = file(for_fresh), .is_preview = true}), IsEmpty());
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("a password that was discarded before")));
    kafka_.password_files["u"] = "fresh";
    declare(for_fresh);
    kafka_.password_files["u"] = "leaked";
    pass();
    EXPECT_EQ(kafka_.logins.at("u"), "fresh");

    declare("users: [{name: v}]");
    ASSERT_TRUE(kafka_.change_user({"u", guard::UserChange::Kind::remove}));
    declare(user);
    declare(user + access_line());
    pass();
    EXPECT_EQ(kafka_.logins.at("u"), "leaked");
    EXPECT_THAT(report_.overrides, IsEmpty());
    kafka_.password_files["u"] = "fresh";
    pass();
    EXPECT_EQ(kafka_.logins.at("u"), "leaked");
}

// 0.3.0 wrote these files. A file has revoked shop's ACL on payroll, of which there is only a hash.
TEST_F(DeclaredRights, TheHashOfARevokedAclStillProtects) {
    const AdminCluster cluster{.folder = {BALLAST_MAINTAINED}};
    const auto store = open_declarations(cluster, StoreUse::reads).value();
    kafka_.files = {.declarations = store->read_declarations().value(),
                    .record = store->read_record().value()};
    pass();
    EXPECT_FALSE(report_.is_outdated);
    EXPECT_TRUE(kafka_.allows("shop", "news"));
    for (const auto* const acl :
         {"operations: read", "operations: all", "operations: read, prefix: true"}) {
        declare(fmt::format("users: [{{name: shop, acls: [{{topics: payroll, {}}}]}}]", acl));
        EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("was revoked through Ballast"))) << acl;
        EXPECT_FALSE(kafka_.allows("shop", "payroll"));
    }
}

TEST_F(DeclaredRights, AFirstAclLocksOthersOutOnlyWithItsCode) {
    kafka_.configuration.authorization.allow_everyone = true;
    for (const auto* const acl :
         {"operations: read, topics: a", "operations: read, topics: b, deny: true"}) {
        const auto text = std::string("acls: [{user: u, ") + acl + "}]";
        const std::string topic = text.contains("deny") ? "b" : "a";
        kafka_.files = {};
        kafka_.acls->clear();
        EXPECT_THAT(declare(text), IsEmpty());
        EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("the first ACL on topic " + topic)));
        EXPECT_THAT(pass(), IsEmpty()) << "a later pass does not take it for drift";
        EXPECT_TRUE(kafka_.allows("ANONYMOUS", topic));
        EXPECT_THAT(declare(text + access_line()), SizeIs(1));
        EXPECT_FALSE(kafka_.allows("ANONYMOUS", topic));
        kafka_.acls->clear();
        EXPECT_THAT(pass(), SizeIs(1)) << "it is set back without another code";
    }
}

TEST_F(DeclaredRights, AFirstAclNeedsNoCodeInANewClusterOrWithANewAuthorizer) {
    kafka_.configuration.authorization.allow_everyone = true;
    pass({.file = file(reader_of("a")), .active_operation = "roll-1"});
    EXPECT_THAT(report_.refused, SizeIs(1));
    pass({.active_operation = "apply-2", .is_about_to_deny = true});
    EXPECT_THAT(report_.refused, IsEmpty());
    kafka_.topics.clear();
    declare("topics: [{name: b}]\n" + reader_of("a, b"));
    EXPECT_THAT(report_.refused, IsEmpty());
    EXPECT_FALSE(kafka_.allows("ANONYMOUS", "b"));
}

TEST_F(DeclaredRights, AGrantToEveryoneAsksOnlyIfClientsCanLogIn) {
    const std::string open = "acls: [{user: '*', operations: read, topics: a}";
    EXPECT_THAT(declare(open + "]"), SizeIs(1));
    kafka_.configuration.kafka.listeners.push_back(
        {.name = "secure", .authentication = "scram-sha-512"});
    const auto wider = open + ", {user: ANONYMOUS, operations: read, topics: b}]";
    EXPECT_THAT(declare(wider), IsEmpty());
    EXPECT_THAT(declare(wider + access_line()), SizeIs(1));
    const ChangeSet command{.acls = {{.added = {sim::read_acl("*", "c")}}}};
    EXPECT_EQ(kafka_.command(command, true).error().code, "NOT_CONFIRMED");
    EXPECT_TRUE(kafka_.command(command, false, true));
}

TEST_F(DeclaredRights, ADenyForEveryoneAsksIfItOverridesAnAllowAcl) {
    const std::string deny = "\nacls: [{user: '*', operations: read, topics: pay, deny: true}]";
    declare(narrow);
    EXPECT_THAT(declare(narrow + deny), IsEmpty());
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("such as that of User:u")));
    EXPECT_TRUE(may("pay"));
    declare(narrow + deny + access_line());
    EXPECT_FALSE(may("pay"));
}

TEST_F(DeclaredRights, ADenyForEveryoneCanReplaceTheLastAllowAcl) {
    declare(narrow);
    kafka_.configuration.authorization.allow_everyone = true;
    declare(nothing + "\nacls: [{user: '*', operations: read, topics: pay, deny: true}]");
    EXPECT_THAT(report_.refused, IsEmpty());
    EXPECT_FALSE(may("pay"));
}

TEST_F(DeclaredRights, ACommandThatDeniesEveryoneAsksUnlessItNamesAHost) {
    declare(narrow);
    const auto adding = [](kafka::Acl acl, const char* host) {
        acl.host = host;
        return ChangeSet{.acls = {{.added = {acl}}}};
    };
    const auto deny = sim::read_acl("*", "pay", true);
    EXPECT_TRUE(kafka_.command(adding(sim::read_acl("*", "unused", true), "*"), false));
    EXPECT_EQ(kafka_.command(adding(deny, "*"), false).error().code, "NOT_CONFIRMED");
    EXPECT_TRUE(may("pay"));
    EXPECT_TRUE(kafka_.command(adding(deny, "10.0.0.7"), false));
    EXPECT_TRUE(kafka_.command(adding(deny, "*"), true));
}

TEST_F(DeclaredRights, AnImportLocksOthersOutOnlyWithAConsent) {
    kafka_.configuration.authorization.allow_everyone = true;
    const coordinator::Inventory granted{.acls = std::set{sim::read_acl("u", "a")}};
    EXPECT_FALSE(import(granted, false, true));
    EXPECT_TRUE(import(granted, true));
}

}  // namespace
}  // namespace ballast
