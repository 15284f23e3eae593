#include "coordinator/pki/certificates.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

#include "common/tls/authority.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

using std::chrono::days;
using test::TemporaryFolder;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

// Works for so many system calls and not at all afterwards, as after a KILL.
class KilledCalls final : public FileCalls {
  public:
    explicit KilledCalls(int calls) : left_(calls) {}
    bool was_killed() const { return left_ < 0; }

    int open(const std::filesystem::path& file, int flags, mode_t mode) override {
        return lives() ? FileCalls::open(file, flags, mode) : -1;
    }
    ssize_t write(int fd, const void* data, std::size_t size) override {
        return lives() ? FileCalls::write(fd, data, size) : -1;
    }
    int fsync(int fd) override { return lives() ? FileCalls::fsync(fd) : -1; }
    int rename(const std::filesystem::path& from, const std::filesystem::path& to) override {
        return lives() ? FileCalls::rename(from, to) : -1;
    }
    int unlink(const std::filesystem::path& file) override {
        return left_ < 0 ? -1 : FileCalls::unlink(file);
    }

  private:
    int left_;
    bool lives() { return left_ >= 0 && --left_ >= 0; }
};

class Certificates : public ::testing::Test {
  protected:
    struct Pair {
        std::filesystem::path certificate;
        std::filesystem::path key;
    };
    TemporaryFolder root_;
    ClusterFolder folder_{root_.path()};
    std::vector<NodeIdentity> nodes_{
        {.cluster = "demo", .role = Role::kafka, .name = "kafka-0", .address = "127.12.2.1"}};
    WallTime now_ = SystemClock().wall();

    Result<int> ensure(days later = days(0), FileCalls& calls = system_files()) {
        return ensure_certificates(folder_, "demo", nodes_, now_ + later, calls);
    }
    std::map<std::string, Pair> pairs() const {
        const auto coordinator = folder_.coordinator();
        const auto node = folder_.node("kafka-0");
        return {{"operator", {folder_.operator_certificate(), folder_.operator_key()}},
                {"coordinator", {coordinator.certificate(), coordinator.key()}},
                {"kafka-0", {node.certificate(), node.key()}}};
    }
    CertificateLook look(const Pair& pair) const {
        return look_at_certificate(read_file(pair.certificate).value(), read_file(pair.key).value(),
                                   read_file(folder_.ca_certificate()).value())
            .value();
    }
    void expect_whole() const {
        for (const auto& [name, pair] : pairs()) {
            const auto found = look(pair);
            EXPECT_TRUE(found.has_its_key) << name;
            EXPECT_TRUE(found.is_of_authority) << name;
        }
    }
};

TEST_F(Certificates, AreRenewedEarly) {
    struct Row {
        days life;
        days left;
        bool due;
    };
    constexpr Row kRows[] = {
        {days(730), days(730), false}, {days(730), days(244), false}, {days(730), days(243), true},
        {days(730), days(-1), true},   {days(90), days(60), false},   {days(90), days(59), true},
        {days(30), days(30), true},
    };
    for (const auto& row : kRows) {
        const CertificateLook certificate{.begins = now_, .ends = now_ + row.life};
        EXPECT_EQ(is_renewal_due(certificate, certificate.ends - row.left), row.due)
            << row.life.count() << " days, " << row.left.count() << " left";
    }
}

TEST_F(Certificates, FollowAnAddressThatChanges) {
    ASSERT_EQ(ensure().value(), 3);
    const auto key = read_file(pairs()["kafka-0"].key).value();
    nodes_.front().address = "kafka-a.example";
    EXPECT_EQ(ensure().value(), 1);
    expect_whole();
    EXPECT_EQ(read_file(pairs()["kafka-0"].key).value(), key);
    const auto certificate = read_file(pairs()["kafka-0"].certificate).value();
    EXPECT_TRUE(has_names(certificate, {"kafka-0", "kafka-a.example"}));
    EXPECT_FALSE(has_names(certificate, {"127.12.2.1"}));
}

TEST_F(Certificates, AreMadeOnceAndAnewBeforeTheyEnd) {
    EXPECT_EQ(ensure().value(), 3);
    expect_whole();
    EXPECT_EQ(ensure().value(), 0);
    const auto before = read_file(pairs()["kafka-0"].certificate).value();
    EXPECT_EQ(ensure(days(400)).value(), 0);
    EXPECT_EQ(ensure(days(500)).value(), 3);
    expect_whole();
    EXPECT_NE(read_file(pairs()["kafka-0"].certificate).value(), before);
}

TEST_F(Certificates, AreWholeAfterAKillAtAnyStepOfARenewalAndTheNextRun) {
    ASSERT_TRUE(ensure());
    int step = 0;
    for (bool killed = true; killed; ++step) {
        KilledCalls calls(step);
        const auto broken_off = ensure(days(500), calls);
        killed = calls.was_killed();
        EXPECT_EQ(broken_off.has_value(), !killed) << "step " << step;
        expect_whole();  // an agent that starts now has a pair
        ASSERT_TRUE(ensure()) << "step " << step;
        expect_whole();
    }
    EXPECT_GT(step, 15) << "each of the files takes several";
}

