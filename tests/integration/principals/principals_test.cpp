// Which principal real brokers give to which client, and which certificates they serve.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <memory>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "tests/integration/support/kdc.hpp"
#include "tests/integration/support/test_cluster.hpp"
#include "tests/integration/support/token_issuer.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;

constexpr const char* kPrincipalsDocument = R"(apiVersion: ballast/v1
name: principals
kafka:
  version: {version}
  replicas: 1
  jvm: {{heap: 256Mi}}
  config:
    offsets.topic.num.partitions: 1
    listener.name.mapped.ssl.principal.mapping.rules: "RULE:^CN=(.*),OU=Ops$/$1/L,RULE:^CN=(.*),OU=Tools$/ballast-$1/,DEFAULT"
    sasl.kerberos.principal.to.local.rules: "RULE:[1:$1](tool-.*)s/tool/ballast/,DEFAULT"
  listeners:
    - {{name: certs, port: 9100, type: name, tls: true, authentication: mtls, advertised: "localhost:9100"}}
    - {{name: mapped, port: 9101, type: name, tls: true, authentication: mtls, advertised: "localhost:9101"}}
    - {{name: words, port: 9102, type: name, authentication: scram-sha-512, advertised: "localhost:9102"}}
    - {{name: tickets, port: 9103, type: name, authentication: kerberos, advertised: "localhost:9103"}}
    - {{name: tokens, port: 9104, type: name, authentication: oauthbearer, advertised: "localhost:9104"}}
    - {{name: clients, port: 9092, type: internal}}
{zookeeper}
authorization: {{superUsers: [ANONYMOUS]}}
tls: {{certificates: "{folder}"}}
kerberos: {{realm: {realm}, kdc: ["{kdc}"], keytab: "{folder}/broker.keytab"}}
oauth: {{keys: "file://{folder}/keys.json", issuer: "https://login", audience: kafka}}
)";

// In PEM; empty if there is no handshake.
std::string certificate_served_at(const std::string& endpoint) {
    const auto said = run_command({"openssl", "s_client", "-connect", endpoint}, Seconds{20}).out;
    const auto begin = said.find("-----BEGIN CERTIFICATE");
    return begin == std::string::npos ? "" : said.substr(begin, said.find("-----END") - begin);
}

bool serves_file(const std::string& endpoint, const std::filesystem::path& file) {
    const auto served = certificate_served_at(endpoint);
    return !served.empty() && read_file(file).value_or("").contains(served);
}

class PrincipalsOnBrokers : public ::testing::Test {
  protected:
    struct Shared {
        TestCluster cluster{"principals"};
        std::filesystem::path folder = cluster.folder().parent_path() / "given";
        Kdc kdc{folder / "kdc"};
        TokenIssuer issuer;
    };
    static std::unique_ptr<Shared>& shared() {
        static std::unique_ptr<Shared> all;
        return all;
    }
    static const TestCluster& cluster() { return shared()->cluster; }
    static std::string file(const std::string& name) { return shared()->folder / name; }
    static std::string version() {
        const auto* const asked = std::getenv("BALLAST_KAFKA");
        return asked == nullptr ? "4.4.0" : asked;
    }
    static void write(const std::string& name, const std::string& text) {
        ASSERT_TRUE(write_file_durably(file(name), text, 0600));
    }

    // NAME.key and NAME.crt; "ca" signs itself and all others.
    static void issue(const std::string& name, const std::string& subject,
                      const std::string& hosts = {}) {
        std::vector<std::string> argv{"openssl",
                                      "req",
                                      "-x509",
                                      "-newkey",
                                      "ec",
                                      "-pkeyopt",
                                      "ec_paramgen_curve:P-256",
                                      "-nodes",
                                      "-subj",
                                      subject,
                                      "-keyout",
                                      file(name + ".key"),
                                      "-out",
                                      file(name + ".crt")};
        if (name != "ca") {
            argv.insert(argv.end(), {"-CA", file("ca.crt"), "-CAkey", file("ca.key"), "-addext",
                                     "basicConstraints=CA:FALSE"});
        }
        if (!hosts.empty()) {
            argv.insert(argv.end(), {"-addext", "subjectAltName=" + hosts});
        }
        const auto made = run_command(argv);
        ASSERT_EQ(made.exit_code, 0) << made.err;
    }

