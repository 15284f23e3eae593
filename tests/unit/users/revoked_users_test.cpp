#include "coordinator/admin/users/revoked_users.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <openssl/bio.h>
#include <openssl/x509.h>

#include <cerrno>
#include <cstddef>
#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "common/tls/authority.hpp"
#include "common/tls/handles.hpp"
#include "coordinator/admin/declared/declared_users.hpp"
#include "coordinator/admin/users/user_removal.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/user_rights.hpp"
#include "coordinator/host/restore/restored_credentials.hpp"
#include "coordinator/state/owned_files.hpp"
#include "coordinator/state/revocation_file.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class RevokedUsers : public ::testing::Test {
  protected:
    test::TemporaryFolder root_;
    AdminCluster cluster_{.folder = {root_.path()}};
    tls::Authority authority_ = tls::Authority::create("demo").value();
    document::Document document_;
    Revocations list_;

    void SetUp() override {
        document_.kafka.listeners.push_back({"certs", 9093, "internal", "", true, "mtls"});
    }
    std::string issue() const {
        return authority_
            .issue({.name = "ann", .begins_after = certificates_revoked_until(list_, "ann")})
            ->certificate;
    }
    bool is_refused(const std::string& certificate) const {
        return tls::validity(certificate)->from <= certificates_revoked_until(list_, "ann");
    }
};

// No certificate is passed, as for a user whose files 0.4.0 has deleted or replaced.
TEST_F(RevokedUsers, EachRevocationCoversAllEarlierCertificatesAndNoLaterOne) {
    const auto now = SystemClock().wall();
    auto certificate = issue();
    for (int round = 0; round < 3; ++round) {
        ASSERT_TRUE(revoke_in(list_, document_, "ann", "", now));
        EXPECT_TRUE(is_refused(certificate));
        EXPECT_GT(list_["ann"].expires, tls::validity(certificate)->until);
        certificate = issue();
        EXPECT_FALSE(is_refused(certificate));
        EXPECT_LT(tls::validity(certificate)->from, now - std::chrono::minutes{29});
    }
}

TEST_F(RevokedUsers, TheStoredCertificateIsCoveredAfterTheClockWentBack) {
    const auto certificate = issue();
    document_.kafka.listeners.clear();
    ASSERT_TRUE(revoke_in(list_, document_, "ann", certificate,
                          SystemClock().wall() - std::chrono::hours{5}));
    EXPECT_TRUE(is_refused(certificate));
}

TEST_F(RevokedUsers, AnEntryLastsAsLongAsItCanMatter) {
    const auto now = SystemClock().wall();
    document_.security.certificates = "/etc/kafka/certificates";
    ASSERT_TRUE(revoke_in(list_, document_, "foreign", "", now));
    document_.kafka.listeners.clear();
    document_.authorization.super_users = {"root"};
    ASSERT_TRUE(revoke_in(list_, document_, "root", "", now));
    ASSERT_TRUE(revoke_in(list_, document_, "password", "", now));
    for (const auto& [name, entry] : list_) {
        EXPECT_EQ(entry.certificates_until != std::chrono::sys_seconds{}, name == "foreign")
            << name;
    }
    drop_expired_revocations(list_, now + std::chrono::days{3650});
    EXPECT_THAT(list_, ElementsAre(testing::Key("foreign"), testing::Key("root")));
}

class FailingRevocationDisk : public FileCalls {
  public:
    int steps_left = 0;
    int rename(const std::filesystem::path& from, const std::filesystem::path& to) override {
        return steps_left-- > 0 ? FileCalls::rename(from, to) : (errno = EIO, -1);
    }
    int fsync(int /*fd*/) override { return steps_left-- > 0 ? 0 : (errno = EIO, -1); }
};

TEST_F(RevokedUsers, AFailureAtAnyWriteKeepsTheEarlierRevocations) {
    ASSERT_TRUE(make_folders(cluster_.folder.coordinator().root));
    ASSERT_TRUE(revoke_user(cluster_, document_, "earlier"));
    FailingRevocationDisk disk;
    int failures = 0;
    while (!revoke_user(cluster_, document_, "ann", disk)) {
        EXPECT_TRUE(read_revocations(cluster_.folder).contains("earlier")) << failures;
        disk.steps_left = ++failures;
    }
    EXPECT_GE(failures, 3);
    EXPECT_EQ(read_revocations(cluster_.folder).size(), 2U);
}

TEST_F(RevokedUsers, AListThatCouldNotBeSavedIsSavedByTheNextDelivery) {
    cluster_.save_secrets = []() -> Result<void> { return fail(ErrorKind::unreachable, "down"); };
    EXPECT_FALSE(revoke_user(cluster_, document_, "ann"));
    bool is_saved = false;
    cluster_.save_secrets = [&] {
        is_saved = true;
        return Result<void>();
    };
    EXPECT_TRUE(absorb_revocations(cluster_, {})->contains("ann"));
    EXPECT_TRUE(is_saved);
    EXPECT_TRUE(is_owned_file(kRevocationsPath));
}

