#include "coordinator/platform/kubernetes/pod_roll.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "common/base/json.hpp"
#include "coordinator/operations/restarts/restart_state.hpp"
#include "coordinator/platform/kubernetes/pod_templates.hpp"
#include "coordinator/platform/kubernetes/release_verdict.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::UnorderedElementsAre;

constexpr const char* kServing = R"({"phase": "Running",
    "conditions": [{"type": "Ready", "status": "True"}],
    "containerStatuses": [{"name": "kafka", "ready": true, "state": {"running": {}}}]})";
constexpr const char* kUnscheduled = R"({"phase": "Pending",
    "conditions": [{"type": "PodScheduled", "status": "False", "message": "Insufficient cpu"}]})";
constexpr const char* kSidecarFails = R"({"phase": "Pending", "containerStatuses": [
    {"name": "kafka", "ready": true, "state": {"running": {}}},
    {"name": "proxy", "ready": false, "state": {"waiting": {"reason": "ErrImagePull"}}}]})";

// It is a Thursday at noon, and the template has changed from "old" to "new".
class PodRoll : public ::testing::Test {
  protected:
    ClusterView view_;
    ClusterNodes cluster_;
    PodObjects objects_;
    OperationBook book_;
    ChartOrigin origin_;
    std::optional<TimeWindow> window_;
    WallTime now_ = parse_rfc3339("2026-01-01T12:00:00Z").value();
    bool is_config_applied_ = true;
    int created_ = 0;

    void SetUp() override {
        install(test::quorum_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}}));
    }
    void install(ClusterView view) {
        view_ = std::move(view);
        cluster_ = {};
        objects_ = {};
        for (const auto& node : view_.nodes) {
            cluster_.nodes.push_back({node.name, node.role, node.id, ""});
            create_pod(node.name, "old", kServing);
        }
        set_template("new");
    }
    void set_template(const std::string& revision) {
        objects_.sets[Role::kafka]["status"]["updateRevision"] = revision;
    }
    void create_pod(const std::string& node, const std::string& revision, const char* status) {
        auto& pod = objects_.pods[node];
        pod["metadata"]["uid"] = std::to_string(++created_);
        pod["metadata"]["creationTimestamp"] = to_rfc3339(now_);
        pod["metadata"]["labels"][kRevisionLabel] = revision;
        pod["status"] = parse_json(status).value();
    }
    void close_window() { window_ = TimeWindow::parse("Sat 02:00-05:00").value(); }

    PodRollStep step() const {
        std::vector<std::string> outdated;
        for (const auto& [name, pod] : objects_.pods) {
            if (is_outdated(objects_.sets.at(Role::kafka), pod)) {
                outdated.push_back(name);
            }
        }
        return plan_pod_roll({.view = view_,
                              .book = book_,
                              .cluster = cluster_,
                              .objects = objects_,
                              .outdated = outdated,
                              .origin = origin_,
                              .window = window_,
                              .now = now_,
                              .is_config_applied = is_config_applied_});
    }
    Operation& begin() {
        auto request = step().begin.value();
        request.by = kByChart;
        return *book_.find_to_change(book_.begin(request, view_, now_).value().operation->id);
    }
    void cancel(Operation& roll, const std::string& by) {
        ASSERT_TRUE(book_.steer(roll.id, OperationEvent::cancel, by, now_));
        apply(roll, OperationEvent::idle, now_, {});
    }
    // What Helm is told while no roll begins.
    std::string status() const {
        const auto next = step();
        EXPECT_FALSE(next.begin);
        auto view = view_;
        if (next.notice) {
            view.notices = {*next.notice};
        }
        const auto verdict =
            judge_release({.view = view, .active = book_.active(), .is_born = true});
        return fmt::format("{}: {}", to_string(verdict.state), verdict.message);
    }
};

