#include "coordinator/api/api_metrics.hpp"

#include <gmock/gmock.h>

#include "tests/unit/coordinator_api/api_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

const OperationBook kNoOperations;
const Step kNoStep;
constexpr OperationsNow kQuiet{kNoOperations, kNoStep};

TEST(Metrics, HaveTheView) {
    auto view = cluster_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1}}}}});
    take_down(view, "kafka-2");
    node(view, "kafka-1").heard = view.now - std::chrono::seconds(3);
    const ApiMetrics metrics("1.2.3");
    const auto text = metrics.text(&view, {view.now, {}}, 2, kQuiet);
    for (const auto* line :
         {"ballast_coordinator_info{cluster=\"demo\",version=\"1.2.3\"} 1",
          "ballast_coordinator_view_age_seconds 3\n",
          "ballast_coordinator_heard_seconds{node=\"kafka-1\"} 3\n",
          "ballast_coordinator_event_subscribers 2\n",
          "ballast_cluster_nodes{role=\"kafka\",state=\"SERVING\"} 2\n",
          "ballast_cluster_nodes{role=\"kafka\",state=\"STOPPED\"} 1\n",
          "ballast_cluster_nodes{role=\"zookeeper\",state=\"SERVING\"} 3\n",
          "ballast_cluster_verdict{verdict=\"DEGRADED\"} 1\n",
          "ballast_cluster_verdict{verdict=\"OK\"} 0\n",
          "ballast_cluster_findings{code=\"AT_MIN_ISR\",severity=\"warning\"} 1\n",
          "ballast_cluster_partitions{state=\"at_min_isr\"} 1\n",
          "ballast_cluster_partitions{state=\"all\"} 1\n", "ballast_cluster_restart_blocked 1\n"}) {
        EXPECT_THAT(text, HasSubstr(line));
    }
}

TEST(Metrics, CountAnswersByRouteAndStatus) {
    ApiMetrics metrics("1.2.3");
    metrics.count_answer("/v1/health", 200);
    metrics.count_answer("/v1/health", 200);
    metrics.count_answer("", 404);
    const auto text = metrics.text(nullptr, {}, 0, kQuiet);
    EXPECT_THAT(text, HasSubstr("ballast_coordinator_requests_total{route=\"/v1/health\","
                                "status=\"200\"} 2\n"));
    EXPECT_THAT(text, HasSubstr("{route=\"\",status=\"404\"} 1\n"));
}

TEST(Metrics, SayNothingOfWhatIsNotKnown) {
    const ApiMetrics metrics("1.2.3");
    EXPECT_THAT(metrics.text(nullptr, {}, 0, kQuiet), Not(HasSubstr("ballast_cluster_")));
    auto view = cluster_of(1, 1, {});
    view.kafka.taken.reset();
    EXPECT_THAT(metrics.text(&view, {view.now, {}}, 0, kQuiet),
                Not(HasSubstr("ballast_cluster_partitions")));
}

TEST(Metrics, TellHowAnOperationGoes) {
    const auto view = cluster_of(3, 3, {});
    OperationBook book;
    ASSERT_TRUE(book.begin({}, view, {}));
    book.worker()->longest_wait = std::chrono::milliseconds{1200};
    book.worker()->nodes[0].began = WallTime{} + std::chrono::seconds{5};
    book.worker()->nodes[0].ended = WallTime{} + std::chrono::seconds{14};
    Step step{.phases = {NodePhase::done, NodePhase::starting, NodePhase::waiting}};
    step.waits = {{.code = "STARTING", .message = "kafka-1 is STARTING"}};
    ApiMetrics metrics("1.2.3");
    metrics.count_refusal("NOT_SAFE");
    const auto text = metrics.text(&view, {view.now, WallTime{} + std::chrono::seconds{30}}, 0,
                                   {.book = book, .step = step});
    for (const auto* line :
         {"ballast_operations{state=\"RUNNING\"} 1\n", "ballast_operations{state=\"DONE\"} 0\n",
          "ballast_operation_seconds{operation=\"roll-1\"} 30\n",
          "ballast_operation_longest_turn_seconds{operation=\"roll-1\"} 9\n",
          "ballast_operation_longest_client_wait_seconds{operation=\"roll-1\"} 1.2\n",
          "ballast_operation_nodes{operation=\"roll-1\",phase=\"starting\"} 1\n",
          "ballast_operation_waits{code=\"STARTING\",operation=\"roll-1\"} 1\n",
          "ballast_operation_refusals_total{code=\"NOT_SAFE\"} 1\n"}) {
        EXPECT_THAT(text, HasSubstr(line));
    }
}

}  // namespace
}  // namespace ballast::coordinator::test
