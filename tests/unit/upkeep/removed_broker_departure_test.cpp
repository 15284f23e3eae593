#include <gtest/gtest.h>

#include "tests/unit/coordinator_api/api_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

// kafka-3 has left the list of nodes and still runs.
Json::Value upkeep_departure(const std::vector<std::int32_t>& replicas) {
    auto view = cluster_of(4, 0, {{"orders", 2, {{replicas, replicas}}}});
    view.nodes.pop_back();
    Api api(std::move(view));
    return json(api.call(
        "POST", "/v1/departures",
        {.connection = {.address = "127.0.0.1", .name = "kafka-3", .role = http::Role::node}}));
}

TEST(UpkeepDeparture, ARemovedBrokerMayEndOnlyWithoutReplicas) {
    EXPECT_EQ(upkeep_departure({0, 1, 2})["answer"], "yes");
    const auto holding = upkeep_departure({0, 1, 3});
    EXPECT_TRUE(holding["answer"].isString());
    EXPECT_NE(holding["answer"], "yes");
}

}  // namespace
}  // namespace ballast::coordinator::test
