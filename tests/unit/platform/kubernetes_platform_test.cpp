#include "coordinator/platform/kubernetes/kubernetes_platform.hpp"

#include <gmock/gmock.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>

#include "common/document/members.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/cli/client/coordinator_client.hpp"
#include "coordinator/coordinator_identity.hpp"
#include "coordinator/platform/kubernetes/birth_mark.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/helm_release.hpp"
#include "coordinator/store/kept_inventories.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::AllOf;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::StartsWith;

constexpr const char* kDocument =
    "apiVersion: ballast/v1\nname: demo\nkafka:\n  replicas: 1\nzookeeper:\n  replicas: 1\n";
constexpr const char* kNodes =
    R"({"schema": 1, "cluster": "demo", "coordinator": "demo-coordinator.default.svc", "nodes": [
        {"name": "kafka-0", "role": "kafka", "id": 0, "address": "demo-kafka-0.demo-kafka.svc"},
        {"name": "zookeeper-1", "role": "zookeeper", "id": 1, "address": "demo-zookeeper-1.z.svc"}
    ]})";

class KubernetesPlatformTest : public ::testing::Test {
  protected:
    test::FakeKubernetes server_;
    test::TemporaryFolder root_;
    ClusterFolder folder_{root_.path() / "demo"};
    std::string rack_label_;
    Json::Value chart_;
    std::string document_;
    mutable std::vector<std::string> applied_;  // documents with their keys
    mutable std::vector<std::string> scaled_;   // "kafka 3", or "cancel ID"
    std::optional<Operation> active_;
    Result<Operation> begun_ = fail(ErrorKind::refused, "no", "NOT_WHILE_IT_RUNS");
    ClusterView view_;
    OperationBook book_;
    std::string checksum_;

    void SetUp() override {
        write("cluster.yaml", kDocument);
        write("nodes.json", kNodes);
    }
    // In the coordinator's pod, and in the ConfigMap that is mounted there.
    void write(const char* name, const std::string& text) {
        ASSERT_TRUE(write_file_durably(root_.path() / name, text));
        chart_["data"][name] = text;
        server_.put("configmaps/demo", chart_);
    }
    std::unique_ptr<Platform> platform() const {
        return make_kubernetes_platform({.cluster = "demo",
                                         .folder = folder_.coordinator().root,
                                         .files = root_.path(),
                                         .api = server_.place(),
                                         .rack_label = rack_label_,
                                         .checksum = checksum_});
    }
    Result<void> prepare() const { return platform()->prepare(); }
    // As the chart writes it.
    void want_brokers(int count) {
        document_ = fmt::format(
            "apiVersion: ballast/v1\nname: demo\nkafka: {{replicas: {}}}\nzookeeper: "
            "{{replicas: 1}}\n",
            count);
        write("cluster.yaml", document_);
        ClusterNodes nodes = parse_cluster_nodes(kNodes).value();
        for (int id = 1; id < count; ++id) {
            const auto name = fmt::format("kafka-{}", id);
            nodes.nodes.push_back(
                {name, Role::kafka, id, fmt::format("demo-{}.demo-kafka.svc", name)});
        }
        write("nodes.json", to_json(nodes));
        auto set = server_.object("statefulsets/demo-kafka");
        set["metadata"]["annotations"]["ballast.dev/replicas"] = std::to_string(count);
        server_.put("statefulsets/demo-kafka", set);
    }
    // As the reconciler does it for an operation of that caller.
    void set_brokers(int count, const std::string& by) const {
        const auto kept = platform();
        ASSERT_TRUE(kept->prepare());
        const auto wanted = with_replicas(kept->document().value(), Role::kafka, count);
        ASSERT_TRUE(kept->nodes().set_members({.document = wanted, .note = {.by = by}}));
        EXPECT_EQ(kept->document()->kafka.replicas, count);
    }

