// A broker whose certificates and keytab are in a real OpenBao: it waits for them, shows new ones
// under load without a restart, and bears a store that is sealed.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <future>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/judge/judge.hpp"
#include "tests/integration/support/openbao.hpp"
#include "tests/integration/support/test_cluster.hpp"
#include "tests/integration/support/unnoticed.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;

constexpr const char* kDocument = R"(apiVersion: ballast/v1
name: stored
kafka:
  replicas: 1
  jvm: {{heap: 256Mi}}
  listeners:
    - {{name: secure, port: 9100, type: internal, tls: true}}
    - {{name: verified, port: 9101, type: internal, tls: true, authentication: mtls}}
    - {{name: tickets, port: 9104, type: name, authentication: kerberos, advertised: "localhost:9104"}}
    - {{name: clients, port: 9092, type: internal}}
zookeeper: {{replicas: 1, jvm: {{heap: 128Mi}}}}
secrets:
  vault: {{address: "{address}", ca: {ca}, login: approle, credentials: {folder}}}
tls: {{certificates: "vault:pki/sign/kafka"}}
kerberos: {{realm: EXAMPLE.ORG, keytab: "vault:secret/kafka/{{node}}#key"}}
)";

constexpr const char* kPolicy = R"(path "pki/sign/kafka" { capabilities = ["update"] }
path "secret/data/kafka/*" { capabilities = ["read"] })";

// Of kafka/localhost@EXAMPLE.ORG, a realm that is gone.
constexpr const char* kKeytab =
    "BQIAAABSAAIAC0VYQU1QTEUuT1JHAAVrYWZrYQAJbG9jYWxob3N0AAAAAWsp0nsCABIAIFGlYER6uF+"
    "dJnNFh5qy37nQF2b/i9MVabY12JE6ibRyAAAAAg==";

class VaultTest : public ::testing::Test {
  protected:
    TestCluster cluster_{"stored"};
    std::filesystem::path folder_ = cluster_.folder().parent_path() / "store";
    OpenBao bao_{folder_};

    void write(const std::string& name, const std::string& text) const {
        ASSERT_TRUE(write_file_durably(folder_ / name, text, 0600));
    }
    // Certificates are made anew 25 s after they were made, and end 20 s later.
    void fill_store() const {
        bao_.run({"secrets", "enable", "pki"});
        bao_.run({"write", "pki/root/generate/internal", "common_name=company", "ttl=700h"});
        bao_.run({"write", "pki/roles/kafka", "allow_any_name=true", "ttl=45s", "key_bits=3072",
                  "not_before_duration=15s"});
        bao_.run({"policy", "write", "kafka", "-"}, kPolicy);
        bao_.run({"auth", "enable", "approle"});
        bao_.run({"write", "auth/approle/role/kafka", "token_policies=kafka", "token_ttl=30s"});
        write("role-id", bao_.run({"read", "-field=role_id", "auth/approle/role/kafka/role-id"}));
        write("secret-id",
              bao_.run({"write", "-f", "-field=secret_id", "auth/approle/role/kafka/secret-id"}));
    }
    // Of the login, of the certificate and of the keytab.
    std::vector<std::string> secrets() const {
        std::vector<std::string> found{read_file(folder_ / "secret-id").value(), kKeytab};
        const auto identity =
            parse_node_identity(read_file(cluster_.node_folder("kafka-0") / "node.json").value());
        const auto pair = read_file(identity->secrets_dir / "clients.pem").value();
        found.emplace_back(split(pair, '\n')[1]);  // behind BEGIN PRIVATE KEY
        return found;
    }
    void expect_kept() const {
        const auto archive = folder_ / "support.tar.gz";
        EXPECT_EQ(cluster_.ballast("support", {"kafka-0", "--output", archive}).exit_code, 0);
        auto said = run_command({"tar", "-xzOf", archive}).out +
                    cluster_.ballast("events", {"kafka-0"}).out +
                    cluster_.ask_agent("kafka-0", "/v1/node").toStyledString();
        for (const auto& entry : std::filesystem::directory_iterator("/proc")) {
            said += read_file(entry.path() / "cmdline").value_or("") +
                    read_file(entry.path() / "environ").value_or("");
        }
        for (const auto& entry : std::filesystem::recursive_directory_iterator(cluster_.folder())) {
            said += read_file(entry.path()).value_or("");
        }
        for (const auto& secret : secrets()) {
            EXPECT_GE(secret.size(), 32U);
            EXPECT_FALSE(said.contains(secret)) << secret;
        }
    }
    // The client's certificate is signed by the first issuer, and then another becomes the default.
    void rotate_issuer() const {
        bao_.run({"write", "pki/roles/client", "allow_any_name=true", "ttl=1h"});
        const auto issued = parse_json(
            bao_.run({"write", "-format=json", "pki/issue/client", "common_name=billing"}));
        write("client.pem", issued.value()["data"]["certificate"].asString() + "\n" +
                                issued.value()["data"]["private_key"].asString());
        bao_.run({"write", "pki/root/rotate/internal", "common_name=next", "ttl=700h"});
        bao_.run({"write", "pki/root/replace", "default=next"});
    }
    // With TLS 1.2 a refused client certificate fails the handshake itself.
    Outcome handshake_with_old_certificate() const {
        return run_command({"openssl", "s_client", "-tls1_2", "-cert", folder_ / "client.pem",
                            "-connect", cluster_.node("kafka-0")["address"].asString() + ":9101"});
    }
    bool comes(const std::string& words, int times = 1) const {
        return eventually(
            [&] {
                const auto events = cluster_.ballast("events", {"kafka-0"}).out;
                int count = 0;
                for (auto at = events.find(words); at != std::string::npos;
                     at = events.find(words, at + 1)) {
                    ++count;
                }
                return count >= times;
            },
            Seconds{120});
    }
};

