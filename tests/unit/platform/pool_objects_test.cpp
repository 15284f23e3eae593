// What protects a pool's StatefulSet, Services and storage from Helm and Argo CD.
#include <gmock/gmock.h>

#include "common/base/json.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/platform/kubernetes/broker_services.hpp"
#include "coordinator/platform/kubernetes/cancelled_scaling.hpp"
#include "coordinator/platform/kubernetes/new_objects.hpp"
#include "coordinator/platform/kubernetes/pool_storage.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class PoolObjects : public ::testing::Test {
  protected:
    ballast::test::FakeKubernetes server_;
    ClusterFiles present_{.document = {},
                          .nodes = {.cluster = "demo", .coordinator = {}, .nodes = {}}};
    ClusterFiles chart_;
    std::map<std::string, Json::Value> pods_;
    WallTime now_{std::chrono::hours{500'000}};

    void SetUp() override {
        present_.document.kafka.listeners = {{.name = "out", .type = "nodeport"}};
        present_.document.kafka.pools = {{.name = "large", .first_id = 20, .replicas = 1}};
        present_.nodes.nodes = {
            {"kafka-20", Role::kafka, 20, "demo-kafka-large-20.demo-kafka.svc"}};
        create("services/demo-coordinator", "{}");
        create("statefulsets/demo-kafka", "{}");
        now_ += std::chrono::minutes{5};
        create("services/demo-kafka-out-20",
               R"({"publishNotReadyAddresses": true, "clusterIP": "10.0.0.7"})");
        create("statefulsets/demo-kafka-large", R"({"replicas": 0, "serviceName": "demo-kafka"})");
    }
    void create(const std::string& id, const char* spec) {
        auto object = ballast::test::chart_object("kafka");
        object["metadata"]["creationTimestamp"] = to_rfc3339(now_);
        object["metadata"]["uid"] = id;
        object["metadata"]["labels"]["ballast.dev/listener-type"] = "nodeport";
        object["spec"] = parse_json(spec).value();
        server_.put(id, object);
    }
    std::vector<std::string> guard(bool is_settled = false) {
        return run_here(
                   guard_new_objects(server_.api(), {present_, pods_, now_, is_settled, &chart_}))
            .value();
    }
    void clean_up() {
        server_.remove("services/demo-kafka-out-20");
        server_.remove("statefulsets/demo-kafka-large");
    }
    std::string select() {
        return run_here(select_brokers(server_.api(), present_)).value().value_or(Notice{}).message;
    }
};

TEST_F(PoolObjects, AreRestoredAfterHelmsCleanupHoweverLongItHasWaited) {
    Json::Value pod;
    pod["metadata"]["ownerReferences"][0]["uid"] = "statefulsets/demo-kafka-large";
    server_.put("pods/demo-kafka-large-20", pod);
    pods_["kafka-20"] = server_.object("pods/demo-kafka-large-20");
    EXPECT_THAT(guard(), IsEmpty());
    EXPECT_EQ(server_.object("pods/demo-kafka-large-20")["metadata"]["ownerReferences"][1]["name"],
              "demo-coordinator");
    now_ += std::chrono::days{7};
    EXPECT_THAT(guard(), IsEmpty());
    clean_up();
    server_.remove("statefulsets/demo-kafka");
    EXPECT_THAT(guard(),
                ElementsAre("statefulsets/demo-kafka-large", "services/demo-kafka-out-20"));
    EXPECT_EQ(to_json(server_.object("statefulsets/demo-kafka-large")["spec"]),
              R"({"replicas":1,"serviceName":"demo-kafka"})");
    EXPECT_FALSE(server_.object("services/demo-kafka-out-20")["spec"].isMember("clusterIP"));
}

TEST_F(PoolObjects, ARestoredRouteIsMarkedEvenIfTheFirstAttemptFails) {
    const std::string route = "tlsroutes/demo-kafka-out-20";
    auto service = server_.object("services/demo-kafka-out-20");
    service["metadata"]["labels"]["ballast.dev/listener-type"] = "tlsroute";
    server_.put("services/demo-kafka-out-20", service);
    create(route, "{}");
    guard();
    clean_up();
    server_.remove(route);
    server_.before = [&](const std::string& call) {
        return call == "patch " + route ? std::optional(ballast::test::FakeKubernetes::status(
                                              409, "Conflict", "changed"))
                                        : std::nullopt;
    };
    guard();
    server_.before = nullptr;
    ASSERT_FALSE(server_.object(route).isNull());
    ASSERT_FALSE(server_.object(route)["metadata"]["annotations"].isMember("ballast.dev/in-use"));
    guard();
    EXPECT_EQ(server_.object(route)["metadata"]["annotations"]["helm.sh/resource-policy"], "keep");
}

TEST_F(PoolObjects, ARouteIsRestoredEvenIfItGoesAfterItsServiceIsBack) {
    const std::string route = "tlsroutes/demo-kafka-out-20";
    auto service = server_.object("services/demo-kafka-out-20");
    service["metadata"]["labels"]["ballast.dev/listener-type"] = "tlsroute";
    server_.put("services/demo-kafka-out-20", service);
    create(route, "{}");
    guard();
    clean_up();
    // The garbage collector deletes the old route only after the Service was restored.
    guard();
    server_.remove(route);
    guard();
    ASSERT_FALSE(server_.object(route).isNull());
    EXPECT_EQ(server_.object(route)["metadata"]["ownerReferences"][0]["uid"],
              server_.object("services/demo-kafka-out-20")["metadata"]["uid"]);
}

// If the coordinator owned it, the next change of that value would be a conflict for Helm.
TEST_F(PoolObjects, AnAnnotationOfTheValuesIsRestoredWithTheService) {
    const std::string id = "services/demo-kafka-out-20";
    auto service = server_.object(id);
    service["metadata"]["annotations"]["helm.sh/resource-policy"] = "keep";
    auto& owner = service["metadata"]["managedFields"][0];
    owner["manager"] = "helm";
    auto& fields = owner["fieldsV1"]["f:metadata"];
    fields["f:labels"][std::string("f:") + kInstanceLabel] = Json::objectValue;
    fields["f:annotations"]["f:helm.sh/resource-policy"] = Json::objectValue;
    server_.put(id, service);
    guard();
    clean_up();
    Json::Value created;
    server_.before = [&](const std::string& call) {
        if (call == "patch " + id && created.isNull()) {
            created = server_.object(id);
        }
        return std::nullopt;
    };
    guard();
    EXPECT_EQ(created["metadata"]["annotations"]["helm.sh/resource-policy"], "keep");
}

TEST_F(PoolObjects, StayDeletedOnceTheValuesHaveLongBeenApplied) {
    guard();
    now_ += kNewObjectTime;
    guard(true);
    clean_up();
    EXPECT_THAT(guard(), IsEmpty());
}

TEST_F(PoolObjects, StayDeletedIfNoBrokerNeedsThem) {
    guard();
    present_.document.kafka.pools.clear();
    present_.nodes.nodes.clear();
    clean_up();
    EXPECT_THAT(guard(), IsEmpty());
}

TEST_F(PoolObjects, AreRestoredForABrokerThatJoinsAfterTheCleanup) {
    chart_ = present_;
    present_.nodes.nodes.clear();
    guard();
    server_.remove("services/demo-kafka-out-20");
    EXPECT_THAT(guard(), IsEmpty());
    present_ = chart_;
    EXPECT_THAT(guard(), ElementsAre("services/demo-kafka-out-20"));
}

TEST_F(PoolObjects, APodOutlivesOnlyAStatefulSetThatTheClusterNeeds) {
    guard();
    auto pod = ballast::test::chart_object("kafka");
    pod["metadata"]["ownerReferences"][0]["uid"] = "services/demo-coordinator";
    server_.put("pods/demo-kafka-large-20", pod);
    server_.put("pods/demo-controller-100", pod);
    guard();
    EXPECT_THAT(server_.ids("pods"), ElementsAre("pods/demo-kafka-large-20"));
}

TEST_F(PoolObjects, StayDeletedWhileHelmUninstallsTheRelease) {
    guard();
    clean_up();
    server_.before = [&](const std::string& call) {
        if (call.ends_with("demo-new-objects")) {
            server_.remove("services/demo-coordinator");
        }
        return std::nullopt;
    };
    EXPECT_THAT(guard(), IsEmpty());
}

TEST_F(PoolObjects, AServiceSelectsItsBrokersPodWhateverTheValuesSay) {
    for (const auto* const spec : {R"({"publishNotReadyAddresses": true})",
                                   R"({"publishNotReadyAddresses": true,
              "selector": {"statefulset.kubernetes.io/pod-name": "demo-kafka-big-20"}})"}) {
        create("services/demo-kafka-out-20", spec);
        EXPECT_EQ(select(), "");
        EXPECT_EQ(to_json(server_.object("services/demo-kafka-out-20")["spec"]["selector"]),
                  R"({"statefulset.kubernetes.io/pod-name":"demo-kafka-large-20"})");
    }
    clean_up();
    EXPECT_THAT(select(), HasSubstr("demo-kafka-out-20 is missing"));
}