TEST_F(RevokedUsers, TheNodesRefillADamagedList) {
    ASSERT_TRUE(revoke_in(list_, document_, "ann", "", SystemClock().wall()));
    ASSERT_TRUE(store_private_file(root_.path() / kRevocationsPath, "damaged"));
    EXPECT_EQ(absorb_revocations(cluster_, list_).value(), list_);
    EXPECT_EQ(read_revocations(cluster_.folder), list_);
}

TEST_F(RevokedUsers, ARestoreBringsNoRevokedCredentialsBack) {
    const auto now = SystemClock().wall();
    ASSERT_TRUE(revoke_in(list_, document_, "earlier", "", now));
    StateFiles saved{{kRevocationsPath, revocations_text(list_)},
                     {"users/earlier/password", "saved"},
                     {"users/deleted/password", "saved"},
                     {"users/deleted-not/password", "saved"},
                     {"users/rotated/password", "saved"}};
    for (const auto* const user : {"deleted", "rotated"}) {
        ASSERT_TRUE(revoke_in(list_, document_, user, "", now));
    }
    const StateFiles present{{kRevocationsPath, revocations_text(list_)},
                             {"users/rotated/password", "present"}};
    EXPECT_THAT(keep_revocations(saved, present), ElementsAre(HasSubstr(": deleted, rotated")));
    EXPECT_EQ(saved, (StateFiles{{kRevocationsPath, revocations_text(list_)},
                                 {"users/earlier/password", "saved"},
                                 {"users/deleted-not/password", "saved"},
                                 {"users/rotated/password", "present"}}));
}

kafka::Acl read_right(const char* user, const char* topic, bool denies = false) {
    return acls_of({.denies = denies, .user = user, .operations = {"read"}, .topics = {topic}})
        ->front();
}

TEST_F(RevokedUsers, ADeletionRemovesOnlyItsOwnRightsAndOpensNothing) {
    coordinator::Inventory present;
    present.acls = std::set{read_right("ann", "alone"), read_right("ann", "shared"),
                            read_right("bob", "shared"), read_right("ann", "secret", true),
                            read_right("*", "public")};
    std::vector<kafka::QuotaEntity> entities(3);
    entities[0]["user"] = entities[1]["client-id"] = "ann";
    entities[0]["client-id"] = "app";
    entities[2]["user"] = std::nullopt;
    for (const auto& entity : entities) {
        present.quotas[entity]["producer_byte_rate"] = 1;
    }
    const auto closed = guard::rights_to_remove("ann", present, document_);
    EXPECT_THAT(closed.acls.removed,
                ElementsAre(read_right("ann", "alone"), read_right("ann", "shared")));
    EXPECT_THAT(closed.acls.added, IsEmpty());
    EXPECT_EQ(closed.quotas.size(), 1U);
    EXPECT_TRUE(closed.has_deny_acls);

    document_.authorization.allow_everyone = true;
    const auto open = guard::rights_to_remove("ann", present, document_);
    EXPECT_THAT(open.acls.added, ElementsAre(read_right("ballast-agent", "alone")));
    EXPECT_TRUE(guard::check_consent(effects_of(open.acls), {}));

    EXPECT_TRUE(guard::rights_to_remove("*", present, document_).empty());
    EXPECT_TRUE(guard::rights_to_remove("ann", present, document_, present).empty());
}

// Kafka's default mapping rule gives the certificate of ann this principal.
TEST_F(RevokedUsers, ADeletionCoversThePrincipalThatIsTheSubjectOfTheCertificate) {
    coordinator::Inventory present;
    present.acls = std::set{read_right("CN=ann", "a"), read_right("CN=ann,O=other", "a")};
    present.quotas[{{"user", "CN=ann"}}]["producer_byte_rate"] = 1;
    const auto rights = guard::rights_to_remove("ann", present, document_);
    EXPECT_THAT(rights.acls.removed, ElementsAre(read_right("CN=ann", "a")));
    EXPECT_EQ(rights.quotas.size(), 1U);
    document_.authorization.super_users = {"CN=ann"};
    EXPECT_THAT(removal_warnings("ann", {}, document_), ElementsAre(HasSubstr("super user")));

    document_.kafka.listeners.clear();
    EXPECT_TRUE(guard::rights_to_remove("ann", present, document_).empty());
}

TEST_F(RevokedUsers, TheSubjectThatBallastIssuesCountsAsTheUser) {
    const tls::Buffer printed(BIO_new(BIO_s_mem()));
    X509_NAME_print_ex(printed.get(), X509_get_subject_name(tls::parse_certificate(issue()).get()),
                       0, XN_FLAG_RFC2253);
    char* text = nullptr;
    const auto size = BIO_get_mem_data(printed.get(), &text);
    const std::string subject(text, static_cast<std::size_t>(size));

    coordinator::Inventory present;
    present.acls = std::set{read_right(subject.c_str(), "a"), read_right("OU=sales,CN=ann", "a")};
    present.quotas[{{"user", subject}}]["producer_byte_rate"] = 1;
    const auto rights = guard::rights_to_remove("ann", present, document_);
    EXPECT_THAT(rights.acls.removed, ElementsAre(read_right(subject.c_str(), "a")));
    EXPECT_EQ(rights.quotas.size(), 1U);

    document_.authorization.super_users = {subject};
    EXPECT_THAT(removal_warnings("ann", {}, document_), ElementsAre(HasSubstr("super user")));
    EXPECT_THAT(removal_warnings("bob", {}, document_), IsEmpty());
    ASSERT_TRUE(revoke_in(list_, document_, "ann", "", SystemClock().wall()));
    EXPECT_EQ(list_["ann"].expires, kRevokedForGood);
}

