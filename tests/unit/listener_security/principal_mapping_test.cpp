#include <gmock/gmock.h>

#include "agent/config/listener_security.hpp"
#include "common/document/principals.hpp"
#include "coordinator/plan/changes/security_change.hpp"
#include "tests/unit/listener_security/configurations.hpp"

namespace ballast::test::listener_security {
namespace {

using document::kLegacyRules;
using document::kStrictRules;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr const char* kWholeSubjects = "ssl.principal.mapping.rules: DEFAULT";

std::string rules_of(const std::string& body, const document::Document* accepted = nullptr) {
    return properties_of(handed_in(body, accepted).value().document)
        .at("listener.name.x.ssl.principal.mapping.rules");
}

TEST(PrincipalMapping, IsStrictOrTheUsersOwnInANewCluster) {
    EXPECT_EQ(rules_of(text(kMtls)), kStrictRules);
    EXPECT_EQ(rules_of(text(kMtls, "", kOwnCa)), kStrictRules);
    EXPECT_EQ(rules_of(text(kMtls, kWholeSubjects)), "DEFAULT");
    EXPECT_EQ(rules_of(text(kMtls,
                            "ssl.principal.mapping.rules: DEFAULT, "
                            "listener.name.x.ssl.principal.mapping.rules: 'RULE:(.*)/$1/L'")),
              "RULE:(.*)/$1/L");
}

TEST(PrincipalMapping, StaysAsItWasInAnAcceptedConfiguration) {
    for (const auto& body : {text(kMtls, "", kOwnCa), text(kMtls, kWholeSubjects)}) {
        const auto accepted = parsed(body);
        EXPECT_EQ(mapping_rules(accepted, "x"), kLegacyRules);
        const auto again = handed_in(body, &accepted).value();
        EXPECT_THAT(differences(accepted, again.document), IsEmpty());
        EXPECT_THAT(to_lines(again.warnings), HasSubstr("ballast.principal.mapping to strict"));
    }
    const auto accepted = parsed(text(kMtls, kWholeSubjects, kOwnCa));
    EXPECT_EQ(rules_of(text(kMtls, "num.io.threads: 9", kOwnCa), &accepted), kLegacyRules)
        << "removing rules that had no effect changes nothing";
}

TEST(PrincipalMapping, ChangesWhenTheUserAsksForIt) {
    const auto legacy = parsed(text(kMtls, "", kOwnCa));
    EXPECT_EQ(rules_of(text(kMtls, "ballast.principal.mapping: strict", kOwnCa), &legacy),
              kStrictRules);
    EXPECT_EQ(rules_of(text(kMtls, kWholeSubjects, kOwnCa), &legacy), "DEFAULT");
    const auto of_ballasts_ca = parsed(text(kMtls));
    EXPECT_EQ(rules_of(text(kMtls, "", kOwnCa), &of_ballasts_ca), kStrictRules);
    EXPECT_FALSE(handed_in(text(kMtls, "ballast.principal.mapping: loose")));
}

TEST(PrincipalMapping, SurvivesAFileThatDoesNotNameIt) {
    const auto body = text(kMtls, "", kOwnCa);
    for (const auto& accepted :
         {handed_in(body).value().document,
          parsed(text(kMtls, "ballast.principal.mapping: legacy", kOwnCa))}) {
        EXPECT_THAT(differences(accepted, handed_in(body, &accepted).value().document), IsEmpty());
    }
}

TEST(PrincipalMapping, ChangeNamesTheAclsAndSuperUsers) {
    const auto rest = std::string(kOwnCa) + "authorization: {superUsers: [admin, ANONYMOUS]}\n";
    const auto from = parsed(text(kMtls, "", rest));
    const auto to = parsed(text(kMtls, "ballast.principal.mapping: strict", rest));
    const std::set<std::string> principals{"User:*", "User:Doe\\", "User:Users"};
    EXPECT_THAT(coordinator::principal_notes(from, to, principals),
                ElementsAre(HasSubstr("several CNs"),
                            AllOf(HasSubstr("ACLs"), HasSubstr(": User:Doe\\; User:Users")),
                            ::testing::EndsWith(": User:admin")));
    EXPECT_THAT(coordinator::principal_notes(from, to, std::nullopt).at(1),
                HasSubstr("could not be read"));
    EXPECT_THAT(coordinator::principal_notes(from, from, principals), IsEmpty());
    constexpr const char* kChange = "kafka.config.ballast.principal.mapping";
    EXPECT_FALSE(coordinator::is_less_secure(kChange, from, to));
    EXPECT_TRUE(coordinator::is_less_secure(kChange, to, from));
}

TEST(ReservedPrincipals, AreGuardedOnEachAuthenticatedListener) {
    const std::string needs = "kerberos: {realm: A, keytab: /k}\noauth: {keys: 'https://a/k'}\n";
    const auto acls = needs + "authorization: {superUsers: []}\n";
    const auto is_guarded = [](const std::string& body) {
        const auto document = parsed(body);
        auto all = properties_of(document);
        const bool guarded =
            all["listener.name.x.principal.builder.class"] == "ballast.ClientPrincipalBuilder";
        EXPECT_EQ(agent::needs_extensions(document, Role::kafka), guarded) << body;
        return guarded;
    };
    for (const auto* const login : {"mtls", "scram-sha-256", "kerberos", "oauthbearer"}) {
        const auto listener = fmt::format("tls: true, authentication: {}", login);
        EXPECT_TRUE(is_guarded(text(listener, "", acls))) << login;
        EXPECT_TRUE(is_guarded(text(listener, "authorizer.class.name: a.B", needs))) << login;
        EXPECT_TRUE(is_guarded(text(listener, "", needs))) << login;
        EXPECT_FALSE(is_guarded(text(listener, "principal.builder.class: a.B", acls))) << login;
    }
}

}  // namespace
}  // namespace ballast::test::listener_security
