#include <gmock/gmock.h>

#include "common/base/bytes.hpp"
#include "coordinator/admin/declared/declaration_review.hpp"
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/topics/import_plan.hpp"
#include "coordinator/cli/config/declaration_wait.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/directory_migration.hpp"
#include "tests/unit/declarations/declared_objects.hpp"

namespace ballast {
namespace {

TEST_F(DeclaredObjects, ShorterRetentionNeedsAMarkWithItsValue) {
    const std::string entry = "config: {retention.ms: 10, max.message.bytes: 20}";
    EXPECT_THAT(declare_topic(entry), ElementsAre(HasSubstr("(max.message.bytes: 5000 -> 20)")));
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("`confirm: {retention.ms: 10}`")));
    EXPECT_THAT(declare_topic(entry + ", confirm: {retention.ms: 500}"), IsEmpty());
    EXPECT_THAT(declare_topic(entry + ", confirm: {retention.ms: 10}"), SizeIs(1));
    EXPECT_THAT(report_.refused, IsEmpty());
}

TEST_F(DeclaredObjects, AUnitThatAnOlderVersionStoredNeedsANewConfirmation) {
    const auto replace = [](auto& stored, const std::string& from, const std::string& to) {
        for (auto at = stored->find(from); at != std::string::npos; at = stored->find(from)) {
            stored->replace(at, from.size(), to);
        }
    };
    // Kafka refuses this unit, as it refused all units then.
    declare_topic("config: {retention.ms: 10xs}, confirm: {retention.ms: 10xs}");
    setting("retention.ms") = "5000";
    auto& text = kafka_.files.declarations;
    auto& record = kafka_.files.record;
    const auto digest = [&] { return sha256_hex(text->substr(text->find('\n') + 1)); };
    const auto before = digest();
    replace(text, "10xs", "10ms");
    replace(record, "10xs", "10ms");
    replace(record, before, digest());
    record = migrated_record(*record, *text);

    EXPECT_THAT(pass(), IsEmpty());
    EXPECT_FALSE(report_.is_outdated);
    EXPECT_EQ(setting("retention.ms"), "5000");
}

TEST_F(DeclaredObjects, OneAdvisedLineConfirmsAllOfAnEntry) {
    const std::string entry =
        "partitions: 3, config: {retention.ms: '+10 ', cleanup.policy: 'compact, delete'}";
    EXPECT_THAT(declare_topic(entry), IsEmpty());
    EXPECT_THAT(report_.refused, SizeIs(3));
    EXPECT_THAT(declare_topic(entry + ", " + advised_line()), SizeIs(1));
    EXPECT_THAT(pass(), IsEmpty());
    EXPECT_THAT(report_.refused, IsEmpty());
}

TEST_F(DeclaredObjects, AnOldMarkDoesNotUndoRetentionThatWasRaisedByHand) {
    const std::string entry = "config: {retention.ms: 10}, confirm: {retention.ms: 10}";
    ASSERT_THAT(declare_topic(entry), SizeIs(1));
    setting("retention.ms") = "5000";
    for (int again = 0; again < 2; ++again) {
        EXPECT_THAT(declare_topic(entry), IsEmpty());
        EXPECT_THAT(report_.drift, ElementsAre(HasSubstr("retention.ms is 5000")));
    }
}

TEST_F(DeclaredObjects, AHigherMinimumWaitsUntilTheReplicasAreInSync) {
    kafka_.topics["a"].replicas = 3;
    setting("min.insync.replicas") = "2";
    ASSERT_THAT(declare_topic("config: {min.insync.replicas: 3}"), SizeIs(1));
    kafka_.lagging_replicas = 1;
    setting("min.insync.replicas") = "2";
    EXPECT_THAT(pass(), IsEmpty());
    EXPECT_THAT(report_.drift, ElementsAre(HasSubstr("writes with acks=all would fail")));
    EXPECT_THAT(report_.waiting, IsEmpty());
    EXPECT_THAT(declare_topic("config: {min.insync.replicas: 3}"), IsEmpty());
    kafka_.lagging_replicas = 0;
    EXPECT_THAT(pass(), ElementsAre(HasSubstr("min.insync.replicas: 2 -> 3")));
}

