#include "coordinator/admin/change_batch.hpp"

#include "common/base/collect.hpp"
#include "common/base/json_values.hpp"
#include "common/yaml/emit.hpp"
#include "coordinator/import/export_file.hpp"
#include "coordinator/inventory/inventory_json.hpp"
#include "tests/unit/declarations/declared_objects.hpp"

namespace ballast {
namespace {

template <class Change>
ApprovedChange approved_change(Change change) {
    return guard::approve(std::move(change), {.loss = true}).value();
}

ApprovedChange new_topic(const std::string& name, int partitions) {
    return approved_change(guard::TopicCreation{.name = name, .partitions = partitions});
}

std::vector<std::size_t> batch_sizes(const std::vector<ApprovedChange>& changes) {
    return to_vector(split_into_batches(changes, kMostBatchRecords),
                     [](ChangeBatch batch) { return batch.size(); });
}

TEST(ChangeBatches, EndAtALimitAnotherKindARepeatedObjectOrADeletion) {
    EXPECT_THAT(batch_sizes({new_topic("a", 900), new_topic("b", 900), new_topic("c", 900)}),
                ElementsAre(2, 1));
    EXPECT_THAT(batch_sizes({new_topic("a", 1), new_topic("b", 9000), new_topic("c", 1)}),
                ElementsAre(1, 1, 1));
    const auto quota = approved_change(guard::QuotaChange{.entity = {{"user", "u"}}});
    EXPECT_THAT(batch_sizes({new_topic("a", 1), quota, quota}), ElementsAre(1, 1, 1));
    EXPECT_THAT(batch_sizes({approved_change(guard::TopicDeletion{"a.b"}), new_topic("a_b", 1),
                             new_topic("c", 1)}),
                ElementsAre(1, 2));
}

TEST(ChangeBatches, HoldAHundredDeletionsOfTopics) {
    std::vector<ApprovedChange> changes;
    changes.reserve(250);
    for (int i = 0; i < 250; ++i) {
        changes.push_back(approved_change(guard::TopicDeletion{"topic-" + std::to_string(i)}));
    }
    EXPECT_THAT(batch_sizes(changes), ElementsAre(100, 100, 50));
}

TEST(ChangeBatches, TheirEventsNameEveryObject) {
    std::vector<ApprovedChange> changes;
    changes.reserve(900);
    for (int i = 0; i < 900; ++i) {
        changes.push_back(new_topic("topic-" + std::to_string(i), 1));
    }
    std::string all;
    for (const auto& event : announcements_of(changes)) {
        EXPECT_LT(event.size(), 4500U);
        all += event + ",";
    }
    for (int i = 0; i < 900; ++i) {
        EXPECT_TRUE(all.contains(" topic-" + std::to_string(i) + ",")) << i;
    }
}

TEST_F(DeclaredObjects, ARefusedTopicLeavesTheRestOfItsBatch) {
    EXPECT_THAT(declare("topics: [{name: b}, {name: c, config: {retention.ms: x}}, {name: d}]"),
                ElementsAre("created topic b", "created topic d"));
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("topic c")));
}

TEST_F(DeclaredObjects, AKillCostsAtMostOneConsent) {
    const auto topics = [](const std::string& entry) {
        return fmt::format("topics: [{{name: b{0}}}, {{name: c{0}}}, {{name: d{0}}}]", entry);
    };
    declare(topics(""));
    const auto files = kafka_.files;
    const auto present = kafka_.topics;
    for (int steps = 1; steps < 30; ++steps) {
        kafka_.files = files;
        kafka_.topics = present;
        kafka_.steps_left = steps;
        (void)kafka_.pass({.file = file(topics(", partitions: 2, confirm: {partitions: 2}"))});
        kafka_.steps_left = -1;
        pass();
        EXPECT_LE(std::ranges::count_if(
                      report_.refused,
                      [](const std::string& line) { return line.contains("counts only once"); }),
                  1)
            << steps;
    }
}

TEST(ChangeBatches, HoldAHundredDeletionsOfUsers) {
    std::vector<ApprovedChange> changes;
    for (int i = 0; i < 150; ++i) {
        const guard::UserChange change{"user-" + std::to_string(i),
                                       guard::UserChange::Kind::remove};
        changes.emplace_back(DeclaredUserChange{
            guard::approve(change, guard::Consent::to_everything()).value(), {}, {}});
    }
    EXPECT_THAT(batch_sizes(changes), ElementsAre(100, 50));
}

TEST_F(DeclaredObjects, DeletedUsersAreNotDoneWhileABrokerMayAdmitThem) {
    declare("users: [{name: u}, {name: v}]");
    kafka_.unenforced = {{ErrorKind::timed_out, "kafka-1 is cut off", ""}};
    EXPECT_THAT(declare("users: [{name: u, delete: true}, {name: v, delete: true}]"),
                ElementsAre("deleted user u", "deleted user v"));
    pass();
    EXPECT_THAT(report_.waiting, ElementsAre(HasSubstr("cut off")));
    kafka_.unenforced.clear();
    pass();
    EXPECT_THAT(report_.waiting, IsEmpty());
    EXPECT_THAT(report_.refused, IsEmpty());
    kafka_.unenforced = {{ErrorKind::refused, "kafka-1 has another principal builder", ""}};
    pass();
    EXPECT_THAT(report_.refused, IsEmpty()) << "a finished deletion holds up no later file";
}

