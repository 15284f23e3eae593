// A real node loses its SCRAM users through Kafka's own fault, and Ballast repairs it.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

constexpr const char* kLosingDocument = R"(apiVersion: ballast/v1
name: losing
kafka:
  version: 4.4.0
  replicas: 3
  jvm: {{heap: 256Mi, home: {0}/java}}
  config:
    metadata.log.max.snapshot.interval.ms: 5000
    ballast.environment.file: {0}/kafka.env
  listeners: [{{name: clients, port: 9092, type: internal, authentication: scram-sha-512}}]
)";

class LostScramUsers : public ::testing::Test {
  protected:
    TestCluster cluster_{"losing"};
    std::filesystem::path given_ = cluster_.folder().parent_path();

    void write(const std::string& name, const std::string& text) const {
        ASSERT_TRUE(write_file_durably(given_ / name, text, 0600));
    }
    std::string run(int exit_code, const std::string& command,
                    const std::vector<std::string>& words = {}) const {
        const auto outcome = cluster_.ballast(command, words);
        EXPECT_EQ(outcome.exit_code, exit_code) << command << ": " << outcome.out << outcome.err;
        return outcome.out + outcome.err;
    }
    std::string health() const { return cluster_.ballast("health").out; }

    // Ballast learns the modules of a Java from this file.
    void allow_correction(bool is_allowed) const {
        write("java/release", fmt::format("JAVA_VERSION=\"17\"\nMODULES=\"java.base{}\"\n",
                                          is_allowed ? " java.instrument" : ""));
    }
    void set_with_kafka(const std::string& user, const std::string& password) const {
        write("password", "SCRAM-SHA-512=password=" + password + "\n");
        run(0, "kafka",
            {"configs", "--alter", "--entity-type", "users", "--entity-name", user,
             "--add-config-file", given_ / "password"});
    }
    std::string stored_login(const std::string& user) const {
        return fmt::format(
            "{}={}", user,
            trim(read_file(cluster_.folder() / "users" / user / "password").value_or("")));
    }
    // Returns the users that the node lets in.
    std::string accepted_by(const std::string& node, const std::vector<std::string>& logins) const {
        std::vector<std::string> argv{"java",
                                      "-XX:TieredStopAtLevel=1",
                                      "-cp",
                                      kafka_home("4.4.0") / "libs/*",
                                      std::string(PRINCIPALS_TEST_DIR) + "/Logins.java",
                                      cluster_.node(node)["address"].asString() + ":9092"};
        argv.insert(argv.end(), logins.begin(), logins.end());
        const auto outcome = run_command(argv);
        EXPECT_EQ(outcome.exit_code, 0) << outcome.out << outcome.err;
        return std::string(split(outcome.out, '\n').back());
    }
    std::set<std::string> snapshots_of(const std::string& node) const {
        std::set<std::string> names;
        for (const auto& file : std::filesystem::directory_iterator(
                 cluster_.node_folder(node) / "volume/data/__cluster_metadata-0")) {
            if (file.path().extension() == ".checkpoint") {
                names.insert(file.path());
            }
        }
        return names;
    }

    void start_only_with_the_correction() const {
        const auto java = run_command({"sh", "-c", "command -v java"}).out;
        ASSERT_TRUE(make_folders(given_ / "java/bin"));
        std::filesystem::create_symlink(trim(java), given_ / "java/bin/java");
        write("kafka.env", "PLUGIN_TOKEN=hunter2\n");
        write("cluster.yaml", fmt::format(kLosingDocument, given_.string()));
        const std::vector<std::string> words{"--file", given_ / "cluster.yaml", "--no-archive"};
        allow_correction(false);
        const auto held = cluster_.ballast("up", words);
        EXPECT_NE(held.exit_code, 0);
        EXPECT_THAT(held.out + held.err, HasSubstr("lacks the module java.instrument"));
        run(0, "down");
        allow_correction(true);
        ASSERT_EQ(cluster_.up(words).exit_code, 0);
    }

