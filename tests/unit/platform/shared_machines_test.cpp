#include "coordinator/platform/kubernetes/shared_machines.hpp"

#include <gmock/gmock.h>

#include "common/net/run_here.hpp"
#include "tests/unit/plan/clusters.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;

// Each letter is the Kubernetes node of one of the view's nodes.
std::map<std::string, Json::Value> pods_on(const ClusterView& view, const std::string& machines) {
    std::map<std::string, Json::Value> pods;
    for (std::size_t i = 0; i < machines.size(); ++i) {
        auto& pod = pods[view.nodes.at(i).name];
        pod["metadata"]["name"] = "demo-" + view.nodes.at(i).name;
        pod["spec"]["nodeName"] = machines.substr(i, 1);
    }
    return pods;
}

TEST(SharedMachines, AreReportedOnlyIfAnotherOneIsFree) {
    const auto view = test::quorum_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}});
    const auto notices = shared_machine_notices(pods_on(view, "aab"), {"a", "b", "c"}, view);
    ASSERT_EQ(notices.size(), 2U);
    EXPECT_EQ(notices[0].message,
              "kafka-0, kafka-1 share the Kubernetes node a, whose loss would leave the "
              "controllers without a majority, while c has no such pod");
    EXPECT_THAT(notices[0].next_step, HasSubstr("kubectl delete pod demo-kafka-1"));
    EXPECT_THAT(notices[1].message, HasSubstr("stop writes to 1 partition (orders-0)"));
    EXPECT_FALSE(notices[0].degrades || notices[1].degrades);
    EXPECT_THAT(shared_machine_notices(pods_on(view, "aab"), {"a", "b"}, view), IsEmpty());
    EXPECT_THAT(shared_machine_notices(pods_on(view, "aaa"), {"a"}, view), IsEmpty());
    EXPECT_THAT(shared_machine_notices(pods_on(view, "abc"), {"a", "b", "c", "d"}, view),
                IsEmpty());
    EXPECT_THAT(shared_machine_notices(pods_on(view, "aa"), {"a", "b"}, view), IsEmpty())
        << "the missing pod may be scheduled on the free node";
}

TEST(SharedMachines, AreNotReportedIfTheirLossCostsNothingMore) {
    const std::set<std::string> machines{"a", "b", "c", "d", "e"};
    auto view =
        test::quorum_of(4, 3, {{"apart", 2, {{{0, 1, 2}, {0, 1, 2}}}}, {"lone", 1, {{{3}, {3}}}}});
    EXPECT_THAT(shared_machine_notices(pods_on(view, "abca"), machines, view), IsEmpty());
    view = test::quorum_of(
        4, 3, {{"spare", 1, {{{0, 1, 3}, {0, 1, 3}}}}, {"both", 2, {{{0, 3}, {0, 3}}}}});
    EXPECT_THAT(shared_machine_notices(pods_on(view, "abca"), machines, view).at(0).message,
                HasSubstr("1 partition (both-0)"));
}

TEST(SharedMachines, KnowOtherNodesByThePodsOfTheNamespace) {
    const auto view = test::cluster_of(3, 3, {});
    const auto pods = pods_on(view, "aaaaaa");
    ballast::test::FakeKubernetes server;
    Json::Value other;
    other["spec"]["nodeName"] = "b";
    server.put("pods/other", other);
    SharedMachines machines(server.api());
    // NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines)
    const auto look = [&]() -> boost::asio::awaitable<Result<void>> {
        co_await machines.look(pods, view);
        co_return Result<void>{};
    };
    ASSERT_TRUE(run_here(look()));
    EXPECT_THAT(machines.notices().at(0).message,
                HasSubstr("ZooKeeper servers without a majority, while b has"));
}

}  // namespace
}  // namespace ballast::coordinator