TEST_F(DeclaredObjects, AMarkCanRemoveAMinimumWhileReplicasLag) {
    kafka_.topics["a"].replicas = 3;
    ASSERT_THAT(declare_topic("config: {min.insync.replicas: 2}"), SizeIs(1));
    kafka_.lagging_replicas = 1;
    EXPECT_THAT(declare_topic("config: {min.insync.replicas: 3}"), IsEmpty());
    EXPECT_THAT(report_.waiting, SizeIs(1));
    EXPECT_THAT(declare_topic("partitions: 2"), IsEmpty());
    EXPECT_THAT(report_.refused, testing::Contains(HasSubstr("could fail")));
    EXPECT_THAT(declare_topic(advised_line()), SizeIs(1));
}

TEST_F(DeclaredObjects, AnImportOfTheBrokersMinimumKnowsTheTopicsThatInheritIt) {
    kafka_.topics["a"].replicas = 3;
    kafka_.lagging_replicas = 1;
    const auto blocks_writes = [&] {
        const auto present = kafka_.read({.topics = {"a"}, .has_access = false}).value().inventory;
        const auto set = import_change_set(
            kafka_, present, {.brokers = {{guard::kMinIsrKey, kafka::ConfigOperation::set, "3"}}});
        return std::ranges::any_of(effects_of(set.value().brokers.at(0)),
                                   &guard::Effect::blocks_writes);
    };
    EXPECT_TRUE(blocks_writes());
    setting("min.insync.replicas") = "1";
    EXPECT_FALSE(blocks_writes());
}

TEST_F(DeclaredObjects, ASecondDeletionNeedsACodeThatCountsOnce) {
    ASSERT_THAT(declare_topic("delete: true"), ElementsAre("deleted topic a"));
    declare_topic("partitions: 1");
    EXPECT_THAT(declare_topic("delete: true"), IsEmpty());
    const auto confirmed = "delete: true, " + advised_line();
    EXPECT_THAT(declare_topic(confirmed), ElementsAre("deleted topic a"));
    declare_topic("partitions: 1");
    EXPECT_THAT(declare_topic(confirmed), IsEmpty());
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("another object")));
}

TEST_F(DeclaredObjects, AMarkIsSpentEvenIfItHadNoEffect) {
    const std::string shorter = "config: {retention.ms: 10}, ";
    const std::string longer = "config: {retention.ms: 5000}";
    kafka_.is_reachable = false;
    declare_topic(shorter + "confirm: {retention.ms: 10}");
    kafka_.is_reachable = true;
    declare_topic(longer);
    EXPECT_THAT(declare_topic(shorter + "confirm: {retention.ms: 10}"), IsEmpty());
    const auto with_code = shorter + advised_line();
    setting("retention.ms") = "10";
    declare_topic(with_code);
    declare_topic(longer);
    EXPECT_THAT(declare_topic(with_code), IsEmpty());
    EXPECT_THAT(declare_topic(shorter + advised_line()), SizeIs(1));
}

TEST_F(DeclaredObjects, ThePeriodicPassFinishesOnlyWhatWasConfirmed) {
    kafka_.is_reachable = false;
    declare_topic("delete: true");
    kafka_.is_reachable = true;
    EXPECT_THAT(pass(), IsEmpty());
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("could not be checked")));
    kafka_.allows_deletion = false;
    EXPECT_THAT(declare_topic("delete: true"), IsEmpty());
    kafka_.allows_deletion = true;
    EXPECT_THAT(pass(), ElementsAre("deleted topic a"));
}

TEST_F(DeclaredObjects, TheMarksOfASubmittedFileExpire) {
    for (const int minutes : {11, 1}) {
        ASSERT_TRUE(submit_declarations(*kafka_.store(), file("topics: [{name: a, delete: true}]"),
                                        SystemClock().wall() - std::chrono::minutes{minutes}));
        EXPECT_EQ(pass().empty(), minutes == 11);
    }
}

