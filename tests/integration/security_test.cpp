// A cluster that lets nobody in without a login, and nobody do anything without an ACL: by
// certificate, by a ticket of a real KDC, by a token; and all of Ballast's own work goes on.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/judge/judge.hpp"
#include "common/tls/authority.hpp"
#include "tests/integration/support/kdc.hpp"
#include "tests/integration/support/test_cluster.hpp"
#include "tests/integration/support/token_issuer.hpp"
#include "tests/integration/support/unnoticed.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;

constexpr const char* kDocument = R"(apiVersion: ballast/v1
name: secure
kafka:
  replicas: 2
  jvm: {{heap: 256Mi}}
  listeners:
    - {{name: clients, port: 9092, type: internal, tls: true, authentication: mtls}}
    - {{name: given, port: 9100, type: name, tls: true, authentication: scram-sha-512, advertised: "localhost:9100+{{id}}"}}
    - {{name: tickets, port: 9104, type: name, authentication: kerberos, advertised: "localhost:9104+{{id}}"}}
    - {{name: tokens, port: 9110, type: name, authentication: oauthbearer, advertised: "localhost:9110+{{id}}"}}
zookeeper: {{replicas: 1, jvm: {{heap: 128Mi}}}}
authorization: {{superUsers: [ann]}}
tls: {{replication: true}}
kerberos: {{realm: {realm}, kdc: ["{kdc}"], keytab: "{folder}/{{node}}.keytab"}}
oauth: {{keys: "file://{folder}/keys.json", issuer: "https://login", audience: orders}}
)";

class Security : public ::testing::Test {
  protected:
    struct Shared {
        TestCluster cluster{"secure"};
        std::filesystem::path folder = cluster.folder().parent_path() / "given";
        Kdc kdc{folder / "kdc"};
        TokenIssuer issuer;
    };
    static std::unique_ptr<Shared>& shared() {
        static std::unique_ptr<Shared> all;
        return all;
    }
    static const TestCluster& cluster() { return shared()->cluster; }
    static const std::filesystem::path& folder() { return shared()->folder; }

    static void SetUpTestSuite() {
        shared() = std::make_unique<Shared>();
        give_brokers_keys();
        write("keys.json", shared()->issuer.keys());
        write("cluster.yaml",
              fmt::format(kDocument, fmt::arg("realm", Kdc::kRealm), fmt::arg("kdc", Kdc::kAddress),
                          fmt::arg("folder", folder().string())));
        ASSERT_EQ(cluster().up({"--file", folder() / "cluster.yaml"}).exit_code, 0);
        ASSERT_TRUE(cluster().create_topic("orders", {"--partitions", "4"}));
        EXPECT_EQ(run("user", {"create", "ann"}).exit_code, 0);
    }
    static void TearDownTestSuite() { shared().reset(); }

    static void write(const std::string& name, const std::string& text) {
        ASSERT_TRUE(write_file_durably(folder() / name, text, 0600));
    }
    // Both are found as localhost.
    static void give_brokers_keys() {
        shared()->kdc.give_key("kafka/localhost", folder() / "kafka-0.keytab.new");
        std::filesystem::copy_file(folder() / "kafka-0.keytab.new",
                                   folder() / "kafka-1.keytab.new");
        for (const auto* node : {"kafka-0", "kafka-1"}) {
            const auto file = folder() / (std::string(node) + ".keytab");
            std::filesystem::rename(file.string() + ".new", file);
        }
    }
    static Outcome run(const std::string& command, std::vector<std::string> arguments) {
        auto outcome = cluster().ballast(command, std::move(arguments));
        if (outcome.exit_code != 0) {
            fmt::print("{}: {}{}\n", command, outcome.out, outcome.err);
        }
        return outcome;
    }
    // As a user pastes it.
    static kafka::ClientSettings settings(const std::string& user, const std::string& listener) {
        const auto printed = run("client-config", {user, "--listener", listener, "--format",
                                                   "librdkafka", "--with-password"});
        kafka::ClientSettings found;
        for (const auto line : split(printed.out, '\n')) {
            if (const auto equals = line.find('='); equals != std::string_view::npos) {
                found[std::string(line.substr(0, equals))] = line.substr(equals + 1);
            }
        }
        return found;
    }
    static auto load(kafka::ClientSettings client) {
        static const SystemClock kClock;
        const auto bootstrap = client.at("bootstrap.servers");
        return judge::Judge::start(kClock, {.bootstrap = bootstrap,
                                            .topic = "orders",
                                            .records_per_second = 40,
                                            .client = std::move(client)});
    }
    static kafka::ClientSettings with_ticket(const std::string& user) {
        shared()->kdc.give_key(user, folder() / (user + ".keytab"));
        auto client = settings(user, "tickets");
        client["sasl.kerberos.keytab"] = folder() / (user + ".keytab");
        return client;
    }
};

