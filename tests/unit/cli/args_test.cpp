#include "coordinator/cli/frame/args.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "common/base/text.hpp"
#include "coordinator/cli/frame/argument_reader.hpp"

namespace ballast::cli {
namespace {

using std::chrono::minutes;
using testing::ElementsAre;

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

// A parsed command line, as its handler sees it.
struct Line {
    explicit Line(const std::string& text) : invocation(parsed(text)) {}
    const Reader* operator->() const { return &reader; }

    Invocation invocation;
    Reader reader{invocation.arguments};
};

TEST(Args, TakesValuesOfEveryKind) {
    const Line up("up --file c.yaml --brokers 5 --zookeepers=3 --no-archive --timeout 5m");
    EXPECT_EQ(up->text("file"), "c.yaml");
    EXPECT_EQ(up->integer("brokers"), 5);
    EXPECT_EQ(up->integer("zookeepers"), 3);
    EXPECT_TRUE(up->flag("no-archive"));
    EXPECT_EQ(up->duration("timeout"), minutes(5));
    EXPECT_THAT(Line("topic create orders --config a=1 --config b=x=y")->key_values("config"),
                ElementsAre(testing::Pair("a", "1"), testing::Pair("b", "x=y")));
}

TEST(Args, AddsOnlyTheDefaultsOfTheTable) {
    const Line up("up");
    EXPECT_FALSE(up->text("file"));
    EXPECT_FALSE(up->integer("brokers"));
    EXPECT_FALSE(up->flag("no-archive"));
    EXPECT_EQ(up->duration("timeout"), minutes(10));
    EXPECT_EQ(Line("down")->duration("timeout"), minutes(10));
    EXPECT_EQ(Line("node hold kafka-0")->duration("timeout"), minutes(10));
    EXPECT_EQ(Line("agent upgrade --binary /a")->duration("timeout"), minutes(1));
    EXPECT_EQ(Line("roll")->duration("progress-deadline"), minutes(15));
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

TEST(Args, TakesChoicesInAnyCase) {
    EXPECT_EQ(Line("status")->output(), OutputFormat::table);
    EXPECT_EQ(Line("status -o wide")->output(), OutputFormat::wide);
    EXPECT_EQ(Line("status -ojson")->output(), OutputFormat::json);
    EXPECT_EQ(Line("status --output YAML --watch")->output(), OutputFormat::yaml);
    EXPECT_EQ(Line("logs --level warn")->text("level"), "WARN");
    EXPECT_THAT(Line("group list --state stable --state preparingrebalance")->texts("state"),
                ElementsAre("Stable", "PreparingRebalance"));
}

TEST(Args, TakesArgumentsBetweenOptions) {
    const Line logs("logs kafka-0 -f zookeeper-1 --since 5m --tail 10");
    EXPECT_THAT(logs->all_arguments(), ElementsAre("kafka-0", "zookeeper-1"));
    EXPECT_TRUE(logs->flag("follow"));
    EXPECT_EQ(logs->text("since"), "5m");
    EXPECT_THAT(Line("quota set a=1 b= --user <default>")->all_arguments(),
                ElementsAre("a=1", "b="));
    EXPECT_THAT(Line("roll --node kafka-1 kafka-2 --wait --node kafka-0")->texts("node"),
                ElementsAre("kafka-1", "kafka-2", "kafka-0"));
}

TEST(Args, TakesAListInBracketsAsAnExpression) {
    EXPECT_EQ(Line("logs --grep [abc]")->text("grep"), "[abc]");
    EXPECT_EQ(Line("logs --grep=-x")->text("grep"), "-x");
    EXPECT_EQ(Line("logs --grep a,b")->text("grep"), "a,b");
}

TEST(Args, TakesATopicNamedLikeACommand) {
    EXPECT_EQ(Line("topic create list")->argument(), "list");
    EXPECT_EQ(Line("topic describe status")->argument(), "status");
    EXPECT_EQ(Line("topic delete -y -- -dash")->argument(), "-dash");
}

TEST(Args, TakesAGroupAloneForItsList) {
    for (const auto* line : {"operations -o json", "--name operations operations -o json",
                             "operations --name x -o json"}) {
        EXPECT_EQ(Line(line)->path(), "operations list") << line;
        EXPECT_EQ(Line(line)->output(), OutputFormat::json) << line;
    }
}

TEST(Args, TellsACommandFromItsSubcommands) {
    EXPECT_EQ(Line("upgrade --to 3.9.2")->path(), "upgrade");
    EXPECT_EQ(Line("upgrade revert --wait")->path(), "upgrade revert");
    EXPECT_EQ(Line("revisions")->path(), "revisions");
    EXPECT_EQ(Line("revisions show")->path(), "revisions show");
    EXPECT_THAT(Line("revisions diff 6 7")->all_arguments(), ElementsAre("6", "7"));
}

TEST(Args, TimeoutImpliesWaitOnEveryCommandThatStartsAnOperation) {
    for (const std::string command :
         {"roll", "scale kafka 4", "rebalance", "apply c.yaml", "edit", "upgrade --to 4.4.0",
          "upgrade finalize", "upgrade revert", "operations rollback", "operations resume",
          "operations cancel", "operations pause", "operations watch", "migrate kraft",
          "migrate revert", "migrate finalize"}) {
        const Line line(command + " --timeout 5m -o json");
        EXPECT_TRUE(read_waiting(line.reader).waits()) << command;
        EXPECT_EQ(read_deadline(line.reader).timeout, minutes(5)) << command;
    }
    const Line unlimited("operations rollback --wait");
    EXPECT_TRUE(read_waiting(unlimited.reader).waits());
    EXPECT_FALSE(read_deadline(unlimited.reader).timeout);
    EXPECT_FALSE(read_waiting(Line("roll").reader).waits());
}

TEST(Args, FindsAHandlerForEveryCommandOfTheTable) {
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
            if (has_value && (option.required || chosen)) {
                const auto& choices = option.value.choices;
                const auto* const any = option.value.kind == ValueKind::duration ? "1h" : "kafka-0";
                line += " " + std::string(choices.empty() ? any : choices.front());
            }
        }
        EXPECT_EQ(parsed(line).arguments.command, &spec) << line;
        EXPECT_NE(spec.run, nullptr) << line;
    }
}

}  // namespace
}  // namespace ballast::cli
