#include "coordinator/guard/acl_words.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>

namespace ballast {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

std::vector<std::string> words(const AclOptions& options) {
    const auto acls = acls_of(options);
    EXPECT_TRUE(acls) << acls.error().message;
    std::vector<std::string> found;
    for (const auto& acl : acls.value_or(std::vector<kafka::Acl>())) {
        found.push_back(fmt::format(
            "{} {} {} {} {}", acl.principal, acl_word(kafka::AclPart::permission, acl.permission),
            acl_word(kafka::AclPart::operation, acl.operation), resource_of(acl), acl.host));
    }
    return found;
}

TEST(AclWords, ConsumersAndProducersGetWhatTheyNeed) {
    EXPECT_THAT(
        words({.user = "ann",
               .operations = {"consume"},
               .topics = {"orders"},
               .groups = {"billing"}}),
        ElementsAre("User:ann ALLOW READ topic orders *", "User:ann ALLOW DESCRIBE topic orders *",
                    "User:ann ALLOW READ group billing *"));
    EXPECT_THAT(words({.user = "User:CN=ann",
                       .operations = {"produce"},
                       .topics = {"pay"},
                       .prefix = true,
                       .host = "10.0.0.7"}),
                ElementsAre("User:CN=ann ALLOW WRITE topics pay* 10.0.0.7",
                            "User:CN=ann ALLOW DESCRIBE topics pay* 10.0.0.7",
                            "User:CN=ann ALLOW CREATE topics pay* 10.0.0.7"));
}

TEST(AclWords, KafkasOwnOperationsCount) {
    EXPECT_THAT(words({.denies = true,
                       .user = "*",
                       .operations = {"alter-configs", "ALL"},
                       .cluster = true,
                       .prefix = true}),
                ElementsAre("User:* DENY ALTER_CONFIGS cluster *", "User:* DENY ALL cluster *"));
}

TEST(AclWords, SayWhatIsMissing) {
    const auto why = [](const AclOptions& options) { return acls_of(options).error().message; };
    EXPECT_THAT(why({.user = "a", .operations = {"read"}}), HasSubstr("--topic"));
    EXPECT_THAT(why({.user = "a", .operations = {"consume"}, .topics = {"t"}}),
                HasSubstr("--group"));
    EXPECT_THAT(why({.user = "a", .operations = {"raed"}, .topics = {"t"}}), HasSubstr("'raed'"));
    EXPECT_THAT(why({.user = "a", .operations = {"produce"}, .groups = {"g"}}),
                HasSubstr("produce does not apply to a group"));
}

TEST(AclWords, FiltersIncludePrefixesAndWildcards) {
    std::vector<kafka::Acl> acls;
    for (auto options :
         std::vector<AclOptions>{{.user = "exact", .topics = {"orders"}},
                                 {.user = "prefix", .topics = {"ord"}, .prefix = true},
                                 {.user = "*", .topics = {"*"}},
                                 {.user = "shorter", .topics = {"ord"}},
                                 {.user = "group", .groups = {"orders"}},
                                 {.user = "admin", .cluster = true}}) {
        options.operations = {"describe"};
        acls.push_back(acls_of(options).value().front());
    }
    const auto users = [&](const AclOptions& filter) {
        std::string found;
        for (const auto& acl : filter_acls(acls, filter)) {
            found += acl.principal.substr(acl.principal.find(':') + 1) + " ";
        }
        return found;
    };
    EXPECT_EQ(users({}), "exact prefix * shorter group admin ");
    EXPECT_EQ(users({.topics = {"orders"}}), "exact prefix * ");
    EXPECT_EQ(users({.topics = {"*"}}), "exact prefix * shorter ");
    EXPECT_EQ(users({.groups = {"orders"}, .cluster = true}), "group admin ");
    EXPECT_EQ(users({.user = "group"}), "* group ");
    EXPECT_EQ(users({.user = "User:prefix", .topics = {"orders"}}), "prefix * ");
    EXPECT_EQ(users({.transactional_ids = {"orders"}}), "");
}

}  // namespace
}  // namespace ballast
