#include "coordinator/plan/changes/client_effects.hpp"

#include <gmock/gmock.h>

namespace ballast::coordinator {
namespace {

document::Document with_two_listeners() {
    document::Document open;
    open.kafka.listeners = {{.name = "clients", .port = 9092, .type = "internal"},
                            {.name = "secure",
                             .port = 9093,
                             .type = "internal",
                             .tls = true,
                             .authentication = "scram-sha-512"}};
    return open;
}

document::Document denying_by_default(document::Document document) {
    document.authorization = {.is_on = true};
    document.authorization.super_users = {"User:admin"};
    return document;
}

TEST(ClientEffects, TheConsentForOneListenerExcusesNothingOnAnother) {
    using testing::ElementsAre;
    const auto from = with_two_listeners();
    auto to = from;
    to.kafka.listeners.front().tls = true;
    EXPECT_TRUE(cut_off_effects(from, to, {.libraries = {{"secure", {"new 2"}}}}).empty());
    const ListenerUse alone{.libraries = {{"clients", {"old 1"}}}};
    EXPECT_THAT(cut_off_effects(from, to, alone).at(0).errors,
                ElementsAre(login_key("clients"), silence_key("*")));
    std::vector uses(4, alone);
    uses[0].libraries["secure"] = {"new 2"};
    uses[1].with_logins = {"secure"};
    uses[2].with_unnamed = {"secure"};
    uses[3].is_complete = false;
    for (const auto& use : uses) {
        EXPECT_THAT(cut_off_effects(from, to, use).at(0).errors, ElementsAre(login_key("clients")));
    }
}

TEST(ClientEffects, BeginningToDenyNamesThePrincipalsWithoutAnAcl) {
    using testing::ElementsAre;
    const auto from = with_two_listeners();
    const auto to = denying_by_default(from);
    const auto denied = [&](const ListenerUse& use, const std::set<std::string>& allowed) {
        const auto effects =
            denial_effects(from, to, use, {{"User:admin", "User:shop", "User:billing"}, allowed});
        EXPECT_TRUE(effects.empty() || effects[0].risk() == Risk::lockout);
        return effects.empty() ? std::vector<std::string>() : effects[0].errors;
    };
    const ListenerUse logins{.with_logins = {"secure"}};
    EXPECT_THAT(denied({}, {}), ElementsAre());
    EXPECT_THAT(denied(logins, {"User:shop"}), ElementsAre(denial_key("User:billing")));
    EXPECT_THAT(denied(logins, {"User:shop", "User:billing"}), ElementsAre());
    EXPECT_THAT(denied(logins, {"User:*"}), ElementsAre());
    EXPECT_THAT(denied({.libraries = {{"clients", {"old 1"}}}}, {"User:shop"}),
                ElementsAre(denial_key("User:ANONYMOUS")));
    EXPECT_EQ(denied({.is_complete = false}, {}).size(), 3U);
    EXPECT_TRUE(denial_effects(to, to, logins, {{"User:shop"}, {}}).empty());
}

TEST(ClientEffects, AnAuthorizerInTheBrokersSettingsDeniesToo) {
    const auto from = with_two_listeners();
    auto to = from;
    to.kafka.config["authorizer.class.name"] = "com.example.Authorizer";
    EXPECT_FALSE(ends_default_access(from, to));
    to.kafka.config["authorizer.class.name"] =
        "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    EXPECT_TRUE(ends_default_access(from, to));
    auto open = to;
    open.kafka.config["allow.everyone.if.no.acl.found"] = "TRUE";
    EXPECT_FALSE(ends_default_access(from, open));
    EXPECT_TRUE(ends_default_access(open, to));
}

TEST(ClientEffects, ASuperUserNeedsNoPrefix) {
    const auto from = with_two_listeners();
    auto to = denying_by_default(from);
    to.authorization.super_users = {"billing"};
    EXPECT_TRUE(
        denial_effects(from, to, {.with_logins = {"secure"}}, {{"User:billing"}, {}}).empty());
}

}  // namespace
}  // namespace ballast::coordinator
