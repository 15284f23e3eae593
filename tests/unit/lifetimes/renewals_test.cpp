// Renewals by the coordinator, in a pod and on a host that returns, on files alone.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <string>
#include <vector>

#include "agent/secrets/renewed_certificate.hpp"
#include "common/base/files.hpp"
#include "common/tls/lifetimes.hpp"
#include "common/tls/node_files.hpp"
#include "common/tls/signing_request.hpp"
#include "coordinator/admin/certificates/renewed_certificates.hpp"
#include "coordinator/host/service/host_keys.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

using std::chrono::days;
using std::chrono::seconds;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class Renewals : public ::testing::Test {
  protected:
    test::TemporaryFolder root_;
    ClusterFolder folder_{root_.path()};
    int saves_ = 0;
    AdminCluster cluster_{.name = "demo",
                          .folder = folder_,
                          .nodes = {{.cluster = "demo",
                                     .role = Role::kafka,
                                     .name = "kafka-0",
                                     .address = "127.12.2.1"}},
                          .save_secrets = [this] {
                              ++saves_;
                              return Result<void>{};
                          }};
    tls::Files node_ = tls::files_of(folder_.node("kafka-0"));
    WallTime now_ = SystemClock().wall();

    void SetUp() override {
        ASSERT_TRUE(ensure_certificates(folder_, "demo", cluster_.nodes, now_, system_files(),
                                        "localhost", {{"kafka-0", {"planned.example"}}}));
    }
    std::string certificate() const { return read_file(node_.certificate).value(); }
    std::string reissued(seconds life) const {
        return load_authority(folder_).value().renew(certificate(), life).value();
    }
    std::vector<std::string> renew(days later) const {
        return renew_due_certificates(cluster_, now_ + later).value();
    }

    // The directory is both the coordinator's and that of host b.
    tls::Credentials join_host_b(seconds life) const {
        auto pair =
            load_authority(folder_).value().issue({.name = "host-1", .valid_for = life}).value();
        const HostServiceFiles files(folder_.root);
        EXPECT_TRUE(write_file_durably(folder_.root / file_name::kMachine, "{}"));
        EXPECT_TRUE(make_folders(files.root));
        EXPECT_TRUE(write_file_durably(files.credentials(), pair.certificate + pair.key));
        EXPECT_TRUE(save_host(
            folder_, {.name = "b", .address = "b.example", .certificate = pair.certificate}));
        return pair;
    }
    Result<bool> revive() const {
        return revive_host_key(
            folder_, [this] { return renewed_certificate(cluster_, "b", now_); }, now_);
    }
};

TEST_F(Renewals, KeepTheKeyAndAllNames) {
    const auto before = certificate();
    EXPECT_THAT(renew(days{400}), IsEmpty());
    EXPECT_EQ(saves_, 0);
    EXPECT_THAT(renew(days{500}), ElementsAre("kafka-0", "the operator"));
    EXPECT_EQ(saves_, 1);
    EXPECT_NE(certificate(), before);
    EXPECT_TRUE(has_names(certificate(), {"kafka-0", "127.12.2.1", "planned.example"}));
    const auto look = look_at_certificate(certificate(), read_file(node_.key).value(),
                                          read_file(node_.ca).value())
                          .value();
    EXPECT_TRUE(look.has_its_key && look.is_of_authority);
}

TEST_F(Renewals, ReplaceOneThatHasExpiredOrIsNotValidYet) {
    ASSERT_TRUE(write_file_durably(node_.certificate, reissued(seconds{-600})));
    EXPECT_THAT(renew(days{0}), ElementsAre("kafka-0"));
    EXPECT_THAT(renew(days{0}), IsEmpty());
    EXPECT_THAT(renew(days{-2}), ElementsAre("kafka-0", "the operator"));
}

TEST_F(Renewals, NeverSignAForeignCertificateOrCreateACa) {
    const auto foreign = tls::Authority::create("other").value().issue({.name = "kafka-0"}).value();
    ASSERT_TRUE(write_file_durably(node_.certificate, foreign.certificate));
    EXPECT_THAT(renew(days{500}), ElementsAre("the operator"));
    std::filesystem::remove(folder_.ca_key());
    EXPECT_THAT(renew(days{500}), IsEmpty());
    std::filesystem::remove(folder_.ca_certificate());
    EXPECT_THAT(renew(days{500}), IsEmpty());
    EXPECT_FALSE(std::filesystem::exists(folder_.ca_certificate()));
}

TEST_F(Renewals, StopOnceACertificateLastsAsLongAsTheCa) {
    ASSERT_TRUE(write_file_durably(node_.certificate, reissued(days{3650})));
    EXPECT_THAT(renew(days{3640}), ElementsAre("the operator"));
}

