#include "coordinator/plan/changes/security_change.hpp"

#include <gmock/gmock.h>

#include "common/document/security_mode.hpp"
#include "coordinator/plan/changes/change_gate.hpp"
#include "coordinator/plan/changes/document_steps.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

document::Document with(std::vector<document::Listener> listeners) {
    document::Document document;
    document.kafka.listeners = std::move(listeners);
    return document;
}

const document::Listener kOpen{
    .name = "clients", .port = 9092, .type = "internal", .advertised = {}};
const document::Listener kSecure{.name = "clients",
                                 .port = 9092,
                                 .type = "internal",
                                 .advertised = {},
                                 .tls = true,
                                 .authentication = "mtls"};
const document::Listener kOther{
    .name = "other", .port = 9100, .type = "internal", .advertised = {}};

TEST(SecurityChange, NamesThoseWhoHaveToComeOtherwise) {
    EXPECT_THAT(cut_off_listeners(with({}), with({kSecure})), ElementsAre("clients"));
    EXPECT_THAT(cut_off_listeners(with({}), with({kOpen})), IsEmpty()) << "it was so before";
    EXPECT_THAT(cut_off_listeners(with({kOther}), with({})), ElementsAre("other"));
    EXPECT_THAT(cut_off_listeners(with({}), with({kOther})), IsEmpty());
}

TEST(SecurityChange, TellsWhereMoreGetIn) {
    constexpr const char* kListeners = "kafka.listeners";
    EXPECT_TRUE(is_less_secure(kListeners, with({kSecure}), with({})));
    EXPECT_FALSE(is_less_secure(kListeners, with({}), with({kSecure})));
    EXPECT_FALSE(is_less_secure(kListeners, with({kOther}), with({})));
    EXPECT_FALSE(is_less_secure("kafka.version", with({kSecure}), with({})));
}

TEST(SecurityChange, LeavingTheStrictModeNeedsAConsentEvenIfNoSettingChanges) {
    const auto strict = as_new_cluster(document::Document{}, document::Reach::network);
    auto open = strict;
    open.mode = document::SecurityMode::open;
    const auto change = compare_documents(strict, open, {});
    EXPECT_TRUE(change.restarts_nothing());
    EXPECT_EQ(guard::check_risks(effects_of(change), {}).error().code, "LESS_SECURITY");
    EXPECT_TRUE(guard::check_risks(effects_of(compare_documents(open, strict, {})), {}));
}

TEST(SecurityChange, AnOpenClusterIsStrictOnlyAfterTheLastStep) {
    const document::Document open;
    document::Document wanted{.mode = document::SecurityMode::strict};
    wanted = at_rest(open, as_change_of(open, wanted));
    EXPECT_THAT(compare_documents(open, wanted, {}).refused, IsEmpty());
    const auto way = documents_between(open, wanted);
    ASSERT_EQ(way.size(), 3U);
    EXPECT_EQ(way[1].document.mode, document::SecurityMode::unset);
    EXPECT_EQ(to_yaml(way[2].document), to_yaml(wanted));
}

TEST(SecurityChange, TheStrictModeOfAZooKeeperClusterCanBeRolledBack) {
    const document::Document open;
    const auto strict = at_rest(open, as_change_of(open, {.mode = document::SecurityMode::strict}));
    const auto back = at_rest(strict, open);
    EXPECT_THAT(compare_documents(strict, back, {}).refused, IsEmpty());
    std::vector<std::string> versions;
    for (const auto& step : documents_between(strict, back)) {
        EXPECT_THAT(document::check(step.document), IsEmpty()) << step.what;
        versions.push_back(step.document.zookeeper.version);
    }
    EXPECT_THAT(versions, ElementsAre("3.8.6", "3.8.6", ""));
}

TEST(SecurityChange, AnIdentityProviderGetsTheAdministratorsNameOnlyWithAConsent) {
    const auto strict = as_new_cluster(document::Document{}, document::Reach::network);
    for (const auto* const login : {"kerberos", "oauthbearer", "mtls"}) {
        auto wanted = strict;
        wanted.kafka.listeners.push_back(
            {.name = "a", .port = 9100, .type = "internal", .tls = true, .authentication = login});
        EXPECT_EQ(compare_documents(strict, wanted, {}).is_less_secure(),
                  std::string_view(login) != "mtls");
        wanted.security.certificates = "/etc/own";
        EXPECT_TRUE(compare_documents(strict, wanted, {}).is_less_secure()) << login;
        wanted.authorization.super_users.clear();
        EXPECT_FALSE(compare_documents(strict, wanted, {}).is_less_secure()) << login;
    }
}

TEST(SecurityChange, TellsWhereBrokersMeetInClear) {
    constexpr const char* kKey = "tls.replication";
    document::Document over_tls;
    over_tls.security.replication_tls = true;
    EXPECT_TRUE(is_less_secure(kKey, over_tls, {}));
    EXPECT_FALSE(is_less_secure(kKey, {}, over_tls));
}

TEST(SecurityChange, TellsWhereZooKeeperIsReachedInClear) {
    constexpr const char* kKey = "tls.zookeeper";
    document::Document over_tls;
    over_tls.security.zookeeper_tls = true;
    EXPECT_TRUE(is_less_secure(kKey, over_tls, {}));
    EXPECT_FALSE(is_less_secure(kKey, {}, over_tls));
}

TEST(SecurityChange, CountsTheRemovalOfTheMetricsPortsProtection) {
    constexpr const char* kKey = "metrics.web";
    document::Document protected_port;
    protected_port.metrics.web = "/etc/ballast/web.yml";
    EXPECT_TRUE(is_less_secure(kKey, protected_port, {}));
    EXPECT_FALSE(is_less_secure(kKey, {}, protected_port));
}

TEST(SecurityChange, TellsWhereMoreIsAllowed) {
    constexpr const char* kKey = "authorization.superUsers";
    document::Document strict;
    strict.authorization.is_on = true;
    auto lenient = strict;
    lenient.authorization.allow_everyone = true;
    EXPECT_TRUE(is_less_secure(kKey, strict, {}));
    EXPECT_TRUE(is_less_secure(kKey, strict, lenient));
    EXPECT_FALSE(is_less_secure(kKey, lenient, strict));
    EXPECT_FALSE(is_less_secure(kKey, {}, strict));
}

}  // namespace
}  // namespace ballast::coordinator
