#include "coordinator/usage/missing_acls.hpp"

#include <gmock/gmock.h>

#include "coordinator/guard/acl_words.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

std::vector<kafka::Acl> may_write(const char* user, const char* topic) {
    return acls_of({.user = user, .operations = {"write"}, .topics = {topic}}).value();
}

TEST(FindMissingAcls, LeavesOutWhatAnotherAclImplies) {
    const auto present = may_write("idle", "other");
    const auto found =
        find_missing_acls({{"User:a", "WRITE", "TOPIC", "orders"},
                           {"User:a", "DESCRIBE", "TOPIC", "orders"},
                           {"User:a", "DESCRIBE", "TOPIC", "__ballast_canary"},
                           {"User:a", "IDEMPOTENT_WRITE", "CLUSTER", "kafka-cluster"},
                           {"User:idle", "IDEMPOTENT_WRITE", "CLUSTER", "kafka-cluster"},
                           {"User:new", "IDEMPOTENT_WRITE", "CLUSTER", "kafka-cluster"},
                           {"User:x", "READ", "TOPIC", "other", true}},
                          present, present);
    std::vector<std::string> names;
    std::ranges::transform(found.acls, std::back_inserter(names), describe_acl);
    EXPECT_THAT(names, ElementsAre(HasSubstr("User:a: write on topic orders"),
                                   HasSubstr("User:new: idempotent")));
    EXPECT_THAT(found.denied, ElementsAre("User:x READ on TOPIC other"));
    EXPECT_THAT(found.gaps, IsEmpty());
}

TEST(FindMissingAcls, GrantsNoWildcardAndNothingThatSomebodyHasClosedMeanwhile) {
    const auto found = find_missing_acls({{"User:a", "READ", "GROUP", "*"},
                                          {"User:a", "OF_A_LATER_KAFKA", "TOPIC", "orders"},
                                          {"User:a", "WRITE", "TOPIC", "closed"},
                                          {"User:b", "WRITE", "TOPIC", "closed"}},
                                         may_write("c", "opened"), may_write("b", "closed"));
    EXPECT_THAT(found.acls, IsEmpty());
    EXPECT_THAT(found.undecided,
                ElementsAre(testing::AllOf(HasSubstr("GROUP *"), HasSubstr("LATER"))));
    EXPECT_THAT(found.gaps, ElementsAre(testing::StartsWith("User:a WRITE on TOPIC closed: "),
                                        HasSubstr("topic opened")));
}

TEST(FindMissingAcls, LeavesToAPersonWhatWouldLockOutAnIdleClientOrAllowEveryDeletion) {
    std::set<agent_api::AclUse> uses{
        {"User:a", "WRITE", "TOPIC", "busy"},      {"User:ui", "DESCRIBE", "TOPIC", "busy"},
        {"User:a", "DESCRIBE", "TOPIC", "hourly"}, {"User:b", "READ", "TOPIC", "hourly"},
        {"User:b", "READ", "TOPIC", "read"},       {"User:b", "DESCRIBE", "TOPIC", "read"},
        {"User:a", "DESCRIBE", "TOPIC", "no,name"}};
    auto found = find_missing_acls(uses, {}, {});
    EXPECT_EQ(found.acls.size(), 5U);
    const auto is_on = [](const char* name) { return testing::Field(&kafka::Acl::name, name); };
    EXPECT_THAT(found.creatable, ElementsAre(is_on("busy"), is_on("read"), is_on("busy")));
    EXPECT_THAT(found.undecided, ElementsAre(HasSubstr("User:a DESCRIBE on TOPIC hourly")));

    uses.insert({"User:tool", "DELETE", "CLUSTER", "kafka-cluster"});
    found = find_missing_acls(uses, {}, {});
    EXPECT_THAT(found.creatable, IsEmpty());
    EXPECT_THAT(found.undecided, testing::Contains(HasSubstr("every topic")));
}

}  // namespace
}  // namespace ballast::coordinator