    void be_born(const std::string& document = kDocument) {
        write("cluster.yaml", document);
        const auto files = read_cluster_files(root_.path(), "demo");
        ASSERT_TRUE(files) << files.error().message;
        auto claim = test::chart_object("kafka");
        claim["metadata"]["uid"] = "a";
        server_.put("persistentvolumeclaims/data-demo-kafka-0", claim);
        Json::Value mark;
        mark["data"] = to_data({.claims = {"a"}, .files = *files});
        server_.put("configmaps/demo-born", mark);
    }
    // What a coordinator is told first: its notices, or why it has to start anew.
    std::vector<std::string> first_words() const {
        const auto kept = platform();
        const auto prepared = kept->prepare();
        if (!prepared) {
            return {prepared.error().message};
        }
        const auto record = Record::applied_declarations;
        const AdminCluster stored{
            .folder = folder_,
            .applied_declarations = [&] { return kept->read_record(record); },
            .keep_applied_declarations =
                [&](const std::string& text) { return kept->write_record(record, text); }};
        std::optional<std::vector<std::string>> words;
        boost::asio::io_context io{1};
        boost::asio::thread_pool disk{1};
        boost::asio::co_spawn(
            io,
            kept->attend(
                {.disk = disk,
                 .view = [&]() -> const ClusterView& { return view_; },
                 .tell = [](const std::string&) {},
                 .set_notices =
                     [&](const std::vector<Notice>& notices) {
                         words.emplace(words.value_or(std::vector<std::string>()));
                         for (const auto& notice : notices) {
                             words->push_back(notice.code + " " + notice.message);
                         }
                         io.stop();
                     },
                 .start_anew = [&](const std::string& why) { words = {why}; },
                 // NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines): kept there
                 .begin =
                     [&](OperationRequest wanted) -> boost::asio::awaitable<Result<Operation>> {
                     applied_.push_back(wanted.key + "\n" + wanted.work.document.text);
                     co_return begun_;
                 },
                 // NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines)
                 .scale = [&](Role role, int count,
                              std::string) -> boost::asio::awaitable<Result<Operation>> {
                     scaled_.push_back(fmt::format("{} {}", to_string(role), count));
                     co_return begun_;
                 },
                 .active = [&] { return active_ ? &*active_ : nullptr; },
                 // NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines)
                 .cancel = [&](std::string id) -> boost::asio::awaitable<void> {
                     scaled_.push_back("cancel " + id);
                     co_return;
                 },
                 .book = [&]() -> const OperationBook& { return book_; },
                 .release = [](const std::set<std::string>&) {},
                 .store_declarations =
                     [&](const document::Declarations& declared, ChartValues values) {
                         return store_chart_declarations(stored, declared, values);
                     }}),
            boost::asio::detached);
        io.run();
        return words.value_or(std::vector<std::string>());
    }
};

TEST_F(KubernetesPlatformTest, GoesOnWithWhatTheClusterHasWhateverTheChartSays) {
    be_born();
    EXPECT_THAT(first_words(), IsEmpty());
    write("cluster.yaml", "apiVersion: ballast/v1\nname: demo\nkafka: {replicas: 1}\n");
    EXPECT_THAT(first_words(), ElementsAre(AllOf(HasSubstr("DOCUMENT_NOT_APPLIED"),
                                                 HasSubstr("zookeeper.replicas: 1 -> 3"))));
    EXPECT_THAT(scaled_, ElementsAre("zookeeper 3"));
    EXPECT_EQ(read_cluster_document(folder_)->zookeeper.replicas, 1);
    write("cluster.yaml", "name: demo\nkafka:\n  replica: 3\n");
    EXPECT_THAT(first_words(),
                ElementsAre(AllOf(HasSubstr("DOCUMENT_INVALID"), HasSubstr("did you mean"))));
}