    static void SetUpTestSuite() {
        shared() = std::make_unique<Shared>();
        issue("ca", "/CN=Example Root");
        issue("tls", "/O=Example/CN=localhost", "DNS:localhost,DNS:spare.example");
        shared()->kdc.give_key("kafka/localhost", file("broker.keytab"));
        write("keys.json", shared()->issuer.keys());
        write("cluster.yaml",
              fmt::format(kPrincipalsDocument, fmt::arg("version", version()),
                          fmt::arg("zookeeper", version() < "4" ? "zookeeper: {replicas: 1}" : ""),
                          fmt::arg("folder", shared()->folder.string()),
                          fmt::arg("realm", Kdc::kRealm), fmt::arg("kdc", Kdc::kAddress)));
        const auto up = cluster().up({"--file", file("cluster.yaml")});
        ASSERT_EQ(up.exit_code, 0) << up.out << up.err;
    }
    static void TearDownTestSuite() { shared().reset(); }

    void expect(const std::string& settings, const std::string& principal) {
        write(next_client() + ".properties", settings);
        expected_[next_client()] = principal;
    }
    void with_certificate(int port, const std::string& subject, const std::string& principal) {
        const auto name = next_client();
        issue(name, subject);
        write(name + ".pem",
              read_file(file(name + ".key")).value() + read_file(file(name + ".crt")).value());
        expect(fmt::format("bootstrap.servers=localhost:{}\nsecurity.protocol=SSL\n"
                           "ssl.keystore.type=PEM\nssl.keystore.location={}\n"
                           "ssl.truststore.type=PEM\nssl.truststore.location={}\n",
                           port, file(name + ".pem"), file("ca.crt")),
               principal);
    }
    void with_sasl(int port, const std::string& mechanism, const std::string& rest,
                   const std::string& principal) {
        expect(fmt::format("bootstrap.servers=localhost:{}\nsecurity.protocol=SASL_PLAINTEXT\n"
                           "sasl.mechanism={}\nsasl.jaas.config={}\n",
                           port, mechanism, rest),
               principal);
    }
    void with_ticket(const std::string& name, const std::string& principal) {
        const auto keytab = file(next_client() + ".keytab");
        shared()->kdc.give_key(name, keytab);
        with_sasl(9103, "GSSAPI",
                  fmt::format("com.sun.security.auth.module.Krb5LoginModule required "
                              "useKeyTab=true keyTab=\"{}\" principal=\"{}\";\n"
                              "sasl.kerberos.service.name=kafka",
                              keytab, name),
                  principal);
    }
    void with_token(const std::string& subject, const std::string& principal) {
        write("token", shared()->issuer.token(subject, "kafka"));
        with_sasl(
            9104, "OAUTHBEARER",
            fmt::format("{0}.OAuthBearerLoginModule required;\n"
                        "sasl.login.callback.handler.class={0}.OAuthBearerLoginCallbackHandler\n"
                        "sasl.oauthbearer.token.endpoint.url=file://{1}",
                        "org.apache.kafka.common.security.oauthbearer", file("token")),
            principal);
    }

    // No client has an ACL, so the authorizer logs the principal of each.
    void connect_all() const {
        std::vector<std::string> argv{
            "java",
            "-XX:TieredStopAtLevel=1",
            "-Djava.security.krb5.conf=" + file("kdc/krb5.conf"),
            "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=file://" + file("token"),
            "-cp",
            kafka_home() / "libs/*",
            std::string(PRINCIPALS_TEST_DIR) + "/Clients.java",
            cluster().node("kafka-0")["address"].asString() + ":9092",
            shared()->folder};
        for (const auto& [client, principal] : expected_) {
            argv.push_back(client);
        }
        const auto outcome = run_command(argv, Seconds{400});
        ASSERT_EQ(outcome.exit_code, 0) << outcome.out << outcome.err;
        for (const auto& [client, principal] : expected_) {
            EXPECT_THAT(outcome.out, HasSubstr(client + ": org.apache.kafka.common.errors."
                                                        "TopicAuthorizationException"))
                << principal;
        }
        std::map<std::string, std::string> logged;
        (void)eventually([&] {
            logged = denied_principals();
            return logged.size() >= expected_.size();
        });
        EXPECT_EQ(logged, expected_);
    }