TEST_F(RevokedUsers, ADeletionClaimsNothingThatAnotherIssuerDecides) {
    document_.security.certificates = "/etc/kafka/certificates";
    EXPECT_TRUE(UserRemoval(cluster_, document_, {"ann"}).steps().exists_elsewhere);
    EXPECT_FALSE(UserRemoval(cluster_, document_, {"User:ann"}).steps().exists_elsewhere);
    EXPECT_THAT(removal_warnings("ann", {}, document_), ElementsAre(HasSubstr("renewal")));
}

TEST_F(RevokedUsers, ThePasswordOfAnExternalUserCountsForItsDeletion) {
    document::DeclaredUser user{.name = "legacy"};
    user.authentication = document::kExternalUser;
    const std::set<std::string> logins{"legacy SCRAM-SHA-512"};
    EXPECT_FALSE(read_declared_user(cluster_, document_, user, logins, {})->exists);
    user.is_deleted = true;
    EXPECT_TRUE(read_declared_user(cluster_, document_, user, logins, {})->exists);
}

TEST_F(RevokedUsers, AConfirmedPasswordThatKafkaLacksIsLost) {
    document_.kafka.listeners = {{"passwords", 9094, "internal", "", true, "scram-sha-512"}};
    const auto is_lost = [&](const std::set<std::string>& logins) {
        return read_declared_user(cluster_, document_, {.name = "ann"}, logins, {})
            .value()
            .has_lost_password;
    };
    EXPECT_FALSE(is_lost({}));
    ASSERT_TRUE(store_private_file(root_.path() / "users/ann/password", "secret\n"));
    EXPECT_TRUE(is_lost({}));
    EXPECT_FALSE(is_lost({"ann SCRAM-SHA-512"}));
    ASSERT_TRUE(store_private_file(root_.path() / "users/ann/password.pending", "next\n"));
    EXPECT_FALSE(is_lost({}));
}

TEST_F(RevokedUsers, ABatchSavesTheListOnce) {
    int saves = 0;
    cluster_.save_secrets = [&] {
        ++saves;
        return Result<void>();
    };
    ASSERT_TRUE(UserRemoval(cluster_, document_, {"a", "b", "c"}).steps().revoke());
    EXPECT_EQ(read_revocations(cluster_.folder).size(), 3U);
    EXPECT_EQ(saves, 1);
}

TEST_F(RevokedUsers, AReplacedCertificateFromAClockThatWasAheadIsRevokedToo) {
    const auto file = root_.path() / "users/ann/client.crt";
    const auto later =
        std::chrono::floor<std::chrono::seconds>(SystemClock().wall()) + std::chrono::hours{5};
    const auto ahead = authority_.issue({.name = "ann", .begins_after = later})->certificate;
    ASSERT_TRUE(store_private_file(file, ahead));
    for (int rotation = 0; rotation < 2; ++rotation) {
        const auto next = issue();
        ASSERT_TRUE(keep_latest_certificate(cluster_.folder, "ann", next));
        ASSERT_TRUE(store_private_file(file, next));
    }
    ASSERT_TRUE(revoke_user(cluster_, document_, "ann"));
    list_ = read_revocations(cluster_.folder);
    EXPECT_TRUE(is_refused(ahead));
}

TEST_F(RevokedUsers, ForgettingMakesRoomAlthoughTheNodesHaveTheFullList) {
    const auto now = SystemClock().wall();
    ASSERT_TRUE(add_revocation(list_, "recent", now, {}, kRevokedForGood));
    while (list_.size() < kMostRevocations) {
        ASSERT_TRUE(add_revocation(list_, std::to_string(list_.size()),
                                   now - std::chrono::days{500}, {}, kRevokedForGood));
    }
    ASSERT_TRUE(write_revocations(cluster_.folder, list_));
    UserRemoval removal(cluster_, document_, {"ann"});
    EXPECT_THAT(removal.steps().revoke().error().message, HasSubstr("forget-revocations"));

    auto own = list_;
    EXPECT_EQ(forget_revocations(own, now - std::chrono::days{400}, now), kMostRevocations - 1);
    ASSERT_TRUE(write_revocations(cluster_.folder, own));
    ASSERT_TRUE(absorb_revocations(cluster_, list_, true));
    ASSERT_TRUE(removal.steps().revoke());
    EXPECT_THAT(read_revocations(cluster_.folder),
                ElementsAre(testing::Key("(forgotten before)"), testing::Key("ann"),
                            testing::Key("recent")));
    EXPECT_FALSE(revoke_user(cluster_, document_, "(forgotten before)"));
}

}  // namespace
}  // namespace ballast
