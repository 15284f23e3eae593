#include "coordinator/platform/kubernetes/pod_resize.hpp"

#include <gmock/gmock.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>
#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "common/base/json.hpp"
#include "common/base/units.hpp"
#include "coordinator/platform/kubernetes/pod_templates.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

using ResizeKind = ResizeStep::Kind;

constexpr const char* kInstalled =
    R"({"requests": {"cpu": "100m", "memory": "1Gi"}, "limits": {"cpu": "1", "memory": "1Gi"}})";

// The installed resources with one amount changed, or removed if it is empty.
Json::Value resources_with(const char* kind, const char* name, const std::string& amount) {
    auto resources = parse_json(kInstalled).value();
    resources[kind][name] = amount;
    if (amount.empty()) {
        resources[kind].removeMember(name);
    }
    return resources;
}

Json::Value template_with(const Json::Value& resources) {
    auto pod = parse_json(R"({"spec": {"initContainers": [{"name": "join"}],
        "containers": [{"name": "proxy"}, {"name": "kafka", "image": "node:1"}]}})")
                   .value();
    pod["spec"]["initContainers"][0]["resources"] = resources;
    pod["spec"]["containers"][1]["resources"] = resources;
    return pod;
}

class PodResize : public ::testing::Test {
  protected:
    Json::Value own_;
    Json::Value pod_;
    std::int64_t heap_ = 512 * kMebi;
    bool is_fixed_ = false;
    std::chrono::seconds waited_{0};

    void SetUp() override { create_pod(parse_json(kInstalled).value()); }

    void create_pod(const Json::Value& resources) {
        pod_ = own_ = template_with(resources);
        pod_["metadata"]["labels"][kRevisionLabel] = "old";
        pod_["status"]["containerStatuses"][0]["name"] = "kafka";
        running() = resources;
    }
    Json::Value& running() { return pod_["status"]["containerStatuses"][0]["resources"]; }
    void add_condition(const char* type) {
        Json::Value condition;
        condition["type"] = type;
        condition["status"] = "True";
        pod_["status"]["conditions"].append(condition);
    }
    ResizeStep step_to(const Json::Value& next) const {
        return plan_resize({.pod = pod_,
                            .own_template = own_,
                            .new_template = next,
                            .has_fixed_heap = is_fixed_,
                            .heap_bytes = heap_,
                            .waited = waited_});
    }
    ResizeKind kind_for(const char* kind, const char* name, const std::string& amount) const {
        return step_to(template_with(resources_with(kind, name, amount))).kind;
    }
};

TEST_F(PodResize, IsForGrowthAlone) {
    EXPECT_EQ(kind_for("limits", "cpu", "1500m"), ResizeKind::request);
    EXPECT_EQ(kind_for("requests", "cpu", "1"), ResizeKind::request);
    EXPECT_EQ(kind_for("limits", "cpu", "500m"), ResizeKind::impossible);
    EXPECT_EQ(kind_for("requests", "memory", "900Mi"), ResizeKind::impossible);
    EXPECT_EQ(kind_for("limits", "cpu", ""), ResizeKind::impossible);
    EXPECT_EQ(kind_for("limits", "cpu", "1e3"), ResizeKind::impossible) << "it is not understood";
    EXPECT_EQ(kind_for("limits", "ephemeral-storage", "1Gi"), ResizeKind::impossible);
    create_pod(resources_with("limits", "cpu", ""));
    EXPECT_EQ(kind_for("limits", "cpu", "8"), ResizeKind::impossible) << "it had no limit";
}

TEST_F(PodResize, IsNotForATemplateWithAnotherChange) {
    auto next = template_with(resources_with("limits", "cpu", "2"));
    auto with_sidecar = next;
    next["spec"]["containers"][1]["image"] = "node:2";
    with_sidecar["spec"]["containers"][0]["resources"]["limits"]["cpu"] = "2";
    EXPECT_EQ(step_to(next).kind, ResizeKind::impossible);
    EXPECT_EQ(step_to(with_sidecar).kind, ResizeKind::impossible);
}

TEST_F(PodResize, GivesMoreMemoryOnlyIfTheHeapStays) {
    EXPECT_EQ(kind_for("limits", "memory", "2Gi"), ResizeKind::impossible);
    is_fixed_ = true;
    EXPECT_EQ(kind_for("limits", "memory", "2Gi"), ResizeKind::request);
    EXPECT_EQ(kind_for("limits", "memory", "1288490188800m"), ResizeKind::request);
    is_fixed_ = false;
    create_pod(resources_with("limits", "memory", "16Gi"));
    heap_ = 6 * kGibi;
    EXPECT_EQ(kind_for("limits", "memory", "32Gi"), ResizeKind::request) << "it is at its bound";
}

