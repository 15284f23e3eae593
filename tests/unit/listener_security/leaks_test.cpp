#include <gmock/gmock.h>

#include "common/document/security_review.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "tests/unit/listener_security/configurations.hpp"

namespace ballast::test::listener_security {
namespace {

using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

struct LeakCase {
    std::string leaking;
    std::string closed;
    std::string_view code;
    std::string words;
};

std::vector<LeakCase> leak_cases() {
    const auto tokens = [](const char* claims) {
        return text("tls: true, authentication: oauthbearer", "",
                    fmt::format("oauth: {{keys: 'https://a/k', {}}}\n", claims));
    };
    const auto both = tokens("issuer: a, audience: b");
    return {{text("authentication: [scram-sha-512, plain]"),
             text("tls: true, authentication: [scram-sha-512, plain]"), "PLAIN_WITHOUT_TLS",
             "uses SASL/PLAIN without TLS"},
            {tokens("issuer: a"), both, "OAUTH_UNVERIFIED", "expects no audience"},
            {tokens("audience: b"), both, "OAUTH_UNVERIFIED", "expects no issuer"},
            {text(kMtls, "ballast.principal.mapping: legacy", kOwnCa),
             text(kMtls, "ballast.principal.mapping: strict", kOwnCa), "LEGACY_PRINCIPAL_MAPPING",
             "can map to the same principal"}};
}

auto created_from(const std::string& body, document::Reach reach = document::Reach::loopback) {
    return document::read("apiVersion: ballast/v1\n" + body, "f", nullptr, false, {}, reach);
}

TEST(Leaks, AreRefusedForANewClusterAtCreationAndLater) {
    for (const auto& leak : leak_cases()) {
        const auto closed = created_from(leak.closed);
        ASSERT_TRUE(closed) << to_lines(closed.error());
        EXPECT_THAT(find_leaks(closed->document), IsEmpty()) << leak.closed;
        for (const auto& refused :
             {created_from(leak.leaking), handed_in(leak.leaking, &closed->document),
              created_from(leak.leaking + "security: open\n", document::Reach::network)}) {
            ASSERT_FALSE(refused) << leak.leaking;
            EXPECT_THAT(to_lines(refused.error()), HasSubstr(leak.words));
        }
    }
}

TEST(Leaks, AreFindingsOfAnExistingClusterWhoseChangesGoOn) {
    for (const auto& leak : leak_cases()) {
        const auto accepted = parsed(leak.leaking);
        EXPECT_THAT(find_leaks(accepted), ElementsAre(Field(&document::Leak::code, leak.code)));
        const auto closed = parsed(leak.closed);
        EXPECT_TRUE(coordinator::compare_documents(closed, accepted, {}).is_less_secure())
            << leak.leaking;
        for (const auto* const before : {&accepted, &closed}) {
            const auto changed = handed_in(leak.leaking + "zookeeper: {replicas: 5}\n", before);
            ASSERT_TRUE(changed) << to_lines(changed.error());
            EXPECT_THAT(to_lines(changed->warnings), HasSubstr(leak.words));
        }
    }
}

TEST(Leaks, AreRefusedForANewListenerOfAnExistingCluster) {
    for (const auto& leak : leak_cases()) {
        const auto accepted = parsed(text("tls: true"));
        EXPECT_FALSE(handed_in(leak.leaking, &accepted)) << leak.leaking;
    }
    auto accepted = parsed(text("authentication: plain"));
    accepted.kafka.listeners.at(0).name = "other";
    EXPECT_FALSE(handed_in(text("authentication: plain"), &accepted));
}

TEST(Leaks, AnUnverifiedClaimCanBeAllowedBeforeKafka44Too) {
    const auto created = created_from(text("tls: true, authentication: oauthbearer",
                                           "sasl.oauthbearer.allow.unverified.audience: true",
                                           "oauth: {keys: 'https://a/k', issuer: a}\n"));
    ASSERT_TRUE(created) << to_lines(created.error());
    EXPECT_THAT(find_leaks(created->document), IsEmpty());
}

}  // namespace
}  // namespace ballast::test::listener_security