TEST_F(PodRoll, ReplacesTheOutdatedPodsOneAtATimeWhileHelmWaits) {
    create_pod("kafka-1", "new", kServing);
    auto& roll = begin();
    EXPECT_THAT(roll.work.options.nodes, ElementsAre("kafka-0", "kafka-2"));
    EXPECT_EQ(roll.work.options.max_parallel, 1);
    EXPECT_FALSE(roll.work.options.policy.allow_unavailable);
    EXPECT_THAT(status(), HasSubstr("progressing: roll-1"));
    create_pod("kafka-0", "new", kServing);
    create_pod("kafka-2", "new", kServing);
    apply(roll, OperationEvent::complete, now_, {});
    EXPECT_EQ(status(), "applied: the cluster serves with these values");
}

TEST_F(PodRoll, WaitsForTheWindowButGoesOnAfterIt) {
    close_window();
    EXPECT_THAT(status(), AllOf(HasSubstr("scheduled: "), HasSubstr("Sat 02:00-05:00")));
    now_ += std::chrono::hours{39};
    begin();
    now_ += std::chrono::hours{3};
    EXPECT_EQ(step().cancel, "");
}

TEST_F(PodRoll, IsScheduledWhileTheWindowIsClosedAlthoughAnotherOperationIsUnfinished) {
    begin().by = "alice";
    EXPECT_THAT(status(), AllOf(HasSubstr("progressing: "), HasSubstr("wait for roll-1")));
    close_window();
    EXPECT_THAT(status(), AllOf(HasSubstr("scheduled: "), HasSubstr("Sat 02:00-05:00")));
    create_pod("kafka-1", "old", kSidecarFails);
    EXPECT_THAT(status(), HasSubstr("progressing: ")) << "a repair does not wait for the window";
}

TEST_F(PodRoll, WaitsForTheConfigurationAndForASafeCluster) {
    is_config_applied_ = false;
    EXPECT_THAT(status(), HasSubstr("the chart's other changes"));
    is_config_applied_ = true;
    install(test::quorum_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1}}}}}));
    EXPECT_THAT(status(), AllOf(HasSubstr("checking: "), HasSubstr("min.insync.replicas")));
    view_.kafka.taken.reset();
    close_window();
    EXPECT_THAT(status(), HasSubstr("checking: ")) << "it is not known if a consent is needed";
}

TEST_F(PodRoll, StopsAtAPodThatCannotRunAndIsCancelledByTheRevert) {
    auto& roll = begin();
    create_pod("kafka-1", "new", kUnscheduled);
    EXPECT_THAT(status(), HasSubstr("progressing: "));
    EXPECT_TRUE(step().notice.value().degrades);
    now_ += std::chrono::minutes{3};
    EXPECT_THAT(status(),
                AllOf(HasSubstr("failed: "), HasSubstr("kafka-1"), HasSubstr("Insufficient cpu")));
    set_template("old");
    EXPECT_EQ(step().cancel, roll.id);
    cancel(roll, kByChart);
    create_pod("kafka-1", "old", kServing);
    EXPECT_THAT(status(), HasSubstr("applied: "));
    set_template("new");
    EXPECT_TRUE(step().begin) << "the same values are tried again";
}

TEST_F(PodRoll, TriesASecondTemplateOnTheSamePod) {
    install(test::quorum_of(6, 3, {}));
    auto& roll = begin();
    set_template("newer");
    cancel(roll, kByChart);
    create_pod("kafka-5", "newer", R"({"phase": "Pending"})");
    EXPECT_THAT(status(), HasSubstr("these pods are Ready: kafka-5"));
    objects_.pods.erase("kafka-5");
    EXPECT_THAT(status(), HasSubstr("these pods are Ready: kafka-5"));
    create_pod("kafka-5", "newer", kServing);
    EXPECT_TRUE(step().begin);
}