TEST_F(DeclaredObjects, APreviewRefusesTheSameAndChangesNothing) {
    const auto* const text =
        "topics: [{name: a, delete: true}, {name: b.c}, {name: b_c}, {name: d, config: {x: 1}}]";
    EXPECT_THAT(pass({.file = file(text), .is_preview = true}),
                ElementsAre("delete topic a", "create topic b.c"));
    const auto refused = report_.refused;
    EXPECT_THAT(refused, ElementsAre(HasSubstr("collides"), HasSubstr("topic d")));
    EXPECT_FALSE(kafka_.files.record || kafka_.files.declarations);
    EXPECT_THAT(declare(text), SizeIs(2));
    EXPECT_EQ(report_.refused, refused);
}

TEST_F(DeclaredObjects, OnlyASettingThatWasDeclaredIsRemoved) {
    setting("segment.ms") = "7";
    ASSERT_THAT(declare_topic("config: {max.message.bytes: 20}"), SizeIs(1));
    EXPECT_THAT(declare_topic("partitions: 2"), ElementsAre(HasSubstr("max.message.bytes")));
    EXPECT_THAT(report_.drift,
                ElementsAre(HasSubstr("segment.ms is set to 7 but is not declared")));
}

TEST_F(DeclaredObjects, PartitionsAreAddedOnlyWithAMarkAndNeverRemoved) {
    EXPECT_THAT(declare_topic("partitions: 1"), IsEmpty());
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("cannot remove partitions")));
    EXPECT_THAT(declare_topic("partitions: 4"), IsEmpty());
    EXPECT_THAT(declare_topic("partitions: 4, confirm: {partitions: 4}"),
                ElementsAre(HasSubstr("partitions: 2 -> 4")));
}

TEST_F(DeclaredObjects, FewerReplicasNeedAMarkAndMoreDoNot) {
    for (const auto& [entry, moves] : {std::pair{"replicas: 1", 0U},
                                       {"replicas: 1, confirm: {replicas: 1}", 1U},
                                       {"replicas: 3", 1U},
                                       {"replicas: 2", 0U}}) {
        EXPECT_THAT(declare_topic(entry), IsEmpty());
        EXPECT_EQ(report_.reassignments.size(), moves) << entry;
    }
}

TEST_F(DeclaredObjects, ACancelledReassignmentStaysCancelledWithoutTheJournal) {
    declare_topic("replicas: 3");
    record_reassignments(Overrides(kafka_.store()), {{"a", 3}}, "rebalance-1");
    kafka_.topics["a"].replicas = 3;
    pass({.active_operation = "rebalance-1"});
    EXPECT_THAT(report_.waiting, SizeIs(1));
    kafka_.topics["a"].replicas = 2;
    declare_topic("replicas: 3");
    EXPECT_TRUE(report_.reassignments.empty());
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("rebalance-1 was cancelled")));
}

TEST_F(DeclaredObjects, AReplicationFactorThatACommandSetIsAnOverride) {
    declare_topic("replicas: 2");
    record_reassignments(Overrides(kafka_.store()), {{"a", 1}}, "rebalance-1");
    pass();  // It began before the operation did.
    kafka_.topics["a"].replicas = 1;
    pass();
    EXPECT_TRUE(report_.reassignments.empty());
    EXPECT_THAT(report_.overrides, SizeIs(1));
}

TEST_F(DeclaredObjects, AnOverrideLastsUntilItIsDroppedOrItsDeclarationChanges) {
    declare_topic("config: {retention.ms: 9000}");
    for (const bool drops : {true, false}) {
        ASSERT_TRUE(kafka_.alter("a", {.config = {{"retention.ms", "100"}}}, true));
        EXPECT_THAT(declare_topic("config: {retention.ms: 9000}"), IsEmpty());
        EXPECT_THAT(report_.overrides, ElementsAre("retention.ms of topic a is 100"));
        setting("retention.ms") = "50";
        EXPECT_THAT(pass(), ElementsAre(HasSubstr("50 -> 100")));
        ASSERT_TRUE(!drops || kafka_.drop("topics/a/retention.ms"));
        EXPECT_THAT(drops ? pass() : declare_topic("config: {retention.ms: 8000}"), SizeIs(1));
        EXPECT_THAT(report_.overrides, IsEmpty());
    }
}

TEST_F(DeclaredObjects, AnEmergencyChangeDoesNotDependOnTheRecord) {
    const auto effects = make_changes(kafka_, Overrides(fail(ErrorKind::io, "the disk is full")),
                                      {.acls = {{.added = {sim::read_acl("u", "x")}}}}, {}, false);
    EXPECT_THAT(effects.value().at(0).message, HasSubstr("no override can be recorded"));
    EXPECT_THAT(*kafka_.acls, SizeIs(1));
}

