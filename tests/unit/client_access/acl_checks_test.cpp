#include "coordinator/guard/acl_checks.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/kafka/features.hpp"
#include "coordinator/cli/frame/args.hpp"
#include "coordinator/guard/changes.hpp"

namespace ballast::cli {
namespace {

// "TOPIC", "orders"; a name that ends in "..." is a prefix.
kafka::Acl checked_acl(std::string_view kind, std::string name, std::string principal = "User:ann",
                       std::string host = "*") {
    const bool is_prefix = name.ends_with("...");
    name.resize(name.size() - (is_prefix ? 3 : 0));
    return {.resource = *acl_code(kafka::AclPart::resource, kind),
            .name = std::move(name),
            .pattern = *acl_code(kafka::AclPart::pattern, is_prefix ? "PREFIXED" : "LITERAL"),
            .principal = std::move(principal),
            .host = std::move(host)};
}

TEST(AclChecks, TheCommandLineTakesTheWildcardOnlyInAcls) {
    for (const char* verb : {"allow", "deny", "remove"}) {
        const std::vector<std::string> words{"acl", verb, "*", "read", "--topic", "*"};
        EXPECT_TRUE(std::holds_alternative<Invocation>(parse_args(words))) << verb;
    }
    const std::vector<std::string> words{"topic", "delete", "*"};
    EXPECT_TRUE(std::holds_alternative<UsageError>(parse_args(words)));
}

TEST(AclChecks, AddressesAreWrittenAsJavaPrintsThem) {
    const std::pair<const char*, const char*> rows[]{{"::1", "0:0:0:0:0:0:0:1"},
                                                     {"[2001:DB8::0A]", "2001:db8:0:0:0:0:0:a"},
                                                     {"::ffff:10.0.0.7", "10.0.0.7"},
                                                     {"10.0.0.7", "10.0.0.7"},
                                                     {"localhost", "localhost"}};
    for (const auto& [given, written] : rows) {
        EXPECT_EQ(acl_host(given), written);
    }
}

TEST(AclChecks, FindWhatCanNeverMatch) {
    const std::pair<kafka::Acl, const char*> rows[]{
        {checked_acl("TOPIC", "*", "User:*"), ""},
        {checked_acl("GROUP", "*"), ""},
        {checked_acl("TRANSACTIONAL_ID", "*", "User:ann", "10.0.0.7"), ""},
        {checked_acl("TOPIC", "pay*"), "a prefix without '*'"},
        {checked_acl("TOPIC", "orders "), "no topic can be named 'orders '"},
        {checked_acl("TOPIC", "orders,payments"), "an ACL of its own"},
        {checked_acl("TOPIC", "team a..."), "no topic can begin with"},
        {checked_acl("TOPIC", "...."), ""},
        {checked_acl("GROUP", "my group "), ""},
        {checked_acl("TOPIC", "t", "User:shop "), "not a principal"},
        {checked_acl("TOPIC", "t", "User: shop"), "not a principal"},
        {checked_acl("TOPIC", "t", "User:shop\u00A0"), "not a principal"},
        {checked_acl("TOPIC", "t", "User:CN=Ann Lee, O=Shop"), ""},
        {checked_acl("GROUP", "*..."), "as the whole name"},
        {checked_acl("TOPIC", "t", "User:"), "not a principal"},
        {checked_acl("TOPIC", "t", "User:ann", "localhost"), "not an IP address"},
        {checked_acl("TOPIC", "t", "User:ann", "10.0.0.*"), "not an IP address"},
        {checked_acl("TOPIC", "t", "User:ann", "10.0.0.7:9092"), "not an IP address"},
        {checked_acl("TOPIC", "t", "User:ann", "::1"), "0:0:0:0:0:0:0:1"},
        {checked_acl("TOPIC", "t", "User:ann", "10.0.0.0/8"), "needs Kafka 4.4"}};
    for (const auto& [acl, why] : rows) {
        const auto found = why_acl_never_matches(acl, kafka::kMatchesAddressRanges - 1);
        EXPECT_THAT(found, testing::HasSubstr(why));
        EXPECT_EQ(found.empty(), *why == '\0') << found;
    }
    EXPECT_EQ(why_acl_never_matches(checked_acl("TOPIC", "t", "User:ann", "10.0.0.0/8"),
                                    kafka::kMatchesAddressRanges),
              "");
}

std::vector<std::string> acl_warnings(const std::vector<kafka::Acl>& added,
                                      const std::vector<kafka::Acl>& present,
                                      const document::Document& document,
                                      const std::optional<std::set<std::string>>& users) {
    std::vector<std::string> messages;
    for (const auto& effect : effects_of(guard::AclChange{added, {}, present, {document, users}})) {
        messages.push_back(effect.message);
    }
    return messages;
}

TEST(AclChecks, WarnOfUnknownUsers) {
    document::Document document;
    const auto warnings = [&](const char* principal) {
        const auto acl = checked_acl("TOPIC", "t", principal);
        return acl_warnings({acl, acl}, {}, document, std::set<std::string>{"billing"});
    };
    const auto one = [](const char* part) {
        return testing::ElementsAre(testing::HasSubstr(part));
    };
    EXPECT_THAT(warnings("User:billing"), testing::IsEmpty());
    for (const char* everyone : {"User:*", "User:ANONYMOUS"}) {
        EXPECT_THAT(warnings(everyone), one("stands for all clients")) << everyone;
    }
    EXPECT_THAT(warnings("User:biling"), one("did you mean billing?"));
    EXPECT_THAT(warnings("User:shop"), one("there is no user shop"));
    EXPECT_THAT(warnings("user:billing"), one("User:"));
    EXPECT_THAT(warnings("spiffe://prod/billing"), one("write User:spiffe://prod/billing"));
    EXPECT_THAT(warnings("Group:ops"), one("matches no client"));
    document.kafka.config["principal.builder.class"] = "com.example.GroupBuilder";
    EXPECT_THAT(warnings("Group:ops"), testing::IsEmpty());
    document.kafka.listeners = {{.name = "corp", .authentication = "kerberos"}};
    EXPECT_THAT(warnings("User:shop"), testing::IsEmpty());
    EXPECT_THAT(warnings("User:biling"), one("did you mean billing?"));
}

TEST(AclChecks, WarnOfTheFirstAclWhereItShutsOthersOut) {
    struct Row {
        const char* present;
        const char* added;
        bool is_first;
    };
    document::Document lenient;
    lenient.authorization = {.is_on = true, .allow_everyone = true};
    for (const auto& row : {Row{"other", "orders", true}, Row{"orders", "orders", false},
                            Row{"ord...", "orders", false}, Row{"*", "orders", false},
                            Row{"orders", "orders...", true}, Row{"o...", "ord...", false},
                            Row{"orders", "*", true}, Row{"*", "*", false}}) {
        const std::vector added{checked_acl("TOPIC", row.added)};
        const std::vector present{checked_acl("TOPIC", row.present), checked_acl("GROUP", "*")};
        EXPECT_EQ(acl_warnings(added, present, lenient, {}).size(), row.is_first ? 1U : 0U)
            << row.present << " then " << row.added;
        EXPECT_THAT(acl_warnings(added, present, {}, {}), testing::IsEmpty());
    }
}

}  // namespace
}  // namespace ballast::cli