TEST_F(PodRoll, StopsAtAFailingSidecarAndRepairsItOutsideTheWindow) {
    create_pod("kafka-1", "new", kSidecarFails);
    const auto checked = check_new_pods(objects_, cluster_, cluster_.nodes[0]);
    ASSERT_FALSE(checked);
    EXPECT_THAT(checked.error().message, AllOf(HasSubstr("proxy"), HasSubstr("kafka-1")));
    NodesInHand in_hand;
    const auto& next = watch_of(in_hand, "kafka-0", view_.now);
    on_restart_answer(in_hand, "kafka-0", std::unexpected(checked.error()));
    EXPECT_TRUE(next.disobeys) << "the roll halts if this lasts";
    EXPECT_THAT(status(), HasSubstr("ErrImagePull"));
    create_pod("kafka-2", "new", kServing);
    close_window();
    set_template("old");
    EXPECT_TRUE(check_new_pods(objects_, cluster_, cluster_.nodes[1]));
    EXPECT_THAT(begin().work.options.nodes, UnorderedElementsAre("kafka-1"));
}

TEST_F(PodRoll, WaitsWhileTheKubeletPullsTheImageOfASidecar) {
    create_pod("kafka-1", "new", R"({"phase": "Pending", "containerStatuses": [
        {"name": "kafka", "state": {"waiting": {"reason": "PodInitializing"}}}]})");
    objects_.pods["kafka-1"]["spec"]["nodeName"] = "worker-1";
    EXPECT_FALSE(check_new_pods(objects_, cluster_, cluster_.nodes[0]));
    create_pod("kafka-1", "new", kServing);
    EXPECT_TRUE(check_new_pods(objects_, cluster_, cluster_.nodes[0]));
}

TEST_F(PodRoll, ReplacesTheBrokersAlthoughTheOnlyZooKeeperNeedsAConsent) {
    install(test::cluster_of(3, 1, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}}));
    auto& roll = begin();
    EXPECT_THAT(roll.work.options.nodes, ElementsAre("kafka-0", "kafka-1", "kafka-2"));
    EXPECT_FALSE(roll.work.options.policy.allow_unavailable);
    for (const auto& name : roll.work.options.nodes) {
        create_pod(name, "new", kServing);
    }
    apply(roll, OperationEvent::complete, now_, {});
    EXPECT_THAT(status(), AllOf(HasSubstr("applied: "), HasSubstr("the pods of zookeeper-1 have"),
                                HasSubstr("causes downtime")));
}

TEST_F(PodRoll, LeavesAllBrokersAloneIfOneCannotBeSpared) {
    install(test::quorum_of(3, 3, {{"orders", 1, {{{0}, {0}}}}}));
    EXPECT_THAT(status(), AllOf(HasSubstr("applied: "), HasSubstr("causes downtime")));
}

TEST_F(PodRoll, LeavesTheLastWordToAnOperatorWhoCancels) {
    cancel(begin(), "operator");
    EXPECT_THAT(status(), AllOf(HasSubstr("roll-1 was cancelled"), HasSubstr("ballast roll")));
    set_template("newer");
    EXPECT_TRUE(step().begin);
}

TEST_F(PodRoll, IsNotRepeatedIfItReplacedNoPod) {
    apply(begin(), OperationEvent::complete, now_, {});
    EXPECT_THAT(status(),
                AllOf(HasSubstr("roll-1 did not replace them"), HasSubstr("`ballast roll`")));
}

TEST_F(PodRoll, NeedsAFreshConsentWhereANodeCannotBeSpared) {
    install(test::quorum_of(1, 1, {{"orders", 1, {{{0}, {0}}}}}));
    close_window();
    const auto said = status();
    EXPECT_THAT(said, AllOf(HasSubstr("applied: "), HasSubstr("causes downtime")));
    origin_.codes = {said.substr(said.find("unavailable@"), 22)};
    EXPECT_THAT(status(), HasSubstr("scheduled: "));
    window_.reset();
    auto& roll = begin();
    EXPECT_TRUE(roll.work.options.policy.allow_unavailable);
    apply(roll, OperationEvent::complete, now_, {});
    create_pod("kafka-0", "old", kServing);
    EXPECT_THAT(status(), HasSubstr("causes downtime"));
}

}  // namespace
}  // namespace ballast::coordinator