TEST_F(KubernetesPlatformTest, ScalesToTheChartsNumberOfBrokers) {
    be_born();
    want_brokers(3);
    begun_ = fail(ErrorKind::refused, "kafka-0 is down", "NOT_SAFE");
    EXPECT_THAT(first_words(), ElementsAre(HasSubstr("not applied yet, because kafka-0 is down")));
    begun_ = Operation();
    EXPECT_THAT(first_words(), IsEmpty());
    set_brokers(3, kByChart);
    EXPECT_THAT(first_words(), IsEmpty());
    EXPECT_THAT(scaled_, ElementsAre("kafka 3", "kafka 3"));
    EXPECT_THAT(applied_, IsEmpty());
    EXPECT_EQ(read_nodes(folder_)->back().address, "demo-kafka-2.demo-kafka.svc");
    EXPECT_NE(server_.secret("demo-nodes", "demo-kafka-2.crt"), "");
    EXPECT_EQ(server_.object("statefulsets/demo-kafka")["spec"]["replicas"], 3);
}

TEST_F(KubernetesPlatformTest, KeepsAnOperatorsNumberUntilTheChartsNumberChanges) {
    be_born();
    want_brokers(1);
    begun_ = Operation();
    set_brokers(3, "alice");
    EXPECT_THAT(first_words(), ElementsAre(AllOf(StartsWith("REPLICAS_OVERRIDDEN"),
                                                 HasSubstr("kafka.replicas=3"))));
    want_brokers(3);
    EXPECT_THAT(first_words(), IsEmpty());
    EXPECT_THAT(scaled_, IsEmpty());
    want_brokers(1);
    EXPECT_THAT(first_words(), IsEmpty());
    EXPECT_THAT(scaled_, ElementsAre("kafka 1"));
    EXPECT_THAT(applied_, IsEmpty());
}

TEST_F(KubernetesPlatformTest, CancelsOnlyItsOwnScaleInWhenTheChartTakesItBack) {
    want_brokers(3);
    be_born(document_);
    active_.emplace();
    active_->id = "scale-4";
    active_->by = "alice";
    active_->work.kind = OperationKind::scale;
    active_->staged = Staged{.goal = {.replicas = 2, .leaving = {"kafka-2"}}, .stages = {}};
    EXPECT_THAT(first_words(), IsEmpty());
    active_->by = kByChart;
    want_brokers(1);
    EXPECT_THAT(first_words(), IsEmpty());
    EXPECT_THAT(scaled_, IsEmpty());
    want_brokers(3);
    EXPECT_THAT(first_words(), IsEmpty());
    EXPECT_THAT(scaled_, ElementsAre("cancel scale-4"));
}

TEST_F(KubernetesPlatformTest, FillsTheBrokersOfAScaleOutThatFormatTwoBegan) {
    want_brokers(2);
    be_born(document_);
    auto mark = server_.object("configmaps/demo-born");
    mark["data"]["joined"] = "7 kafka-1";
    server_.put("configmaps/demo-born", mark);
    begun_ = Operation();
    EXPECT_THAT(first_words(), IsEmpty());
    EXPECT_THAT(applied_, IsEmpty()) << "kafka-1 does not serve yet";
    view_.nodes.push_back(
        {.name = "kafka-1", .role = Role::kafka, .id = 1, .heard = view_.now, .state = "SERVING"});
    view_.kafka.brokers.push_back({.id = 1});
    EXPECT_THAT(first_words(), IsEmpty());
    EXPECT_THAT(first_words(), IsEmpty());
    EXPECT_THAT(applied_, ElementsAre(StartsWith("brokers-7-0")));
}

TEST_F(KubernetesPlatformTest, ReportsAStoppedBrokerAsRunningUntilItsPodIsGone) {
    want_brokers(2);
    be_born(document_);
    server_.put("pods/demo-kafka-1", {});
    EXPECT_THAT(first_words(), IsEmpty());
    const auto kept = platform();
    ASSERT_TRUE(kept->prepare());
    const auto runs = [&] { return kept->nodes().observe().value().running.contains("kafka-1"); };
    ASSERT_TRUE(kept->nodes().stop_node("kafka-1"));
    EXPECT_THAT(first_words(), IsEmpty());
    EXPECT_EQ(server_.object("statefulsets/demo-kafka")["spec"]["replicas"], 1);
    EXPECT_TRUE(runs());
    server_.remove("pods/demo-kafka-1");
    EXPECT_FALSE(runs());
    ASSERT_TRUE(kept->nodes().ensure_node("kafka-1"));
    EXPECT_TRUE(runs());
}

