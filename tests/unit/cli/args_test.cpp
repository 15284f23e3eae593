#include "coordinator/cli/frame/args.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "common/base/text.hpp"

namespace ballast::cli {
namespace {

// Words as a shell would give them for a text without quotes.
Invocation parsed(const std::string& line) {
    std::vector<std::string> words;
    for (const auto word : split(line, ' ')) {
        words.emplace_back(word);
    }
    auto result = parse_args(words);
    if (const auto* error = std::get_if<UsageError>(&result)) {
        ADD_FAILURE() << line << ": " << error->message;
    }
    return std::get<Invocation>(std::move(result));
}

template <class T>
T command(const std::string& line) {
    return std::get<T>(parsed(line).command);
}

TEST(Args, TakesEveryOptionOfUp) {
    const auto up = command<UpOptions>(
        "up --file c.yaml --name demo --brokers 5 --zookeepers=3 --dir /d --kafka-home /k "
        "--java-home /j --no-archive --timeout 5m");
    EXPECT_EQ(up.file, "c.yaml");
    EXPECT_EQ(up.name, "demo");
    EXPECT_EQ(up.brokers, 5);
    EXPECT_EQ(up.zookeepers, 3);
    EXPECT_EQ(up.dir, "/d");
    EXPECT_EQ(up.kafka_home, "/k");
    EXPECT_EQ(up.java_home, "/j");
    EXPECT_FALSE(up.archive);
    EXPECT_EQ(up.timeout, std::chrono::minutes(5));
}

TEST(Args, LeavesOutWhatWasNotGiven) {
    const auto up = command<UpOptions>("up");
    const UpOptions defaults;
    EXPECT_TRUE(up.file.empty());
    EXPECT_FALSE(up.name);
    EXPECT_FALSE(up.brokers);
    EXPECT_TRUE(up.archive);
    EXPECT_EQ(up.timeout, defaults.timeout);
    EXPECT_EQ(command<DownOptions>("down").timeout, DownOptions{}.timeout);
}

TEST(Args, TakesGlobalOptionsBeforeAndAfterTheCommand) {
    for (const char* line : {"--name demo --dir /d --no-color status",
                             "status --name demo --dir "
                             "/d --no-color",
                             "--name=demo status --no-color --dir=/d"}) {
        const Invocation invocation = parsed(line);
        EXPECT_EQ(invocation.name, "demo") << line;
        EXPECT_EQ(invocation.dir, "/d") << line;
        EXPECT_TRUE(invocation.no_colour) << line;
    }
    const Invocation topics = parsed("topic --name a list --no-color");
    EXPECT_EQ(topics.name, "a");
    EXPECT_TRUE(topics.no_colour);
}

TEST(Args, TakesFormatsInAnyCase) {
    EXPECT_EQ(command<StatusOptions>("status").output, OutputFormat::table);
    EXPECT_EQ(command<StatusOptions>("status -o wide").output, OutputFormat::wide);
    EXPECT_EQ(command<StatusOptions>("status -ojson").output, OutputFormat::json);
    EXPECT_EQ(command<StatusOptions>("status --output YAML --watch").output, OutputFormat::yaml);
    EXPECT_EQ(command<VersionOptions>("version -o json").output, OutputFormat::json);
}

TEST(Args, TakesEveryOptionOfLogs) {
    const auto logs = command<LogsOptions>(
        "logs kafka-0 -f zookeeper-1 --since 5m --grep [a-z]+ --level warn --tail 10 -o json");
    EXPECT_THAT(logs.nodes, testing::ElementsAre("kafka-0", "zookeeper-1"));
    EXPECT_TRUE(logs.follow);
    EXPECT_EQ(logs.since, "5m");
    EXPECT_EQ(logs.grep, "[a-z]+");
    EXPECT_EQ(logs.level, "WARN");
    EXPECT_EQ(logs.tail, 10);
    EXPECT_EQ(logs.output, OutputFormat::json);
}

TEST(Args, TakesAListInBracketsAsAnExpression) {
    EXPECT_EQ(command<LogsOptions>("logs --grep [abc]").grep, "[abc]");
    EXPECT_EQ(command<LogsOptions>("logs --grep=-x").grep, "-x");
    EXPECT_EQ(command<LogsOptions>("logs --grep a,b").grep, "a,b");
}

TEST(Args, TakesEveryOptionOfTopics) {
    const auto create = command<TopicCreateOptions>(
        "topic create orders --partitions 12 --replication-factor 3 --config a=1 --config b=x=y");
    EXPECT_EQ(create.topic, "orders");
    EXPECT_EQ(create.partitions, 12);
    EXPECT_EQ(create.replication_factor, 3);
    EXPECT_THAT(create.config,
                testing::ElementsAre(testing::Pair("a", "1"), testing::Pair("b", "x=y")));
    EXPECT_EQ(command<TopicDescribeOptions>("topic describe t -o yaml").output, OutputFormat::yaml);
    EXPECT_TRUE(command<TopicDeleteOptions>("topic delete t -y").yes);
    EXPECT_EQ(command<TopicListOptions>("topic list").output, OutputFormat::table);
}

TEST(Args, TakesEveryOptionOfGroups) {
    const auto list = command<GroupListOptions>(
        "group list --state stable --state preparingrebalance --lag-above 0 -o json");
    EXPECT_THAT(list.states, testing::ElementsAre("Stable", "PreparingRebalance"));
    EXPECT_EQ(list.lag_above, 0);
    EXPECT_EQ(list.output, OutputFormat::json);
    const auto describe = command<GroupDescribeOptions>("group describe any:thing --lag-above 10");
    EXPECT_EQ(describe.group, "any:thing");
    EXPECT_EQ(describe.lag_above, 10);
}

TEST(Args, TakesATopicNamedLikeACommand) {
    EXPECT_EQ(command<TopicCreateOptions>("topic create list").topic, "list");
    EXPECT_EQ(command<TopicDescribeOptions>("topic describe status").topic, "status");
    EXPECT_EQ(command<TopicDeleteOptions>("topic delete -y -- -dash").topic, "-dash");
}

TEST(Args, TakesTheOtherCommands) {
    EXPECT_EQ(command<ConfigValidateOptions>("config validate c.yaml").file, "c.yaml");
    EXPECT_EQ(command<ConfigRenderOptions>("config render c.yaml --node kafka-0").node, "kafka-0");
    EXPECT_EQ(command<NodeUnitOptions>("node unit kafka-0 --user kafka").user, "kafka");
    EXPECT_EQ(command<CompletionOptions>("completion bash").shell, "bash");
    const auto down = command<DownOptions>("down --name demo --purge --yes --timeout 1m");
    EXPECT_EQ(down.name, "demo");
    EXPECT_TRUE(down.purge);
    EXPECT_TRUE(down.yes);
    EXPECT_EQ(down.timeout, std::chrono::minutes(1));
}

// Every command of the table becomes its own kind of options.
TEST(Args, TakesOrdersToNodes) {
    const auto stop = command<NodeOrderOptions>(
        "node stop kafka-0 kafka-1 --reason disk --force-after 5m --no-wait --timeout 1m");
    EXPECT_EQ(stop.verb, "stop");
    EXPECT_EQ(stop.nodes, (std::vector<std::string>{"kafka-0", "kafka-1"}));
    EXPECT_EQ(stop.reason, "disk");
    EXPECT_EQ(stop.force_after, std::chrono::minutes(5));
    EXPECT_FALSE(stop.wait);
    EXPECT_EQ(stop.timeout, std::chrono::minutes(1));
    const auto hold = command<NodeOrderOptions>("node hold kafka-0");
    EXPECT_EQ(hold.verb, "hold");
    EXPECT_EQ(hold.force_after, std::nullopt);
    EXPECT_TRUE(hold.wait);
    EXPECT_EQ(hold.timeout, std::chrono::minutes(10));
}

TEST(Args, TakesEventsUpgradesAndSupport) {
    const auto events =
        command<EventsOptions>("events kafka-0 --since 1h -f --level warn --grep x -o json");
    EXPECT_EQ(events.nodes, std::vector<std::string>{"kafka-0"});
    EXPECT_EQ(events.since, "1h");
    EXPECT_TRUE(events.follow);
    EXPECT_EQ(events.level, "WARN");
    EXPECT_EQ(events.grep, "x");
    EXPECT_EQ(events.output, OutputFormat::json);
    const auto upgrade = command<AgentUpgradeOptions>("agent upgrade --binary /a");
    EXPECT_TRUE(upgrade.nodes.empty());
    EXPECT_EQ(upgrade.binary, "/a");
    EXPECT_EQ(upgrade.timeout, std::chrono::minutes(1));
    EXPECT_EQ(command<SupportOptions>("support kafka-0 --output f").output, "f");
    EXPECT_EQ(command<NodeShowOptions>("node show kafka-0 -o yaml").output, OutputFormat::yaml);
}

TEST(Args, TakesRollsAndWordsToOperations) {
    const auto roll = command<RollOptions>(
        "roll --role kafka --node kafka-1 --reason kernel --progress-deadline 5m --supersede "
        "--wait");
    EXPECT_EQ(roll.plan.role, "kafka");
    EXPECT_EQ(roll.plan.nodes, std::vector<std::string>{"kafka-1"});
    EXPECT_EQ(roll.reason, "kernel");
    EXPECT_EQ(roll.progress_deadline, std::chrono::minutes(5));
    EXPECT_TRUE(roll.supersede);
    EXPECT_TRUE(roll.wait);
    EXPECT_FALSE(roll.dry_run);
    EXPECT_EQ(command<RollOptions>("roll").progress_deadline, std::chrono::minutes(15));
    EXPECT_EQ(command<OperationOptions>("operations pause roll-3").id, "roll-3");
    EXPECT_EQ(command<RollOptions>("roll --node kafka-1 kafka-2 --wait --node kafka-0").plan.nodes,
              (std::vector<std::string>{"kafka-1", "kafka-2", "kafka-0"}));
    for (const auto* line : {"operations -o json", "--name operations operations -o json",
                             "operations --name x -o json"}) {
        const auto list = command<OperationOptions>(line);
        EXPECT_EQ(list.verb, "list") << line;
        EXPECT_EQ(list.output, OutputFormat::json) << line;
    }
    EXPECT_EQ(command<OperationOptions>("operations watch").id, "");
}

bool is_shared(const Command& command) {
    return std::holds_alternative<UpgradeOptions>(command) ||
           std::holds_alternative<MigrateOptions>(command) ||
           std::holds_alternative<RevisionsOptions>(command) ||
           std::holds_alternative<SettingOptions>(command) ||
           std::holds_alternative<UserOptions>(command) ||
           std::holds_alternative<AclOptions>(command) ||
           std::holds_alternative<CertificatesOptions>(command) ||
           std::holds_alternative<RebalanceOptions>(command);
}

TEST(Args, TakesTheStepsOfAMigration) {
    EXPECT_EQ(command<MigrateOptions>("migrate kraft").goal, "kraft");
    EXPECT_TRUE(command<MigrateOptions>("migrate kraft --dry-run").dry_run);
    EXPECT_EQ(command<MigrateOptions>("migrate revert").goal, "revert");
    EXPECT_FALSE(command<MigrateOptions>("migrate finalize").yes);
    EXPECT_TRUE(command<MigrateOptions>("migrate finalize --yes").yes);
}

TEST(Args, TakesWordsAboutTheDocument) {
    using enum UpgradeOptions::Step;
    EXPECT_EQ(command<UpgradeOptions>("upgrade --to 3.9.2").step, change);
    EXPECT_EQ(command<UpgradeOptions>("upgrade finalize").step, finalize);
    EXPECT_EQ(command<UpgradeOptions>("upgrade revert --wait").step, revert);
    EXPECT_EQ(command<ApplyOptions>("apply c.yaml --against 7").document.against, 7);
    EXPECT_EQ(command<ApplyOptions>("apply c.yaml").document.against, 0);
    EXPECT_TRUE(command<EditOptions>("edit --wait").wait);
    const auto differences = command<RevisionsOptions>("revisions diff 6 7");
    EXPECT_TRUE(differences.is_diff);
    EXPECT_EQ(differences.numbers, (std::vector{6, 7}));
    EXPECT_FALSE(command<RevisionsOptions>("revisions show 6").is_diff);
    EXPECT_TRUE(command<RevisionsOptions>("revisions").numbers.empty());
    EXPECT_TRUE(command<SettingOptions>("config explain kafka-0 log.dirs").explain);
    EXPECT_EQ(command<SettingOptions>("config get kafka-0 log.dirs").key, "log.dirs");
}

TEST(Args, TimeoutImpliesWaitOnEveryCommandThatStartsAnOperation) {
    const auto check = [](const auto& options) {
        EXPECT_TRUE(options.wait);
        EXPECT_EQ(options.deadline.timeout, std::chrono::minutes(5));
    };
    check(command<RollOptions>("roll --timeout 5m"));
    check(command<ScaleOptions>("scale kafka 4 --timeout 5m"));
    check(command<RebalanceOptions>("rebalance --timeout 5m"));
    check(command<ApplyOptions>("apply c.yaml --timeout 5m -o json"));
    check(command<EditOptions>("edit --timeout 5m -o json"));
    for (const std::string step : {"--to 4.4.0", "finalize", "revert"}) {
        check(command<UpgradeOptions>("upgrade " + step + " --timeout 5m -o json"));
    }
    for (const std::string verb : {"rollback", "resume", "cancel", "pause", "watch"}) {
        check(command<OperationOptions>("operations " + verb + " --timeout 5m"));
    }
    for (const std::string goal : {"kraft", "revert", "finalize"}) {
        EXPECT_EQ(
            command<MigrateOptions>("migrate " + goal + " --timeout 5m -o json").deadline.timeout,
            std::chrono::minutes(5));
    }
    const auto unlimited = command<OperationOptions>("operations rollback --wait");
    EXPECT_TRUE(unlimited.wait);
    EXPECT_FALSE(unlimited.deadline.timeout);
    EXPECT_FALSE(command<RollOptions>("roll").wait);
}

TEST(Args, ShowsTheCurrentRevisionWithoutANumber) {
    const auto current = command<RevisionsOptions>("revisions show");
    EXPECT_TRUE(current.is_show && current.numbers.empty());
    EXPECT_FALSE(command<RevisionsOptions>("revisions").is_show);
}

TEST(Args, TakesAcls) {
    const auto acl = command<AclOptions>(
        "acl remove ann read write --topic a --topic b --prefix --host 10.0.0.7 --deny");
    EXPECT_EQ(acl.verb, AclOptions::Verb::remove);
    EXPECT_TRUE(acl.denies && acl.prefix);
    EXPECT_EQ(acl.user, "ann");
    EXPECT_EQ(acl.operations, (std::vector<std::string>{"read", "write"}));
    EXPECT_EQ(acl.topics, (std::vector<std::string>{"a", "b"}));
    EXPECT_EQ(acl.host, "10.0.0.7");
    EXPECT_TRUE(command<AclOptions>("acl deny ann all --cluster").denies);
}

TEST(Args, TakesQuotas) {
    const auto quota =
        command<QuotaSetOptions>("quota set a=1 b= --user <default> --client report --dry-run");
    EXPECT_EQ(quota.quotas, (std::vector<std::string>{"a=1", "b="}));
    EXPECT_EQ(quota.whose,
              (std::map<std::string, std::string>{{"client", "report"}, {"user", "<default>"}}));
    EXPECT_TRUE(quota.dry_run);
}

TEST(Args, KnowsEveryCommandOfTheTable) {
    std::set<std::pair<std::size_t, std::string>> kinds;
    std::set<std::size_t> types;
    for (const CommandSpec& spec : command_table()) {
        if (spec.path == "help") {  // main never runs it
            continue;
        }
        std::string line(spec.path);
        for (const ArgumentSpec& argument : spec.arguments) {
            line += argument.value.kind == ValueKind::integer ? " 7"
                    : argument.value.choices.empty()
                        ? " kafka-0"
                        : " " + std::string(argument.value.choices.front());
        }
        std::set<std::string_view> said;
        for (const OptionSpec& option : spec.options) {
            const bool chosen = !option.one_of.empty() && said.insert(option.one_of).second;
            line += option.required || chosen ? " --" + std::string(option.name) : "";
            const bool has_value = option.value.kind != ValueKind::flag;
            line += has_value && (option.required || chosen) ? " kafka-0" : "";
        }
        const Command command = parsed(line).command;
        // The orders to nodes share one type, and so do other words about one thing.
        const auto* order = std::get_if<NodeOrderOptions>(&command);
        const auto* operation = std::get_if<OperationOptions>(&command);
        kinds.emplace(command.index(), order != nullptr       ? order->verb
                                       : operation != nullptr ? operation->verb
                                       : is_shared(command)   ? std::string(spec.path)
                                                              : "");
        types.insert(command.index());
    }
    EXPECT_EQ(kinds.size() + 1, command_table().size());
    EXPECT_EQ(types.size(), std::variant_size_v<Command>);
}

}  // namespace
}  // namespace ballast::cli
