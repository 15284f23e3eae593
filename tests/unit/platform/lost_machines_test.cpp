#include "coordinator/platform/kubernetes/lost_machines.hpp"

#include <gmock/gmock.h>

#include <atomic>

#include "common/base/json.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/platform/kubernetes/own_pod.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::HasSubstr;

Json::Value pod_on_lost_machine() {
    return parse_json(R"({"metadata": {"name": "demo-kafka-0"},
        "spec": {"nodeName": "worker-1", "volumes": [{"emptyDir": {}},
                 {"persistentVolumeClaim": {"claimName": "data-demo-kafka-0"}}]},
        "status": {"conditions": [{"type": "Ready", "status": "False"},
                                  {"type": "ContainersReady", "status": "True"}]}})")
        .value();
}

TEST(LostMachines, AreNamedOnlyIfKubeletAndAgentAreBothSilent) {
    PodObjects objects{.pods = {{"kafka-0", pod_on_lost_machine()}}, .sets = {}};
    ClusterView view{.nodes = {{.name = "kafka-0"}}};
    const auto notice = lost_machine_notices(objects, view).at(0);
    EXPECT_THAT(notice.message, HasSubstr("demo-kafka-0 (claims: data-demo-kafka-0)"));
    EXPECT_THAT(notice.next_step, HasSubstr("node replace kafka-0 --lost-host worker-1"));
    view.nodes[0].heard = view.now;
    EXPECT_TRUE(lost_machine_notices(objects, view).empty());
    view.nodes[0].heard.reset();
    objects.pods["kafka-0"]["status"]["conditions"][1]["status"] = "False";
    EXPECT_TRUE(lost_machine_notices(objects, view).empty());
}

TEST(LostMachines, OnlyAnEvictedCoordinatorIsDeleted) {
    auto pod = pod_on_lost_machine();
    pod["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z";
    pod["metadata"]["labels"][kComponentLabel] = "coordinator";
    EXPECT_FALSE(is_stranded_coordinator(pod));
    pod["status"]["conditions"].append(
        parse_json(R"({"type": "DisruptionTarget", "reason": "DeletionByTaintManager"})").value());
    EXPECT_TRUE(is_stranded_coordinator(pod));
    pod["metadata"]["labels"][kComponentLabel] = "kafka";
    EXPECT_FALSE(is_stranded_coordinator(pod));
}

boost::asio::awaitable<Result<void>> lose_own_pod(KubernetesApi api, PodLease lease) {
    co_return std::unexpected(co_await watch_own_pod(api, "own", lease));
}

TEST(OwnPod, AnOutageEndsTheCoordinatorOnlyAfterItsLease) {
    using namespace std::chrono_literals;
    test::FakeKubernetes server;
    auto pod = test::chart_object("coordinator");
    pod["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z";
    server.put("pods/own", pod);
    std::atomic<int> failures = 3;
    server.before = [&](const std::string&) {
        return failures-- > 0 ? std::optional(test::FakeKubernetes::status(503, "", "away"))
                              : std::nullopt;
    };
    EXPECT_THAT(run_here(lose_own_pod(server.api(), {1h, 1ms})).error().message,
                HasSubstr("is terminating"));
    failures = 1000;
    EXPECT_EQ(run_here(lose_own_pod(server.api(), {20ms, 1ms})).error().kind,
              ErrorKind::unreachable);
}

}  // namespace
}  // namespace ballast::coordinator