TEST_F(KubernetesPlatformTest, RefusesMembersThatItsStatefulSetsCannotHave) {
    want_brokers(3);
    be_born(document_);
    const auto kept = platform();
    ASSERT_TRUE(kept->prepare());
    auto present = kept->document().value();
    const auto refusal = [&](Role role, int count, const std::vector<std::string>& named = {}) {
        const auto checked =
            kept->nodes().check_members({.document = with_replicas(present, role, count, named)});
        return checked ? "" : checked.error().message;
    };
    EXPECT_EQ(refusal(Role::kafka, 100), "");
    EXPECT_THAT(refusal(Role::kafka, 101), HasSubstr("at most 100"));
    EXPECT_THAT(refusal(Role::kafka, 2, {"kafka-0"}), HasSubstr("highest IDs"));
    auto ensemble = test::chart_object("zookeeper");
    ensemble["metadata"]["annotations"]["ballast.dev/replicas"] = "1";
    server_.put("statefulsets/demo-zookeeper", ensemble);
    EXPECT_EQ(refusal(Role::zookeeper, 3), "");
    EXPECT_THAT(refusal(Role::controller, 3), HasSubstr("controllers.replicas"));
    present.kafka.listeners.push_back({.name = "outside", .type = "nodeport"});
    EXPECT_THAT(refusal(Role::kafka, 4), HasSubstr("needs a Service for each broker"));
    EXPECT_EQ(refusal(Role::kafka, 2), "");
}

TEST_F(KubernetesPlatformTest, TakesTheChartsDocumentWhereTheMarkHasNone) {
    be_born();
    auto mark = server_.object("configmaps/demo-born");
    mark["data"].removeMember("cluster.yaml");
    server_.put("configmaps/demo-born", mark);
    EXPECT_THAT(first_words(), IsEmpty());
    EXPECT_EQ(server_.object("configmaps/demo-born")["data"]["cluster.yaml"].asString(),
              document::to_yaml(*read_cluster_document(folder_)));
}

// The next coordinator, and each pod that is made anew, has what was applied last.
TEST_F(KubernetesPlatformTest, KeepsWhatWasAppliedBesideTheMark) {
    be_born();
    const auto kept = platform();
    ASSERT_TRUE(kept->prepare());
    auto changed = kept->document().value();
    changed.kafka.config["num.io.threads"] = "9";
    const auto text = document::to_yaml(changed);
    ASSERT_TRUE(kept->accept_document(changed, {}));
    EXPECT_EQ(document::to_yaml(*kept->document()), text);
    EXPECT_EQ(server_.object("configmaps/demo-born")["data"]["cluster.yaml"], text);
    const auto next = platform();
    ASSERT_TRUE(next->prepare());
    EXPECT_EQ(document::to_yaml(*next->document()), text);
    EXPECT_EQ(document::to_yaml(*read_cluster_document(folder_)), text);
}

TEST_F(KubernetesPlatformTest, LetsAPersonApplyWhatTheChartWantsAlone) {
    be_born();
    const auto kept = platform();
    ASSERT_TRUE(kept->prepare());
    auto wanted = kept->document().value();
    wanted.kafka.config["log.retention.hours"] = "1";
    EXPECT_THAT(kept->may_apply(wanted).error().message, HasSubstr("helm upgrade"));
    write("cluster.yaml", document::to_yaml(wanted));
    EXPECT_TRUE(kept->may_apply(wanted));
    EXPECT_THAT(kept->revisions().error().message, HasSubstr("helm history"));
}

TEST_F(KubernetesPlatformTest, LooksAtMachinesOnlyWhereTheySayTheRacks) {
    be_born();
    Json::Value pod;
    pod["spec"]["nodeName"] = "worker-1";
    server_.put("pods/demo-kafka-0", pod);
    server_.put("nodes/worker-1", {});
    EXPECT_THAT(first_words(), IsEmpty());
    EXPECT_THAT(server_.calls(), Not(Contains("get nodes/worker-1")));
    rack_label_ = "zone";
    EXPECT_THAT(first_words(), ElementsAre(AllOf(HasSubstr("MACHINE_WITHOUT_RACK"),
                                                 HasSubstr("worker-1 (kafka-0)"))));
}

