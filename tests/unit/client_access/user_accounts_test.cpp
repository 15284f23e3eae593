#include "coordinator/credentials/user_accounts.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cerrno>
#include <cstdlib>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"

namespace ballast::cli {
namespace {

using kafka::ScramMechanism;

// Kafka, the CA and the disk. From step `fails_at` on everything fails, as after a kill.
class FailingUserWorld : public CredentialIssuer, public FileCalls {
  public:
    std::map<std::string, std::map<ScramMechanism, std::string>> passwords;
    int fails_at = -1;  // never
    int steps = 0;
    std::set<std::string> revoked;
    std::function<Result<void>()> on_save = [] { return Result<void>{}; };

    Result<std::vector<ScramMechanism>> mechanisms(const std::string& user) override {
        TRY_VOID(step());
        std::vector<ScramMechanism> found;
        for (const auto& [mechanism, password] : passwords[user]) {
            found.push_back(mechanism);
        }
        return found;
    }
    // Two steps each: the request may be lost, or the answer.
    Outcomes set_passwords(ScramMechanism mechanism,
                           std::vector<kafka::ScramPassword> given) override {
        return to_vector(given, [&](const kafka::ScramPassword& one) -> Result<void> {
            TRY_VOID(step());
            passwords[std::string(one.user)][mechanism] = one.password;
            return step();
        });
    }
    Result<void> delete_passwords(const std::vector<std::string>& users,
                                  ScramMechanism mechanism) override {
        TRY_VOID(step());
        for (const auto& user : users) {
            passwords[user].erase(mechanism);
        }
        return step();
    }
    Result<tls::Credentials> issue_certificate(const std::string& /*user*/) override {
        TRY_VOID(step());
        tls::Credentials made;
        made.certificate = "certificate " + std::to_string(++issued_);
        made.key = "key " + std::to_string(issued_);
        return made;
    }
    bool is_certificate_revoked(const std::string& user) override { return revoked.contains(user); }
    Result<void> save() override {
        TRY_VOID(step());
        return on_save();
    }
    int rename(const std::filesystem::path& from, const std::filesystem::path& to) override {
        return step() ? FileCalls::rename(from, to) : (errno = EIO, -1);
    }
    int fsync(int /*fd*/) override { return step() ? 0 : (errno = EIO, -1); }

    Result<void> step() {
        return fails_at >= 0 && steps++ >= fails_at ? fail(ErrorKind::unreachable, "no answer")
                                                    : Result<void>{};
    }

  private:
    int issued_ = 0;
};

class UserAccountChanges : public testing::Test {
  protected:
    std::filesystem::path folder_ = make_folder();
    FailingUserWorld world_;
    UserAccounts accounts_{
        folder_,
        {.certificate = true, .mechanisms = {ScramMechanism::sha_256, ScramMechanism::sha_512}},
        world_,
        world_};

    static std::filesystem::path make_folder() {
        auto name = testing::TempDir() + "ballast-users-XXXXXX";
        return ::mkdtemp(name.data());
    }
    void TearDown() override { std::filesystem::remove_all(folder_); }

    std::string kept_password(const std::string& user) const {
        return std::string(trim(read_file(folder_ / user / "password").value_or("")));
    }

    void expect_whole(const std::string& user) {
        const auto files = accounts_.files(user);
        EXPECT_TRUE(files.whole_certificate && files.password && !files.pending_password);
        EXPECT_EQ(world_.passwords[user][ScramMechanism::sha_256], kept_password(user));
        EXPECT_EQ(world_.passwords[user][ScramMechanism::sha_512], kept_password(user));
    }

