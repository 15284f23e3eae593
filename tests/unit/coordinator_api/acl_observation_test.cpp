// The routes of `acl missing`, and the observation that they start.
#include <gmock/gmock.h>

#include "common/http/envelope.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/usage/acl_observation_keeper.hpp"
#include "tests/unit/acls/hasty_clock.hpp"
#include "tests/unit/coordinator_api/api_fixture.hpp"
#include "tests/unit/coordinator_api/schema.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::HasSubstr;

constexpr const char* kObservations = "/v1/acl-observations";

TEST(AclObservationRoutes, RunOneAtATimeUnlessNobodyReadsIt) {
    Api api;
    EXPECT_EQ(api.post(kObservations, "{}").status, 403) << "it changes log levels";
    const auto started = json(api.order(kObservations, R"({"seconds":600})"));
    const auto path = fmt::format("{}/{}", kObservations, started["id"].asString());
    const auto first = api.parts.usage.acls;
    api.clock.pass(std::chrono::seconds{14});
    EXPECT_EQ(json(api.get_as_operator(path))["complete"], false);
    api.clock.pass(std::chrono::seconds{14});
    EXPECT_EQ(code_of(api.order(kObservations, "{}")), "OBSERVATION_RUNNING");
    EXPECT_FALSE(first->ends_now);
    api.clock.pass(std::chrono::seconds{1});
    const auto second = json(api.order(kObservations, "{}"));
    EXPECT_TRUE(first->ends_now);
    EXPECT_EQ(code_of(api.order(path + "/finish", "{}")), "NO_OBSERVATION");
    EXPECT_FALSE(api.parts.usage.acls->ends_now);

    const auto later = fmt::format("{}/{}/finish", kObservations, second["id"].asString());
    api.parts.usage.acls->outcome = MissingAcls{};
    const auto done = json(api.order(later, "{}"));
    EXPECT_EQ(done["complete"], true);
    api.parts.usage.acls->gaps["kafka-1"] = "kafka-1 stopped or restarted";
    EXPECT_EQ(json(api.order(later, "{}"))["complete"], false);
    const auto document = json(api.get("/openapi.json"));
    for (const auto& value : {started, done}) {
        EXPECT_THAT(
            mismatches(document, document["components"]["schemas"]["AclObservation"], value),
            testing::IsEmpty());
    }
}

TEST(AclObservationRoutes, RefuseWrongInputAndAttachedClusters) {
    Api api;
    for (const char* body : {"", "[]", R"({"seconds":0})", R"({"seconds":86401})",
                             R"({"seconds":null})", R"({"for":30})"}) {
        EXPECT_EQ(api.order(kObservations, body).status, 400) << body;
    }
    api.view().agentless = std::make_shared<Agentless>();
    EXPECT_EQ(code_of(api.order(kObservations, "{}")), "NEEDS_AGENTS");
    EXPECT_FALSE(api.parts.usage.acls);
}

// It has seen one write to a topic with its node's name.
struct TallyingAgent final : agent_api::Agent {
    using Script = std::function<Result<std::string>(const agent_api::AclUsesRequest&)>;
    std::string node;
    Script gap = [](const auto&) { return ""; };

    boost::asio::awaitable<Result<std::string>> ask(http::ClientRequest request,
                                                    std::chrono::milliseconds /*limit*/) override {
        const auto asked = agent_api::read_acl_uses_request(request.body).value();
        agent_api::AclUses uses{.total = 1};
        CO_TRY(uses.gap, gap(asked));
        if (asked.known == 0) {
            uses.uses.push_back({"User:a", "WRITE", "TOPIC", node});
        }
        co_return to_json(to_json_value(uses));
    }
};

class AclObservations : public testing::Test {
  protected:
    AclObservations() {
        api_.view().kafka.brokers.resize(1);
        api_.view().kafka.brokers[0].id = 0;
        api_.view().nodes = {{.name = "kafka-0", .role = Role::kafka},
                             {.name = "controller-100", .role = Role::controller},
                             {.name = "zookeeper-1", .role = Role::zookeeper}};
    }

    boost::asio::awaitable<Result<AclObservation>> run() {
        const GateParts parts{.view = api_.parts.view,
                              .clock = clock_,
                              .operations = api_.operations,
                              .agent = [this](const std::string& node) {
                                  agents_[node].node = node;
                                  return &agents_[node];
                              }};
        AclObservation observation{.duration = std::chrono::seconds{5},
                                   .read = clock_.steady() - unread_};
        co_await observe_acls(parts, observation,
                              []() -> boost::asio::awaitable<Result<std::vector<kafka::Acl>>> {
                                  co_return std::vector<kafka::Acl>();
                              });
        co_return observation;
    }

    // Returns the gaps if the controller's agent follows this script.
    std::string gaps_with(TallyingAgent::Script script) {
        agents_["controller-100"].gap = std::move(script);
        std::string gaps;
        const auto observation = run_here(run()).value();
        for (const auto& [node, gap] : observation.gaps) {
            gaps += gap;
        }
        return gaps;
    }

    Api api_;
    std::chrono::minutes unread_{0};
    ballast::test::HastyClock clock_;
    std::map<std::string, TallyingAgent> agents_;
};

TEST_F(AclObservations, CoverBrokersAndControllers) {
    const auto observation = run_here(run()).value();
    EXPECT_THAT(observation.gaps, testing::IsEmpty());
    EXPECT_THAT(observation.outcome.value_or(MissingAcls{}).acls,
                testing::ElementsAre(testing::Field(&kafka::Acl::name, "controller-100"),
                                     testing::Field(&kafka::Acl::name, "kafka-0")));
}

TEST_F(AclObservations, HaveAGapForAForeignBrokerAndEndIfNobodyReadsThem) {
    api_.view().kafka.brokers.emplace_back().id = 7;
    unread_ = std::chrono::minutes{2};
    EXPECT_THAT(gaps_with(TallyingAgent().gap),
                testing::AllOf(HasSubstr("broker 7 is not a node"), HasSubstr("ended early")));
}

TEST_F(AclObservations, HaveAGapUnlessEveryNodeWasObservedThroughout) {
    const auto silent_if = [](auto is_silent) {
        return [is_silent](const agent_api::AclUsesRequest& asked) mutable -> Result<std::string> {
            return is_silent(asked) ? fail(ErrorKind::timed_out, "silent") : Result<std::string>();
        };
    };
    EXPECT_THAT(gaps_with(silent_if([](auto asked) { return asked.is_first; })),
                HasSubstr("controller-100 could not be observed at the beginning"));
    EXPECT_THAT(gaps_with(silent_if([](auto asked) { return asked.is_last; })),
                HasSubstr("at the end"));
    EXPECT_EQ(gaps_with(silent_if([lost = 0](auto asked) mutable {
                  return asked.is_last ? lost++ == 0 : !asked.is_first;
              })),
              "");
    EXPECT_EQ(gaps_with([](auto asked) { return asked.is_first || asked.is_last ? "" : "lost"; }),
              "controller-100 lost");
    EXPECT_THAT(gaps_with([](auto) { return fail(ErrorKind::not_found, "", http::kUnknownRoute); }),
                HasSubstr("`ballast update`"));
    EXPECT_EQ(gaps_with([this](auto) {
                  api_.view().nodes.push_back({.name = "kafka-1", .role = Role::kafka});
                  return "";
              }),
              "kafka-1 was added meanwhile");
}

}  // namespace
}  // namespace ballast::coordinator::test