TEST_F(KubernetesPlatformTest, ForgetsTheDocumentsRacksWhereMachinesSayThem) {
    be_born(
        "apiVersion: ballast/v1\nname: demo\nkafka: {replicas: 1, racks: [a]}\n"
        "zookeeper: {replicas: 1}\n");
    write("cluster.yaml", kDocument);
    EXPECT_THAT(first_words(), ElementsAre(HasSubstr("kafka.racks: [a] -> []")));
    rack_label_ = "zone";
    EXPECT_THAT(first_words(), IsEmpty());
}

TEST_F(KubernetesPlatformTest, MakesAPodAnewThatNeverRan) {
    be_born();
    for (const std::string role : {"kafka", "zookeeper"}) {
        Json::Value set;
        set["metadata"]["annotations"]["ballast.dev/replicas"] = "1";
        set["status"]["updateRevision"] = "mended";
        server_.put("statefulsets/demo-" + role, set);
    }
    auto pod = test::chart_object("kafka");
    pod["metadata"]["labels"]["controller-revision-hash"] = "no-such-image";
    pod["status"]["phase"] = "Running";
    server_.put("pods/demo-kafka-0", pod);
    pod["status"]["phase"] = "Pending";
    server_.put("pods/demo-zookeeper-1", pod);
    EXPECT_THAT(first_words(),
                ElementsAre(AllOf(HasSubstr("PODS_OUTDATED"), EndsWith(": kafka-0"))));
    EXPECT_THAT(server_.ids("pods"), ElementsAre("pods/demo-kafka-0"));
}

TEST_F(KubernetesPlatformTest, ClosesTheBudgetOfARoleThatItKnowsNothingOf) {
    checksum_ = "1";
    be_born();
    Json::Value budget;
    budget["spec"]["maxUnavailable"] = 1;
    server_.put("poddisruptionbudgets/demo-kafka", budget);
    EXPECT_THAT(first_words(), IsEmpty());
    EXPECT_EQ(server_.object("poddisruptionbudgets/demo-kafka")["spec"]["maxUnavailable"], 0);
}

TEST_F(KubernetesPlatformTest, EncryptsALiteralSecretThatAnEarlierReleaseLeftInTheMark) {
    be_born(
        "apiVersion: ballast/v1\nname: demo\nkafka: {replicas: 1, config: {my.password: hunter2}}\n"
        "zookeeper: {replicas: 1}\n");
    EXPECT_THAT(first_words(),
                ElementsAre(AllOf(StartsWith("LITERAL_SECRET"), HasSubstr("my.password"))));
    EXPECT_THAT(server_.object("configmaps/demo-born").toStyledString(), Not(HasSubstr("hunter2")));
    const auto next = platform();
    ASSERT_TRUE(next->prepare());
    EXPECT_EQ(next->document()->kafka.config["my.password"], "hunter2");
}

TEST_F(KubernetesPlatformTest, NamesTheRightThatIsMissing) {
    ASSERT_TRUE(prepare());
    server_.before = [](const std::string& call) -> std::optional<http::Response> {
        return call == "get statefulsets/demo-kafka"
                   ? std::optional(test::FakeKubernetes::status(
                         403, "Forbidden", "User \"a\" cannot get resource \"x\""))
                   : std::nullopt;
    };
    EXPECT_THAT(first_words(), ElementsAre(AllOf(HasSubstr("KUBERNETES_REFUSES"),
                                                 HasSubstr("needs the verb get"))));
}

