#include "coordinator/plan/changes/change_gate.hpp"
#include "coordinator/plan/changes/super_users.hpp"

#include <gmock/gmock.h>

namespace ballast::coordinator {
namespace {

// Shortens the retention and turns off inter-broker TLS, beside one harmless change.
DocumentChange doubly_risky_change() {
    document::Document from;
    from.security.replication_tls = true;
    document::Document to;
    to.kafka.config = {{"log.retention.hours", "1"}, {"num.io.threads", "9"}};
    return compare_documents(from, to, {});
}

TEST(ChangeGate, PassesAHarmlessChangeWithoutConfirmation) {
    document::Document to;
    to.kafka.config["num.io.threads"] = "9";
    EXPECT_TRUE(guard::check_risks(effects_of(compare_documents({}, to, {})), {}));
    EXPECT_TRUE(guard::check_risks(effects_of(DocumentChange()), {}));
}

TEST(ChangeGate, TurnsTheCanaryOffWithoutARestart) {
    const auto change = compare_documents({}, {.has_canary = false}, {});
    ASSERT_EQ(change.differences.size(), 1);
    EXPECT_EQ(change.differences[0].restarts, "none");
}

TEST(ChangeGate, NeedsAConfirmationForEachRiskAndNamesItsKeys) {
    using ::testing::HasSubstr;
    using ::testing::Not;
    const auto loss =
        guard::check_risks(effects_of(doubly_risky_change()), {.less_security = true});
    ASSERT_FALSE(loss);
    EXPECT_EQ(loss.error().kind, ErrorKind::refused);
    EXPECT_EQ(loss.error().code, "MAY_LOSE_RECORDS");
    EXPECT_THAT(loss.error().message, HasSubstr("log.retention.hours"));
    EXPECT_THAT(loss.error().message, Not(HasSubstr("num.io.threads")));

    const auto weaker = guard::check_risks(effects_of(doubly_risky_change()), {.loss = true});
    ASSERT_FALSE(weaker);
    EXPECT_EQ(weaker.error().code, "LESS_SECURITY");
    EXPECT_THAT(weaker.error().message, HasSubstr("tls.replication"));

    EXPECT_TRUE(guard::check_risks(effects_of(doubly_risky_change()),
                                   {.loss = true, .less_security = true}));
}

DocumentChange change_of_setting(const document::Document& from, const std::string& key,
                                 const std::string& value) {
    auto to = from;
    to.kafka.config[key] = value;
    return compare_documents(from, to, {});
}

TEST(ChangeGate, AMoveOfTheRemoteStoreAndItsRevertCanLoseRecords) {
    document::Document tiered;
    tiered.kafka.config["remote.log.storage.system.enable"] = " True";
    for (const char* key :
         {"remote.log.storage.manager.class.name", "remote.log.metadata.manager.class.name",
          "remote.log.storage.manager.impl.prefix", "rsm.config.dir", "rsm.config.key.prefix",
          "rsm.config.storage.root", "rsm.config.storage.backend.class",
          "rsm.config.storage.s3.bucket.name", "rsm.config.storage.s3.endpoint.url",
          "rsm.config.storage.azure.container.name", "rsm.config.storage.azure.account.name",
          "rsm.config.bucketName"}) {
        auto moved = tiered;
        moved.kafka.config[key] = "other";
        EXPECT_TRUE(compare_documents(tiered, moved, {}).may_lose()) << key;
        EXPECT_TRUE(compare_documents(moved, tiered, {}).may_lose()) << key;
        EXPECT_FALSE(compare_documents({}, moved, {}).may_lose()) << key << " with a first use";
    }
    for (const char* key :
         {"rsm.config.chunk.size", "rsm.config.key.prefix.mask",
          "rsm.config.fetch.chunk.cache.path", "rsm.config.storage.gcs.credentials.path",
          "rsm.config.storage.azure.account.key",
          "rsm.config.storage.s3.path.style.access.enabled"}) {
        EXPECT_FALSE(change_of_setting(tiered, key, "other").may_lose()) << key;
    }
    EXPECT_FALSE(change_of_setting(tiered, "remote.log.storage.manager.impl.prefix", "rsm.config.")
                     .may_lose());
}

TEST(ChangeGate, FewerDeliveriesToShareGroupsCanLoseRecords) {
    EXPECT_TRUE(change_of_setting({}, "group.share.delivery.count.limit", "4").may_lose());
    EXPECT_FALSE(change_of_setting({}, "group.share.delivery.count.limit", "6").may_lose());
}

TEST(ChangeGate, PasswordsInPlaintextWeakenSecurityOnce) {
    document::Document plain;
    plain.kafka.listeners = {{.name = "login", .port = 9095, .authentication = "plain"}};
    EXPECT_TRUE(compare_documents({}, plain, {}).is_less_secure());
    auto moved = plain;
    moved.kafka.listeners[0].port = 9096;
    EXPECT_FALSE(compare_documents(plain, moved, {}).is_less_secure());
}

TEST(ChangeGate, OnlyARaisedProtocolIsIrreversible) {
    const auto with = [](const char* version, const std::string& protocol) {
        document::Document document;
        document.kafka.version = version;
        if (!protocol.empty()) {
            document.kafka.config["inter.broker.protocol.version"] = protocol;
        }
        return document;
    };
    const auto is_final = [](const document::Document& from, const document::Document& to) {
        return !irreversible_step(compare_documents(from, to, {})).empty();
    };
    EXPECT_TRUE(is_final(with("3.9.2", "3.8"), with("3.9.2", "3.9-IV0")));
    EXPECT_TRUE(is_final(with("3.8.1", ""), with("3.9.2", "3.9")));
    EXPECT_FALSE(is_final(with("3.8.1", ""), with("3.9.2", "3.8")));
    EXPECT_FALSE(is_final(with("3.9.2", ""), with("3.9.2", "3.9")));
}

TEST(SuperUsers, NeedAConsentOnlyIfTheyMayHaveBeenRemoved) {
    using document::Document;
    const auto with = [](std::vector<std::string> users) {
        return Document{.authorization = {.is_on = true, .super_users = std::move(users)}};
    };
    const auto with_own = [](const char* key, const char* value) {
        Document document;
        document.kafka.config = {{"authorizer.class.name", "Own"}, {key, value}};
        return document;
    };
    const auto judge = [](const Document& from, const Document& to, bool is_complete = true) {
        auto change = compare_documents(from, to, {});
        judge_super_users(change, from, to, {.ever = {"User:leaver"}, .is_complete = is_complete});
        return change.is_less_secure() ? "asks" : change.warnings.empty() ? "" : "warns";
    };
    EXPECT_STREQ(judge(with({}), with({"new"})), "warns");
    EXPECT_STREQ(judge(with({}), with({"new"}), false), "asks");
    EXPECT_STREQ(judge(with({}), with({"leaver"})), "asks");
    EXPECT_STREQ(judge(with({"leaver"}), with({"User:leaver"})), "");
    EXPECT_STREQ(judge(with({"leaver"}), with({})), "");
    EXPECT_STREQ(judge({}, with({"leaver"})), "");
    EXPECT_STREQ(
        judge(with_own("super.users", "User:a"), with_own("super.users", "User:a; User:leaver")),
        "asks");
    const auto* const key = "allow.everyone.if.no.acl.found";
    EXPECT_STREQ(judge(with_own(key, "false"), with_own(key, " TRUE")), "asks");
    const std::vector<Revision> newest{
        {.number = 101, .id = "id", .note = {}, .text = to_yaml(with({"a"}))}};
    EXPECT_FALSE(super_user_history(newest).is_complete);
    EXPECT_TRUE(super_user_history(newest).ever.contains("User:a"));
}

}  // namespace
}  // namespace ballast::coordinator
