// Seeded sequences of commands, killed terminals and killed processes on real JVMs. The seeds run
// one after the other on the same cluster; BALLAST_SEEDS="3 7" chooses them.
#include <gmock/gmock.h>
#include <signal.h>

#include <random>

#include "common/base/text.hpp"
#include "tests/integration/operator/keyed_records.hpp"
#include "tests/integration/operator/operator_fixture.hpp"
#include "tests/integration/support/sample.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;
using Words = std::vector<std::string>;

constexpr int kCommandsPerSeed = 8;
constexpr const char* kAccounts = "accounts";
constexpr const char* kBackoff = "log.cleaner.backoff.ms";

class RandomOperator : public OperatorFixture<RandomOperator> {
  protected:
    static void SetUpTestSuite() {
        start_with("random");
        EXPECT_TRUE(cluster().create_topic(
            kAccounts, {"--partitions", "1", "--config", "cleanup.policy=compact", "--config",
                        "segment.ms=1000", "--config", "min.cleanable.dirty.ratio=0.01"}));
    }

    int pick(int count) { return static_cast<int>(random_() % static_cast<unsigned>(count)); }

    // Any command may be refused. None may crash or hang.
    static Outcome attempt(const Words& words) {
        auto outcome = cluster().ballast(words.front(), {words.begin() + 1, words.end()});
        fmt::print("  {} -> {} {}\n", join(words, " "), outcome.exit_code,
                   outcome.err.substr(0, outcome.err.find('\n')));
        EXPECT_FALSE(outcome.timed_out);
        EXPECT_LE(outcome.exit_code, 5) << outcome.err;
        return outcome;
    }

    // The terminal is killed once the operation has made a random amount of progress.
    void start_and_kill(const Words& words) {
        const auto before = operation()["id"];
        const auto entries = static_cast<Json::ArrayIndex>(1 + pick(6));
        const auto terminal =
            start_command(cluster().command_line(words.front(), {words.begin() + 1, words.end()}));
        int code = -1;
        eventually(
            [&] {
                const auto latest = operation();
                code = wait_command(terminal, Seconds{0});
                return code != -1 ||
                       (latest["id"] != before && latest["history"].size() >= entries);
            },
            Seconds{20});
        if (code == -1) {
            send_signal(terminal, SIGKILL);
            wait_command(terminal, Seconds{10});
        }
        fmt::print("  {} -> {}\n", join(words, " "), code == -1 ? "killed" : std::to_string(code));
        EXPECT_LE(code, 5);
    }

    Words next_change() {
        switch (pick(11)) {
            case 0:
                return {"apply", "--set",
                        fmt::format("kafka.config.num.io.threads={}", 8 + pick(4)), "--wait"};
            case 1:
                return {"apply", "--set",
                        fmt::format("kafka.config.queued.max.requests={}", 500 + pick(4)),
                        "--wait"};
            case 2:
                return {"scale", uses_zookeeper() ? "zookeeper" : "controllers",
                        pick(2) == 0 ? "1" : "3"};
            case 3:
                return {"rebalance", "--leave", "kafka-3", "--wait"};
            case 4:
                return {"rebalance", "--wait"};
            case 5:
                return {"certificates", "rotate", "--wait"};
            case 6:
            case 7:
                return {"node", "replace-replica", fmt::format("kafka-{}", pick(3)), "accounts-0"};
            case 8:
                return {"node", "restart", "kafka-0", fmt::format("kafka-{}", 1 + pick(2))};
            default:
                return {"scale", "kafka", brokers() == 3 ? "4" : "3", "--wait"};
        }
    }