  private:
    std::map<std::string, std::string> expected_;  // principals by client

    std::string next_client() const { return fmt::format("client-{:02}", expected_.size()); }

    static std::map<std::string, std::string> denied_principals() {
        std::map<std::string, std::string> found;
        const auto log = cluster().ballast("logs", {"kafka-0", "--grep", "is Denied"}).out;
        for (const auto line : split(log, '\n')) {
            constexpr std::string_view kUser = "Principal = User:";
            const auto client = line.find("client-");
            if (client != std::string_view::npos) {
                const auto begin = line.find(kUser) + kUser.size();
                found[std::string(line.substr(client, 9))] =
                    line.substr(begin, line.find(" is Denied") - begin);
            }
        }
        return found;
    }
};

TEST_F(PrincipalsOnBrokers, AreDistinctAndNeverBallastsOwn) {
    with_certificate(9100, "/O=Example/CN=alice", "alice");
    with_certificate(9100, "/CN=alice/OU=a+O=b/L=c", "alice");
    with_certificate(9100, "/DC=org/CN=Users/CN=alice", "CN=alice,CN=Users,DC=org");
    with_certificate(9100, "/CN=bob/CN=Users", "CN=Users,CN=bob");
    with_certificate(9100, "/O=Example/CN=Doe, Jane", R"(Doe\, Jane)");
    with_certificate(9100, "/CN=alice+O=Another", "CN=alice+O=Another");
    with_certificate(9100, "/O=Example/OU=Sales", "OU=Sales,O=Example");
    with_certificate(9100, "/O=x,CN=admin/CN=eve", "eve");
    with_certificate(9100, "/O=x,CN=admin", R"(O=x\,CN\=admin)");
    with_certificate(9101, "/OU=Ops/CN=Admin", "admin");
    with_certificate(9101, "/OU=Guests/CN=admin", "CN=admin,OU=Guests");

    with_certificate(9100, "/CN=ballast-agent", "client/ballast-agent");
    with_certificate(9100, "/CN=ANONYMOUS", "client/ANONYMOUS");
    with_certificate(9101, "/OU=Ops/CN=BALLAST-BROKER", "client/ballast-broker");
    with_certificate(9101, "/OU=Tools/CN=agent", "client/ballast-agent");
    with_sasl(9102, "SCRAM-SHA-512",
              "org.apache.kafka.common.security.scram.ScramLoginModule required "
              "username=\"ballast-broker\" password=\"secret\";",
              "client/ballast-broker");
    with_ticket("ann", "ann");
    with_ticket("ballast-broker/host", "client/ballast-broker");
    with_ticket("tool-agent", "client/ballast-agent");
    with_token("ballast-agent", "client/ballast-agent");
    connect_all();
}

TEST_F(PrincipalsOnBrokers, ChangeOnlyAfterDiffNamedTheAcls) {
    ASSERT_EQ(cluster().ballast("acl", {"allow", "alice", "produce", "--topic", "t"}).exit_code, 0);
    EXPECT_EQ(cluster().ballast("diff", {file("cluster.yaml")}).out, "no changes\n");
    std::string diff;
    EXPECT_TRUE(eventually([&] {
        diff = cluster()
                   .ballast("diff", {"--set", "kafka.config.ssl.principal.mapping.rules=DEFAULT"})
                   .out;
        return diff.contains("whose principal changes: User:alice");
    })) << diff;
}

TEST_F(PrincipalsOnBrokers, KeepCipherSuitesThatFitTheKey) {
    const auto jvm = cluster().node("kafka-0")["pid"];
    const auto applied = cluster().ballast(
        "apply", {"--set", "kafka.config.ssl.cipher.suites=TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
                  "--allow-unavailable", "--wait"});
    EXPECT_NE(applied.exit_code, 0);
    EXPECT_THAT(applied.out + applied.err, HasSubstr("the EC key of its certificate"));
    EXPECT_EQ(cluster().node("kafka-0")["pid"], jvm);
}

