// The lists of measured topics and groups.
#include <gmock/gmock.h>
#include "tests/unit/coordinator_api/api_fixture.hpp"
#include "tests/unit/coordinator_api/schema.hpp"

namespace ballast::coordinator::test {
namespace {

TEST(UsageRoutes, FilterSortAndPageAsTheirSchemasSay) {
    Api api;
    auto& usage = api.parts.usage;
    for (int i = 0; i < 120; ++i) {
        usage.lag.groups.push_back({.name = "Group-" + std::to_string(i),
                                    .topics = {i % 2 == 0 ? "orders" : "deleted"},
                                    .records = i,
                                    .trend = {{api.clock.steady(), i}}});
    }
    usage.history.push_back({.at = api.clock.wall(), .bytes_in = 1.5});
    const auto page =
        json(api.get("/v1/usage/groups", {{"topic", "orders"}, {"sort", "lag"}, {"offset", "50"}}));
    EXPECT_EQ(page["total"].asInt(), 60);
    EXPECT_EQ(page["items"].size(), 10U);
    EXPECT_EQ(page["items"][0]["name"], "Group-18");
    EXPECT_EQ(json(api.get("/v1/usage/groups", {{"search", "group-11"}}))["total"].asInt(), 11);
    EXPECT_TRUE(
        json(api.get("/v1/usage/groups", {{"offset", "9223372036854775807"}}))["items"].empty());
    EXPECT_EQ(message_of(api.get("/v1/usage/groups", {{"sort", "size"}})),
              "sort=size: must be one of name, lag, lag_seconds, members, topic_lag");

    const auto topics = json(api.get("/v1/usage/topics"));
    EXPECT_EQ(topics["items"][0]["groups"], 60);
    EXPECT_TRUE(topics["items"][0]["bytes"].isNull());
    EXPECT_TRUE(usage.wants_topics);

    const auto document = json(api.get("/openapi.json"));
    for (const auto& [schema, value] : {std::pair{"GroupUsages", page},
                                        {"TopicUsages", topics},
                                        {"LoadHistory", json(api.get("/v1/usage/history"))}}) {
        EXPECT_THAT(mismatches(document, document["components"]["schemas"][schema], value),
                    testing::IsEmpty());
    }
}

TEST(UsageRoutes, ReportTheLagInOneTopic) {
    Api api;
    const auto behind = [](const char* topic, int partition, int lag) {
        return GroupPartition{.topic = topic, .partition = partition, .committed = 0, .end = lag};
    };
    api.parts.usage.lag.groups = LagTracker().update(
        {{.name = "a",
          .partitions = {behind("audit", 0, 900), behind("orders", 0, 1), behind("orders", 1, 2)}},
         {.name = "b", .partitions = {behind("orders", 0, 50)}}},
        api.clock.steady());
    const auto items =
        json(api.get("/v1/usage/groups", {{"topic", "orders"}, {"sort", "topic_lag"}}))["items"];
    EXPECT_EQ(items[0]["topic_lag"], 50);
    EXPECT_EQ(items[1]["topic_lag"], 3);
    EXPECT_EQ(items[1]["lag"], 903);
}

}  // namespace

}  // namespace ballast::coordinator::test