    void expect_no_new_leak() const {
        const auto environment =
            read_file(fmt::format("/proc/{}/environ", cluster_.node("kafka-0")["pid"].asInt()));
        EXPECT_TRUE(environment.value_or("").contains("PLUGIN_TOKEN=hunter2"));
        EXPECT_EQ(run_command({"grep", "-rl", "hunter2", cluster_.folder()}).out, "");
        for (const auto& [listener, refusal] :
             {std::pair{"plain}]", "uses SASL/PLAIN without TLS"},
              std::pair{"oauthbearer}]\noauth: {keys: 'file:///keys.json'}", "oauth.audience"}}) {
            auto text = read_file(given_ / "cluster.yaml").value();
            text.replace(
                text.rfind(']'), 1,
                std::string(", {name: more, port: 9100, type: internal, authentication: ") +
                    listener);
            write("leaking.yaml", text);
            EXPECT_THAT(run(1, "apply", {given_ / "leaking.yaml", "--yes"}), HasSubstr(refusal));
        }
        const std::string backups = given_ / "backups";
        ASSERT_TRUE(make_folders(backups));
        EXPECT_THAT(run(4, "backup", {backups + "/one"}), HasSubstr("--unencrypted"));
        EXPECT_THAT(run(4, "coordinator", {"backups", backups}), HasSubstr("--unencrypted"));
        EXPECT_TRUE(std::filesystem::is_empty(backups));
        run(0, "coordinator", {"backups", backups, "--unencrypted"});
        run(0, "coordinator", {"backups", backups, "--every", "1h"});
    }
};

TEST_F(LostScramUsers, AreRestoredOrNamedAndADeletionCrashesNothing) {
    ASSERT_NO_FATAL_FAILURE(start_only_with_the_correction());
    expect_no_new_leak();

    // The node replays all of this at once, and the deleted user comes first in Kafka's hash map.
    run(0, "node", {"stop", "kafka-2"});
    for (const auto* const user : {"a", "b", "c"}) {
        run(0, "user", {"create", user});
    }
    set_with_kafka("c", "by-hand");
    set_with_kafka("d", "foreign");
    const std::vector<std::string> logins{stored_login("a"), stored_login("b"), stored_login("c"),
                                          "d=foreign"};
    run(0, "user", {"delete", "a", "--yes"});
    allow_correction(false);
    run(0, "node", {"start", "kafka-2"});
    EXPECT_TRUE(eventually([&] {
        const auto said = health();
        return said.contains("SCRAM_USERS_LOST") && said.contains("SCRAM_CORRECTION_MISSING");
    }));
    EXPECT_THAT(health(), AllOf(HasSubstr("kafka-2 lost SCRAM passwords"), HasSubstr(": c, d"),
                                HasSubstr("BACKUP_UNENCRYPTED")));
    EXPECT_EQ(accepted_by("kafka-2", logins), "b ");
    EXPECT_EQ(accepted_by("kafka-0", {"c=by-hand"}), "c ");

    // Its controller lacks the users once it has started from a snapshot without them.
    const auto before = snapshots_of("kafka-2");
    EXPECT_TRUE(eventually([&] { return snapshots_of("kafka-2") != before; }));
    allow_correction(true);
    run(0, "node", {"restart", "kafka-2"});
    const auto jvm = cluster_.node("kafka-2")["pid"];
    EXPECT_EQ(accepted_by("kafka-2", logins), "b ");
    run(0, "user", {"delete", "d", "--yes"});
    run(0, "user", {"rotate", "c"});
    EXPECT_TRUE(eventually([&] { return !health().contains("SCRAM_USERS_LOST"); })) << health();
    EXPECT_EQ(accepted_by("kafka-2", {logins[0], logins[1], stored_login("c"), logins[3]}), "b c ");
    EXPECT_EQ(cluster_.node("kafka-2")["pid"], jvm);
    EXPECT_THAT(health(), Not(HasSubstr("SCRAM_")));
    EXPECT_THAT(run(0, "events"), HasSubstr("restored the SCRAM passwords of b, which kafka-2"));
}

}  // namespace
}  // namespace ballast::test