TEST(CancelledScaling, LastsUntilItIsContinuedOrTheChartAsksForOtherBrokers) {
    Operation scale{.id = "scale-4", .state = OperationState::cancelled};
    scale.staged = Staged{.goal = {.replicas = 2, .leaving = {"kafka-2"}}, .stages = {}};
    const document::Document two{.kafka = {.replicas = 2}};
    const document::Document three{.kafka = {.replicas = 3}};
    const auto record = record_cancel("", &scale, two);
    EXPECT_EQ(cancel_in_force(record), "scale-4");
    EXPECT_EQ(record_cancel(record, nullptr, two), record) << "the journal has forgotten it";
    const auto reverted = record_cancel(record, &scale, three);
    EXPECT_EQ(cancel_in_force(record_cancel(reverted, &scale, two)), "");
    const auto withdrawn = record_cancel("", &scale, three);
    EXPECT_EQ(cancel_in_force(record_cancel(withdrawn, &scale, two)), "");
    scale.id = "scale-6";
    scale.state = OperationState::running;
    EXPECT_EQ(record_cancel(record, &scale, two), "");
}

Json::Value claim_of_pool(const char* name, const char* storage_class, const char* size) {
    Json::Value claim;
    claim["metadata"]["name"] = name;
    claim["spec"]["storageClassName"] = storage_class;
    claim["spec"]["resources"]["requests"]["storage"] = size;
    return claim;
}

