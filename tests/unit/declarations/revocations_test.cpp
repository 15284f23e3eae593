#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/declarations/declared_objects.hpp"

namespace ballast {
namespace {

TEST_F(DeclaredObjects, ARevokedAclReturnsOnlyWithACodeThatCountsOnce) {
    declare(reader_of("x, y"));
    ASSERT_TRUE(kafka_.command({.acls = {{.removed = {sim::read_acl("u", "y")}}}}, false));
    EXPECT_THAT(declare(reader_of("x, y")), IsEmpty());
    EXPECT_THAT(declare(reader_of("x")), IsEmpty());
    EXPECT_THAT(declare(reader_of("x, y, z")), SizeIs(1)) << "the first grant on z is made";
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("was revoked through Ballast")));
    EXPECT_FALSE(report_.has_all_acls);
    const auto confirmed = reader_of("x, y, z") + access_line();
    EXPECT_THAT(declare(confirmed), SizeIs(1));
    kafka_.acls->erase(sim::read_acl("u", "y"));
    EXPECT_THAT(pass(), SizeIs(1)) << "what another tool removes is set back";
    EXPECT_THAT(declare(reader_of("x, z")), SizeIs(1));
    EXPECT_THAT(declare(confirmed), IsEmpty());
}

TEST_F(DeclaredObjects, TheLastAclOfAResourceStaysUntilThatIsConfirmed) {
    kafka_.configuration.authorization.allow_everyone = true;
    declare_and_confirm(reader_of("x, y"));
    EXPECT_THAT(declare(reader_of("x")), IsEmpty());
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("declare a deny ACL")));
    const auto line = access_line();
    EXPECT_THAT(declare(reader_of("y") + line), IsEmpty()) << "the code is for another resource";
    const auto denied =
        reader_of("x") + "\nacls: [{user: u, operations: read, topics: y, deny: true}]";
    EXPECT_THAT(declare(denied), SizeIs(2));
    EXPECT_THAT(declare(reader_of("x")), IsEmpty());
    EXPECT_FALSE(kafka_.allows("ANONYMOUS", "y"));
    EXPECT_THAT(declare(reader_of("x") + access_line()), SizeIs(1));
    EXPECT_TRUE(kafka_.allows("ANONYMOUS", "y"));
}

TEST_F(DeclaredObjects, APasswordThatItsFileReplacedDoesNotReturn) {
    for (const auto* const password : {"leaked", "fresh", "leaked"}) {
        kafka_.password_files["u"] = password;
        declare("users: [{name: u, passwordFile: /password}]");
    }
    EXPECT_EQ(kafka_.logins.at("u"), "fresh");
    EXPECT_THAT(report_.overrides, SizeIs(1));
    ASSERT_TRUE(kafka_.drop(password_path("u")));
    pass();
    EXPECT_EQ(kafka_.logins.at("u"), "leaked");
    kafka_.password_files["u"] = "third";
    pass();
    kafka_.password_files["u"] = "fresh";
    pass();
    ASSERT_TRUE(kafka_.drop(password_path("u")));
    pass();
    kafka_.password_files["u"] = "leaked";
    pass();
    EXPECT_EQ(kafka_.logins.at("u"), "fresh") << "a drop is for the one password in the file";
}

TEST_F(DeclaredObjects, TheRefusalNamesAnOpenedResourceAmongManyGrants) {
    kafka_.configuration.authorization.allow_everyone = true;
    const std::string other = "\nacls: [{user: v, operations: read, topics: '*'}]";
    declare_and_confirm(reader_of("b, c, d, e, f, g, h") + other);
    declare(reader_of("payroll") + other);
    ASSERT_TRUE(kafka_.command({.acls = {{.removed = {sim::read_acl("v", "*")}}}}, false, true));
    declare(reader_of("b, c, d, e, f, g, h"));
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("the last ACL on topic payroll")));
    EXPECT_THAT(report_.effects, SizeIs(8));
}