TEST_F(DeclaredObjects, ARevocationThatCannotBeRecordedIsMadeButFails) {
    kafka_.acls = std::set{sim::read_acl("u", "x")};
    const auto done = make_changes(kafka_, Overrides(fail(ErrorKind::io, "the disk is full")),
                                   {.acls = {{.removed = {sim::read_acl("u", "x")}}}},
                                   guard::Consent::to_everything(), false);
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().code, "REVOCATION_NOT_ENFORCED");
    EXPECT_THAT(*kafka_.acls, IsEmpty());
}

TEST_F(DeclaredObjects, ARotatedPasswordDoesNotReturnWithItsFile) {
    const auto* const text = "users: [{name: u, passwordFile: /p}]";
    kafka_.password_files["u"] = "leaked";
    declare(text);
    ASSERT_TRUE(kafka_.change_user({"u", guard::UserChange::Kind::replace}));
    EXPECT_THAT(declare(text), IsEmpty());
    for (const std::string password : {"new", "leaked"}) {
        kafka_.password_files["u"] = password;
        pass();
        EXPECT_EQ(kafka_.logins["u"], "new");
        EXPECT_EQ(report_.overrides.empty(), password == "new");
    }
    kafka_.files.record.reset();
    EXPECT_THAT(declare(text), IsEmpty());
    ASSERT_TRUE(kafka_.drop("users/u/password"));
    EXPECT_THAT(pass(), ElementsAre("set the password of user u"));
}

TEST_F(DeclaredObjects, AnAclIsRevokedWithItsLineButNotWithItsUser) {
    declare(reader_of("x, y"));
    EXPECT_THAT(*kafka_.acls, SizeIs(2));
    EXPECT_THAT(declare(reader_of("x, y")), IsEmpty());
    EXPECT_THAT(declare(reader_of("x")), ElementsAre(HasSubstr("remove ACL")));
    EXPECT_THAT(declare("users: []"), IsEmpty());
    EXPECT_THAT(report_.drift, ElementsAre(HasSubstr("no longer declared")));
    EXPECT_THAT(declare("users: [{name: u, delete: true}]"),
                ElementsAre("deleted user u", HasSubstr("remove ACL")));
    declare(reader_of("x"));
    EXPECT_THAT(declare("users: [{name: u, delete: true}]"), IsEmpty()) << "the mark is used";
}

TEST_F(DeclaredObjects, ADeletedUserLosesItsUndeclaredAclsTooAndOpensNothing) {
    declare(reader_of("x"));
    kafka_.configuration.authorization.allow_everyone = true;
    kafka_.acls->insert(sim::read_acl("u", "by-hand"));
    declare("users: [{name: u, delete: true}]");
    EXPECT_THAT(report_.refused, IsEmpty());
    EXPECT_THAT(*kafka_.acls, ElementsAre(sim::read_acl("ballast-agent", "by-hand"),
                                          sim::read_acl("ballast-agent", "x")));
    EXPECT_THAT(pass(), IsEmpty());
    EXPECT_THAT(report_.drift, IsEmpty());
}

TEST_F(DeclaredObjects, AUserOfAnotherCaIsDeletedOnceAlthoughItHasNoAcl) {
    const std::string deleted = "users: [{name: u, authentication: external, delete: true}]";
    kafka_.configuration.kafka.listeners.push_back({"certs", 9093, "internal", "", true, "mtls"});
    kafka_.configuration.security.certificates = "/etc/kafka/certificates";
    EXPECT_THAT(declare(deleted), ElementsAre("deleted user u"));
    EXPECT_THAT(pass(), IsEmpty());
    EXPECT_THAT(declare(deleted), IsEmpty());
    EXPECT_THAT(report_.refused, IsEmpty());
    EXPECT_THAT(report_.drift, IsEmpty());
}

TEST_F(DeclaredObjects, AnUnchangedFileWritesNothing) {
    declare(reader_of("x"));
    declare(reader_of("x"));
    kafka_.steps_left = 1;  // The next write would be the coordinator's last.
    EXPECT_THAT(declare(reader_of("x")), IsEmpty());
    EXPECT_EQ(kafka_.steps_left, 1);
}