Json::Value set_of_pool(const char* wanted, const char* in_template) {
    auto set = parse_json(R"({"metadata": {"name": "s", "namespace": "n", "labels":
        {"ballast.dev/pool": "large"}, "annotations": {"ballast.dev/storage": "2Gi"}},
        "spec": {"replicas": 1, "ordinals": {"start": 20}}})")
                   .value();
    set["metadata"]["annotations"]["ballast.dev/class-data"] = wanted;
    set["spec"]["volumeClaimTemplates"][0] = claim_of_pool("data", in_template, "2Gi");
    return set;
}

TEST(PoolStorage, MustMatchTheValuesBeforeABrokerStarts) {
    struct Row {
        const char *wanted, *in_template, *claim, *claim_class, *size;
        bool has_brokers;
        std::string refusal;
    };
    for (const auto& row : std::vector<Row>{
             {"fast", "fast", "data-s-20", "fast", "2Gi", false, ""},
             {"fast", "fast", "data-s-20", "fast", "1Gi", false, ""},
             {"", "", "data-s-20", "any", "2Gi", false, ""},
             {"fast", "fast", "data-s-21", "slow", "9Gi", false, ""},
             {"fast", "slow", "data-s-20", "slow", "2Gi", true, ""},
             {"fast", "fast", "data-s-20", "slow", "2Gi", false, "delete pvc data-s-20 -n n"},
             {"fast", "fast", "data-s-20", "fast", "3Gi", true, "has 3Gi instead of 2Gi"},
             {"fast", "", "data-s-20", "any", "2Gi", false, "delete statefulset s -n n"}}) {
        Json::Value claims;
        claims.append(claim_of_pool(row.claim, row.claim_class, row.size));
        const auto why = why_storage_differs(set_of_pool(row.wanted, row.in_template), claims,
                                             std::vector<std::string>{"s-20"}, row.has_brokers);
        EXPECT_EQ(why.empty(), row.refusal.empty()) << why;
        EXPECT_THAT(why, HasSubstr(row.refusal));
    }
}

TEST(PoolStorage, OfARunningPoolOnlyGetsAWarning) {
    const std::vector claims{claim_of_pool("data-s-20", "slow", "2Gi")};
    EXPECT_THAT(pool_class_notice(set_of_pool("fast", ""), claims).value().message,
                HasSubstr("stays on the class slow (data-s-20), although the values name fast"));
    EXPECT_FALSE(pool_class_notice(set_of_pool("slow", ""), claims));
    EXPECT_FALSE(pool_class_notice(set_of_pool("", ""), claims));
}

}  // namespace
}  // namespace ballast::coordinator