TEST_F(DeclaredObjects, AWayInThatADeletionLeavesIsRefusedUntilTheEntryGoes) {
    declare("users: [{name: u}]");
    kafka_.deletion_leaves = "a ticket works";
    EXPECT_THAT(declare("users: [{name: u, delete: true}]"), ElementsAre("deleted user u"));
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("a ticket works")));
    EXPECT_THAT(pass(), IsEmpty());
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("a ticket works")));
    declare("users: []");
    EXPECT_THAT(report_.refused, IsEmpty());
}

TEST_F(DeclaredObjects, AnExternalUserLosesAclsThatWereNeverDeclared) {
    kafka_.acls = std::set{sim::read_acl("u", "a")};
    declare("users: [{name: u, authentication: external, delete: true}]");
    EXPECT_THAT(*kafka_.acls, IsEmpty());
}

TEST_F(DeclaredObjects, APasswordThatWasDeletedByHandStaysDeleted) {
    kafka_.tells_lost_passwords = true;
    kafka_.password_files["u"] = "leaked";
    declare("users: [{name: u, passwordFile: /u}]");
    kafka_.logins.clear();
    EXPECT_THAT(pass(), IsEmpty());
    EXPECT_THAT(report_.drift, ElementsAre(HasSubstr("ballast user rotate u")));
    kafka_.password_files["u"] = "new";
    pass();
    EXPECT_EQ(kafka_.logins["u"], "new");
}

TEST_F(DeclaredObjects, AnEmptiedKafkaGetsThePasswordsThatNobodyHadDeleted) {
    kafka_.tells_lost_passwords = true;
    declare("topics: [{name: b}]\nusers: [{name: u}, {name: leaked}]");
    const auto password = kafka_.logins.at("u");
    kafka_.logins.erase("leaked");
    pass();
    kafka_.logins.clear();
    kafka_.topics.clear();
    pass();
    EXPECT_EQ(kafka_.logins["u"], password);
    EXPECT_FALSE(kafka_.logins.contains("leaked"));
}

TEST_F(DeclaredObjects, OneOfTwoMechanismsThatWasDeletedByHandStaysDeleted) {
    declare("users: [{name: u}]");
    kafka_.listed_logins = {"u SCRAM-SHA-256", "u SCRAM-SHA-512"};
    pass();
    kafka_.listed_logins.erase("u SCRAM-SHA-512");
    kafka_.needs_another_mechanism = true;
    for (int i = 0; i < 2; ++i) {
        EXPECT_THAT(pass(), IsEmpty());
        EXPECT_THAT(report_.drift, ElementsAre(HasSubstr("ballast user rotate u")));
    }
}

TEST_F(DeclaredObjects, OnlyTheRefusedChangesOfABatchLoseTheirOverrides) {
    declare(
        "topics: [{name: b, config: {retention.ms: 10}}, {name: c, config: {retention.ms: 10}}]");
    const auto longer = [&](std::size_t i) {
        return plan_change(kafka_.describe(i == 0 ? "b" : "c").value(),
                           {.config = {{"retention.ms", "99"}}})
            .value();
    };
    Overrides overrides(kafka_.store());
    overrides.commit_each(
        2, [&](std::size_t i) { overrides.note_change(longer(i)); },
        [] { return Outcomes{fail(ErrorKind::refused, "a policy"), Result<void>()}; });
    pass();
    EXPECT_THAT(report_.overrides, ElementsAre("retention.ms of topic c is 99"));
}

TEST(ExportFile, ItsYamlMeansTheSameAsItsJson) {
    const coordinator::Inventory inventory{
        .topics =
            {{"007",
              {3,
               2,
               {{"retention.ms", "9223372036854775807"}, {"a", "0.50"}, {"b", ""}, {"c", "null"}}}},
             {"true", {1, 1, {}}}},
        .quotas = {{{{"user", "1e3"}}, {{"request_percentage", 12.5}}},
                   {{{"client-id", std::nullopt}}, {{"producer_byte_rate", 1e9}}}},
        .acls = std::set{sim::read_acl("*", "*"), sim::read_acl("a: b", "12")}};
    const auto json = to_json_value(inventory);
    const auto read = coordinator::inventory_from_json(parse_export(yaml::emit(json)).value());
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(to_json_value(*read), json);
}

TEST(JsonValues, AreCountedOutsideStrings) {
    EXPECT_FALSE(has_more_json_values(R"({"a,[":[1,"\",{"]})", 4));
    EXPECT_TRUE(has_more_json_values(R"({"a,[":[1,"\\",2]})", 4));
}

}  // namespace
}  // namespace ballast