TEST_F(DeclaredObjects, AnAclThatACommandAddsRightAfterItsRemovalStays) {
    declare(reader_of("x, y"));
    declare(reader_of("x"));
    ASSERT_TRUE(kafka_.command({.acls = {{.added = {sim::read_acl("u", "y")}}}}, false));
    EXPECT_THAT(pass(), IsEmpty());
}

TEST_F(DeclaredObjects, AUserWhoseDeletionIsRefusedKeepsEverything) {
    const std::string others = "}]\nacls: [{user: u, operations: read, topics: z}]";
    const std::string deleted = "users: [{name: u, delete: true";
    declare(deleted + others);
    declare(
        "users: [{name: u, acls: [{operations: read, topics: x}], quotas: {producer_byte_rate: 9}" +
        others);
    EXPECT_THAT(declare(deleted + others), IsEmpty());
    EXPECT_THAT(
        declare(deleted + ", " + advised_line() + others),
        ElementsAre("deleted user u", HasSubstr("remove producer"), HasSubstr("remove ACL")));
}

TEST_F(DeclaredObjects, ARestoredPasswordNeverReplacesTheOneInKafka) {
    declare("users: [{name: u}]");
    kafka_.logins["u"] = "rotated after the backup";
    kafka_.files.was_restored = true;
    declare("users: [{name: u}]");
    kafka_.needs_another_mechanism = true;
    EXPECT_THAT(pass(), IsEmpty());
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("`ballast user rotate u`")));
}

TEST_F(DeclaredObjects, MoreObjectsThanTheRecordHoldsAreStillApplied) {
    kafka_.largest_record = 800;
    declare(reader_of("a, b, c, d, e, f, g, h"));
    EXPECT_THAT(*kafka_.acls, SizeIs(8));
    EXPECT_THAT(report_.waiting, ElementsAre(HasSubstr("too large")));
}

TEST_F(DeclaredObjects, AnAclThatWasAddedByHandIsReportedAndKept) {
    kafka_.acls->insert(sim::read_acl("u", "x"));
    EXPECT_THAT(declare("users: [{name: u}]"), ElementsAre("created user u"));
    EXPECT_THAT(report_.drift, ElementsAre(HasSubstr("is not declared")));
}

TEST_F(DeclaredObjects, AclsWaitForTheAuthorizer) {
    kafka_.acls.reset();
    declare(reader_of("x"));
    EXPECT_FALSE(report_.has_all_acls);
    kafka_.acls.emplace();
    pass();
    EXPECT_TRUE(report_.has_all_acls);
}

TEST_F(DeclaredObjects, ALimitCanBeOverriddenAndIsRemovedWithItsLine) {
    const std::string entry = "users: [{name: u, quotas: {producer_byte_rate: 1000}}]";
    const kafka::QuotaEntity user{{"user", "u"}};
    declare(entry);
    EXPECT_EQ(kafka_.quotas[user]["producer_byte_rate"], 1000);
    ASSERT_TRUE(kafka_.command({.quotas = {{user, {{"producer_byte_rate", 5}}}}}, false));
    EXPECT_THAT(declare(entry), IsEmpty());
    declare("users: [{name: u}]");
    EXPECT_THAT(kafka_.quotas[user], IsEmpty());
}

TEST_F(DeclaredObjects, RestoredOnesAreOnlyComparedUntilAFileIsApplied) {
    declare(reader_of("x"));
    const auto backup = kafka_.files;
    declare("users: [{name: u, delete: true}]");
    kafka_.files = backup;
    kafka_.files.was_restored = true;
    for (int again = 0; again < 2; ++again) {
        EXPECT_THAT(pass(), SizeIs(2));
        EXPECT_TRUE(report_.is_outdated && kafka_.logins.empty() && kafka_.acls->empty());
    }
    EXPECT_THAT(declare("topics: [{name: a, delete: true}, {name: b}]"),
                ElementsAre("created topic b"));
    EXPECT_THAT(report_.refused,
                ElementsAre(HasSubstr("restored or lost"), HasSubstr("no longer declared")));
}