TEST_F(Certificates, OfAPersonAreLeftAlone) {
    ASSERT_TRUE(ensure());
    const auto own = tls::Authority::create("own").value();
    const auto made =
        own.issue({.name = "alice", .role = tls::Role::operator_, .valid_for = days(2)}).value();
    ASSERT_TRUE(write_file_durably(folder_.operator_certificate(), made.certificate, 0600));
    ASSERT_TRUE(write_file_durably(folder_.operator_key(), made.key, 0600));
    EXPECT_EQ(ensure().value(), 0);
}

TEST_F(Certificates, ThatAreValidNeedNoKeyOfTheAuthority) {
    ASSERT_TRUE(ensure());
    std::filesystem::remove(folder_.ca_key());
    EXPECT_EQ(ensure(days(500)).value(), 0);
    std::filesystem::remove(folder_.operator_certificate());
    EXPECT_THAT(ensure().error().message, HasSubstr("ca.key"));
}

TEST_F(Certificates, AreAllNewUnderANewAuthority) {
    ASSERT_TRUE(ensure());
    std::filesystem::remove(folder_.ca_certificate());
    EXPECT_EQ(ensure().value(), 3);
    expect_whole();
}

TEST_F(Certificates, NeverTakeTheKeyOfTheAuthorityToANode) {
    ASSERT_TRUE(ensure());
    const auto secret = read_file(folder_.ca_key()).value();
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder_.root)) {
        if (entry.is_regular_file() && entry.path() != folder_.ca_key()) {
            EXPECT_FALSE(read_file(entry.path()).value().contains(secret)) << entry.path();
        }
    }
}

TEST_F(Certificates, ThatEndSoonAreToldWithWhatToDo) {
    constexpr std::chrono::hours kHalfADay{12};  // they may begin a little after now_
    ASSERT_TRUE(ensure());
    EXPECT_THAT(ending_certificates(folder_, now_ + days(600)), IsEmpty());
    EXPECT_THAT(ending_certificates(folder_, now_ + days(680) + kHalfADay),
                ElementsAre(AllOf(HasSubstr("the operator's certificate expires in 49d"),
                                  HasSubstr("`ballast up`")),
                            HasSubstr("the coordinator's certificate expires in 49d")));
    EXPECT_THAT(
        ending_certificates(folder_, now_ + days(3400) + kHalfADay),
        ElementsAre(AllOf(HasSubstr("CA certificate expires in 249d"), HasSubstr("rotate --ca")),
                    HasSubstr("operator's certificate expired"),
                    HasSubstr("coordinator's certificate expired")));
}

TEST_F(Certificates, ChangeTheirAuthorityInThreeSteps) {
    ASSERT_TRUE(ensure());
    const auto node = folder_.node("kafka-0");
    const auto former = read_authorities(folder_)->signing;
    const auto first = read_file(node.certificate()).value();
    const auto take = [&](AuthorityStep step) {
        EXPECT_EQ(next_authority_step(folder_), step);
        EXPECT_TRUE(take_authority_step(folder_, "demo", now_));
        return ensure().value_or(-1);
    };
    EXPECT_EQ(take(AuthorityStep::trust), 0) << "everybody keeps his certificate";
    EXPECT_EQ(read_file(node.ca_certificate()).value(),
              read_file(folder_.ca_certificate()).value());
    EXPECT_EQ(read_authorities(folder_)->signing, former);
    EXPECT_TRUE(credentials_of_next_authority(folder_));

    EXPECT_EQ(take(AuthorityStep::sign), 3) << "operator, coordinator and the node";
    EXPECT_THAT(read_authorities(folder_)->others, ElementsAre(former));
    EXPECT_TRUE(is_of_any(first, {former}));
    EXPECT_FALSE(is_of_any(read_file(node.certificate()).value(), {former}));

    EXPECT_EQ(take(AuthorityStep::forget), 0);
    EXPECT_THAT(read_authorities(folder_)->others, IsEmpty());
    EXPECT_EQ(next_authority_step(folder_), AuthorityStep::trust);
}

// Whatever call is the last one: the next try ends with an authority whose key is there.
TEST_F(Certificates, AChangeOfAuthorityThatIsKilledGoesOn) {
    int killed = 0;
    for (int calls = 0; calls < 40; ++calls) {
        std::filesystem::remove_all(folder_.pki());
        ASSERT_TRUE(ensure());
        KilledCalls limited(calls);
        for (int step = 0; step < 3 && !limited.was_killed(); ++step) {
            (void)take_authority_step(folder_, "demo", now_, limited);
        }
        killed += limited.was_killed() ? 1 : 0;
        EXPECT_TRUE(load_authority(folder_)) << calls;
        ASSERT_TRUE(ensure()) << calls;
        while (next_authority_step(folder_) != AuthorityStep::trust) {
            ASSERT_TRUE(take_authority_step(folder_, "demo", now_)) << calls;
            ASSERT_TRUE(load_authority(folder_)) << calls;
        }
    }
    EXPECT_GT(killed, 5);
}

}  // namespace
}  // namespace ballast
