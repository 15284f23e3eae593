#include "agent/secrets/listener_secrets.hpp"

#include <gmock/gmock.h>

#include "common/base/base64.hpp"
#include "common/base/files.hpp"
#include "common/tls/authority.hpp"
#include "tests/unit/config/support.hpp"

namespace ballast::agent {
namespace {

using ::testing::HasSubstr;

// Of kafka/localhost@EXAMPLE.ORG, a realm that is gone.
constexpr const char* kKeytabText =
    "BQIAAABSAAIAC0VYQU1QTEUuT1JHAAVrYWZrYQAJbG9jYWxob3N0AAAAAWsp0nsCABIAIFGlYER6uF+"
    "dJnNFh5qy37nQF2b/"
    "i9MVabY12JE6ibRyAAAAAg==";

class ListenerSecrets : public ::testing::Test {
  protected:
    test::TemporaryFolder folder_;
    test::TemporaryFolder memory_{"/dev/shm"};
    NodeFolder node_{folder_.path() / "node"};
    NodeIdentity identity_{.cluster = "demo",
                           .role = Role::kafka,
                           .name = "kafka-0",
                           .address = "127.9.9.9",
                           .secrets_dir = memory_.path() / "demo" / "kafka-0"};
    document::Document document_;

    void give(const std::filesystem::path& file, const std::string& text) const {
        ASSERT_TRUE(make_folders(file.parent_path()));
        ASSERT_TRUE(write_file_durably(file, text, 0600));
    }
    void give_certificates(const std::filesystem::path& folder, const char* certificate,
                           const char* key) const {
        const auto authority = tls::Authority::create("demo");
        const auto made = authority->issue(
            {.name = "kafka-0", .role = tls::Role::node, .addresses = {"kafka-0.example"}});
        give(folder / "ca.crt", authority->credentials()->certificate);
        give(folder / certificate, made->certificate);
        give(folder / key, made->key);
    }
    Result<ChangedSecrets> update() const {
        return update_listener_secrets(document_, node_, identity_, SystemClock().wall());
    }
    bool has(const char* file) const {
        return std::filesystem::exists(identity_.secrets_dir / file);
    }
};

TEST_F(ListenerSecrets, ThatNobodyNeedsAreNotThere) {
    EXPECT_FALSE(update()->certificates);
    EXPECT_FALSE(has_listener_secrets(identity_.secrets_dir));
}

TEST_F(ListenerSecrets, NeedNoCaUnlessAListenerVerifiesClients) {
    document_.kafka.listeners = {
        {.name = "x", .port = 9100, .type = "internal", .advertised = {}, .tls = true}};
    const auto given = folder_.path() / "acme";
    document_.security = {.certificates = given};
    give_certificates(given, "tls.crt", "tls.key");
    give(given / "ca.crt", "");
    EXPECT_TRUE(update());
    std::filesystem::remove(given / "ca.crt");
    EXPECT_TRUE(update());
    EXPECT_TRUE(has("clients.pem"));

    document_.kafka.listeners.front().authentication = "mtls";
    const auto refused = update();
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, "CERTIFICATES_UNUSABLE");
    EXPECT_THAT(refused.error().message, HasSubstr("ca.crt"));
}

TEST_F(ListenerSecrets, OfSingleListenersAreRenewedAndRemovedSeparately) {
    const auto shared = folder_.path() / "shared";
    document_.security = {.certificates = shared};
    for (const std::string name : {"a", "b"}) {
        document_.kafka.listeners.push_back({.name = name,
                                             .tls = true,
                                             .authentication = "mtls",
                                             .certificates = folder_.path() / name});
        give_certificates(folder_.path() / name, "tls.crt", "tls.key");
    }
    give_certificates(shared, "tls.crt", "tls.key");
    std::filesystem::remove(folder_.path() / "b/ca.crt");
    ASSERT_TRUE(update());
    const auto content = [&](const char* file) {
        return read_file(identity_.secrets_dir / file).value();
    };
    EXPECT_EQ(content("clients-ca.pem"), read_file(shared / "ca.crt").value());
    const auto before = std::pair(content("listener.of-a.pem"), content("listener.of-b.pem"));
    give(folder_.path() / "a/tls.key", "half a k");
    give_certificates(folder_.path() / "b", "tls.crt", "tls.key");
    EXPECT_THAT(update().error().message, HasSubstr("a/tls.key"));
    EXPECT_EQ(content("listener.of-a.pem"), before.first);
    EXPECT_NE(content("listener.of-b.pem"), before.second);

    document_.kafka.listeners.front().certificates.clear();
    ASSERT_TRUE(begin_listener_secrets(document_, node_, identity_));
    EXPECT_FALSE(has("listener.of-a.pem"));
    EXPECT_TRUE(has("listener.of-b.pem"));
}

TEST_F(ListenerSecrets, FollowTheCertificatesOfTheDocument) {
    document_.kafka.listeners = {
        {.name = "x", .port = 9100, .type = "internal", .advertised = {}, .tls = true}};
    document_.security = {.certificates = folder_.path() / "{node}", .replication_tls = true};
    give_certificates(node_.pki(), "node.crt", "node.key");
    give_certificates(folder_.path() / "kafka-0", "tls.crt", "tls.key");
    const auto first = update();
    ASSERT_TRUE(first) << first.error().message;
    EXPECT_TRUE(first->certificates);
    EXPECT_FALSE(update()->certificates) << "nothing new";
    EXPECT_TRUE(has("listener.pem") && has("clients.pem"));

    const auto live = read_file(identity_.secrets_dir / "clients.pem").value();
    give(folder_.path() / "kafka-0" / "tls.key", "half a k");
    const auto bad = update();
    ASSERT_FALSE(bad);
    EXPECT_EQ(bad.error().code, "CERTIFICATES_UNUSABLE");
    EXPECT_EQ(read_file(identity_.secrets_dir / "clients.pem").value(), live)
        << "the broker goes on";
    give_certificates(folder_.path() / "kafka-0", "tls.crt", "tls.key");
    EXPECT_TRUE(update()->certificates);

    document_.security = {};
    ASSERT_TRUE(begin_listener_secrets(document_, node_, identity_));
    EXPECT_TRUE(has("listener.pem"));
    EXPECT_FALSE(has("clients.pem"));
}

TEST_F(ListenerSecrets, TellTheProbeWhetherClientsLogIn) {
    ASSERT_TRUE(begin_listener_secrets(document_, node_, identity_));
    EXPECT_FALSE(has(kClientsLogIn));
    document_.kafka.listeners = {{.name = "clients",
                                  .port = 9092,
                                  .type = "internal",
                                  .advertised = {},
                                  .authentication = "scram-sha-512"}};
    ASSERT_TRUE(begin_listener_secrets(document_, node_, identity_));
    EXPECT_TRUE(has(kClientsLogIn));
}

TEST_F(ListenerSecrets, NeedAKeyOfTheNameThatClientsUse) {
    const auto keytab = folder_.path() / "keytab";
    document_.kafka.listeners = {{.name = "krb",
                                  .port = 9104,
                                  .type = "name",
                                  .advertised = "localhost:9104+{id}",
                                  .authentication = "kerberos"}};
    document_.security = {.realm = "EXAMPLE.ORG", .keytab = keytab};
    const auto why = [&] {
        const auto updated = update();
        EXPECT_TRUE(updated || updated.error().code == "KEYTAB_UNUSABLE");
        return updated ? "" : updated.error().message;
    };
    EXPECT_THAT(why(), HasSubstr("keytab"));
    give(keytab, "nonsense");
    EXPECT_THAT(why(), HasSubstr("is not a keytab"));
    give(keytab, kKeytabText);
    EXPECT_EQ(why(), "");
    EXPECT_EQ(read_file(identity_.secrets_dir / "kerberos.keytab").value(),
              from_base64(kKeytabText).value());
    document_.kafka.listeners.front().advertised = "broker-{id}.example.org:9104";
    EXPECT_THAT(why(), HasSubstr("no key for kafka/broker-0.example.org@EXAMPLE.ORG"));
}

}  // namespace
}  // namespace ballast::agent