TEST_F(KubernetesPlatformTest, MakesTheFolderThatCommandsKnow) {
    const auto done = prepare();
    ASSERT_TRUE(done) << done.error().message;
    EXPECT_EQ(read_record(folder_)->name, "demo");
    EXPECT_EQ(read_cluster_document(folder_)->kafka.replicas, 1);
    const auto nodes = read_nodes(folder_);
    ASSERT_EQ(nodes->size(), 2U);
    EXPECT_EQ(nodes->at(1).address, "demo-kafka-0.demo-kafka.svc");
    const auto identity =
        parse_coordinator_identity(read_file(folder_.coordinator_identity()).value());
    ASSERT_TRUE(identity) << identity.error().message;
    EXPECT_EQ(identity->address, "demo-coordinator.default.svc");
    EXPECT_EQ(identity->nodes.size(), 2U);
    const auto coordinator = cli::find_coordinator(folder_);
    ASSERT_TRUE(coordinator) << coordinator.error().message;
    EXPECT_EQ(coordinator->endpoint.address, "127.0.0.1");

    const auto created = read_record(folder_)->created;
    ASSERT_TRUE(prepare()) << "after a restart of the container";
    EXPECT_EQ(read_record(folder_)->created, created);
}

TEST_F(KubernetesPlatformTest, LeavesUpAndDownToHelm) {
    ASSERT_TRUE(prepare());
    const std::pair<LocalCommand, const char*> rows[] = {
        {LocalCommand::up, "`helm upgrade demo CHART -n default -f VALUES`"},
        {LocalCommand::down, "`helm uninstall demo -n default`"},
        {LocalCommand::purge, "`kubectl delete pvc -n default -l "}};
    for (const auto& [command, words] : rows) {
        const auto local = check_is_local(folder_, command);
        ASSERT_FALSE(local);
        EXPECT_EQ(local.error().kind, ErrorKind::refused);
        EXPECT_THAT(local.error().message, HasSubstr(words));
    }
    EXPECT_TRUE(check_is_local({root_.path() / "other"}, LocalCommand::purge));
}

TEST_F(KubernetesPlatformTest, SaysWhichFileIsWrong) {
    write("cluster.yaml", "name: demo\nkafka:\n  replica: 3\n");
    auto refused = prepare();
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, AllOf(HasSubstr("cluster.yaml:3"), HasSubstr("replica")));
    write("cluster.yaml", kDocument);
    write("nodes.json", R"({"schema": 1, "cluster": "other", "nodes": []})");
    refused = prepare();
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message,
                HasSubstr("nodes.json: the cluster name is other, but must be demo"));
    write("nodes.json", R"({"schema": 1, "cluster": "demo", "nodes": []})");
    refused = prepare();
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, HasSubstr("nodes.json: /coordinator is missing"));
}

TEST_F(KubernetesPlatformTest, OnlyChangedValuesThatTheGateAcceptsApplyTheirDeclarations) {
    const auto start_pod = [&](const std::string& values) {
        std::filesystem::remove_all(folder_.root);
        write("cluster.yaml", kDocument + values);
        first_words();
        return parse_applied_record(
                   server_.object("configmaps/demo-inventories")["data"]["applied-declarations"]
                       .asString())
            .value();
    };
    be_born();
    const std::string deletes = "topics: [{name: a, delete: true}]\n";
    const auto first = start_pod("");
    EXPECT_EQ(start_pod(deletes + "logging: {format: json}\n"), first);
    EXPECT_TRUE(read_declarations(folder_).value().empty());
    const auto applied = start_pod(deletes);
    EXPECT_GT(applied.accepts_marks_until, 0);
    EXPECT_EQ(applied.gap, "");
    EXPECT_EQ(start_pod(deletes), applied);
    EXPECT_FALSE(read_declarations(folder_).value().empty());

    auto restored = server_.object("configmaps/demo-inventories");
    restored["metadata"]["uid"] = "restored";
    server_.put("configmaps/demo-inventories", restored);
    EXPECT_EQ(start_pod(deletes).standing, Standing::outdated);
    EXPECT_EQ(start_pod("topics: [{name: b}]\n").standing, Standing::resuming);
    server_.remove("configmaps/demo-inventories");
    EXPECT_NE(start_pod(deletes).gap, "");
}

}  // namespace
}  // namespace ballast::coordinator