TEST_F(Renewals, FollowAShortLifetimeAndRefuseAWrongOne) {
    const test::ScopedVariable shortened("BALLAST_CERTIFICATE_LIFETIME", "10m");
    EXPECT_THAT(renew(days{0}), ElementsAre("kafka-0", "the operator"));
    EXPECT_THAT(renew(days{0}), IsEmpty());
    const auto valid = tls::validity(certificate()).value();
    EXPECT_FALSE(tls::is_renewal_due(valid, valid.until - seconds{310}));
    EXPECT_TRUE(tls::is_renewal_due(valid, valid.until - seconds{290}));
    for (const auto* const wrong : {"soon", "5s", "30d"}) {
        const test::ScopedVariable setting("BALLAST_CERTIFICATE_LIFETIME", wrong);
        EXPECT_THAT(tls::own_lifetime().error().message, HasSubstr("from 30s to 12h"));
    }
}

TEST_F(Renewals, APodTakesOnlyAValidCertificateForItsKey) {
    const auto before = certificate();
    const auto other_key =
        load_authority(folder_).value().issue({.name = "kafka-0", .role = tls::Role::node}).value();
    const auto key = read_file(node_.key).value();
    const auto other_ca = tls::Authority::create("other")
                              .value()
                              .issue({.name = "kafka-0", .role = tls::Role::node, .key = key})
                              .value();
    for (const auto& wrong : {other_key.certificate, other_ca.certificate, reissued(seconds{-600}),
                              std::string("text"), std::string()}) {
        EXPECT_FALSE(agent::take_renewed_certificate(node_, wrong, now_).has_value()) << wrong;
        EXPECT_EQ(certificate(), before);
    }
    EXPECT_FALSE(agent::take_renewed_certificate(node_, before, now_).value());
    const auto renewed = reissued(days{730});
    ASSERT_TRUE(write_file_durably(node_.certificate, reissued(seconds{-600})));
    EXPECT_TRUE(agent::take_renewed_certificate(node_, renewed, now_).value());
    EXPECT_EQ(certificate(), renewed);
}

TEST_F(Renewals, AreHandedOutOnlyToPodsAndHosts) {
    EXPECT_EQ(renewed_certificate(cluster_, "kafka-0", now_).error().kind, ErrorKind::not_found);
}

TEST_F(Renewals, AHostReturnsAfterItsExpiryWithItsLastKey) {
    const auto pair = join_host_b(seconds{-600});
    EXPECT_TRUE(revive().value());
    const auto pem = read_file(HostServiceFiles(folder_.root).credentials()).value();
    const auto look = look_at_certificate(pem, pair.key, read_file(node_.ca).value()).value();
    EXPECT_TRUE(look.has_its_key && look.is_of_authority);
    EXPECT_GT(look.ends, now_);
    EXPECT_LT(look.ends, now_ + std::chrono::hours{1});
    EXPECT_LT(certificate_review_period(folder_), std::chrono::minutes{1});
    EXPECT_FALSE(revive().value());
}

TEST_F(Renewals, AnEarlierKeyOfAHostStaysExpired) {
    const auto stolen = join_host_b(seconds{-600});
    for (const auto life : {seconds{-300}, seconds{86'400}}) {
        join_host_b(life);
        ASSERT_TRUE(write_file_durably(HostServiceFiles(folder_.root).credentials(),
                                       stolen.certificate + stolen.key));
        EXPECT_FALSE(revive().has_value());
    }
}

TEST_F(Renewals, AHostThatWasRemovedOrMissedANewCaDoesNotReturn) {
    join_host_b(seconds{-600});
    ASSERT_TRUE(forget_host(folder_, "b"));
    EXPECT_FALSE(revive().has_value());
    join_host_b(seconds{-600});
    ASSERT_TRUE(take_authority_step(folder_, "demo", now_));
    ASSERT_TRUE(take_authority_step(folder_, "demo", now_));
    EXPECT_FALSE(revive().has_value());
}

TEST_F(Renewals, AHostRecordOfTheLastReleaseHasNoCertificate) {
    const std::string stored =
        R"({"address": "b.example", "issuer": "00", "rack": "", "requests": [], "subject": "host-1"})";
    EXPECT_EQ(parse_joined_host("b", stored).value().certificate, "");
}

TEST_F(Renewals, ASigningRequestCanBeForAKeyThatExists) {
    const auto key = read_file(folder_.operator_key()).value();
    const auto request = tls::signing_request_for({"operator"}, key).value();
    const auto issued =
        sign_certificate(folder_, {.name = "operator", .signing_request = request}, now_).value();
    EXPECT_TRUE(look_at_certificate(issued, key, "").value().has_its_key);
    EXPECT_FALSE(tls::signing_request_for({"operator"}, "no key").has_value());
}

}  // namespace
}  // namespace ballast
