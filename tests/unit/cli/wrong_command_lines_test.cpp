#include <gtest/gtest.h>

#include "common/base/text.hpp"
#include "coordinator/cli/frame/args.hpp"
#include "coordinator/cli/frame/help.hpp"

namespace ballast::cli {
namespace {

struct WrongLine {
    std::vector<std::string> words;
    std::string says;  // part of the message or of the hint
};

// What each answer must hold: the wrong word, and what would be right.
const WrongLine kWrongLines[] = {
    {{}, "a command is missing"},
    {{},
     "available commands: up, status, logs, events, down, config, topic, group, quota, user, "
     "client-config, acl, certificates, token, secrets, export, import, health, top, may-stop, "
     "dashboard, canary, "
     "plan, roll, operations, scale, rebalance, diff, apply, overrides, edit, drift, revisions, "
     "upgrade, "
     "migrate, metrics, jmx, log-level, node, nodes, coordinator, init, join, join-token, hosts, "
     "maintenance, update, mirror, context, agent, backup, restore, quorum, "
     "support, kafka, doctor, attach, detach, help, completion, version"},
    {{""}, "unknown command ''"},
    {{"stauts"}, "did you mean status?"},
    {{"dow"}, "did you mean down?"},
    {{"frobnicate"}, "available commands: up, status"},
    {{"UP!"}, "unknown command 'UP!'"},
    {{"--brokers", "3"}, "unknown option --brokers"},
    {{"--brokers", "3"}, "--brokers is an option of `ballast up`"},
    {{"--nmae", "demo", "status"}, "did you mean --name?"},
    {{"-x"}, "unknown option -x"},
    {{"up", "now"}, "unexpected argument 'now'"},
    {{"up", "--brokrs", "3"}, "did you mean --brokers?"},
    {{"up", "--brokrs=3"}, "unknown option --brokrs"},
    {{"up", "--brokers"}, "--brokers needs a value"},
    {{"up", "--brokers", "--name", "x"}, "--brokers needs a value"},
    {{"up", "--brokers", "0"}, "--brokers 0: must be a number from 1 to 1000"},
    {{"up", "--brokers", "-1"}, "--brokers"},
    {{"up", "--zookeepers", "2"}, "--zookeepers 2: must be an odd number from 1 to 9"},
    {{"up", "--brokers=-1"}, "must be a number from 1 to 1000"},
    {{"up", "--brokers", "1001"}, "must be a number from 1 to 1000"},
    {{"up", "--brokers", "3x"}, "must be a number"},
    {{"up", "--brokers", "99999999999999999999"}, "must be a number"},
    {{"up", "--brokers", "three"}, "must be a number"},
    {{"up", "--brokers="}, "--brokers has an empty value"},
    {{"up", "--brokers", ""}, "must not be empty"},
    {{"up", "--brokers", "3", "--brokers", "5"}, "--brokers is given twice"},
    {{"up", "--zookeepers", "0"}, "must be an odd number from 1"},
    {{"up", "--zookeeper", "3"}, "did you mean --zookeepers?"},
    {{"up", "--timeout", "5"}, "must be a duration like 30s"},
    {{"up", "--timeout", "0s"}, "above 0"},
    {{"roll", "--progress-deadline", "10s"}, "--progress-deadline 10s: must be from 30s to"},
    {{"roll", "kafka-1"}, "unexpected argument 'kafka-1'"},
    {{"operations", "lst"}, "did you mean list?"},
    {{"up", "--timeout", "soon"}, "must be a duration"},
    {{"up", "--timeout", "-5m"}, "--timeout"},
    {{"up", "--no-archive=false"}, "--no-archive takes no value"},
    {{"up", "--name", "../x"}, "use --dir for a directory"},
    {{"up", "--name", ""}, "must not be empty"},
    {{"up", "--name="}, "--name has an empty value"},
    {{"up", "--name", "a", "--name", "b"}, "--name is given twice"},
    {{"--name", "a", "up", "--name", "b"}, "--name is given twice"},
    {{"up", "--name", "\xff"}, "must be valid UTF-8"},
    {{"up", "--purge"}, "`ballast up` has no such option"},
    {{"status", "kafka-0"}, "unexpected argument 'kafka-0'"},
    {{"status", "-o"}, "--output needs a value"},
    {{"status", "-o", "xml"}, "must be one of table, wide, json, yaml"},
    {{"status", "-o", "jsn"}, "did you mean json?"},
    {{"status", "-o", "plain"}, "must be one of table, wide, json, yaml"},
    {{"status", "--wtach"}, "did you mean --watch?"},
    {{"status", "--watch=5"}, "--watch takes no value"},
    {{"status", "--watch", "5"}, "unexpected argument '5'"},
    {{"status", "--follow"}, "`ballast status` has no such option"},
    {{"operations", "rollback", "--purge"}, "`ballast operations rollback` has no such option"},
    {{"status", "-z"}, "unknown option -z"},
    {{"logs", "kafka"}, "must be a node name such as kafka-0"},
    {{"logs", "kafka-0", "Kafka-1"}, "NODE 'Kafka-1'"},
    {{"logs", "kafka-"}, "must be a node name"},
    {{"logs", ""}, "must not be empty"},
    {{"logs", "--since", "yesterday"}, "must be a duration like 5m or a time like"},
    {{"logs", "--since", "2026-13-01T00:00:00Z"}, "or a time like"},
    {{"logs", "--level", "WARM"}, "did you mean WARN?"},
    {{"logs", "--level", "loud"}, "must be one of TRACE, DEBUG, INFO, WARN, ERROR, FATAL"},
    {{"logs", "--tail", "-5"}, "--tail"},
    {{"logs", "--tail", "100001"}, "must be a number from 0 to 100000"},
    {{"logs", "--grep"}, "--grep needs a value"},
    {{"logs", "-o", "yaml"}, "must be one of text, json"},
    {{"down", "--name", "--purge"}, "--name needs a value"},
    {{"down", "demo"}, "unexpected argument 'demo'"},
    {{"down", "--prge"}, "did you mean --purge?"},
    {{"down", "--force"}, "unknown option --force"},
    {{"config"}, "a subcommand of config is missing"},
    {{"config"}, "available commands: validate, render, import"},
    {{"config", "check", "x"}, "unknown command 'config check'"},
    {{"config", "validat", "x"}, "did you mean validate?"},
    {{"config", "validate"}, "FILE is missing"},
    {{"config", "validate", "a", "b"}, "unexpected argument 'b'"},
    {{"config", "render", "c.yaml", "--node", "0"}, "must be a node name"},
    {{"topic"}, "available commands: create, list, describe, producers, alter, truncate, delete"},
    {{"topic", "make", "t"}, "unknown command 'topic make'"},
    {{"delete", "topic", "t"}, "unknown command 'delete'"},
    {{"topic", "delte", "t"}, "did you mean delete?"},
    {{"topic", "create"}, "NAME is missing"},
    {{"topic", "create", "a b"}, "must be a topic name"},
    {{"topic", "create", ".."}, "must be a topic name"},
    {{"topic", "create", std::string(250, 'x')}, "1 to 249"},
    {{"topic", "create", "t", "--partitions", "0"}, "must be a number from 1 to 100000"},
    {{"topic", "create", "t", "--replication-factor", "99999"}, "from 1 to 32767"},
    {{"topic", "create", "t", "--config", "retention.ms"}, "must be KEY=VALUE"},
    {{"topic", "create", "t", "--config", "=1"}, "must be KEY=VALUE"},
    {{"topic", "create", "t", "--partition", "1"}, "did you mean --partitions?"},
    {{"topic", "list", "orders"}, "unexpected argument 'orders'"},
    {{"topic", "describe"}, "NAME is missing"},
    {{"topic", "delete", "a", "b"}, "unexpected argument 'b'"},
    {{"node"},
     "available commands: show, stop, start, restart, hold, release, drain, undrain, replace, "
     "replace-replica, "
     "unit"},
    {{"node", "kill", "kafka-0"}, "unknown command 'node kill'"},
    {{"node", "restrat", "kafka-0"}, "did you mean restart?"},
    {{"node", "show"}, "NODE is missing"},
    {{"node", "show", "kafka-0", "kafka-1"}, "unexpected argument 'kafka-1'"},
    {{"node", "show", "kafka-0", "-o", "wide"}, "must be one of text, json, yaml"},
    {{"node", "stop"}, "NODE is missing"},
    {{"node", "stop", "kafka-0", "one"}, "must be a node name such as kafka-0"},
    {{"node", "stop", "kafka-0", "--force-after", "5"}, "must be a duration like 30s"},
    {{"node", "stop", "kafka-0", "--reason"}, "--reason needs a value"},
    {{"node", "stop", "kafka-0", "--timeout", "0s"}, "above 0"},
    {{"node", "start", "kafka-0", "--force-after", "5m"},
     "--force-after is an option of `ballast node stop`"},
    {{"node", "hold", "kafka-0", "--no-wait=false"}, "--no-wait takes no value"},
    {{"node", "release"}, "NODE is missing"},
    {{"events", "kafka"}, "must be a node name such as kafka-0"},
    {{"events", "--since", "yesterday"}, "must be a duration like 5m or a time like"},
    {{"events", "--level", "WARM"}, "did you mean WARN?"},
    {{"events", "--tail", "5"}, "--tail is an option of `ballast logs`"},
    {{"events", "-o", "yaml"}, "must be one of text, json"},
    {{"node", "stop", "kafka-0", "--wait", "--no-wait"}, "contradict each other"},
    {{"topic", "alter", "t", "--replication-factor", "2"}, "ballast rebalance --topic"},
    {{"agent"}, "available commands: upgrade"},
    {{"agent", "upgrade"}, "--binary is missing"},
    {{"agent", "upgrade", "--binary"}, "--binary needs a value"},
    {{"agent", "upgrade", "0", "--binary", "x"}, "must be a node name"},
    {{"agent", "upgrade", "--binary", "x", "--timeout", "soon"}, "must be a duration"},
    {{"support", "0"}, "must be a node name"},
    {{"support", "kafka-0", "kafka-1"}, "unexpected argument 'kafka-1'"},
    {{"support", "kafka-0", "-o", "x"}, "--output-format x: must be one of text, json, yaml"},
    {{"node", "unit"}, "NODE is missing"},
    {{"node", "unit", "42"}, "must be a node name"},
    {{"topic", "alter"}, "NAME is missing"},
    {{"group", "reset", "g", "--to-latest"}, "the topic selection is missing; give one of --topic"},
    {{"group", "reset", "g", "--all-topics"}, "the target offset is missing; give one of --to-"},
    {{"group", "reset", "g", "--all-topics", "--to-latest", "--shift-by", "-5"},
     "the target offset is given more than once"},
    {{"group", "reset", "g", "--all-topics", "--to-offset", "-5"}, "must be a number from 0"},
    {{"config", "validate", "-f"}, "--file needs a value"},
    {{"config", "validate", "a", "-f", "b"}, "unexpected argument 'a'"},
    {{"token", "create", "alice"}, "give the token's role"},
    {{"completion"}, "SHELL is missing"},
    {{"completion", "powershell"}, "must be one of bash, zsh, fish"},
    {{"completion", "bsh"}, "did you mean bash?"},
    {{"version", "1"}, "unexpected argument '1'"},
    {{"version", "-o", "wide"}, "must be one of text, json, yaml"},
};

class WrongCommandLine : public testing::TestWithParam<WrongLine> {};

TEST_P(WrongCommandLine, IsToldWithWhatWouldBeRight) {
    const auto result = parse_args(GetParam().words);
    const auto* error = std::get_if<UsageError>(&result);
    ASSERT_NE(error, nullptr) << "was taken";
    const std::string told = error->message + "; " + error->hint;
    EXPECT_TRUE(told.contains(GetParam().says)) << told;
    EXPECT_TRUE(short_usage(error->path).contains("usage: ballast")) << short_usage(error->path);
    EXPECT_TRUE(short_usage(error->path).contains("--help"));
}

INSTANTIATE_TEST_SUITE_P(Table, WrongCommandLine, testing::ValuesIn(kWrongLines));

TEST(WrongCommandLine, TableIsLargeEnough) {
    EXPECT_GE(std::size(kWrongLines), 60U);
}

}  // namespace
}  // namespace ballast::cli
