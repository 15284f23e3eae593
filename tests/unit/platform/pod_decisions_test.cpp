#include <gmock/gmock.h>

#include "common/base/json.hpp"
#include "coordinator/platform/kubernetes/image_guard.hpp"
#include "coordinator/platform/kubernetes/pod_findings.hpp"
#include "coordinator/platform/kubernetes/release_verdict.hpp"
#include "coordinator/platform/platform.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

Json::Value object_from(const std::string& text) {
    return parse_json(text).value();
}

WallTime at_second(int second) {
    return parse_rfc3339("2026-01-01T00:00:00Z").value() + std::chrono::seconds{second};
}

// It is killed at second 300, and belongs to the StatefulSet with the UID "old".
Json::Value terminating_pod(const std::string& role, int grace) {
    return object_from(fmt::format(
        R"({{"metadata": {{"deletionTimestamp": "2026-01-01T00:05:00Z", "deletionGracePeriodSeconds": {},
            "ownerReferences": [{{"uid": "old"}}]}},
            "status": {{"containerStatuses": [{{"name": "{}", "state": {{"running": {{}}}}}}]}}}})",
        grace, role));
}

ClusterNodes broker_and_zookeeper() {
    return {.cluster = "demo",
            .coordinator = {},
            .nodes = {{"kafka-0", Role::kafka, 0, ""}, {"zookeeper-1", Role::zookeeper, 1, ""}}};
}

TEST(ReleasedNodes, AreTheBrokersAndThenZooKeeperAfterAnUninstall) {
    PodObjects objects{.pods = {{"kafka-0", terminating_pod("kafka", 300)},
                                {"zookeeper-1", terminating_pod("zookeeper", 300)}},
                       .sets = {}};
    EXPECT_THAT(released_nodes(objects, broker_and_zookeeper(), at_second(0)),
                ElementsAre("kafka-0"));
    objects.pods.erase("kafka-0");
    EXPECT_THAT(released_nodes(objects, broker_and_zookeeper(), at_second(0)),
                ElementsAre("zookeeper-1"));
}

TEST(ReleasedNodes, IncludeOneThatHasUsedHalfOfAShortGracePeriod) {
    const PodObjects objects{
        .pods = {{"kafka-0", terminating_pod("kafka", 20)}},
        .sets = {{Role::kafka, object_from(R"({"metadata": {"uid": "old"}})")}}};
    EXPECT_THAT(released_nodes(objects, broker_and_zookeeper(), at_second(285)), IsEmpty());
    EXPECT_THAT(released_nodes(objects, broker_and_zookeeper(), at_second(290)),
                ElementsAre("kafka-0"));
}

TEST(PodFindings, NameAPodThatCannotBeScheduledButNotOneThatIsStarting) {
    const PodObjects objects{
        .pods = {{"kafka-0", object_from(R"({"status": {"phase": "Pending"}})")},
                 {"kafka-1", object_from(R"({"status": {"phase": "Pending", "conditions": [
                     {"type": "PodScheduled", "status": "False", "message": "Insufficient memory"}]}})")}},
        .sets = {}};
    const auto notices = pending_pod_notices(objects, at_second(0));
    ASSERT_EQ(notices.size(), 1U);
    EXPECT_THAT(notices[0].message,
                HasSubstr("kafka-1 is Pending, because it cannot be scheduled: Insufficient"));
}

TEST(PodFindings, NameAnExpansionOnlyWhenItIsSlowOrRefused) {
    const std::vector<Json::Value> claims{
        object_from(R"({"metadata": {"name": "data"}, "status": {"conditions": [
        {"type": "Resizing", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}})")};
    EXPECT_THAT(claim_notices(claims, {}, at_second(60)), IsEmpty());
    EXPECT_THAT(claim_notices(claims, {}, at_second(400)).at(0).message,
                HasSubstr("has not finished"));
    EXPECT_THAT(claim_notices(claims, {{"data", "no"}}, at_second(60)).at(0).message,
                HasSubstr("cannot be expanded: no"));
}

document::Document kraft_four() {
    document::Document present;
    present.kafka.version = "4.4.0";
    present.zookeeper.replicas = 0;
    return present;
}

TEST(ImageGuard, FollowsTheFinalizedFeatures) {
    EXPECT_EQ(oldest_kafka_for(kraft_four(), {}), "");
    for (const auto* const minor : {"3.9", "4.0", "4.4"}) {
        EXPECT_EQ(oldest_kafka_for(kraft_four(), kafka::release_levels(minor)), minor);
    }
    EXPECT_EQ(why_version_cannot_run("3.9.2", kraft_four(), "3.9"), "");
    EXPECT_THAT(why_version_cannot_run("3.9.2", kraft_four(), "4.0"), HasSubstr("needs 4.0"));
    EXPECT_THAT(why_version_cannot_run("4.4.0", {}, "3.9"), HasSubstr("cannot use ZooKeeper"));
}

TEST(ImageGuard, RestoresTheImageOfAServingPodAndLeavesSidecarsAlone) {
    auto view = test::quorum_of(1, 1, {});
    view.nodes[0].version = "4.4.0";
    PodObjects objects{
        .pods = {{"kafka-0",
                  object_from(R"({"spec": {"containers": [{"name": "kafka", "image": "new"}]}})")}},
        .sets = {{Role::kafka, object_from(R"({"spec": {"template": {"spec": {
            "initContainers": [{"name": "join", "image": "old"}],
            "containers": [{"name": "kafka", "image": "old"}, {"name": "side", "image": "own"}]}}}})")}}};
    const auto patch = image_patch(objects, Role::kafka, view, kraft_four(), "4.4");
    const auto& spec = patch["spec"]["template"]["spec"];
    EXPECT_EQ(spec["initContainers"][0]["image"], "new");
    EXPECT_EQ(spec["containers"][0]["image"], "new");
    EXPECT_EQ(spec["containers"][1]["image"], "own");
    objects.sets[Role::kafka] = patch;
    EXPECT_TRUE(image_patch(objects, Role::kafka, view, kraft_four(), "4.4").isNull());
}

TEST(ReleaseVerdict, IsAppliedOnlyWhenAllNodesServeWithTheValues) {
    using enum ReleaseState;
    auto view = test::cluster_of(3, 3, {});
    const auto state = [&](bool differs, const Operation* active = nullptr) {
        return judge_release({.view = view, .active = active, .is_born = true, .differs = differs})
            .state;
    };
    EXPECT_EQ(state(false), applied);
    EXPECT_EQ(state(true), checking);
    EXPECT_EQ(judge_release({.view = view, .is_born = true, .has_terminating_pods = true}).state,
              progressing);
    Operation change;
    change.by = kByChart;
    EXPECT_EQ(state(true, &change), progressing);
    change.state = OperationState::halted;
    EXPECT_EQ(state(true, &change), failed);
    view.nodes[0].ready = false;
    EXPECT_EQ(state(false), progressing);
    view.notices.push_back({.outlook = Notice::Outlook::scheduled});
    EXPECT_EQ(state(true), scheduled);
    view.notices.push_back({.outlook = Notice::Outlook::refused});
    EXPECT_EQ(state(true), failed);
}

}  // namespace
}  // namespace ballast::coordinator
