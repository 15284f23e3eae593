// A cluster whose brokers ask an authorizer.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include "common/base/files.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;

constexpr const char* kDocument = R"(apiVersion: ballast/v1
name: acl
kafka:
  replicas: 2
  jvm: {heap: 256Mi}
  config:
    authorizer.class.name: kafka.security.authorizer.AclAuthorizer
    super.users: User:admin
zookeeper: {replicas: 1, jvm: {heap: 128Mi}}
)";

constexpr const char* kAcl =
    R"("acls":[{"name":"orders","principal":"User:alice","resource":"TOPIC","pattern":"LITERAL",
    "operation":"READ","permission":"ALLOW"}])";

// By way of the agents, whoever else may do what.
void take_a_mistake_back(const TestCluster& cluster) {
    const auto before = cluster.folder().parent_path() / "before.json";
    const auto with_acl = cluster.folder().parent_path() / "acl.json";
    const auto exported = [&] { return cluster.ballast("export").out; };
    ASSERT_TRUE(write_file_durably(with_acl, fmt::format("{{\"topics\":{{}},{}}}", kAcl)));
    ASSERT_TRUE(cluster.create_topic("orders", {"--config", "retention.ms=86400000"}));
    EXPECT_EQ(cluster.ballast("import", {with_acl}).exit_code, 0);
    EXPECT_EQ(
        cluster.ballast("quota", {"set", "--client", "report", "producer_byte_rate=1M"}).exit_code,
        0);
    const auto good = exported();
    EXPECT_THAT(good, HasSubstr("User:alice"));
    ASSERT_TRUE(write_file_durably(before, good));

    EXPECT_EQ(cluster.ballast("topic", {"delete", "orders", "--yes"}).exit_code, 0);
    ASSERT_TRUE(write_file_durably(with_acl, R"({"topics":{},"acls":[]})"));
    EXPECT_EQ(cluster.ballast("import", {with_acl, "--prune"}).exit_code, 4);
    EXPECT_EQ(cluster.ballast("import", {with_acl, "--prune", "--yes"}).exit_code, 0);
    EXPECT_THAT(exported(), ::testing::Not(HasSubstr("User:alice")));

    const auto shown = cluster.ballast("import", {before, "--dry-run"});
    EXPECT_THAT(shown.out, HasSubstr("create topic orders (without its records)"));
    const auto refused = cluster.ballast("import", {before, "--yes"});
    EXPECT_EQ(refused.exit_code, 4);
    EXPECT_THAT(refused.err, HasSubstr("was revoked through Ballast"));
    EXPECT_EQ(cluster.ballast("import", {before, "--without-acls"}).exit_code, 0);
    EXPECT_THAT(exported(), ::testing::Not(HasSubstr("User:alice")));
    EXPECT_EQ(cluster.ballast("import", {before, "--allow-less-security"}).exit_code, 0);
    EXPECT_TRUE(eventually([&] { return exported() == good; })) << exported();
    // The roll before it has one, too, of a time without the topic.
    const auto kept = cluster.ballast("export", {"--before", "roll-1"});
    EXPECT_EQ(kept.exit_code, 0) << kept.err;
    EXPECT_THAT(kept.out, ::testing::Not(HasSubstr("orders")));
}

// Nobody has any ACL: brokers serve one another all the same, and so the canary measures.
TEST(Acls, LetBrokersAndAgentsDoTheirWork) {
    const TestCluster cluster("acl");
    const auto document = cluster.folder().parent_path() / "acl.yaml";
    ASSERT_TRUE(write_file_durably(document, kDocument));
    ASSERT_EQ(cluster.up({"--file", document}).exit_code, 0);
    EXPECT_TRUE(cluster.all_ready());

    const auto rolled = cluster.ballast("roll", {"--node", "kafka-0", "--wait"});
    EXPECT_EQ(rolled.exit_code, 0) << rolled.out << rolled.err;
    EXPECT_THAT(rolled.out, HasSubstr("longest canary stall"));
    take_a_mistake_back(cluster);
}

// Whoever writes while it looks may go on when the door is shut.
TEST(Acls, ThatAreMissingAreFoundAndMade) {
    const TestCluster cluster("lenient");
    const auto document = cluster.folder().parent_path() / "acl.yaml";
    ASSERT_TRUE(write_file_durably(document, R"(apiVersion: ballast/v1
name: lenient
kafka: {replicas: 1, jvm: {heap: 256Mi}}
zookeeper: {replicas: 1, jvm: {heap: 128Mi}}
authorization: {allowEveryoneIfNoAclFound: true}
)"));
    ASSERT_EQ(cluster.up({"--file", document}).exit_code, 0);
    ASSERT_TRUE(cluster.create_topic("orders"));
    ASSERT_TRUE(cluster.create_topic("others"));
    const auto looks =
        start_command(cluster.command_line("acl", {"missing", "--for", "10m", "--allow", "--yes"}));
    const auto may_write = [&](const char* topic) {
        const auto written =
            run_command(cluster.command_line("kafka", {"console-producer", "--topic", topic}),
                        Seconds{60}, "x\n");
        return written.exit_code == 0 && !written.err.contains("AUTHORIZATION_FAILED");
    };
    ASSERT_TRUE(eventually([&] {
        return cluster.ballast("log-level", {"kafka-0", "kafka.authorizer.logger"})
            .out.contains("DEBUG");
    }));
    EXPECT_TRUE(may_write("orders"));
    send_signal(looks, SIGINT);
    EXPECT_EQ(wait_command(looks, Seconds{60}), 0);
    EXPECT_THAT(cluster.ballast("acl", {"list"}).out, HasSubstr("User:ANONYMOUS"));

    const auto shut =
        cluster.ballast("apply", {"--set", "authorization.allowEveryoneIfNoAclFound=false",
                                  "--allow-unavailable", "--wait"});
    ASSERT_EQ(shut.exit_code, 0) << shut.out << shut.err;
    EXPECT_TRUE(may_write("orders"));
    EXPECT_FALSE(may_write("others"));
}

}  // namespace
}  // namespace ballast::test
