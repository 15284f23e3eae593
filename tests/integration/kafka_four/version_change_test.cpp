// Upgrades from Kafka 3.9 to 4.4 that are refused or fail, and the ways back from them.
#include <json/value.h>

#include "common/base/json.hpp"
#include "tests/integration/kafka_four/single_broker.hpp"

namespace ballast::test {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

constexpr const char* kTopicFix = "topic alter sessions --config segment.bytes=1048576";

class VersionChangeOnJvms : public SingleKraftBroker {
  protected:
    bool serves_with(const std::string& version) const {
        const auto node = cluster().ask_agent("kafka-0", "/v1/node");
        const auto command = read_file("/proc/" + node["pid"].asString() + "/cmdline");
        return node["state"] == "SERVING" &&
               command.value_or("").contains("kafka_2.13-" + version + ".jar");
    }

    void expect_refusals_while_running() const {
        EXPECT_THAT(run(4, "upgrade", {"--to", "4.4.0", "--dry-run"}),
                    AllOf(HasSubstr(kTopicFix), HasSubstr("librdkafka before 2.6.1"),
                          HasSubstr("topic alter sessions --unset message.format.version")));
        EXPECT_THAT(run(4, "diff", {"--set", "kafka.version=4.1.2"}), HasSubstr(kTopicFix));
        EXPECT_THAT(run(4, "apply", {"--set", "kafka.version=4.4.0", "--allow-unavailable"}),
                    HasSubstr(kTopicFix));
        run(0, "upgrade", {"--to", "4.0.2", "--dry-run"});  // 4.0 still loads such a log.
        EXPECT_THAT(run(1, "upgrade", {"--to", "3.9.99", "--dry-run"}),
                    HasSubstr("kafka-0: Kafka 3.9.99 is not installed on this host"));

        const std::vector<std::string> alter{"configs", "--alter",       "--entity-type",
                                             "brokers", "--entity-name", "0"};
        auto add = alter;
        add.insert(add.end(), {"--add-config", "log.segment.bytes=65536"});
        run(0, "kafka", add);
        EXPECT_THAT(run(4, "upgrade", {"--to", "4.0.2", "--dry-run"}),
                    HasSubstr("--entity-name 0 --delete-config log.segment.bytes"));
        auto remove = alter;
        remove.insert(remove.end(), {"--delete-config", "log.segment.bytes"});
        run(0, "kafka", remove);

        EXPECT_EQ(
            run_command({"kcat", "-C", "-e", "-b", cluster().bootstrap(), "-t", "sessions", "-X",
                         "api.version.request=false", "-X", "broker.version.fallback=0.9.0"})
                .exit_code,
            0);
        EXPECT_THAT(run(4, "upgrade", {"--to", "4.0.2", "--dry-run"}), HasSubstr("Fetch v1"));
        run(0, "upgrade", {"--to", "4.0.2", "--dry-run", "--allow-client-errors"});
    }

    // As if the topic had been created after the check.
    void expect_node_goes_back() const {
        auto text = read_file(cluster().folder() / "cluster.yaml").value_or("");
        const auto harmful = text.find("100000");  // Only the topic is to be in the way here.
        ASSERT_NE(harmful, std::string::npos) << text;
        text.replace(harmful, 6, "45000");
        Json::Value offer;
        offer["document"] = text.replace(text.find("3.9.2"), 5, "4.4.0");
        ASSERT_TRUE(cluster()
                        .ask_agent("kafka-0", "/v1/next-document", to_json(offer))
                        .isMember("revision"));
        run(0, "node", {"stop", "kafka-0", "--force"});
        (void)cluster().ballast("node", {"start", "kafka-0"});
        EXPECT_TRUE(eventually([&] { return serves_with("3.9.2"); }, Seconds{240}));
        EXPECT_THAT(to_json(cluster().ask_agent("kafka-0", "/v1/node")["last_exits"]),
                    AllOf(HasSubstr("segment.bytes"), HasSubstr("goes back")));
    }
};

TEST_F(VersionChangeOnJvms, IsCheckedFirstAndHasAWayBackUntilFinalized) {
    // Kafka 3.9 ignores this key. Kafka 4.4 exits, because the value exceeds the matching maximum.
    up(0, {"--file", configuration("3.9.2", "group.streams.min.session.timeout.ms: 100000")});
    ASSERT_TRUE(
        cluster().create_topic("sessions", {"--partitions", "1", "--config", "segment.bytes=10240",
                                            "--config", "message.format.version=3.0"}));
    expect_refusals_while_running();
    expect_node_goes_back();

    run(0, "down");
    EXPECT_THAT(up(4, {"--kafka", "4.4.0"}), HasSubstr(kTopicFix));
    up(0);
    run(0, "topic", {"alter", "sessions", "--config", "segment.bytes=1048576"});

    run(0, "down");
    EXPECT_THAT(up(1, {"--kafka", "4.4.0"}), HasSubstr("up --kafka 3.9.2"));
    run(0, "down");
    up(0, {"--kafka", "3.9.2"});
    EXPECT_TRUE(serves_with("3.9.2"));

    // A rollback also starts a broker that the new version has left blocked.
    run(0, "down");
    up(1, {"--kafka", "4.4.0"});
    EXPECT_TRUE(eventually([&] { return cluster().ballast("status").out.contains("HELD"); }));
    run(0, "upgrade", {"revert", "--wait"});
    EXPECT_TRUE(serves_with("3.9.2"));

    run(0, "down");
    up(0, {"--file", configuration("4.4.0", "num.io.threads: 2")});
    EXPECT_TRUE(serves_with("4.4.0"));
    run(0, "down");
    up(0, {"--kafka", "3.9.2"});
    EXPECT_TRUE(serves_with("3.9.2"));

    run(0, "apply", {"--set", "kafka.version=4.4.0", "--allow-unavailable", "--wait"});
    EXPECT_THAT(run(4, "upgrade", {"finalize"}), HasSubstr("--yes"));
    run(0, "upgrade", {"finalize", "--yes"});
    run(0, "node", {"stop", "kafka-0", "--force"});
    EXPECT_THAT(run(4, "upgrade", {"revert"}), HasSubstr("cannot be rolled back"));
    run(0, "down");
    EXPECT_THAT(up(4, {"--kafka", "3.9.2"}), HasSubstr("cannot be rolled back"));
}

}  // namespace
}  // namespace ballast::test