    void disturb() {
        switch (pick(9)) {
            case 0:
            case 1:
                attempt({"operations", "cancel"});
                break;
            case 2:
                attempt({"operations", "pause"});
                break;
            case 3:
                attempt({"operations", "resume"});
                break;
            case 4:
                attempt({"operations", "rollback", operation()["id"].asString(), "--yes"});
                break;
            case 5:
                attempt({"down"});
                attempt({"up"});
                break;
            case 6:
                fmt::print("  a broker is killed\n");
                send_signal(cluster().node(fmt::format("kafka-{}", pick(3)))["pid"].asInt(),
                            SIGKILL);
                break;
            default:
                fmt::print("  the coordinator is killed\n");
                send_signal(coordinator(), SIGKILL);
                EXPECT_TRUE(eventually([] { return cluster().ballast("top").exit_code == 0; }));
        }
    }

    // One or two of the nodes, without a flag that confirms anything.
    Words next_node_command() {
        const auto nodes = cluster().status()["nodes"];
        const auto any_node = [&] {
            return nodes[pick(static_cast<int>(nodes.size()))]["name"].asString();
        };
        Words words{"node", pick(2) == 0 ? "stop" : "restart", any_node()};
        if (pick(3) == 0) {
            words.push_back(any_node());
        }
        if (pick(4) == 0) {
            words.insert(words.end(), {"--force-after", "5m"});
        }
        words.insert(words.end(), {"--timeout", "25s"});
        return words;
    }

    // Two terminals at once. Returns how many of the commands were refused.
    int give_two_node_commands() {
        const auto first = next_node_command();
        const auto terminal =
            start_command(cluster().command_line(first.front(), {first.begin() + 1, first.end()}));
        const int second = attempt(next_node_command()).exit_code;
        const int code = wait_command(terminal, Seconds{120});
        fmt::print("  {} -> {} (at the same time)\n", join(first, " "), code);
        return (code == 4 ? 1 : 0) + (second == 4 ? 1 : 0);
    }

    static void start_stopped_nodes() {
        const auto nodes = cluster().status()["nodes"];
        for (const auto& node : nodes) {
            // A restart whose command has timed out still owns its node until that serves.
            Outcome started;
            EXPECT_TRUE(eventually([&] {
                started = attempt({"node", "start", node["name"].asString()});
                return !started.err.contains("OPERATION_OWNS_NODE");
            }));
            EXPECT_EQ(started.exit_code, 0) << started.out << started.err;
        }
    }

    static long brokers() {
        const auto nodes = cluster().status()["nodes"];
        return std::ranges::count_if(
            nodes, [](const Json::Value& node) { return node["role"] == "kafka"; });
    }

    // What an operator does afterwards: resume what waits, and finish what was cancelled halfway.
    static void let_operations_end() {
        EXPECT_TRUE(eventually(
            [] {
                const auto list = cluster().ballast("operations", {"list", "-o", "json"});
                const auto all = parse_json(list.out).value_or(Json::Value())["operations"];
                for (const auto& one : all) {
                    if (one["state"] == "PAUSED" || one["state"] == "HALTED") {
                        attempt({"operations", "resume", one["id"].asString()});
                        return false;
                    }
                }
                return list.exit_code == 0 && std::ranges::all_of(all, has_ended);
            },
            Seconds{400}))
            << cluster().ballast("operations", {"explain"}).out;
    }

    static void finish_cancelled_changes() {
        const auto nodes = cluster().status()["nodes"];
        const auto voters = nodes.size() - static_cast<std::size_t>(brokers());
        EXPECT_TRUE(eventually([&] {
            return attempt({"scale", uses_zookeeper() ? "zookeeper" : "controllers",
                            std::to_string(voters)})
                       .exit_code == 0;
        }));
        if (cluster().ballast("health").out.contains("NODE_CONFIG_DIFFERS")) {
            const auto file = cluster().folder() / "cluster.yaml";
            EXPECT_TRUE(eventually(
                [&] { return attempt({"apply", file, "--wait", "--yes"}).exit_code == 0; },
                Seconds{120}));
        }
    }

