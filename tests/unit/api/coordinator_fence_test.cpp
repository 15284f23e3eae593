#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/unit/api/api_fixture.hpp"

namespace ballast::test {
namespace {

TEST(CoordinatorFence, RefusesEveryChangeFromALowerPlacementAlsoAfterARestart) {
    Api api;
    ASSERT_TRUE(make_folders(api.parts.folders.state()));
    const auto is_fenced = [&](const std::string& path, http::Role role) {
        return api.call("POST", path, role, "{}").body.contains(kCoordinatorReplaced);
    };
    EXPECT_FALSE(is_fenced("/v1/commands", http::Role::coordinator));
    api.headers[kPlacementHeader] = "9 c.example";
    api.call("GET", "/v1/node", http::Role::viewer);  // Only a coordinator can raise it.
    api.headers[kPlacementHeader] = "7 b.example";
    EXPECT_FALSE(is_fenced("/v1/commands", http::Role::coordinator));
    for (const auto* lower : {"6 a.example", "", "nonsense"}) {
        api.headers[kPlacementHeader] = lower;
        EXPECT_TRUE(is_fenced("/v1/commands", http::Role::coordinator));
        EXPECT_TRUE(is_fenced("/v1/desired-state", http::Role::coordinator));
        EXPECT_FALSE(is_fenced("/v1/commands", http::Role::operator_));
        EXPECT_THAT(api.call("GET", "/v1/node", http::Role::coordinator).body,
                    testing::HasSubstr("7 b.example"));
    }
    agent_api::NodeReport report;
    agent::CoordinatorFence(api.parts.folders, api.parts.disk, api.parts.clock).describe(report);
    EXPECT_EQ(report.placement, "7 b.example");
}

}  // namespace
}  // namespace ballast::test
