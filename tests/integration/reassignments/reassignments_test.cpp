// Reassignments on three real brokers: the tests' model of Kafka, cancels, stalls and
// confirmations. The version is $BALLAST_KAFKA, else 4.4.0; Kafka 3 runs with ZooKeeper.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>

#include <csignal>
#include <cstdlib>
#include <fstream>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/kafka/alter_partition_reassignments.hpp"
#include "common/kafka/list_partition_reassignments.hpp"
#include "tests/integration/support/kafka_admin.hpp"
#include "tests/integration/support/records.hpp"
#include "tests/sim/coordinator/kafka_reassignment.hpp"

namespace ballast::test {
namespace {

using kafka::ApiKey;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class Reassignments : public ::testing::Test {
  protected:
    using Ids = sim::KafkaReassignment::Ids;
    static constexpr Seconds kPatience{180};

    static inline std::unique_ptr<TestCluster> cluster_;
    static inline std::vector<std::string> addresses_;
    static inline sim::Quorum quorum_ = sim::Quorum::kraft;

    static void SetUpTestSuite() {
        const char* const chosen = std::getenv("BALLAST_KAFKA");
        const std::string version = chosen == nullptr ? "4.4.0" : chosen;
        quorum_ = version.starts_with("3.") ? sim::Quorum::zookeeper : sim::Quorum::kraft;
        cluster_ = std::make_unique<TestCluster>("reassignments");
        // A throttled follower gets one fetch for each quota window, so small ones keep it behind.
        const auto file =
            write("cluster.yaml",
                  fmt::format(
                      "apiVersion: ballast/v1\nname: reassignments\nkafka:\n  version: {}\n"
                      "  replicas: 3\n  jvm: {{heap: 256Mi}}\n  config:\n"
                      "    offsets.topic.num.partitions: 1\n    replica.fetch.max.bytes: 65536\n{}",
                      version, quorum_ == sim::Quorum::kraft ? "" : "zookeeper: {replicas: 1}\n"));
        ASSERT_EQ(cluster_->up({"--file", file, "--timeout", "280s"}).exit_code, 0);
        for (const auto* const name : {"kafka-0", "kafka-1", "kafka-2"}) {
            addresses_.push_back(cluster_->node(name)["address"].asString());
        }
    }
    static void TearDownTestSuite() {
        cluster_->power_cut();
        cluster_.reset();
    }
    void SetUp() override { ASSERT_EQ(addresses_.size(), 3U); }

    static std::string write(const std::string& name, const std::string& text) {
        const auto path = cluster_->folder().parent_path() / name;
        std::ofstream(path) << text;
        return path;
    }
    static Outcome run(const std::string& command, std::vector<std::string> words = {}) {
        return cluster_->ballast(command, std::move(words));
    }
    static std::string plan(const std::string& topic, const Ids& to, const std::string& more = "") {
        return write(
            "plan.json",
            fmt::format(
                R"({{"version":1,"partitions":[{{"topic":"{}","partition":0,"replicas":[{}]{}}}]}})",
                topic, fmt::join(to, ","), more));
    }
    static Json::Value operation() {
        return parse_json(run("operations", {"show", "-o", "json"}).out).value_or(Json::Value());
    }
    static pid_t coordinator() {
        const auto init =
            parse_json(read_file(cluster_->folder() / "coordinator/run/init.json").value());
        const auto child =
            run_command({"pgrep", "-P", init.value()["pid"].asString(), "ballast-coord"});
        return static_cast<pid_t>(parse_integer(trim(child.out)).value_or(0));
    }
    static std::string post_operation(const std::string& body) {
        const auto link = run("dashboard").out;
        const auto token = read_file(cluster_->folder() / "coordinator/token").value();
        const auto url = link.substr(0, link.find('/', std::string_view("https://").size()));
        return run_command({"curl", "-sS", "-H", "@-", "-H", "Content-Type: application/json", "-d",
                            body, url + "/v1/operations"},
                           kKafkaLimit,
                           "Authorization: Bearer " + token.substr(token.rfind(':') + 1))
            .out;
    }
    static bool cancel_ends() {
        EXPECT_EQ(run("operations", {"cancel"}).exit_code, 0);
        return eventually([] { return operation()["state"] == "CANCELLED"; }, kPatience);
    }

    // kafka-0 is never stopped.
    static kafka::Metadata metadata(const std::string& topic) {
        return on_broker<kafka::Metadata>(addresses_[0], [&](kafka::Connection& connection) {
            return connection.metadata({.names = {topic}}, kKafkaLimit);
        });
    }
    static const std::string& controller(const std::string& topic) {
        const auto id = quorum_ == sim::Quorum::kraft ? 0 : metadata(topic).controller_id;
        return addresses_.at(static_cast<std::size_t>(id));
    }
    static sim::KafkaReassignment look(const std::string& topic) {
        const auto known = metadata(topic);
        if (known.topics.empty() || known.topics[0].partitions.empty()) {
            return {};
        }
        const auto& partition = known.topics[0].partitions[0];
        sim::KafkaReassignment seen{.replicas = partition.replicas,
                                    .isr = {partition.isr.begin(), partition.isr.end()}};
        const auto running =
            ask(controller(topic), ApiKey::list_partition_reassignments,
                kafka::encode_list_partition_reassignments({.timeout = kKafkaLimit, .topics = {}}),
                kafka::decode_list_partition_reassignments);
        for (const auto& one : running.partitions) {
            if (one.topic == topic) {
                seen.adding = one.adding;
                seen.removing = one.removing;
            }
        }
        return seen;
    }
    static std::string text_of(const sim::KafkaReassignment& state) {
        return fmt::format("replicas {} adding {} removing {}", state.replicas,
                           std::set(state.adding.begin(), state.adding.end()),
                           std::set(state.removing.begin(), state.removing.end()));
    }
    static void expect_state(const std::string& topic, const sim::KafkaReassignment& model) {
        eventually([&] { return text_of(look(topic)) == text_of(model); });
        EXPECT_EQ(text_of(look(topic)), text_of(model));
    }
    // No list cancels. True if Kafka accepts it.
    static bool submit(const std::string& topic, const std::optional<Ids>& to) {
        const auto answer = ask(controller(topic), ApiKey::alter_partition_reassignments,
                                kafka::encode_alter_partition_reassignments(
                                    {.timeout = kKafkaLimit, .topics = {{topic, {{0, to}}}}}),
                                kafka::decode_alter_partition_reassignments);
        EXPECT_EQ(answer.error, 0) << answer.message;
        return answer.partitions.at(0).error == 0;
    }
    static void configure(const kafka::ConfigResource& resource, const std::string& name,
                          const std::string& value) {
        const auto broker =
            resource.type == kafka::ResourceType::broker ? std::stoul(resource.name) : 0;
        const auto results =
            ask(addresses_.at(broker), ApiKey::incremental_alter_configs,
                kafka::encode_incremental_alter_configs(
                    {.resources = {{.resource = resource,
                                    .changes = {{.name = name,
                                                 .operation = kafka::ConfigOperation::set,
                                                 .value = value}}}}}),
                kafka::decode_incremental_alter_configs);
        EXPECT_EQ(results.at(0).error, 0) << results.at(0).message;
    }
    static void create(const std::string& topic, const Ids& replicas, int megabytes) {
        ASSERT_TRUE(
            cluster_->create_topic(topic, {"--partitions", "1", "--replication-factor", "1"}));
        ASSERT_TRUE(eventually([&] { return !look(topic).isr.empty(); }));
        ASSERT_TRUE(submit(topic, replicas));
        expect_state(topic, {.replicas = replicas, .isr = {}});
        produce(cluster_->bootstrap(), topic, std::string(900'000, 'x'), megabytes);
    }
    // Its replica on this broker will not be in sync for minutes.
    static void hold_back(const std::string& topic, int broker) {
        configure({kafka::ResourceType::broker, std::to_string(broker)},
                  "follower.replication.throttled.rate", "1024");
        configure({kafka::ResourceType::topic, topic}, "follower.replication.throttled.replicas",
                  fmt::format("0:{}", broker));
    }
    static std::string throttles_of(const std::string& topic) {
        return run("topic", {"describe", topic}).out;
    }
};

TEST_F(Reassignments, ToFewerReplicasNeedAConfirmation) {
    create("orders", {0, 1, 2}, 0);
    const std::vector<std::string> one{"--topic", "orders", "--replication-factor", "1"};
    auto words = one;
    words.emplace_back("--dry-run");
    EXPECT_THAT(run("rebalance", words).out,
                AllOf(HasSubstr("from 3 to 1"), HasSubstr("min.insync.replicas is 2")));
    EXPECT_EQ(run("rebalance", one).exit_code, 4);
    const auto refused = run("rebalance", {"--plan", plan("orders", {0, 1})});
    EXPECT_EQ(refused.exit_code, 4);
    EXPECT_THAT(refused.err, HasSubstr("--yes"));
    EXPECT_THAT(post_operation(R"({"kind":"rebalance","topic":"orders","replicas":2})"),
                AllOf(HasSubstr("FEWER_REPLICAS"), HasSubstr("accept_fewer_replicas")));
    EXPECT_EQ(look("orders").replicas.size(), 3U);

    const auto done = run(
        "rebalance", {"--plan", plan("orders", {0}, R"(,"log_dirs":["any"])"), "--yes", "--wait"});
    EXPECT_EQ(done.exit_code, 0) << done.out << done.err;
    EXPECT_EQ(look("orders").replicas, Ids{0});
    EXPECT_EQ(produce(cluster_->bootstrap(), "orders", "one copy", 1).size(), 1U) << "as warned";
}

TEST_F(Reassignments, CannotChooseLogDirectories) {
    create("placed", {0}, 0);
    for (const auto* const directories : {R"(["/mnt/disk2"])", R"(["any","any"])", R"("any")"}) {
        const auto refused =
            run("rebalance",
                {"--plan", plan("placed", {1}, std::string(R"(,"log_dirs":)") + directories)});
        EXPECT_NE(refused.exit_code, 0) << directories;
        EXPECT_THAT(refused.err, HasSubstr("/plan/partitions/0/log_dirs"));
    }
}

TEST_F(Reassignments, OfTheOperationAreCancelledAndNoOthers) {
    create("ours", {0, 1}, 20);
    create("theirs", {0}, 0);
    const auto begun = run("rebalance", {"--plan", plan("ours", {2, 1}), "--throttle", "2KB/s"});
    ASSERT_EQ(begun.exit_code, 0) << begun.out << begun.err;
    ASSERT_TRUE(eventually([] { return look("ours").is_running(); }, kPatience)) << operation();
    EXPECT_THAT(throttles_of("ours"), HasSubstr("throttled"));
    // A follower gives up for good on a batch that is larger than a segment.
    configure({kafka::ResourceType::topic, "theirs"}, "max.message.bytes", "5000000");
    ASSERT_EQ(
        run_command({"kcat", "-b", cluster_->bootstrap(), "-P", "-t", "theirs", "-X",
                     "message.max.bytes=5000000", write("record", std::string(3'000'000, 'x'))})
            .exit_code,
        0);
    configure({kafka::ResourceType::topic, "theirs"}, "segment.bytes", "1048576");
    ASSERT_TRUE(submit("theirs", Ids{1}));

    ASSERT_TRUE(cancel_ends()) << operation();
    EXPECT_EQ(operation()["code"], "") << operation();
    expect_state("ours", {.replicas = {0, 1}, .isr = {}});
    EXPECT_THAT(throttles_of("ours"), Not(HasSubstr("throttled")));
    EXPECT_TRUE(submit("theirs", std::nullopt)) << "it still ran";
    expect_state("theirs", {.replicas = {0}, .isr = {}});

    // The same move as an operation.
    ASSERT_EQ(run("rebalance", {"--plan", plan("theirs", {1})}).exit_code, 0);
    const auto reported =
        AllOf(HasSubstr("no progress"), HasSubstr("RecordBatchTooLargeException"));
    EXPECT_TRUE(
        eventually([&] { return ::testing::Value(run("health").out, reported); }, kPatience))
        << run("health").out;
    EXPECT_THAT(run("operations", {"explain"}).out, reported);
    ASSERT_TRUE(cancel_ends()) << operation();
    expect_state("theirs", {.replicas = {0}, .isr = {}});
}

TEST_F(Reassignments, AreCancelledWithADeadBrokerAndANewCoordinator) {
    create("moved", {2}, 0);
    create("slow", {0}, 20);
    create("stranded", {2}, 0);
    const auto file =
        write("plan.json", R"({"partitions":[{"topic":"moved","partition":0,"replicas":[0]},
                                                           {"topic":"slow","partition":0,"replicas":[1]}]})");
    ASSERT_EQ(run("rebalance", {"--plan", file, "--throttle", "2KB/s"}).exit_code, 0);
    ASSERT_TRUE(eventually([] { return look("moved").replicas == Ids{0}; }, kPatience));
    ASSERT_EQ(run("node", {"stop", "kafka-2", "--force"}).exit_code, 0);
    ASSERT_EQ(run("operations", {"cancel"}).exit_code, 0);
    ASSERT_TRUE(send_signal(coordinator(), SIGKILL));
    ASSERT_TRUE(eventually([] { return operation()["state"] == "CANCELLED"; }, kPatience))
        << operation();
    EXPECT_THAT(operation()["message"].asString(),
                AllOf(HasSubstr("not restored for moved-0."), HasSubstr("kafka-2")));
    expect_state("slow", {.replicas = {0}, .isr = {}});
    EXPECT_THAT(throttles_of("slow"), Not(HasSubstr("throttled")));

    const auto refused = run("rebalance", {"--plan", plan("stranded", {0}), "--leave", "kafka-2"});
    EXPECT_EQ(refused.exit_code, 4);
    EXPECT_THAT(refused.err, AllOf(HasSubstr("NO_LEADER"), HasSubstr("stranded-0")));
    ASSERT_EQ(run("node", {"start", "kafka-2"}).exit_code, 0);
    EXPECT_TRUE(eventually([] { return !run("drift").out.contains("throttled"); }))
        << run("drift").out;
}

// The last test: it leaves kafka-2 stopped.
TEST_F(Reassignments, FollowTheModel) {
    create("model", {2, 0}, 40);
    hold_back("model", 1);
    sim::KafkaReassignment model{.replicas = {2, 0}, .isr = {0, 2}};
    const auto both = [&](const std::optional<Ids>& to) {
        SCOPED_TRACE(text_of(model) + (to ? fmt::format(", to {}", *to) : ", cancel"));
        if (to) {
            model.submit(quorum_, *to);
        }
        EXPECT_EQ(submit("model", to), to || model.cancel(quorum_));
        expect_state("model", model);
    };
    both(std::nullopt);  // nothing runs
    both(Ids{1, 0});
    both(Ids{1, 0});
    both(std::nullopt);
    EXPECT_EQ(model.replicas, (Ids{0, 2})) << "a cancel does not restore the order";
    both(Ids{2, 0});
    both(Ids{1, 0});
    both(Ids{2, 0});  // the old list over a running reassignment
    EXPECT_EQ(model.is_running(), quorum_ == sim::Quorum::kraft);
    both(std::nullopt);

    // Only a new replica is in sync: KRaft refuses the cancel, ZooKeeper drops that replica.
    both(Ids{2});
    both(Ids{0, 1});
    ASSERT_TRUE(eventually([] { return look("model").isr.contains(0); }, kPatience));
    ASSERT_EQ(run("node", {"stop", "kafka-2", "--force"}).exit_code, 0);
    model.isr = {0};
    ASSERT_TRUE(eventually([&] { return look("model").isr == model.isr; }));
    both(std::nullopt);
    EXPECT_EQ(model.is_running(), quorum_ == sim::Quorum::kraft);
}

}  // namespace
}  // namespace ballast::test