TEST_F(Security, LeavesAllOfBallastsOwnWorkAsItWas) {
    const auto clients = load(settings("ann", "clients"));
    ASSERT_TRUE(clients) << clients.error().message;
    (*clients)->disturb();
    EXPECT_THAT(run("topic", {"list"}).out, HasSubstr("orders"));
    EXPECT_THAT(run("kafka", {"topics", "--list"}).out, HasSubstr("orders"));
    EXPECT_EQ(run("canary", {"run", "--topic", "orders", "--for", "3s"}).exit_code, 0);
    const auto rolled = run("roll", {"--role", "kafka", "--wait"});
    EXPECT_EQ(rolled.exit_code, 0);
    EXPECT_THAT(rolled.out, HasSubstr("longest canary stall"));
    expect_unnoticed((*clients)->finish(), kWaitForHandover);
}

TEST_F(Security, GivesUsersWhatAclsSay) {
    EXPECT_EQ(run("user", {"create", "bob"}).exit_code, 0);
    EXPECT_FALSE(load(settings("bob", "given"))) << "he may do nothing yet";
    EXPECT_EQ(run("acl", {"allow", "bob", "read", "write", "describe-configs", "--topic", "orders"})
                  .exit_code,
              0);
    EXPECT_EQ(run("acl", {"allow", "bob", "read", "--group", "ballast", "--prefix"}).exit_code, 0);
    EXPECT_THAT(run("acl", {"list"}).out, HasSubstr("User:bob"));
    EXPECT_TRUE(eventually([&] { return load(settings("bob", "given")).has_value(); }, Seconds{20}))
        << load(settings("bob", "given")).error().message;
    EXPECT_EQ(
        run("acl", {"remove", "bob", "read", "write", "describe-configs", "--topic", "orders"})
            .exit_code,
        0);
    EXPECT_EQ(cluster().ballast("acl", {"remove", "bob", "read", "--topic", "orders"}).exit_code, 1)
        << "it is gone";
    EXPECT_TRUE(eventually([&] { return !load(settings("bob", "given")); }));
}

TEST_F(Security, TakesTicketsAlsoWhenTheBrokersKeyIsAnother) {
    const auto before = cluster().node("kafka-0")["pid"];
    const auto clients = load(with_ticket("ann"));
    ASSERT_TRUE(clients) << clients.error().message;
    (*clients)->disturb();
    const auto told = [] {
        return cluster().ballast("events", {"kafka-0"}).out.contains("loaded new Kerberos keys");
    };
    EXPECT_FALSE(told());
    give_brokers_keys();
    EXPECT_TRUE(eventually(told));
    EXPECT_TRUE(load(with_ticket("ann"))) << "with a ticket for the new key";
    expect_unnoticed((*clients)->finish(), kWaitWithoutRestart);
    EXPECT_EQ(cluster().node("kafka-0")["pid"], before);
}

TEST_F(Security, TakesTokensOfTheIssuer) {
    const auto produce = [&](const std::string& audience) {
        write("token", shared()->issuer.token("ann", audience));
        write("client.properties",
              fmt::format("security.protocol=SASL_PLAINTEXT\nsasl.mechanism=OAUTHBEARER\n"
                          "sasl.jaas.config=org.apache.kafka.common.security.oauthbearer."
                          "OAuthBearerLoginModule required;\n"
                          "sasl.login.callback.handler.class=org.apache.kafka.common.security."
                          "oauthbearer.OAuthBearerLoginCallbackHandler\n"
                          "sasl.oauthbearer.token.endpoint.url=file://{}/token\n",
                          folder().string()));
        auto argv = cluster().command_line(
            "kafka", {"topics", "--bootstrap-server", "localhost:9110", "--command-config",
                      folder() / "client.properties", "--list"});
        argv.insert(argv.begin(),
                    {"env", fmt::format("KAFKA_OPTS=-Dorg.apache.kafka.sasl.oauthbearer.allowed."
                                        "urls=file://{}/token",
                                        folder().string())});
        return run_command(argv, Seconds{60});
    };
    const auto good = produce("orders");
    EXPECT_EQ(good.exit_code, 0) << good.err;
    EXPECT_THAT(good.out, HasSubstr("orders"));
    EXPECT_NE(produce("others").exit_code, 0) << "it is for somebody else";
}

