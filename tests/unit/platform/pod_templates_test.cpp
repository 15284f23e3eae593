#include "coordinator/platform/kubernetes/pod_templates.hpp"

#include <gmock/gmock.h>

#include "common/net/run_here.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

using test::FakeKubernetes;
using ::testing::ElementsAre;

Json::Value revised_set(const std::string& revision, int generation = 2, int observed = 2) {
    Json::Value set;
    set["metadata"]["generation"] = generation;
    set["status"]["observedGeneration"] = observed;
    set["status"]["updateRevision"] = revision;
    return set;
}

Json::Value pod(const std::string& revision) {
    Json::Value pod;
    pod["metadata"]["labels"]["controller-revision-hash"] = revision;
    pod["metadata"]["labels"]["app.kubernetes.io/instance"] = "demo";
    return pod;
}

TEST(PodTemplates, AreComparedOnceTheControllerHasLookedAtTheChange) {
    EXPECT_FALSE(is_outdated(revised_set("new"), pod("new")));
    EXPECT_TRUE(is_outdated(revised_set("new"), pod("old")));
    EXPECT_FALSE(is_outdated(revised_set("new", 3, 2), pod("old")));
    EXPECT_FALSE(is_outdated(revised_set(""), pod("old"))) << "it has no pods yet";
}

class PodReplacement : public ::testing::Test {
  protected:
    FakeKubernetes server_;
    ClusterNodes cluster_{.cluster = "demo",
                          .coordinator = {},
                          .nodes = {{"kafka-0", Role::kafka, 0, "demo-kafka-0.svc"},
                                    {"kafka-1", Role::kafka, 1, "demo-kafka-1.svc"},
                                    {"zookeeper-1", Role::zookeeper, 1, "demo-zookeeper-1.svc"}}};
    void SetUp() override {
        server_.put("statefulsets/demo-kafka", revised_set("new"));
        server_.put("statefulsets/demo-zookeeper", revised_set("z"));
        server_.put("pods/demo-kafka-0", pod("old"));
        server_.put("pods/demo-kafka-1", pod("new"));
        server_.put("pods/demo-zookeeper-1", pod("z"));
    }
    Result<bool> replace(std::size_t node) {
        return run_here(replace_outdated(server_.api(), "demo", cluster_.nodes[node]));
    }
};

TEST_F(PodReplacement, IsForOutdatedPodsAlone) {
    EXPECT_EQ(replace(0), true);
    EXPECT_EQ(replace(1), false);
    EXPECT_EQ(replace(2), false);
    EXPECT_THAT(server_.ids("pods"), ElementsAre("pods/demo-kafka-1", "pods/demo-zookeeper-1"));
    EXPECT_EQ(replace(0), true) << "its new pod is not there yet";
    server_.put("pods/demo-kafka-0", pod("new"));
    EXPECT_EQ(replace(0), false);
}

TEST_F(PodReplacement, IsAlsoForAPodFromBeforeARotation) {
    const auto rotated = parse_rfc3339("2026-01-02T00:00:00Z").value();
    for (const auto* const created : {"2026-01-02T00:00:05Z", "2026-01-01T00:00:00Z"}) {
        auto present = pod("new");
        present["metadata"]["creationTimestamp"] = created;
        server_.put("pods/demo-kafka-1", present);
        EXPECT_EQ(run_here(replace_outdated(server_.api(), "demo", cluster_.nodes[1], {}, rotated)),
                  parse_rfc3339(created).value() < rotated);
    }
}

TEST_F(PodReplacement, NeverMeetsTheNextPod) {
    server_.before = [&](const std::string& call) -> std::optional<http::Response> {
        if (call == "delete pods/demo-kafka-0") {
            server_.remove("pods/demo-kafka-0");
            server_.put("pods/demo-kafka-0", pod("new"));
        }
        return std::nullopt;
    };
    EXPECT_EQ(replace(0), true);
    EXPECT_FALSE(server_.object("pods/demo-kafka-0").isNull());
}

}  // namespace
}  // namespace ballast::coordinator
