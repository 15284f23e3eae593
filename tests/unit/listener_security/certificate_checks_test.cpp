#include <gmock/gmock.h>

#include "agent/secrets/reload_schedule.hpp"
#include "agent/secrets/tls_ports.hpp"
#include "common/tls/authority.hpp"
#include "tests/unit/listener_security/configurations.hpp"

namespace ballast::test::listener_security {
namespace {

using agent::ReloadSchedule;
using ::testing::HasSubstr;

class CertificateChecks : public ::testing::Test {
  protected:
    CertificateChecks() { node_.secrets_dir = folder_.path(); }

    document::Document configured(std::string_view config = {}) const {
        return parsed(text("tls: true", config,
                           fmt::format("tls: {{certificates: {}}}\n", folder_.path().string())));
    }
    void write(const char* file, std::vector<std::string> names) const {
        const auto made = tls::Authority::create("test").value().issue(
            {.name = "broker", .role = tls::Role::node, .addresses = std::move(names), .key = {}});
        ASSERT_TRUE(write_file_durably(folder_.path() / file, made->key + made->certificate));
    }
    Result<void> renew(std::vector<std::string> names, WallTime now = SystemClock().wall()) const {
        write("tls.crt", std::move(names));
        return agent::check_renewed_certificates(
            configured(), {folder_.path()}, node_,
            agent::listener_stores(configured(), {folder_.path()}, node_).at(0), now);
    }
    Result<void> offer(std::string_view present, std::string_view offered) const {
        return agent::check_offered_tls(configured(present), configured(offered), {folder_.path()},
                                        node_);
    }

  private:
    TemporaryFolder folder_;
    NodeIdentity node_ = example_node(Role::kafka, 0);
};

TEST_F(CertificateChecks, RefuseARenewalOnlyIfItDropsTheAdvertisedHost) {
    write("clients.pem", {"127.10.2.1", "spare.example"});
    EXPECT_TRUE(renew({"127.10.2.1"}));
    const auto dropped = renew({"spare.example"});
    ASSERT_FALSE(dropped);
    EXPECT_THAT(dropped.error().message, HasSubstr("lacks the name 127.10.2.1"));
    EXPECT_TRUE(renew({"spare.example"}, SystemClock().wall() + std::chrono::days(800)))
        << "the present one has expired";
    write("clients.pem", {"spare.example"});
    EXPECT_TRUE(renew({"other.example"})) << "clients do not verify the host";
}

TEST_F(CertificateChecks, RefuseNewCipherSuitesThatDoNotFitTheKey) {
    constexpr const char* kRsa = "ssl.cipher.suites: TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384";
    write("tls.crt", {"127.10.2.1"});
    const auto refused = offer("", kRsa);
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, HasSubstr("the EC key"));
    EXPECT_TRUE(offer(kRsa, kRsa));
    EXPECT_TRUE(offer(kRsa, "ssl.cipher.suites: TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"));
}

TEST(CertificateReload, MayChangeTheSubjectUnlessTheUserForbidsIt) {
    constexpr const char* kKey = "listener.name.x.ssl.allow.dn.changes";
    EXPECT_EQ(properties_of(parsed(text("tls: true"))).at(kKey), "true");
    EXPECT_FALSE(
        properties_of(parsed(text("tls: true", "ssl.allow.dn.changes: false"))).contains(kKey));
}

TEST(CertificateReload, IsLeftToDedicatedControllersBeforeKafka43) {
    const auto reloads = [](std::string_view version, int controllers) {
        return agent::controllers_reload_themselves(
            parsed(text("tls: false", "",
                        fmt::format("zookeeper: {{replicas: 0}}\ncontrollers: {{replicas: {}}}\n"
                                    "tls: {{replication: true}}\n",
                                    controllers),
                        version)));
    };
    EXPECT_TRUE(reloads("3.9.2", 3));
    EXPECT_TRUE(reloads("4.2.2", 1));
    EXPECT_FALSE(reloads("4.3.2", 3));
    EXPECT_FALSE(reloads("4.2.2", 0));
}

TEST(CertificateReload, IsRequestedOnlyAFewTimesForTheSameFiles) {
    ReloadSchedule schedule(false);
    SteadyTime now{};
    EXPECT_FALSE(schedule.is_due(now));
    schedule.renewed();
    int reloads = 0;
    int checks = 0;
    for (; now < SteadyTime{} + std::chrono::hours(1); now += std::chrono::seconds(2)) {
        if (!schedule.is_due(now)) {
            continue;
        }
        if (schedule.wants_reload()) {
            schedule.reloaded();
            ++reloads;
        }
        ++checks;
        schedule.found_stale();
        schedule.failed(now);
    }
    EXPECT_EQ(reloads, ReloadSchedule::kMostReloads);
    EXPECT_THAT(checks, ::testing::AllOf(::testing::Gt(55), ::testing::Lt(70)));
    EXPECT_TRUE(schedule.is_overdue());
    schedule.renewed();
    EXPECT_TRUE(schedule.is_due(now) && schedule.wants_reload() && !schedule.is_overdue());
    schedule.succeeded();
    EXPECT_FALSE(schedule.is_due(now));
}

}  // namespace
}  // namespace ballast::test::listener_security
