#include <gmock/gmock.h>

#include "coordinator/coordinator_identity.hpp"
#include "coordinator/host/client/coordinator_client.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/helm_release.hpp"
#include "coordinator/store/kept_inventories.hpp"
#include "tests/unit/platform/kubernetes_platform_fixture.hpp"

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

class FirstMarkTest : public KubernetesPlatformTest {
  protected:
    // It is empty if no mark is written.
    std::string marked_document() {
        auto claim = test::chart_object("kafka");
        claim["metadata"]["uid"] = "a";
        server_.put("persistentvolumeclaims/data-demo-kafka-0", claim);
        view_.zookeeper = {{.id = 1, .serving = true}};
        first_words();
        return server_.object("configmaps/demo-born")["data"]["cluster.yaml"].asString();
    }
};

TEST_F(FirstMarkTest, ANewClusterIsStrict) {
    EXPECT_EQ(marked_document(), "") << "no node has said what it runs";
    on_volumes_ = {read_cluster_document(folder_).value()};
    EXPECT_THAT(marked_document(), HasSubstr("\nsecurity: strict\n"));
    EXPECT_THAT(read_file(folder_.root / kChartDeclarations).value(), HasSubstr("admin"));
}

TEST_F(FirstMarkTest, VolumesOfAnEarlierReleaseStayOpenWithoutTheirMark) {
    ASSERT_TRUE(prepare());
    const auto old = document::read_accepted(kDocument, "").value();
    on_volumes_ = {read_cluster_document(folder_).value(), old};
    EXPECT_EQ(marked_document(), document::to_yaml(old));
    EXPECT_THAT(applied_, IsEmpty());
}

TEST_F(FirstMarkTest, SecuredVolumesDoNotTakeOpenValuesWithoutAConsent) {
    ASSERT_TRUE(prepare());
    const auto old =
        document::read_accepted(std::string(kDocument) + "authorization: {superUsers: []}\n", "");
    on_volumes_ = {old.value()};
    EXPECT_EQ(marked_document(), document::to_yaml(*old));
}

TEST_F(KubernetesPlatformTest, AdoptsTheListenersOfASwitchThatItsRestoredStateHasMissed) {
    be_born();
    const auto chart = std::string(kDocument) + "tls: {replication: true}\n";
    write("cluster.yaml", chart);
    auto runs = document::read_accepted(chart, "").value();
    runs.security.replication_port = 9089;
    view_.nodes = {{.name = "kafka-0", .heard = view_.now, .ready = true, .incarnation = "jvm"}};
    view_.strays.nodes = {{.name = "kafka-0", .runs = std::make_shared<document::Document>(runs)}};
    EXPECT_THAT(first_words(), IsEmpty());
    EXPECT_THAT(applied_, IsEmpty());
    EXPECT_EQ(read_cluster_document(folder_)->security.replication_port, 9089);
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
                ElementsAre(AllOf(HasSubstr("zookeeper-1"), EndsWith("are being updated")),
                            AllOf(HasSubstr("kafka-0"), HasSubstr("not part of the current"))));
    EXPECT_THAT(server_.ids("pods"), ElementsAre("pods/demo-coordinator", "pods/demo-kafka-0"));

    // Kubernetes calls a pod Pending as long as one of its containers has not started.
    auto& container = pod["status"]["containerStatuses"][0];
    container["name"] = "kafka";
    container["state"]["running"] = Json::objectValue;
    server_.put("pods/demo-kafka-0", pod);
    (void)first_words();
    EXPECT_THAT(server_.ids("pods"), Contains("pods/demo-kafka-0"));

    pod["status"]["phase"] = "Running";
    container["state"] = Json::Value();
    container["state"]["waiting"]["reason"] = "CrashLoopBackOff";
    server_.put("pods/demo-kafka-0", pod);
    (void)first_words();
    EXPECT_THAT(server_.ids("pods"), ElementsAre("pods/demo-coordinator"));
}

TEST_F(KubernetesPlatformTest, ClosesTheBudgetOfARoleThatItKnowsNothingOf) {
    be_born();
    Json::Value budget;
    budget["spec"]["maxUnavailable"] = 1;
    server_.put("poddisruptionbudgets/demo-kafka", budget);
    EXPECT_THAT(first_words(), IsEmpty());
    EXPECT_EQ(server_.object("poddisruptionbudgets/demo-kafka")["spec"]["maxUnavailable"], 0);
}

TEST_F(KubernetesPlatformTest, RefusesOnlyANewLiteralSecret) {
    const auto read_with = [&](const std::string& kafka, const ClusterFiles* accepted,
                               document::Reach reach = document::Reach::unknown) {
        write("cluster.yaml", "apiVersion: ballast/v1\nname: demo\nkafka: {replicas: 1, " + kafka +
                                  "}\nzookeeper: {replicas: 1}\n");
        return read_cluster_files(root_.path(), "demo", accepted, reach);
    };
    const std::string old = "config: {my.password: hunter2}";
    const auto created = read_with(old, nullptr, document::Reach::network);
    ASSERT_FALSE(created);
    EXPECT_THAT(created.error().message,
                AllOf(HasSubstr("my.password"), Not(HasSubstr("hunter2"))));
    const auto existing = read_with(old, nullptr).value();
    EXPECT_TRUE(read_with("config: {my.password: rotated, num.io.threads: 9}", &existing));
    EXPECT_TRUE(read_with("config: {other.password: '${dir:/secrets/a:b}'}", &existing));
    EXPECT_FALSE(read_with("config: {other.password: hunter2}", &existing));
    EXPECT_FALSE(read_with("jvm: {options: [-Dstore.password=hunter2]}", &existing));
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
    const auto coordinator = find_coordinator(folder_);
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
