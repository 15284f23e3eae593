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

TEST(FindMissingAcls, LeavesToAPersonWhatWouldCloseAnIdleTopicOrAllowEveryDeletion) {
    const auto found = find_missing_acls({{"User:a", "DELETE", "CLUSTER", "kafka-cluster"},
                                          {"User:a", "WRITE", "TOPIC", "busy"},
                                          {"User:a", "DESCRIBE", "TOPIC", "no,name"},
                                          {"User:ui", "DESCRIBE", "TOPIC", "busy"},
                                          {"User:ui", "DESCRIBE", "TOPIC", "idle"}},
                                         {}, {});
    EXPECT_EQ(found.acls.size(), 4U);
    const auto is_on_busy = testing::Field(&kafka::Acl::name, "busy");
    EXPECT_THAT(found.creatable, ElementsAre(is_on_busy, is_on_busy));
    EXPECT_THAT(found.undecided, ElementsAre(HasSubstr("TOPIC idle"), HasSubstr("every topic")));
}

}  // namespace
}  // namespace ballast::coordinator