TEST_F(DeclaredObjects, ABundleDoubtsItsGrantsOnlyIfTheClusterIsNotNew) {
    const auto text = "topics: [{name: b}]\n" + reader_of("b");
    kafka_.files = {.declarations = text};
    EXPECT_THAT(declare(text), SizeIs(3)) << "it is applied before the first pass";
    const std::string acls = "acls: [{user: u, operations: read, topics: [b, c]}]";
    kafka_.files = {.declarations = acls};
    EXPECT_THAT(declare(acls), IsEmpty());
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("may have been revoked")));
}

TEST_F(DeclaredObjects, AnImportAsksAlsoInAClusterWithoutDeclarations) {
    const auto acl = sim::read_acl("u", "a");
    const coordinator::Inventory granted{.acls = std::set{acl}};
    EXPECT_TRUE(import(granted, false));
    EXPECT_FALSE(import({.acls = std::set<kafka::Acl>()}, false, false, true));
    EXPECT_TRUE(import({.acls = std::set<kafka::Acl>()}, true, false, true));
    EXPECT_THAT(import(granted, true).error().message, HasSubstr("was revoked through Ballast"));
    EXPECT_FALSE(kafka_.files.declarations);
    EXPECT_THAT(declare(reader_of("a, b")), SizeIs(2));
    EXPECT_THAT(report_.refused, SizeIs(1));
    EXPECT_TRUE(import(granted, false, true));
    EXPECT_FALSE(import({.topics = {{"a", {3, 2, {}}}}}, false)) << "it adds partitions";
}

TEST_F(DeclaredObjects, AnImportAsksBeforeItEndsAnOverride) {
    declare_topic("config: {retention.ms: 9000}");
    ASSERT_TRUE(kafka_.alter("a", {.config = {{"retention.ms", "100"}}}, true));
    const coordinator::Inventory before{.topics = {{"a", {2, 2, {{"retention.ms", "9000"}}}}}};
    EXPECT_THAT(import(before, false).error().message, HasSubstr("ends an override"));
    EXPECT_EQ(setting("retention.ms"), "100");
    EXPECT_TRUE(import(before, true));
}

TEST_F(DeclaredObjects, AFullRecordRefusesNoRevocationAndThenAsksOnce) {
    declare(reader_of("x"));
    kafka_.largest_record = kafka_.files.record->size() + 100;
    for (int topic = 0; topic < 20; ++topic) {
        const auto name = std::to_string(topic);
        ASSERT_TRUE(kafka_.command({.acls = {{.removed = {sim::read_acl("v", name)}}}}, false));
        EXPECT_THAT(*kafka_.files.record, HasSubstr(acl_path(sim::read_acl("v", name))));
    }
    kafka_.largest_record = std::string::npos;
    EXPECT_THAT(declare(reader_of("x, y, z")), IsEmpty());
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("no room for the oldest revocations")));
    EXPECT_THAT(declare(reader_of("x, y, z") + access_line()), SizeIs(2));
    EXPECT_THAT(declare(reader_of("w, x, y, z")), SizeIs(1));
}

// These files have the format of 0.2.0. A file has revoked the ACL on y, and a command that on z.
TEST_F(DeclaredObjects, TheRevocationsOfTheLastReleaseStillCount) {
    const ballast::test::TemporaryFolder copy;
    std::filesystem::copy(BALLAST_REVOKED, copy.path(), std::filesystem::copy_options::recursive);
    const AdminCluster cluster{.folder = {copy.path()}};
    const auto store = open_declarations(cluster, StoreUse::reads).value();
    kafka_.files = {.declarations = store->read_declarations().value(),
                    .record = store->read_record().value()};
    EXPECT_THAT(pass(), ElementsAre("created user u", HasSubstr("topic x")));
    EXPECT_THAT(report_.overrides, SizeIs(1));
    EXPECT_THAT(declare(reader_of("w, x, y, z")), ElementsAre(HasSubstr("topic w")));
    EXPECT_THAT(report_.refused,
                ElementsAre(HasSubstr("topic y from any host\", which was revoked")));
}

}  // namespace
}  // namespace ballast