// As cert-manager or a company's own authority makes them.
TEST_F(Security, ShowsCertificatesOfOthersAndFollowsThem) {
    const auto company = tls::Authority::create("company");
    ASSERT_TRUE(company);
    const auto give = [&](const std::string& whose, const std::string& address) {
        const auto made = company->issue(
            {.name = whose, .role = tls::Role::node, .addresses = {"localhost", address}});
        ASSERT_TRUE(make_folders(folder() / "tls" / whose));
        write("tls/" + whose + "/ca.crt", company->credentials()->certificate);
        write("tls/" + whose + "/tls.crt", made->certificate);
        write("tls/" + whose + "/tls.key", made->key);
    };
    const auto give_brokers = [&] {
        for (const std::string node : {"kafka-0", "kafka-1"}) {
            give(node, cluster().node(node)["address"].asString());
        }
    };
    give("ann", "ann.example");
    const auto folder_of = [&](const std::string& whose) { return folder() / "tls" / whose; };
    const auto apply = [&] {
        return cluster().ballast(
            "apply", {"--set", "tls.certificates=" + folder_of("{node}").string(), "--wait"});
    };
    const auto too_soon = apply();
    EXPECT_THAT(too_soon.out + too_soon.err, HasSubstr("ca.crt"));
    EXPECT_EQ(cluster().node("kafka-0")["restarts"], 0) << "nobody restarts for nothing";
    give_brokers();
    const auto applied = apply();
    ASSERT_EQ(applied.exit_code, 0) << applied.out << applied.err;
    auto client = settings("ann", "clients");
    EXPECT_EQ(client["ssl.ca.location"], folder_of("kafka-0") / "ca.crt");
    client["ssl.certificate.location"] = folder_of("ann") / "tls.crt";
    client["ssl.key.location"] = folder_of("ann") / "tls.key";
    const auto clients = load(client);
    ASSERT_TRUE(clients) << clients.error().message;
    (*clients)->disturb();
    const auto before = cluster().node("kafka-0")["pid"];
    const auto told = [](const char* words) {
        return eventually(
            [&] { return cluster().ballast("events", {"kafka-0"}).out.contains(words); });
    };
    write("tls/kafka-0/tls.key", "half a k");
    EXPECT_TRUE(told("tls.key contains no PEM private key"));
    give_brokers();
    EXPECT_TRUE(told("is presented to clients on replication, clients, given"));
    expect_unnoticed((*clients)->finish(), kWaitWithoutRestart);
    EXPECT_EQ(cluster().node("kafka-0")["pid"], before);
}

// The brokers' password and that of a user, after all that the tests before this one did.
TEST_F(Security, KeepsWhatIsSecret) {
    const std::vector<std::filesystem::path> kept{
        cluster().folder() / "pki" / "replication.password",
        cluster().folder() / "users" / "ann" / "password"};
    std::vector<std::string> secrets;
    for (const auto& file : kept) {
        secrets.emplace_back(trim(read_file(file).value_or("")));
        ASSERT_GE(secrets.back().size(), 24U) << file;
    }
    const auto expect_none = [&](const std::string& text, const std::string& where) {
        for (const auto& secret : secrets) {
            EXPECT_FALSE(text.contains(secret)) << where;
        }
    };
    for (const auto& entry : std::filesystem::directory_iterator("/proc")) {
        for (const auto* file : {"cmdline", "environ"}) {
            expect_none(read_file(entry.path() / file).value_or(""), entry.path() / file);
        }
    }
    for (const std::string node : {"kafka-0", "kafka-1", "zookeeper-1"}) {
        expect_none(cluster().ballast("logs", {node}).out, "logs");
        expect_none(cluster().ballast("events", {node}).out, "events");
        expect_none(cluster().ballast("node", {"show", node}).out, "node show");
        expect_none(cluster().ballast("metrics", {node}).out, "metrics");
        const auto archive = folder() / (node + ".tar.gz");
        EXPECT_EQ(run("support", {node, "--output", archive}).exit_code, 0);
        const auto content = run_command({"tar", "-xzOf", archive});
        EXPECT_THAT(content.out, HasSubstr(node));
        expect_none(content.out, archive);
    }
    // Logs, rendered files, Kafka's and ZooKeeper's data, the coordinator's journal. Nodes have
    // links to the password.
    for (const auto& file : std::filesystem::recursive_directory_iterator(cluster().folder())) {
        if (file.is_regular_file() && !file.is_symlink() &&
            std::ranges::find(kept, file.path()) == kept.end()) {
            expect_none(read_file(file.path(), std::size_t{64} << 20U).value_or(""), file.path());
        }
    }
}

}  // namespace
}  // namespace ballast::test