TEST_F(PodResize, KeepsWhatOthersAddedAndRaisesARequestThatFollowsItsLimit) {
    create_pod(parse_json(R"({"limits": {"cpu": "1"}})").value());
    running() = pod_["spec"]["containers"][1]["resources"] = parse_json(kInstalled).value();
    const auto step = step_to(template_with(parse_json(R"({"limits": {"cpu": "2"}})").value()));
    auto expected = resources_with("limits", "cpu", "2");
    expected["requests"]["cpu"] = "2";
    EXPECT_EQ(step.containers[1]["resources"], expected);
    EXPECT_EQ(step.containers[0], pod_["spec"]["containers"][0]);
}

TEST_F(PodResize, EndsOnlyWhenTheContainerHasTheResources) {
    const auto wanted = resources_with("limits", "cpu", "2");
    pod_["spec"]["containers"] = step_to(template_with(wanted)).containers;
    EXPECT_EQ(kind_for("limits", "cpu", "2"), ResizeKind::wait);
    waited_ = std::chrono::seconds{60};
    EXPECT_EQ(kind_for("limits", "cpu", "2"), ResizeKind::impossible);
    running() = wanted;
    EXPECT_EQ(kind_for("limits", "cpu", "2"), ResizeKind::done);
    running() = Json::Value();
    EXPECT_EQ(kind_for("limits", "cpu", "2"), ResizeKind::impossible) << "Kubernetes is too old";
}

TEST_F(PodResize, GivesWayToARollWhereTheMachineHasNoRoomAndIsTakenBackByARevert) {
    pod_["spec"]["containers"][1]["resources"] = resources_with("requests", "cpu", "1");
    add_condition("PodResizePending");
    EXPECT_EQ(kind_for("requests", "cpu", "1"), ResizeKind::wait);
    waited_ = std::chrono::seconds{5};
    const auto step = step_to(template_with(resources_with("requests", "cpu", "1")));
    EXPECT_EQ(step.kind, ResizeKind::withdraw);
    EXPECT_EQ(step.containers, own_["spec"]["containers"]);
    EXPECT_EQ(step_to(own_).containers, own_["spec"]["containers"]);
}

TEST_F(PodResize, GivesUpARequestThatThePodNeverShows) {
    waited_ = std::chrono::seconds{60};
    EXPECT_EQ(kind_for("limits", "cpu", "2"), ResizeKind::impossible);
}

class PodResizerTest : public PodResize {
  protected:
    test::FakeKubernetes server_;
    PodResizer resizer_{server_.api()};
    Json::Value wanted_ = resources_with("limits", "cpu", "2");

    void SetUp() override {
        PodResize::SetUp();
        Json::Value revision;
        revision["data"]["spec"]["template"] = own_;
        server_.put("controllerrevisions/old", revision);
        revision["data"]["spec"]["template"] = template_with(wanted_);
        server_.put("controllerrevisions/new", revision);
        server_.put("pods/demo-kafka-0", pod_);
    }
    bool resize() {
        Json::Value set;
        set["status"]["updateRevision"] = "new";
        const document::Document present;
        boost::asio::io_context loop{1};
        auto goes_on =
            boost::asio::co_spawn(loop,
                                  resizer_.resize(set, server_.object("pods/demo-kafka-0"),
                                                  {"kafka-0", Role::kafka, 0, ""}, present, heap_),
                                  boost::asio::use_future);
        loop.run();
        pod_ = server_.object("pods/demo-kafka-0");
        return goes_on.get();
    }
    void answer_patches_with(int status) {
        server_.before = [status](const std::string& call) {
            return call.starts_with("patch")
                       ? std::optional(test::FakeKubernetes::status(status, "", "no"))
                       : std::nullopt;
        };
    }
};

TEST_F(PodResizerTest, LabelsThePodOnceItHasGrown) {
    EXPECT_TRUE(resize());
    EXPECT_EQ(pod_["spec"]["containers"][1]["resources"], wanted_);
    EXPECT_TRUE(resize());
    EXPECT_EQ(revision_of(pod_), "old");
    running() = wanted_;
    server_.put("pods/demo-kafka-0", pod_);
    EXPECT_TRUE(resize());
    EXPECT_EQ(revision_of(pod_), "new");
}

TEST_F(PodResizerTest, RetriesAFailureButNotARefusal) {
    for (const int status : {409, 503}) {
        answer_patches_with(status);
        EXPECT_TRUE(resize()) << status;
    }
    answer_patches_with(422);
    EXPECT_FALSE(resize());
    const auto calls = server_.calls();
    EXPECT_FALSE(resize());
    EXPECT_EQ(server_.calls(), calls);
}

}  // namespace
}  // namespace ballast::coordinator
