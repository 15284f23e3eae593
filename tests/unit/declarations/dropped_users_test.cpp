// A file that leaves a user out.
#include "tests/unit/declarations/declared_objects.hpp"

namespace ballast {
namespace {

class DroppedUsers : public DeclaredObjects {
  protected:
    std::string keeping_line() const {
        const auto& text = report_.dropped_users;
        const auto at = text.find("access@");
        return "\nconfirmAccess: " + text.substr(at, text.find(' ', at) - at);
    }
};

TEST_F(DroppedUsers, AreRefusedAndKeepTheirAccessWhileTheRestApplies) {
    declare(reader_of("x"));
    EXPECT_THAT(declare("topics: [{name: b}]"), ElementsAre("created topic b"));
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("still have access: u.")));
    EXPECT_THAT(pass(), IsEmpty());
    EXPECT_THAT(report_.refused, SizeIs(1));
    EXPECT_TRUE(kafka_.logins.contains("u"));
    EXPECT_THAT(*kafka_.acls, SizeIs(1));
    EXPECT_THAT(declare(reader_of("x")), IsEmpty());
    EXPECT_THAT(report_.refused, IsEmpty());
}

TEST_F(DroppedUsers, AreDeletedByAMarkOrACommand) {
    declare("users: [{name: u}, {name: v}]");
    declare("users: [{name: u, delete: true}]");
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("access: v.")));
    ASSERT_TRUE(kafka_.change_user({"v", guard::UserChange::Kind::remove}));
    declare("users: []");
    EXPECT_THAT(report_.refused, IsEmpty());
}

TEST_F(DroppedUsers, StayUnmanagedWithACodeThatCountsOnce) {
    declare("users: [{name: u}]");
    declare("users: []");
    const auto keeping = "users: []" + keeping_line();
    for (const auto& text : {keeping, keeping, std::string("users: []")}) {
        declare(text);
        EXPECT_THAT(report_.refused, IsEmpty());
    }
    EXPECT_TRUE(kafka_.logins.contains("u"));
    declare("users: [{name: u}]");
    declare(keeping);
    EXPECT_THAT(report_.refused, SizeIs(1));
}

TEST_F(DroppedUsers, OfAnotherIssuerCountOnlyWithAnAcl) {
    declare(
        "users: [{name: u, authentication: external}, "
        "{name: v, authentication: external, acls: [{operations: read, topics: x}]}]");
    kafka_.logins.clear();
    kafka_.files.passwords.clear();
    declare("users: []");
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("access: v.")));
}

TEST_F(DroppedUsers, AreNoticedByAPodThatLacksTheEarlierFile) {
    declare("users: [{name: u}]");
    kafka_.files.declarations.reset();
    ASSERT_TRUE(submit_declarations(*kafka_.store(), {}, SystemClock().wall()));
    ASSERT_TRUE(kafka_.files.declarations) << "the coordinator makes no pass without it";
    pass();
    EXPECT_THAT(report_.refused, SizeIs(1));
}

TEST_F(DroppedUsers, OfAnEarlierReleaseAreOnlyDrift) {
    declare(reader_of("x"));
    declare("users: []");
    auto record = parse_applied_record(*kafka_.files.record).value();
    record.users.clear();
    kafka_.files.record = record_text(record);
    declare("users: []");
    EXPECT_THAT(report_.refused, IsEmpty());
    EXPECT_THAT(report_.drift, SizeIs(1));
}

TEST_F(DroppedUsers, DoNotIncludeTheImpliedAdministrator) {
    declare("users: [{name: admin, listener: clients}]");
    declare("users: []");
    EXPECT_THAT(report_.refused, IsEmpty());
}

}  // namespace
}  // namespace ballast