TEST_F(VaultTest, HasWhatABrokerNeeds) {
    fill_store();
    write("cluster.yaml", fmt::format(kDocument, fmt::arg("address", OpenBao::kAddress),
                                      fmt::arg("ca", bao_.authority().string()),
                                      fmt::arg("folder", folder_.string())));
    auto up = std::async(std::launch::async,
                         [&] { return cluster_.up({"--file", folder_ / "cluster.yaml"}); });
    EXPECT_TRUE(
        eventually([&] { return cluster_.node("kafka-0")["code"] == "SECRETS_NOT_FETCHED"; }));
    const auto held = cluster_.node("kafka-0");
    EXPECT_EQ(held["state"], "HELD");
    EXPECT_THAT(held["reason"].asString(),
                HasSubstr("kerberos.keytab (vault:secret/kafka/kafka-0): the path does not exist"));
    bao_.run({"kv", "put", "secret/kafka/kafka-0", "key=-"}, kKeytab);
    const auto started = up.get();
    if (started.exit_code != 0) {
        fmt::print("{}{}\n", started.out, started.err);
    }
    ASSERT_TRUE(eventually([&] { return cluster_.all_ready(); })) << cluster_.status();
    ASSERT_TRUE(cluster_.create_topic("orders"));

    const auto before = cluster_.node("kafka-0")["pid"];
    kafka::ClientSettings client;
    const auto printed =
        cluster_.ballast("client-config", {"--listener", "secure", "--format", "librdkafka"});
    for (const auto line : split(printed.out, '\n')) {
        if (const auto equals = line.find('='); equals != std::string_view::npos) {
            client[std::string(line.substr(0, equals))] = line.substr(equals + 1);
        }
    }
    const SystemClock clock;
    const auto load = judge::Judge::start(clock, {.bootstrap = client["bootstrap.servers"],
                                                  .topic = "orders",
                                                  .records_per_second = 40,
                                                  .client = client});
    ASSERT_TRUE(load) << load.error().message << printed.out << printed.err;
    (*load)->disturb();
    EXPECT_TRUE(comes("is presented to clients on secure, verified without a restart"));
    bao_.seal();
    EXPECT_TRUE(comes("Vault is sealed"));
    bao_.unseal();
    EXPECT_TRUE(comes("is presented to clients on secure, verified without a restart", 2));
    expect_kept();
    expect_unnoticed((*load)->finish(), kWaitWithoutRestart);
    rotate_issuer();
    Outcome handshake;
    EXPECT_TRUE(eventually(
        [&] {
            handshake = handshake_with_old_certificate();
            return handshake.out.contains("issuer=CN = next");
        },
        Seconds{120}));
    EXPECT_EQ(handshake.exit_code, 0) << handshake.err;
    EXPECT_EQ(cluster_.node("kafka-0")["pid"], before);
    EXPECT_TRUE(eventually([&] { return cluster_.node("kafka-0")["code"] == ""; }));
}

}  // namespace
}  // namespace ballast::test