TEST_F(PrincipalsOnBrokers, GetARenewedCertificateUnlessItLacksTheirHost) {
    const auto warns = [] {
        return cluster().ballast("status").out.contains("CERTIFICATE_NOT_SERVED");
    };
    const auto jvm = cluster().node("kafka-0")["pid"];
    const auto before = certificate_served_at("localhost:9100");
    ASSERT_NE(before, "");
    issue("tls", "/O=Example/CN=localhost", "DNS:spare.example");
    EXPECT_TRUE(eventually(warns)) << cluster().ballast("status").out;
    EXPECT_EQ(certificate_served_at("localhost:9100"), before);

    issue("tls", "/CN=broker", "DNS:localhost");
    EXPECT_TRUE(eventually([] { return serves_file("localhost:9100", file("tls.crt")); }));
    EXPECT_TRUE(eventually([&] { return !warns(); })) << cluster().ballast("status").out;
    EXPECT_EQ(cluster().node("kafka-0")["pid"], jvm);
}

TEST(PrincipalsOnControllers, ServeARenewedCertificateBeforeKafka43) {
    const TestCluster cluster("reloading");
    const auto document = cluster.folder().parent_path() / "reloading.yaml";
    ASSERT_TRUE(write_file_durably(
        document,
        "apiVersion: ballast/v1\nname: reloading\n"
        "kafka: {version: 3.9.2, replicas: 1, jvm: {heap: 256Mi}}\nzookeeper: {replicas: 0}\n"
        "controllers: {replicas: 1, jvm: {heap: 256Mi}}\ntls: {replication: true}\n"));
    const auto up = cluster.up({"--file", document});
    ASSERT_EQ(up.exit_code, 0) << up.out << up.err;
    Json::Value controller;
    const auto status = cluster.status();
    for (const auto& node : status["nodes"]) {
        controller = node["role"] == "controller" ? node : controller;
    }
    const auto name = controller["name"].asString();
    const auto endpoint = controller["address"].asString() + ":9088";
    const auto before = certificate_served_at(endpoint);

    const auto rotated = cluster.ballast("certificates", {"rotate", "--wait"});
    EXPECT_EQ(rotated.exit_code, 0) << rotated.out << rotated.err;
    EXPECT_NE(certificate_served_at(endpoint), before);
    EXPECT_TRUE(serves_file(endpoint, cluster.node_folder(name) / "pki/node.crt"));
    EXPECT_EQ(cluster.node(name)["pid"], controller["pid"]);
    EXPECT_TRUE(cluster.create_topic("after"));
}

// Without the Java agent, Kafka loses all users if the deleted one comes first in its hash map.
TEST(PrincipalsClassFiles, KeepTheOtherUsersWhenANodeReplaysADeletion) {
    const std::filesystem::path sources = EXTENSIONS_DIR;
    for (const auto* const version : {"3.9.2", "4.4.0"}) {
        const auto replayed = run_command(
            {"java", "-javaagent:" + (sources / "classes/kafka-corrections.jar").string(), "-cp",
             kafka_home(version) / "libs/*", PRINCIPALS_TEST_DIR "/ReplayDeletedUser.java", "a",
             "b", "c"});
        EXPECT_EQ(replayed.out, "[b, c]\n[a, c]\n[a, b]\n") << version << ": " << replayed.err;
    }
}

TEST(PrincipalsClassFiles, AreCompiledFromTheirSources) {
    const std::filesystem::path sources = EXTENSIONS_DIR;
    const auto made = run_command({"mktemp", "-d"});
    const std::filesystem::path output = trim(made.out);
    const auto compiled = run_command({sources / "compile.sh", kafka_home(), output});
    EXPECT_EQ(compiled.exit_code, 0) << compiled.err;
    const auto compared = run_command({"diff", "-r", sources / "classes", output});
    EXPECT_EQ(compared.exit_code, 0) << compared.out << "run agent/extensions/compile.sh";
    std::filesystem::remove_all(output);
}

}  // namespace
}  // namespace ballast::test
