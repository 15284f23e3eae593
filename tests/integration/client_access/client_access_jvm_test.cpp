// Users, ACLs, Kafka's tools and `config render` on one broker, with KRaft and with ZooKeeper.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "tests/integration/client_access/top_clients_step.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

constexpr const char* kAccessDocument = R"(apiVersion: ballast/v1
name: access
kafka:
  version: {}
  replicas: 1
  jvm: {{heap: 256Mi}}
  config: {{offsets.topic.num.partitions: 1, sasl.oauthbearer.token.endpoint.url: "https://a:hunter2@login.invalid"}}
  listeners:
    - {{name: clients, port: 9092, type: internal, tls: true, authentication: mtls}}
    - {{name: words, port: 9103, type: internal, authentication: scram-sha-512}}
zookeeper: {{replicas: {}, jvm: {{heap: 128Mi}}}}
authorization: {{allowEveryoneIfNoAclFound: true}}
)";

class ClientAccess : public testing::TestWithParam<const char*> {
  protected:
    TestCluster cluster_{"access"};
    bool is_kafka_4_ = GetParam()[0] == '4';

    std::filesystem::path file(const char* name, const std::string& text) const {
        auto path = cluster_.folder().parent_path() / name;
        EXPECT_TRUE(write_file_durably(path, text, kPrivateFile));
        return path;
    }

    Outcome works(const std::string& command, const std::vector<std::string>& arguments) const {
        auto outcome = cluster_.ballast(command, arguments);
        EXPECT_EQ(outcome.exit_code, 0)
            << command << " " << arguments.front() << ": " << outcome.err;
        return outcome;
    }

    // By Kafka's own tool, which finds the listener from the protocol in the file.
    bool logs_in(const std::string& user, const std::string& password) const {
        const auto settings = file(
            "login.properties",
            fmt::format("security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-512\n"
                        "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule "
                        "required username=\"{}\" password=\"{}\";\n",
                        user, password));
        return cluster_.ballast("kafka", {"topics", "--list", "--command-config", settings})
                   .exit_code == 0;
    }

    void render_prints_the_nodes_file(const std::filesystem::path& document) const {
        const auto printed = parse_json(
            works("config", {"render", document, "--node", "kafka-0", "-o", "json"}).out);
        ASSERT_TRUE(printed);
        auto real = read_file(cluster_.node_folder("kafka-0") / "config/server.properties").value();
        real.replace(real.find("a:hunter2"), 9, "(a secret)");
        EXPECT_EQ((*printed)["nodes"][0]["files"]["server.properties"].asString(), real);
    }

    void secrets_are_not_printed() const {
        for (const auto& printed :
             {works("config", {"get", "kafka-0", "sasl.oauthbearer.token.endpoint.url"}).out,
              works("logs", {"kafka-0"}).out}) {
            EXPECT_TRUE(printed.contains("https://(a secret)@login.invalid"));
            EXPECT_FALSE(printed.contains("hunter2"));
        }
        const auto diff =
            cluster_.ballast("diff", {"--set", "kafka.config.store.account.key=hunter3"});
        EXPECT_THAT(diff.out, HasSubstr("account.key: (a secret) changed"));
        EXPECT_THAT(diff.out + diff.err, Not(HasSubstr("hunter3")));
        EXPECT_THAT(works("revisions", {"show", "1"}).out, HasSubstr("hunter2")) << "for apply";
    }

    void a_user_of_another_tool_keeps_its_password() const {
        works("kafka", {"configs", "--alter", "--entity-type", "users", "--entity-name", "billing",
                        "--add-config", "SCRAM-SHA-512=[password=in-use]"});
        ASSERT_TRUE(eventually([&] { return works("user", {"list"}).out.contains("billing"); }));
        EXPECT_EQ(cluster_.ballast("user", {"create", "billing"}).exit_code, 4);
        EXPECT_TRUE(logs_in("billing", "in-use"));
        const auto kcat =
            works("client-config", {"billing", "--listener", "words", "--format", "kcat"});
        EXPECT_EQ(kcat.out.contains("librdkafka 2.6.1"), is_kafka_4_);
        const auto asked = cluster_.ballast("client-config",
                                            {"billing", "--listener", "words", "--with-password"});
        EXPECT_EQ(asked.exit_code, 1);
        EXPECT_THAT(asked.err, HasSubstr("exists in Kafka"));
        works("user", {"rotate", "billing"});
        EXPECT_FALSE(logs_in("billing", "in-use"));
    }

