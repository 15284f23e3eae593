// One cluster whose clients have to log in another way each time, changed while it runs: whatever
// users and Ballast do with it works the same.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <memory>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/judge/judge.hpp"
#include "tests/integration/support/kdc.hpp"
#include "tests/integration/support/test_cluster.hpp"
#include "tests/integration/support/unnoticed.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;

struct Row {
    std::string name;
    std::string listener;  // its members in the document
    std::string user;      // `ballast user ...` that gives what it asks for; empty: nothing of ours
};
const std::array kRows{Row{"Tls", "tls: true", ""},
                       Row{"Mtls", "tls: true, authentication: mtls", "create"},
                       Row{"Scram", "tls: true, authentication: scram-sha-512", "rotate"},
                       Row{"Kerberos", "authentication: kerberos", ""},
                       Row{"KerberosOverTls", "tls: true, authentication: kerberos", ""},
                       Row{"Nothing", "tls: false", ""}};

std::string version() {
    const auto* const asked = std::getenv("BALLAST_KAFKA");
    return asked == nullptr ? "3.9.2" : asked;
}

class SecurityMatrix : public ::testing::TestWithParam<Row> {
  protected:
    struct Shared {
        TestCluster cluster{"matrix"};
        std::filesystem::path folder = cluster.folder().parent_path() / "given";
        Kdc kdc{folder / "kdc"};
    };
    static std::unique_ptr<Shared>& shared() {
        static std::unique_ptr<Shared> all;
        return all;
    }
    static const TestCluster& cluster() { return shared()->cluster; }
    static std::filesystem::path file(const std::string& name) { return shared()->folder / name; }

    static void write_document(const std::string& listener) {
        const auto text = fmt::format(
            "apiVersion: ballast/v1\nname: matrix\n"
            "kafka:\n  version: {}\n  replicas: 2\n  jvm: {{heap: 256Mi}}\n"
            "  listeners:\n    - {{name: clients, port: 9092, type: internal, {}}}\n"
            "zookeeper: {{replicas: 1, jvm: {{heap: 128Mi}}}}\n"
            "kerberos: {{realm: {}, kdc: [\"{}\"], keytab: \"{}/{{node}}.keytab\"}}\n",
            version(), listener, Kdc::kRealm, Kdc::kAddress, shared()->folder.string());
        ASSERT_TRUE(write_file_durably(file("cluster.yaml"), text));
    }
    static void SetUpTestSuite() {
        shared() = std::make_unique<Shared>();
        write_document("tls: false");
        ASSERT_EQ(cluster().up({"--file", file("cluster.yaml")}).exit_code, 0);
        ASSERT_TRUE(cluster().create_topic("kept", {"--partitions", "4"}));
        for (const std::string broker : {"kafka-0", "kafka-1"}) {
            shared()->kdc.give_key("kafka/" + cluster().node(broker)["address"].asString(),
                                   file(broker + ".keytab"));
        }
        shared()->kdc.give_key("ann", file("ann.keytab"));
        ::setenv("KAFKA_OPTS",
                 ("-Djava.security.krb5.conf=" + file("kdc/krb5.conf").string()).c_str(), 1);
    }
    static void TearDownTestSuite() { shared().reset(); }

    static Outcome works(const std::string& command, std::vector<std::string> arguments) {
        const auto words = fmt::format("ballast {} {}", command, join(arguments, " "));
        auto outcome = cluster().ballast(command, std::move(arguments));
        EXPECT_EQ(outcome.exit_code, 0) << words << "\n" << outcome.out << outcome.err;
        return outcome;
    }
    static std::string client_config(const std::string& format) {
        auto printed = works("client-config", {"ann", "--listener", "clients", "--format", format,
                                               "--with-password"})
                           .out;
        if (const auto at = printed.find("ann.keytab"); at != std::string::npos) {
            printed.insert(at, shared()->folder.string() + "/");
        }
        return printed;
    }
    // Kafka's own tool, as a user runs it with what was printed.
    static Outcome java(const std::string& tool, const std::string& option,
                        std::vector<std::string> arguments, const std::string& input = {}) {
        arguments.insert(arguments.begin(), {tool, "--bootstrap-server", cluster().bootstrap(),
                                             option, file("client.properties").string()});
        auto outcome =
            run_command(cluster().command_line("kafka", std::move(arguments)), Seconds{90}, input);
        EXPECT_EQ(outcome.exit_code, 0) << tool << "\n" << outcome.out << outcome.err;
        return outcome;
    }
    static kafka::ClientSettings librdkafka_settings() {
        kafka::ClientSettings settings;
        for (const auto line : split(client_config("librdkafka"), '\n')) {
            if (const auto equals = line.find('='); equals != std::string_view::npos) {
                settings[std::string(line.substr(0, equals))] = line.substr(equals + 1);
            }
        }
        return settings;
    }
};

TEST_P(SecurityMatrix, ChangesNothingOfWhatPeopleDo) {
    write_document(GetParam().listener);
    // A broker notices that a consumer of the previous case has left only when its fetch ends.
    ASSERT_TRUE(eventually(
        [] {
            return !cluster().ballast("diff", {file("cluster.yaml")}).out.contains("CLIENT_ERRORS");
        },
        Seconds{5}));
    works("apply", {file("cluster.yaml"), "--allow-less-security", "--wait"});
    if (!GetParam().user.empty()) {
        works("user", {GetParam().user, "ann"});
    }

    ASSERT_TRUE(write_file_durably(file("client.properties"), client_config("java"), 0600));
    const auto topic = "of-" + to_lower(GetParam().name);
    java("topics", "--command-config", {"--create", "--topic", topic});
    java("console-producer", "--producer.config", {"--topic", topic}, "a record\n");
    EXPECT_THAT(java("console-consumer", "--consumer.config",
                     {"--topic", topic, "--from-beginning", "--max-messages", "1"})
                    .out,
                HasSubstr("a record"));

    const SystemClock clock;
    const auto clients = judge::Judge::start(clock, {.bootstrap = cluster().bootstrap(),
                                                     .topic = "kept",
                                                     .records_per_second = 40,
                                                     .client = librdkafka_settings()});
    ASSERT_TRUE(clients) << clients.error().message;
    (*clients)->disturb();
    EXPECT_THAT(works("topic", {"list"}).out, HasSubstr(topic));
    EXPECT_THAT(works("group", {"list"}).out, HasSubstr("ballast"));
    works("canary", {"run", "--topic", "kept", "--for", "2s"});
    EXPECT_THAT(works("metrics", {"kafka-0"}).out, HasSubstr("kafka_server"));
    works("support", {"kafka-0", "--output", file("support-" + topic + ".tar.gz")});
    works("roll", {"--role", "kafka", "--wait"});
    expect_unnoticed((*clients)->finish(), kWaitForHandover);
    // What a broker that just came back goes by is asked anew within seconds.
    EXPECT_TRUE(eventually([] { return cluster().ballast("health").exit_code == 0; }))
        << cluster().ballast("health").out;
}

INSTANTIATE_TEST_SUITE_P(Of, SecurityMatrix, ::testing::ValuesIn(kRows),
                         [](const auto& row) { return row.param.name; });

}  // namespace
}  // namespace ballast::test