    static void expect_settled() {
        expect_healthy();
        EXPECT_TRUE(cluster().all_ready());
        const auto diff = cluster().ballast("diff", {cluster().folder() / "cluster.yaml"});
        EXPECT_EQ(diff.exit_code, 0) << diff.out << diff.err;
        EXPECT_TRUE(eventually([] { return cluster().ballast("drift").exit_code == 0; }));
        EXPECT_THAT(cluster().ballast("export").out, Not(HasSubstr("throttled")));
    }

    KeyedRecords random_records() {
        KeyedRecords records;
        for (int count = 0; count < 10; ++count) {
            const auto key = fmt::format("key-{}", pick(40));
            records[key] = pick(3) == 0 ? std::nullopt : std::optional(std::to_string(random_()));
        }
        return records;
    }

    void write_accounts() {
        EXPECT_TRUE(writer_.commit(random_records()));
        EXPECT_TRUE(writer_.abort(random_records()));
    }

    static void expect_done(const Words& words) {
        const auto outcome = attempt(words);
        EXPECT_EQ(outcome.exit_code, 0) << outcome.out << outcome.err;
    }

    static Json::Value accounts_partition() {
        const auto described = cluster().ballast("topic", {"describe", kAccounts, "-o", "json"});
        return parse_json(described.out).value_or(Json::Value())["partitions"][0];
    }

    // A new record closes the active segment, which the cleaner would leave alone.
    bool eventually_cleaned(const std::function<bool()>& is_cleaned) {
        return eventually(
            [&] { return writer_.commit({{"filler", std::to_string(random_())}}) && is_cleaned(); },
            Seconds{120});
    }

    // Kafka itself loses a tombstone that expires while a replica is away, so they expire early
    // only here. The replaced copy has been compacted further than the one that it is copied from.
    void replace_compacted_copy(const KeyedRecords& tombstones) {
        const auto replicas = accounts_partition()["replicas"];
        const auto& replaced = replicas[pick(3)];
        const auto node = "kafka-" + replaced.asString();
        // The replaced one gets no dynamic value, which would restart its cleaner after its start.
        for (const auto& id : replicas) {
            if (id != replaced) {
                expect_done({"kafka", "configs", "--alter", "--entity-type", "brokers",
                             "--entity-name", id.asString(), "--add-config",
                             fmt::format("{}=3600000", kBackoff)});
            }
        }
        expect_done(
            {"topic", "alter", kAccounts, "--config", "delete.retention.ms=1000", "--accept-loss"});
        auto values = tombstones;
        for (auto& [key, value] : values) {
            value = "deleted later";
        }
        ASSERT_TRUE(writer_.commit(values) && writer_.commit(tombstones) && writer_.abort(values));
        const auto end = read_committed(cluster().bootstrap(), kAccounts).value().end_offset;
        ASSERT_TRUE(eventually_cleaned([&] {
            const auto file = cluster().node_folder(node) / "volume/data/cleaner-offset-checkpoint";
            const auto text = read_file(file).value_or("");
            const auto line = text.find("\naccounts 0 ");
            return line != std::string::npos && std::stoll(text.substr(line + 12)) >= end;
        }));
        expect_done({"node", "replace-replica", node, "accounts-0"});
        expect_done({"drift", "reset", kBackoff});
    }

    // Each replica leads in turn, and is read once its cleaner has removed these tombstones.
    void expect_same_records_on_each_replica(const KeyedRecords& tombstones) {
        Words leaders;
        for (auto left = accounts_partition()["replicas"].size(); left > 0; --left) {
            const auto leader = "kafka-" + accounts_partition()["leader"].asString();
            ASSERT_THAT(leaders, Not(testing::Contains(leader)));
            std::optional<KeyedLog> log;
            ASSERT_TRUE(eventually_cleaned([&] {
                log = read_committed(cluster().bootstrap(), kAccounts);
                return log && log->records["filler"] == writer_.model().at("filler") &&
                       std::ranges::none_of(log->records, [&](const auto& record) {
                           return !record.second && tombstones.contains(record.first);
                       });
            }));
            EXPECT_EQ(without_tombstones(log->records), without_tombstones(writer_.model()))
                << leader;
            leaders.push_back(leader);
            if (left > 1) {
                expect_done({"node", "drain", leader});
            }
        }
        EXPECT_EQ(leaders.size(), 3U);
    }

