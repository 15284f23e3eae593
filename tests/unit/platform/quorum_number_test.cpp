#include "coordinator/platform/kubernetes/quorum_number.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/cluster/roles.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

ClusterFiles chart_with(int servers, int controllers, std::string_view phase = "") {
    ClusterFiles files;
    files.document.zookeeper.replicas = servers;
    files.document.controllers = {.replicas = controllers, .migration = std::string(phase)};
    for (const auto role : kAllRoles) {
        for (int i = 0; i < replicas_of(files.document, role); ++i) {
            const int id = kRoles[role].first_id + i;
            files.nodes.nodes.push_back(
                {.name = fmt::format("{}-{}", to_string(role), id), .role = role, .id = id});
        }
    }
    return files;
}

TEST(QuorumNumber, FirstControllersGetTheIdThatZooKeeperHas) {
    auto view = test::cluster_of(3, 3, {});
    for (auto& node : view.nodes) {
        node.controllers = "";
    }
    EXPECT_FALSE(next_quorum_step(chart_with(3, 0), chart_with(3, 3), view).files);
    view.kafka.cluster_id = "of-zookeeper";
    const auto files = next_quorum_step(chart_with(3, 0), chart_with(3, 3), view).files.value();
    EXPECT_EQ(files.nodes.quorum_for(Role::controller).cluster_id, "of-zookeeper");
    EXPECT_EQ(files.document.controllers.migration, "prepared");
}

TEST(QuorumNumber, ZooKeeperGoesOnceAllControllersHaveLeftIt) {
    auto view = test::quorum_of(3, 3, {}, true);
    EXPECT_FALSE(next_quorum_step(chart_with(3, 3, "finalized"), chart_with(0, 3), view).files);
    for (auto& node : view.nodes) {
        node.metadata_from = MetadataFrom::controllers;
    }
    EXPECT_THAT(next_quorum_step(chart_with(3, 3, "moved"), chart_with(0, 3), view).waits,
                testing::HasSubstr("finalize"));
    EXPECT_THAT(next_quorum_step(chart_with(3, 3, "moved"), chart_with(3, 0), view).waits,
                testing::HasSubstr("revert"));
    const auto files =
        next_quorum_step(chart_with(3, 3, "finalized"), chart_with(0, 3), view).files.value();
    EXPECT_EQ(to_yaml(files.document), to_yaml(chart_with(0, 3).document));
    EXPECT_TRUE(files.nodes.zookeepers().empty());
}

}  // namespace
}  // namespace ballast::coordinator
