// The group commands on groups of the consumer protocol and on share groups, with Kafka's clients.
#include <json/value.h>

#include <csignal>

#include "common/base/json.hpp"
#include "tests/integration/kafka_four/single_broker.hpp"

namespace ballast::test {
namespace {

using ::testing::ContainsRegex;
using ::testing::HasSubstr;

constexpr Seconds kClientLimit{180};

// A console consumer of Kafka 4.4 that reads the topic "orders" until it is destroyed.
class RunningConsoleConsumer {
  public:
    RunningConsoleConsumer(const std::string& main_class, const std::string& bootstrap,
                           const std::vector<std::string>& options) {
        std::vector<std::string> argv{"java",
                                      "-Xmx128m",
                                      "-cp",
                                      (kafka_home("4.4.0") / "tools-libs/*").string(),
                                      "org.apache.kafka.tools.consumer." + main_class,
                                      "--bootstrap-server",
                                      bootstrap,
                                      "--topic",
                                      "orders"};
        argv.insert(argv.end(), options.begin(), options.end());
        pid_ = start_command(argv);
    }
    ~RunningConsoleConsumer() {
        send_signal(pid_, SIGTERM);
        if (wait_command(pid_, kClientLimit) < 0) {
            send_signal(pid_, SIGKILL);
        }
    }
    RunningConsoleConsumer(const RunningConsoleConsumer&) = delete;
    RunningConsoleConsumer& operator=(const RunningConsoleConsumer&) = delete;

  private:
    pid_t pid_ = 0;
};

class GroupTypesOnJvms : public SingleKraftBroker {
  protected:
    Json::Value describe(const std::string& group) const {
        return parse_json(cluster().ballast("group", {"describe", group, "-o", "json"}).out)
            .value_or(Json::Value());
    }

    void produce(int count) const {
        std::string records;
        for (int i = 0; i < count; ++i) {
            records += "record\n";
        }
        const auto outcome = run_command(
            {"kcat", "-b", cluster().bootstrap(), "-t", "orders", "-P"}, kClientLimit, records);
        ASSERT_EQ(outcome.exit_code, 0) << outcome.err;
    }

    // Waits until the group has this many members and this lag.
    void expect_group(const std::string& name, Json::ArrayIndex members, int lag) const {
        Json::Value group;
        EXPECT_TRUE(eventually(
            [&] {
                group = describe(name);
                return group["members"].size() == members && group["lag"] == lag &&
                       group["partitions"][0]["members"].size() == members;
            },
            kClientLimit))
            << name << ": " << to_json(group);
    }
};

TEST_F(GroupTypesOnJvms, AreListedDescribedResetAndDeleted) {
    up(0, {"--file", configuration("4.4.0", "share.coordinator.state.topic.num.partitions: 1")});
    ASSERT_TRUE(cluster().create_topic("orders", {"--partitions", "1"}));
    const auto configured =
        run_command({"java", "-cp", (kafka_home("4.4.0") / "tools-libs/*").string(),
                     "org.apache.kafka.tools.ConfigCommand", "--bootstrap-server",
                     cluster().bootstrap(), "--alter", "--entity-type", "groups", "--entity-name",
                     "queue", "--add-config", "share.auto.offset.reset=earliest"});
    ASSERT_EQ(configured.exit_code, 0) << configured.err;
    produce(20);
    const std::vector<std::string> groups{"billing", "queue"};
    {
        const RunningConsoleConsumer consumer("ConsoleConsumer", cluster().bootstrap(),
                                              {"--group", "billing", "--from-beginning",
                                               "--command-property", "group.protocol=consumer"});
        const RunningConsoleConsumer share("ConsoleShareConsumer", cluster().bootstrap(),
                                           {"--group", "queue"});
        for (const auto& group : groups) {
            expect_group(group, 1, 0);
            EXPECT_THAT(run(4, "group", {"delete", group, "--yes"}),
                        HasSubstr("1 active member ("));
            run(4, "group", {"reset", group, "--all-topics", "--to-earliest", "--yes"});
        }
    }
    produce(5);
    for (const auto& group : groups) {
        expect_group(group, 0, 5);
    }
    const auto list = run(0, "group", {"list", "--state", "Empty"});
    EXPECT_THAT(list, ContainsRegex("billing +Empty +consumer +0 +5 +kafka-0 +consumer"));
    EXPECT_THAT(list, ContainsRegex("queue +Empty +share +0 +5 +kafka-0 +share"));

    const auto link = run(0, "dashboard", {});
    const auto url = link.substr(0, link.rfind(':')) + ":9404/metrics";
    for (const auto& group : groups) {
        const auto series =
            "kafka_consumergroup_lag_sum{consumergroup=\"" + group + "\",topic=\"orders\"} 5\n";
        EXPECT_TRUE(eventually(
            [&] { return run_command({"curl", "-s", url}).out.contains(series); }, Seconds{60}))
            << series;
    }

    // An export holds no groups, and importing it leaves them and their internal topics alone.
    const auto exported = cluster().folder().parent_path() / "export.json";
    ASSERT_TRUE(write_file_durably(exported, cluster().ballast("export").out));
    run(0, "import", {exported, "--prune", "--yes"});

    for (const auto& group : groups) {
        expect_group(group, 0, 5);
        run(0, "group", {"reset", group, "--all-topics", "--to-offset", "7", "--yes"});
        expect_group(group, 0, 18);
        EXPECT_EQ(describe(group)["partitions"][0]["current_offset"], 7) << group;
        run(0, "group", {"delete", group, "--yes"});
        EXPECT_THAT(run(1, "group", {"describe", group}), HasSubstr("there is no group"));
    }
}

}  // namespace
}  // namespace ballast::test
