// What people type who know kubectl, docker and kafka-*.sh.
#include <gtest/gtest.h>

#include "common/base/text.hpp"
#include "coordinator/cli/frame/args.hpp"
#include "coordinator/cli/frame/help.hpp"
#include "coordinator/cli/topics/kafka_tools.hpp"

namespace ballast::cli {
namespace {

std::vector<std::string> words_of(std::string_view line) {
    std::vector<std::string> words;
    for (const auto word : split(line, ' ')) {
        words.emplace_back(word);
    }
    return words;
}

struct Case {
    std::string_view typed;
    std::string_view meant;
};

// Carried out, with what it is taken for.
constexpr Case kReads[] = {
    {"ps", "status"},
    {"ps -a", "status"},
    {"ls", "status"},
    {"get", "status"},
    {"describe", "status"},
    {"get nodes", "status"},
    {"get pods -o wide", "status -o wide"},
    {"get all -A", "status"},
    {"nodes", "status"},
    {"node ls", "status"},
    {"node list", "status"},
    {"cluster-info", "status"},
    {"describe kafka-0", "node show kafka-0"},
    {"describe pod kafka-0", "node show kafka-0"},
    {"get pod/kafka-0 -o yaml", "node show kafka-0 -o yaml"},
    {"inspect zookeeper-1", "node show zookeeper-1"},
    {"node kafka-0", "node show kafka-0"},
    {"node describe kafka-0", "node show kafka-0"},
    {"get topics", "topic list"},
    {"topics", "topic list"},
    {"topics list", "topic list"},
    {"topic ls", "topic list"},
    {"list topics -o json", "topic list -o json"},
    {"topics --list", "topic list"},
    {"kafka-topics.sh --list", "topic list"},
    {"bin/kafka-topics.sh --bootstrap-server localhost:9092 --list", "topic list"},
    {"-n td get topics", "-n td topic list"},
    {"get topics --name td", "--name td topic list"},
    {"describe topic orders", "topic describe orders"},
    {"get topic orders", "topic describe orders"},
    {"topic show orders", "topic describe orders"},
    {"topics --describe --topic orders", "topic describe orders"},
    {"topics --describe --topic=orders", "topic describe orders"},
    {"topic --describe --topic orders", "topic describe orders"},
    {"topics --describe --topic x --under-replicated-partitions",
     "topic describe x --under-replicated"},
    {"get groups", "group list"},
    {"consumer-groups --list", "group list"},
    {"kafka-consumer-groups --bootstrap-server 127.0.0.1:9092 --describe --group billing",
     "group describe billing"},
    {"consumer-groups --describe --all-groups", "group list"},
    {"groups --list --state Empty", "group list --state Empty"},
    {"get events", "events"},
    {"rollout status statefulset/kafka", "operations show"},
    {"rollout history", "operations list"},
    {"log kafka-0 -f --tail 100", "logs kafka-0 -f --tail 100"},
    {"log -f kafka-0", "logs kafka-0 -f"},
    {"stats", "top"},
    {"-v", "version"}};

// A command of ours, written as others write it: nothing is said.
constexpr Case kSame[] = {{"topic describe --topic orders", "topic describe"},
                          {"topic list --bootstrap-server localhost:9092", "topic list"},
                          {"group describe --group billing", "group describe"},
                          {"node show --node kafka-0", "node show"},
                          {"logs -f pod/kafka-0", "logs"},
                          {"logs -n td", "logs"},
                          {"top nodes", "top"}};

// Named and never carried out.
constexpr Case kChanges[] = {
    {"stop", "down"},
    {"stop kafka-0", "node stop kafka-0"},
    {"kill kafka-0", "node stop kafka-0"},
    {"node kill kafka-0", "node stop kafka-0"},
    {"start", "up"},
    {"start kafka-0", "node start kafka-0"},
    {"restart", "roll"},
    {"restart kafka-0", "node restart kafka-0"},
    {"rollout restart statefulset kafka", "roll"},
    {"rollback", "operations rollback"},
    {"-n td stop kafka-0", "-n td node stop kafka-0"},
    {"cordon kafka-0", "node hold kafka-0"},
    {"uncordon kafka-0", "node release kafka-0"},
    {"delete topic x", "topic delete x"},
    {"rm topic/x", "topic delete x"},
    {"topic rm x", "topic delete x"},
    {"topics --delete --topic x", "topic delete x"},
    {"topic delete --topic x --bootstrap-server localhost:9092", "topic delete x"},
    {"create topic x --partitions 3", "topic create x --partitions 3"},
    {"topic create --topic x --bootstrap-server localhost:9092 --partitions 3 "
     "--replication-factor 1",
     "topic create x --partitions 3 --replication-factor 1"},
    {"topics --create --if-not-exists --topic x --config retention.ms=5",
     "topic create x --config retention.ms=5"},
    {"topics --alter --topic x --partitions 9", "topic alter x --partitions 9"},
    {"consumer-groups --reset-offsets --group g --topic t:0,1 --to-earliest --execute",
     "group reset g --topic t:0,1 --to-earliest"},
    {"consumer-groups --delete --group g", "group delete g"},
    {"delete cluster", "down --purge"},
    {"kafka-acls.sh --list", "kafka acls --list"},
    {"console-consumer --topic x --from-beginning",
     "kafka console-consumer --topic x --from-beginning"},
    {"status kafka-0", "node show kafka-0"},
    {"topic list orders", "topic describe orders"}};

TEST(Guesses, ThatOnlyReadAreCarriedOut) {
    for (const auto& [typed, meant] : kReads) {
        const auto result = parse_args(words_of(typed));
        const auto* invocation = std::get_if<Invocation>(&result);
        ASSERT_NE(invocation, nullptr) << typed;
        EXPECT_EQ(invocation->taken_for, "ballast " + std::string(meant)) << typed;
    }
}

TEST(Guesses, TakeOtherSpellingsOfACommand) {
    for (const auto& [typed, path] : kSame) {
        const auto result = parse_args(words_of(typed));
        const auto* invocation = std::get_if<Invocation>(&result);
        ASSERT_NE(invocation, nullptr) << typed;
        EXPECT_EQ(invocation->taken_for, "") << typed;
        const auto exact = parse_exact_args(words_of(typed));
        EXPECT_EQ(std::get<UsageError>(exact).path, path) << typed;
    }
    const auto named = parse_args(words_of("logs -n td"));
    EXPECT_EQ(std::get<Invocation>(named).name, "td");
}

TEST(Guesses, ThatChangeSomethingAreOnlyNamed) {
    for (const auto& [typed, meant] : kChanges) {
        const auto result = parse_args(words_of(typed));
        const auto* error = std::get_if<UsageError>(&result);
        ASSERT_NE(error, nullptr) << typed;
        EXPECT_EQ(error->next, "ballast " + std::string(meant)) << typed;
        const auto next = parse_exact_args(words_of(meant));
        EXPECT_TRUE(std::holds_alternative<Invocation>(next)) << meant << " can be copied";
    }
}

TEST(Guesses, SayWhatToDoWhereNoCommandFits) {
    for (const auto& [typed, says] : {Case{"exec -it kafka-0 -- bash", "ballast kafka TOOL"},
                                      Case{"scale --replicas 5", "ballast scale kafka N"},
                                      Case{"kafka-server-start.sh server.properties", "ballast up"},
                                      Case{"zookeeper-server-stop", "ballast node stop NODE"}}) {
        const auto result = parse_args(words_of(typed));
        const auto* error = std::get_if<UsageError>(&result);
        ASSERT_NE(error, nullptr) << typed;
        EXPECT_TRUE(error->hint.contains(says)) << typed << ": " << error->hint;
    }
}

TEST(Guesses, KeepTheBrokersThatWereMeant) {
    const auto result = parse_args(words_of("topics --list --bootstrap-server a:9092,b:9092"));
    EXPECT_EQ(std::get<Invocation>(result).bootstrap, "a:9092,b:9092");
}

TEST(Guesses, HelpIsForTheCommandThatIsMeant) {
    for (const auto& [typed, path] :
         {Case{"help", ""}, Case{"help topic create", "topic create"}, Case{"help topic", "topic"},
          Case{"help get topics", "topic list"}, Case{"stop kafka-0 --help", "node stop"},
          Case{"--help", ""}, Case{"-h", ""}, Case{"kafka --help", "kafka"}}) {
        const auto result = parse_args(words_of(typed));
        const auto* help = std::get_if<HelpWanted>(&result);
        ASSERT_NE(help, nullptr) << typed;
        EXPECT_EQ(help->path, path) << typed;
    }
    const auto unknown = parse_args(words_of("help stauts"));
    EXPECT_EQ(std::get<UsageError>(unknown).hint, "did you mean status?");
}

TEST(KafkaTools, TakeAllThatFollowsTheirName) {
    const auto result =
        parse_args(words_of("--name td kafka kafka-topics.sh --name x --help -n -- -5"));
    const auto& invocation = std::get<Invocation>(result);
    EXPECT_EQ(invocation.name, "td");
    EXPECT_EQ(invocation.arguments.positionals,
              words_of("kafka-topics.sh --name x --help -n -- -5"));
    const auto none = parse_args(words_of("kafka"));
    EXPECT_EQ(std::get<UsageError>(none).message, "TOOL is missing");
}

TEST(KafkaTools, GetTheClustersAddressUnlessTheyHaveOne) {
    const std::pair<std::string_view, Case> cases[]{
        {"topics", {"--list", "--bootstrap-server b:1 --list"}},
        {"topics", {"--bootstrap-server=c:1 --list", "--bootstrap-server=c:1 --list"}},
        {"topics", {"--list --bootstrap-server c:1", "--list --bootstrap-server c:1"}},
        {"cluster", {"cluster-id", "cluster-id --bootstrap-server b:1"}},
        {"replica-verification", {"--time -1", "--broker-list b:1 --time -1"}},
        {"dump-log", {"--files x", "--files x"}},
        {"e2e-latency", {"t 10 all 8", "b:1 t 10 all 8"}},
        {"e2e-latency", {"c:1 t 10 all 8", "c:1 t 10 all 8"}},
        {"producer-perf-test", {"--topic t", "--topic t --producer-props bootstrap.servers=b:1"}},
        {"producer-perf-test",
         {"--producer-props acks=1 --topic t",
          "--producer-props bootstrap.servers=b:1 acks=1 --topic t"}},
        {"producer-perf-test",
         {"--producer-props bootstrap.servers=c:1", "--producer-props bootstrap.servers=c:1"}}};
    for (const auto& [name, line] : cases) {
        const auto tool = find_tool(name);
        ASSERT_TRUE(tool) << name;
        EXPECT_EQ(with_bootstrap(**tool, words_of(line.typed), "b:1"), words_of(line.meant));
    }
}

TEST(KafkaTools, ThatWouldGoPastBallastAreRefused) {
    for (const auto& [name, says] :
         {Case{"kafka-server-start.sh", "ballast node start"},
          Case{"server-stop", "ballast node stop"}, Case{"storage", "ballast up"},
          Case{"zookeeper-server-start.sh", "ballast up"},
          Case{"zookeeper-shell", "ballast top"}}) {
        const auto tool = find_tool(name);
        ASSERT_FALSE(tool) << name;
        EXPECT_EQ(tool.error().kind, ErrorKind::refused);
        EXPECT_TRUE(tool.error().message.contains(says)) << tool.error().message;
    }
    EXPECT_TRUE(find_tool("topcs").error().message.contains("did you mean topics?"));
}

TEST(KafkaTools, TheBrokersOfAReassignmentAreNoAddress) {
    const auto tool = find_tool("reassign-partitions");
    ASSERT_TRUE(tool);
    EXPECT_THAT(with_bootstrap(**tool, {"--generate", "--broker-list", "0,1"}, "b:1"),
                ::testing::Contains("--bootstrap-server"));
}

}  // namespace
}  // namespace ballast::cli