    KeyedWriter writer_{cluster().bootstrap(), kAccounts};
    std::mt19937 random_;  // NOLINT(cert-msc32-c,cert-msc51-cpp): each seed sets it
};

// The only member of the quorum can never be spared, and of three brokers only one at a time.
TEST_F(RandomOperator, TakesNoPartitionBelowMinIsrAndNoQuorumDownWithoutAConsent) {
    constexpr int kRounds = 4;
    fmt::print("seed {}\n", sample_number());
    random_.seed(static_cast<unsigned>(sample_number()));
    expect_healthy();
    const auto* const voter = uses_zookeeper() ? "zookeeper-1" : "controller-100";
    const auto voter_jvm = cluster().node(voter)["pid"];
    ASSERT_GT(voter_jvm.asInt(), 0);
    const auto clients = start_judge(40);
    ASSERT_TRUE(clients);
    clients->disturb();
    int refused = 0;
    for (int round = 0; round < kRounds; ++round) {
        refused += give_two_node_commands();
        // Without a coordinator, nothing keeps two terminals apart.
        if (round % 2 == 1) {
            fmt::print("  the coordinator is killed\n");
            send_signal(coordinator(), SIGKILL);
        }
        refused += attempt(next_node_command()).exit_code == 4 ? 1 : 0;
        start_stopped_nodes();
        let_operations_end();
        std::fflush(stdout);
    }
    expect_healthy();
    EXPECT_GT(refused, 0);
    EXPECT_EQ(cluster().node(voter)["pid"], voter_jvm);
    const auto report = clients->finish();
    ASSERT_TRUE(report) << report.error().message;
    EXPECT_GT(report->times.under_replicated.count(), 0) << "no broker was ever stopped";
    EXPECT_EQ(report->times.under_min_isr.count(), 0);
    EXPECT_EQ(report->failed, 0U);
    EXPECT_EQ(report->lost, 0U);
}

TEST_F(RandomOperator, LeavesASettledClusterAndLosesNoRecord) {
    const char* const chosen = std::getenv("BALLAST_SEEDS");
    const auto seeds = chosen == nullptr ? fmt::format("{0}1 {0}2", sample_number()) : chosen;
    for (const auto seed : split(seeds, ' ')) {
        SCOPED_TRACE(fmt::format("seed {}", seed));
        fmt::print("seed {}\n", seed);
        random_.seed(static_cast<unsigned>(parse_integer(seed).value_or(0)));
        const auto clients = start_judge(40);
        ASSERT_TRUE(clients);
        clients->disturb();
        for (int command = 0; command < kCommandsPerSeed; command += 2) {
            start_and_kill(next_change());
            write_accounts();
            disturb();
            write_accounts();
            std::fflush(stdout);
        }
        let_operations_end();
        finish_cancelled_changes();
        expect_settled();
        const auto report = clients->finish();
        ASSERT_TRUE(report) << report.error().message;
        EXPECT_GT(report->acknowledged, 0U);
        EXPECT_EQ(report->lost, 0U);
        EXPECT_TRUE(report->unread.empty());
        ASSERT_FALSE(HasFailure()) << cluster().ballast("events").out;
    }
    const KeyedRecords tombstones{{"alice", std::nullopt}, {"bob", std::nullopt}};
    ASSERT_NO_FATAL_FAILURE(replace_compacted_copy(tombstones));
    expect_same_records_on_each_replica(tombstones);
}

}  // namespace
}  // namespace ballast::test