    // False once the command has fewer steps.
    template <class Command>
    bool interrupt(int step, Command command) {
        world_.steps = 0;
        world_.fails_at = step;
        const bool failed = !command();
        world_.fails_at = -1;
        return failed;
    }
};

// A killed `user create` left this file. It has the format of commit 3da4f2e.
TEST_F(UserAccountChanges, CreateFinishesWithAStoredPendingPassword) {
    std::filesystem::copy(BALLAST_STORED_USERS, folder_, std::filesystem::copy_options::recursive);
    const auto pending = read_file(folder_ / "billing/password.pending").value();
    ASSERT_TRUE(accounts_.files("billing").pending_password);
    ASSERT_TRUE(accounts_.create("billing"));
    EXPECT_EQ(kept_password("billing"), trim(pending));
    expect_whole("billing");
}

TEST_F(UserAccountChanges, ABatchCanBeRepeatedAfterAKillAtAnyStep) {
    for (int step = 0;; ++step) {
        const std::vector names{"a" + std::to_string(step), "b" + std::to_string(step)};
        const auto complete = [&]() -> Result<void> {
            std::vector<Issuance> batch;
            for (const auto& name : names) {
                TRY(batch.emplace_back(), accounts_.plan_completion(name, ""));
            }
            for (const auto& outcome : accounts_.issue_all(batch)) {
                TRY_VOID(outcome);
            }
            return {};
        };
        const bool was_killed = interrupt(step, complete);
        const auto before = world_.passwords;
        ASSERT_TRUE(complete()) << step;
        for (const auto& name : names) {
            expect_whole(name);
            for (const auto& [mechanism, password] :
                 before.contains(name) ? before.at(name) : world_.passwords[name]) {
                EXPECT_EQ(password, kept_password(name)) << step;
            }
        }
        if (!was_killed) {
            break;
        }
    }
}

TEST_F(UserAccountChanges, CreateKeepsAPasswordThatOnlyKafkaHas) {
    world_.passwords["billing"][ScramMechanism::sha_256] = "in-use";
    const auto made = accounts_.create("billing");
    ASSERT_FALSE(made);
    EXPECT_EQ(made.error().kind, ErrorKind::refused);
    EXPECT_EQ(world_.passwords["billing"].size(), 1U);
    EXPECT_EQ(world_.passwords["billing"][ScramMechanism::sha_256], "in-use");
    EXPECT_FALSE(accounts_.files("billing").folder);

    // An empty folder, as a failed create once left it, does not make the user ours.
    ASSERT_TRUE(make_folders(folder_ / "billing"));
    EXPECT_FALSE(accounts_.create("billing"));
    EXPECT_EQ(world_.passwords["billing"][ScramMechanism::sha_256], "in-use");
}

TEST_F(UserAccountChanges, RotateAndDeleteWorkOnAUserThatOnlyKafkaHas) {
    world_.passwords["billing"][ScramMechanism::sha_256] = "in-use";
    UserAccounts only_512(folder_, {.mechanisms = {ScramMechanism::sha_512}}, world_);
    ASSERT_TRUE(only_512.rotate("billing"));
    EXPECT_EQ(world_.passwords["billing"][ScramMechanism::sha_256], kept_password("billing"));

    world_.passwords["svc@corp"][ScramMechanism::sha_512] = "in-use";
    EXPECT_TRUE(accounts_.remove("svc@corp"));
    EXPECT_TRUE(world_.passwords["svc@corp"].empty());
    for (const char* name : {"nobody", "..", "."}) {
        EXPECT_EQ(accounts_.remove(name).error().kind, ErrorKind::not_found) << name;
    }
    EXPECT_EQ(accounts_.rotate("nobody").error().kind, ErrorKind::not_found);
}

TEST_F(UserAccountChanges, CreateWorksOnlyWhileKafkaLacksTheUser) {
    ASSERT_TRUE(make_folders(folder_ / "ann"));
    ASSERT_TRUE(accounts_.create("ann"));
    const auto first = kept_password("ann");
    EXPECT_EQ(accounts_.create("ann").error().kind, ErrorKind::refused);
    EXPECT_EQ(kept_password("ann"), first);
    world_.passwords.clear();
    ASSERT_TRUE(accounts_.create("ann"));
    EXPECT_NE(kept_password("ann"), first);
    expect_whole("ann");
}

TEST_F(UserAccountChanges, CertificateUsersNeedNoBroker) {
    UserAccounts only_mtls(folder_, {.certificate = true}, world_);
    ASSERT_TRUE(only_mtls.create("ann"));
    EXPECT_EQ(only_mtls.create("ann").error().kind, ErrorKind::refused);
    EXPECT_TRUE(only_mtls.rotate("ann"));
    EXPECT_TRUE(world_.passwords.empty());
}

TEST_F(UserAccountChanges, ReservedNamesAreRefusedAndCanBeDeleted) {
    for (const char* name : {"ballast-broker", "ballast-agent", "Ballast-Broker", "ANONYMOUS"}) {
        EXPECT_THAT(accounts_.create(name).error().message, testing::HasSubstr("reserved"));
        world_.passwords[name][ScramMechanism::sha_512] = "old";
        EXPECT_THAT(accounts_.rotate(name).error().message, testing::HasSubstr("reserved"));
        EXPECT_TRUE(accounts_.remove(name));
    }
    EXPECT_TRUE(accounts_.create("ballast-fan"));
}

TEST_F(UserAccountChanges, AnInterruptedCreateIsFinishedByTheNext) {
    int step = 0;
    for (; interrupt(step, [&] { return accounts_.create("ann"); }); ++step) {
        SCOPED_TRACE(step);
        const bool was_done = accounts_.files("ann").password;  // only the last fsync failed
        EXPECT_EQ(accounts_.create("ann").has_value(), !was_done);
        expect_whole("ann");
        ASSERT_TRUE(accounts_.remove("ann"));
    }
    EXPECT_GT(step, 15);
}

TEST_F(UserAccountChanges, AnInterruptedRotateLosesNoPassword) {
    ASSERT_TRUE(accounts_.create("ann"));
    int step = 0;
    for (; interrupt(step, [&] { return accounts_.rotate("ann"); }); ++step) {
        SCOPED_TRACE(step);
        const auto pending = read_file(folder_ / "ann" / kUserPendingPassword).value_or("");
        for (const auto& [mechanism, password] : world_.passwords["ann"]) {
            EXPECT_THAT(password, testing::AnyOf(kept_password("ann"), std::string(trim(pending))));
        }
        EXPECT_FALSE(accounts_.create("ann"));
        const auto before = kept_password("ann");
        ASSERT_TRUE(accounts_.rotate("ann"));
        EXPECT_NE(kept_password("ann"), before);
        expect_whole("ann");
    }
    EXPECT_GT(step, 15);
}

TEST_F(UserAccountChanges, AnInterruptedDeleteIsFinishedByTheNext) {
    std::set<std::string> done;
    const auto step_named = [&](const char* name) {
        return [&, name]() -> Result<void> {
            TRY_VOID(world_.step());
            done.insert(name);
            return world_.step();
        };
    };
    const RemovalSteps steps{.revoke = step_named("revoke"), .remove_rights = step_named("rights")};
    int step = 0;
    for (;
         accounts_.create("ann") && interrupt(step, [&] { return accounts_.remove("ann", steps); });
         ++step) {
        ASSERT_TRUE(accounts_.remove("ann", steps)) << step;
        EXPECT_THAT(std::exchange(done, {}), testing::ElementsAre("revoke", "rights"));
        EXPECT_TRUE(world_.passwords["ann"].empty());
        EXPECT_FALSE(accounts_.files("ann").folder);
    }
    EXPECT_EQ(step, 10);
}

TEST_F(UserAccountChanges, ThePasswordAndTheRightsGoEvenIfTheRevocationCannotBeStored) {
    ASSERT_TRUE(accounts_.create("ann"));
    bool has_rights = true;
    const auto removed = accounts_.remove(
        "ann", {.revoke = []() -> Result<void> { return fail(ErrorKind::io, "the disk is full"); },
                .remove_rights =
                    [&] {
                        has_rights = false;
                        return Result<void>();
                    }});
    ASSERT_FALSE(removed);
    EXPECT_THAT(removed.error().message, testing::HasSubstr("`ballast user delete ann` again"));
    EXPECT_THAT(removed.error().message, testing::StartsWith("the disk is full; "));
    EXPECT_TRUE(world_.passwords["ann"].empty());
    EXPECT_FALSE(has_rights);
    EXPECT_TRUE(accounts_.files("ann").folder);
}

TEST_F(UserAccountChanges, ABatchOfDeletionsTakesAsManyStepsAsOne) {
    const auto steps_for = [&](const std::vector<std::string>& names) {
        for (const auto& name : names) {
            EXPECT_TRUE(accounts_.create(name));
        }
        EXPECT_FALSE(interrupt(1000, [&] { return accounts_.remove_all(names, {}); }));
        EXPECT_TRUE(world_.passwords[names.back()].empty());
        EXPECT_FALSE(accounts_.files(names.back()).folder);
        return world_.steps;
    };
    EXPECT_EQ(steps_for({"a", "b", "c"}), steps_for({"d"}));
}

TEST_F(UserAccountChanges, TheAdviceAfterAFailureKeepsTheAcls) {
    const auto removed = accounts_.remove(
        "ann", {.exists_elsewhere = true,
                .revoke = []() -> Result<void> { return fail(ErrorKind::io, "read-only"); },
                .keeps_rights = true});
    EXPECT_THAT(removed.error().message, testing::HasSubstr("user delete --keep-acls ann`"));
}

TEST_F(UserAccountChanges, OnlyAKnownNameIsRevoked) {
    int revocations = 0;
    RemovalSteps steps{.revoke = [&] {
        ++revocations;
        return Result<void>();
    }};
    EXPECT_FALSE(accounts_.remove("ann", steps));
    EXPECT_FALSE(accounts_.rotate("ann", steps.revoke));
    EXPECT_EQ(revocations, 0);
    steps.exists_elsewhere = true;
    EXPECT_TRUE(accounts_.remove("ann", steps));
    EXPECT_EQ(revocations, 1);
}

TEST_F(UserAccountChanges, CreateReplacesARevokedCertificateThatARestoreBroughtBack) {
    UserAccounts only_mtls(folder_, {.certificate = true}, world_);
    ASSERT_TRUE(only_mtls.create("ann"));
    world_.revoked.insert("ann");
    ASSERT_TRUE(only_mtls.create("ann"));
    EXPECT_EQ(read_file(folder_ / "ann" / kUserCertificate).value(), "certificate 2");
}

// Only what was saved survives, as when the coordinator's pod is replaced.
TEST_F(UserAccountChanges, KafkaGetsOnlyPasswordsThatWereSaved) {
    CredentialFiles saved;
    world_.on_save = [&] {
        saved = read_credential_files(folder_ / "ann").value();
        return Result<void>{};
    };
    ASSERT_TRUE(accounts_.create("ann"));
    for (int step = 0; interrupt(step, [&] { return accounts_.rotate("ann"); }); ++step) {
        SCOPED_TRACE(step);
        ASSERT_TRUE(write_credential_files(folder_ / "ann", saved));
        for (const auto& [mechanism, password] : world_.passwords["ann"]) {
            EXPECT_THAT(saved, testing::Contains(testing::Pair(testing::_, password + "\n")));
        }
        ASSERT_TRUE(accounts_.rotate("ann"));
        expect_whole("ann");
        EXPECT_EQ(saved, read_credential_files(folder_ / "ann").value());
    }
}

TEST_F(UserAccountChanges, AChangeThatCannotBeSavedIsUndone) {
    ASSERT_TRUE(accounts_.create("ann"));
    const auto before = read_credential_files(folder_ / "ann").value();
    world_.on_save = []() -> Result<void> { return fail(ErrorKind::refused, "it is full"); };
    EXPECT_FALSE(accounts_.create("bob"));
    EXPECT_TRUE(world_.passwords["bob"].empty());
    EXPECT_FALSE(accounts_.files("bob").folder);
    EXPECT_FALSE(accounts_.rotate("ann"));
    EXPECT_EQ(read_credential_files(folder_ / "ann").value(), before);
    expect_whole("ann");
}

TEST_F(UserAccountChanges, AFinishedCreateSaysThatItReplacedKafkasPassword) {
    ASSERT_TRUE(write_credential_files(folder_ / "ann", {{kUserPendingPassword, "interrupted\n"}}));
    world_.passwords["ann"][ScramMechanism::sha_512] = "unknown";
    EXPECT_THAT(accounts_.create("ann").value(), testing::HasSubstr("replaces any"));
}

}  // namespace
}  // namespace ballast::cli
