// A preview and the request that follows it get the same verdict.
#include <gmock/gmock.h>

#include "common/base/advice.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/preview/preview.hpp"
#include "tests/unit/coordinator_api/api_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

Preview preview_of(Api& api, const std::string& path, const std::string& body = "{}") {
    const auto answer = api.order(path, body);
    EXPECT_EQ(answer.status, 200) << answer.body;
    return api::read<Preview>(json(answer)["preview"]).value();
}

Json::Value with_setting(const Api& api, const std::string& key, const std::string& value) {
    auto wanted = api.document;
    wanted.kafka.config[key] = value;
    return json_object({{"document", document::to_yaml(wanted)}});
}

ClusterView cluster_at_min_isr() {
    return cluster_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1}}}}});
}

TEST(Previews, OfAConfigurationAreRefusedExactlyIfTheRequestIs) {
    for (const auto& [key, value] :
         {std::pair{"queued.max.requests", "601"}, {"log.retention.ms", "3600000"}}) {
        for (const int state : {0, 1, 2}) {
            auto api =
                state == 1 ? std::make_unique<Api>(cluster_at_min_isr()) : std::make_unique<Api>();
            if (state == 2) {
                ASSERT_EQ(api->order("/v1/operations", R"({"kind":"roll"})").status, 201);
            }
            auto body = with_setting(*api, key, value);
            const auto preview = preview_of(*api, "/v1/diff", to_json(body));
            EXPECT_EQ(preview.refusals.empty(), state == 0) << key << state;
            body["kind"] = "apply";
            for (const auto& member : preview.accepts) {
                body[member] = true;
            }
            EXPECT_EQ(api->order("/v1/operations", to_json(body)).status, state == 0 ? 201 : 409);
        }
    }
}

TEST(Previews, NameTheLossItsUnitsAndTheRestarts) {
    Api api;
    const auto preview =
        preview_of(api, "/v1/diff", to_json(with_setting(api, "log.retention.ms", "3600000")));
    EXPECT_EQ(preview.object, "cluster " + api.view().cluster);
    EXPECT_THAT(preview.losses, ElementsAre(HasSubstr("(default -> 1h")));
    EXPECT_THAT(preview.accepts, ElementsAre("accept_loss"));
    EXPECT_THAT(preview.restarts, ElementsAre("kafka-0", "kafka-1", "kafka-2"));
}

TEST(Previews, OfASecondRollNameTheFirstAndTheMemberThatReplacesIt) {
    Api api;
    constexpr const char* kRequest = R"({"kind":"roll"})";
    EXPECT_THAT(preview_of(api, "/v1/plan", kRequest).refusals, IsEmpty());
    ASSERT_EQ(api.order("/v1/operations", kRequest).status, 201);
    const auto refusals = preview_of(api, "/v1/plan", kRequest).refusals;
    ASSERT_EQ(refusals.size(), 1U);
    EXPECT_EQ(refusals[0].code, "OPERATION_ACTIVE");
    EXPECT_EQ(refusals[0].option, "supersede");
    const auto refused = api.order("/v1/operations", kRequest);
    EXPECT_THAT(message_of(refused), HasSubstr("/supersede replaces"));
    EXPECT_THAT(message_with_flags(http::to_error(refused)), HasSubstr("--supersede replaces"));
    EXPECT_EQ(http::to_error(refused).message, refusals[0].message);
}

TEST(Previews, OfSteeringChangeNothing) {
    Api api;
    ASSERT_EQ(api.order("/v1/operations", R"({"kind":"roll"})").status, 201);
    const std::string plan = "/v1/plan/operations/roll-1/";
    EXPECT_THAT(preview_of(api, plan + "pause").summary, ElementsAre(HasSubstr("then waits")));
    EXPECT_THAT(preview_of(api, plan + "cancel").refusals, IsEmpty());
    EXPECT_TRUE(preview_of(api, plan + "resume").changes_nothing);
    EXPECT_EQ(json(api.get("/v1/operations/roll-1"))["state"], "RUNNING");
    ASSERT_EQ(api.order("/v1/operations/roll-1/cancel", "{}").status, 200);
    EXPECT_THAT(preview_of(api, plan + "pause").refusals,
                ElementsAre(Field(&Objection::code, "NOT_NOW")));
    EXPECT_EQ(code_of(api.order(plan + "rollback", "{}")), "NOTHING_TO_DO");
    EXPECT_EQ(api.order("/v1/plan/operations/roll-9/pause", "{}").status, 404);
}

TEST(Previews, OfANodeNameWhatItsAgentWouldRefuse) {
    Api api(cluster_at_min_isr());
    const auto stop =
        preview_of(api, "/v1/stop-reservations", R"({"nodes":["kafka-0"],"dry_run":true})");
    EXPECT_EQ(stop.object, "kafka-0");
    EXPECT_THAT(stop.refusals, Contains(Field(&Objection::code, "UNDER_MIN_ISR")));
    api.view().nodes.at(2).on_hold = true;
    EXPECT_THAT(preview_of(api, "/v1/plan/start", R"({"nodes":["kafka-2"]})").refusals,
                ElementsAre(Field(&Objection::code, "ON_HOLD")));
    EXPECT_EQ(api.order("/v1/plan/drain", R"({"nodes":["kafka-9"]})").status, 404);
    const auto invalid = api.order("/v1/plan/drain", R"({"nodes":[]})");
    EXPECT_EQ(json(invalid)["error"]["details"]["member"], "nodes");
}

}  // namespace
}  // namespace ballast::coordinator::test