    void wildcards_and_hosts_in_acls() const {
        ASSERT_TRUE(cluster_.create_topic("orders"));
        const auto settings =
            file("billing.properties",
                 works("client-config", {"billing", "--listener", "words", "--with-password"}).out);
        const auto may_write = [&] {
            const auto written =
                run_command(cluster_.command_line("kafka", {"console-producer", "--topic", "orders",
                                                            "--producer.config", settings}),
                            Seconds{120}, "x\n");
            EXPECT_THAT(written.out, Not(HasSubstr("WARN"))) << "it belongs on standard error";
            return written.exit_code == 0 && !written.err.contains("AUTHORIZATION_FAILED");
        };
        EXPECT_EQ(
            cluster_.ballast("acl", {"allow", "biling", "produce", "--topic", "orders"}).exit_code,
            4);
        const auto typo =
            works("acl", {"allow", "biling", "produce", "--topic", "orders", "--yes"});
        EXPECT_THAT(typo.err, HasSubstr("did you mean billing?"));
        EXPECT_THAT(typo.err, HasSubstr("first ACL on topic orders"));
        EXPECT_FALSE(may_write());
        works("acl", {"allow", "*", "all", "--topic", "*", "--group", "*", "--transactional-id",
                      "*", "--yes", "--allow-less-security"});
        EXPECT_TRUE(may_write());

        const auto exported = file("export.json", cluster_.ballast("export").out);
        works("acl", {"remove", "*", "all", "--topic", "*", "--group", "*", "--transactional-id",
                      "*", "--allow-less-security"});
        EXPECT_TRUE(eventually([&] { return !works("acl", {"list"}).out.contains("User:*"); }));
        works("import", {exported, "--allow-less-security", "--yes"});
        EXPECT_TRUE(eventually([&] { return works("acl", {"list"}).out.contains("topic *"); }));

        const auto with_host = [](const char* verb) {
            return std::vector<std::string>{verb,     "billing", "read",     "--topic",
                                            "orders", "--host",  "localhost"};
        };
        EXPECT_EQ(cluster_.ballast("acl", with_host("allow")).exit_code, 2);
        const auto old = file("old.json", R"({"topics":{},"acls":[{"name":"orders",
            "principal":"billing","host":"localhost","resource":"TOPIC","pattern":"LITERAL",
            "operation":"READ","permission":"ALLOW"}]})");
        EXPECT_THAT(works("import", {old}).err, HasSubstr("has no effect"));
        ASSERT_TRUE(eventually([&] { return works("acl", {"list"}).out.contains("localhost"); }));
        works("acl", with_host("remove"));
    }

    void changes_without_a_broker_leave_nothing_behind() const {
        const auto password = cluster_.folder() / "users/billing/password";
        const auto before = read_file(password).value();
        works("user", {"create", "shop"});
        EXPECT_EQ(cluster_.ballast("user", {"create", "shop"}).exit_code, 4);
        works("user", {"delete", "shop", "--yes"});
        EXPECT_EQ(cluster_.ballast("user", {"delete", "shop", "--yes"}).exit_code, 1);
        works("node", {"stop", "kafka-0", "--force"});
        EXPECT_EQ(cluster_.ballast("user", {"create", "shop"}).exit_code, 3);
        EXPECT_FALSE(std::filesystem::exists(cluster_.folder() / "users/shop"));
        EXPECT_EQ(cluster_.ballast("user", {"rotate", "billing"}).exit_code, 3);
        EXPECT_EQ(cluster_.ballast("user", {"delete", "billing", "--yes"}).exit_code, 3);
        EXPECT_THAT(
            works("client-config", {"billing", "--listener", "words", "--with-password"}).out,
            HasSubstr(before.substr(0, before.size() - 1)));
    }
};

TEST_P(ClientAccess, UsersAclsAndToolsWorkTogether) {
    const auto document =
        file("access.yaml", fmt::format(kAccessDocument, GetParam(), is_kafka_4_ ? 0 : 1));
    ASSERT_EQ(cluster_.up({"--file", document}).exit_code, 0);
    render_prints_the_nodes_file(document);
    secrets_are_not_printed();
    a_user_of_another_tool_keeps_its_password();
    wildcards_and_hosts_in_acls();
    top_names_the_clients_and_leaves_no_quota(cluster_);
    changes_without_a_broker_leave_nothing_behind();
}

INSTANTIATE_TEST_SUITE_P(Quorums, ClientAccess, testing::Values("4.4.0", "3.9.2"));

Outcome render_new_cluster(const std::string& settings, const char* node) {
    return run_command({binary_folder() / "ballast", "config", "render", "-", "--node", node},
                       Seconds{60},
                       fmt::format("apiVersion: ballast/v1\nname: never-started\n{}\n", settings));
}

TEST(RenderedDefaults, IncludeThoseThatTheAgentAddsAtStartup) {
    for (const auto& [version, expected] : {std::pair{"4.4.0", "broker.heartbeat.interval.ms=500"},
                                            std::pair{"3.9.2", "ballast.GatedPrincipalBuilder"}}) {
        const auto printed =
            render_new_cluster(fmt::format("kafka: {{version: {}}}", version), "kafka-0");
        EXPECT_THAT(printed.out, HasSubstr(expected)) << printed.err;
    }
}

TEST(RenderedKraft, HasTheRolesOfEachNode) {
    struct Row {
        const char* document;
        const char* node;
        const char* roles;
    };
    for (const auto& row :
         {Row{"kafka: {version: 4.4.0, replicas: 4}", "kafka-0", "broker,controller"},
          Row{"kafka: {version: 4.4.0, replicas: 4}", "kafka-3", "broker"},
          Row{"zookeeper: {replicas: 0}", "kafka-2", "broker,controller"},
          Row{"kafka: {version: 4.4.0}\ncontrollers: {replicas: 3}", "kafka-0", "broker"},
          Row{"zookeeper: {replicas: 0}\ncontrollers: {replicas: 1}", "controller-100",
              "controller"}}) {
        const auto printed = render_new_cluster(
            fmt::format("{}\nauthorization: {{superUsers: [admin]}}", row.document), row.node);
        EXPECT_THAT(printed.out, HasSubstr(fmt::format("\nprocess.roles={}\n", row.roles)))
            << printed.err;
        EXPECT_THAT(printed.out, HasSubstr("StandardAuthorizer"));
        EXPECT_THAT(printed.out, Not(HasSubstr("zookeeper.connect")));
    }
}

}  // namespace
}  // namespace ballast::test