TEST_F(DeclaredObjects, ThoseThatAreNewerThanARestoreNeedNoCode) {
    declare("topics: [{name: a}]");
    kafka_.files.was_restored = true;
    declare_and_confirm("topics: [{name: a}, {name: b}, {name: c}]\nusers: [{name: u}]");
    EXPECT_THAT(declare("topics: [{name: a, delete: true}, {name: b, delete: true}, {name: c}]\n"
                        "users: [{name: u, delete: true}]"),
                ElementsAre("deleted topic b", "deleted user u"));
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("restored or lost")));
    kafka_.files.was_restored = true;
    EXPECT_THAT(declare("topics: [{name: c, delete: true}]"), IsEmpty());
}

TEST_F(DeclaredObjects, ThoseOfAHostBundleApplyOnlyToANewCluster) {
    kafka_.files = {.declarations = "topics: [{name: a}, {name: b}]"};
    pass();
    EXPECT_FALSE(kafka_.topics.contains("b"));
    kafka_.files = {.declarations = "topics: [{name: b}]"};
    EXPECT_THAT(pass(), ElementsAre("created topic b"));
    EXPECT_THAT(declare("topics: [{name: b, delete: true}]"), SizeIs(1));
}

// The coordinator of commit 88ed39e3 wrote these files after it had deleted `old` and `leaver` and
// shortened the retention of `orders`.
TEST_F(DeclaredObjects, ThoseOfFormat4RepeatNoDeletion) {
    const std::filesystem::path folder = BALLAST_DECLARED;
    const auto text = read_file(folder / kDeclarationsFile).value();
    kafka_.files = {.declarations = text,
                    .record = migrated_record(read_file(folder / kDeclarationsRecord).value())};
    kafka_.create_topic("old");
    kafka_.create_topic("orders");
    kafka_.logins["leaver"] = "again";
    EXPECT_THAT(pass(),
                ElementsAre("created user billing", HasSubstr("quota"), HasSubstr("create ACL")));
    EXPECT_THAT(report_.drift, SizeIs(3));
    EXPECT_THAT(declare("topics: [{name: a, delete: true}]"), ElementsAre("deleted topic a"));
    EXPECT_THAT(declare(text), IsEmpty());
    EXPECT_THAT(report_.refused, testing::AllOf(SizeIs(3), Each(HasSubstr("counts only once"))));
}

TEST(DeclarationReview, FindsWhatNeedsNoCluster) {
    auto cluster = document::new_document("4.4.0");
    cluster.declared = parse_declarations(R"(
topics:
  - {name: a.b, config: {retention.ms: "+5 ", cleanup.policy: "compact, delete", remote.storage.enable: true}}
  - {name: a_b, config: {retention_ms: 1, retention.ms: 7x, num.io.threads: 1, min.insync.replicas: 2}}
acls: [{user: u, operations: read, topics: a, host: app.example.com}]
quotas: [{user: "*", limits: {producer_byte_rate: 1M}}])",
                                          "")
                           .value();
    const auto review = review_declarations(cluster);
    const auto says = [](const char* text) {
        return testing::ResultOf([](const auto& problem) { return to_string(problem); },
                                 HasSubstr(text));
    };
    EXPECT_THAT(review.refusals, ElementsAre(says("collides"), says("num.io.threads: unknown"),
                                             says("'7x'"), says("did you mean retention.ms?")));
    EXPECT_THAT(review.warnings, ElementsAre(says("not an IP address"), says("<default>")));
}

TEST(DeclarationWait, EndsWellOnlyIfNothingIsPending) {
    using enum cli::DeclarationWait;
    const auto stall = cli::kDeclarationsStall;
    const std::pair<cli::DeclarationProgress, cli::DeclarationWait> rows[] = {
        {{.has_expired = true, .stalled = stall}, over},
        {{.is_pending = true, .stalled = stall / 2}, goes_on},
        {{.is_pending = true, .stalled = stall}, given_up},
        {{.is_pending = true, .is_patient = true, .stalled = stall}, goes_on},
        {{.is_pending = true, .has_expired = true, .is_patient = true}, given_up}};
    for (const auto& [progress, verdict] : rows) {
        EXPECT_EQ(judge_declaration_wait(progress), verdict);
    }
}

}  // namespace
}  // namespace ballast
