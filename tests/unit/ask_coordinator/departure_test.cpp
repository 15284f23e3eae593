#include "agent/stop/departure.hpp"

#include <gmock/gmock.h>
#include <json/value.h>

#include <deque>

#include "common/http/envelope.hpp"
#include "tests/unit/ask_coordinator/coordinator_fixture.hpp"

namespace ballast::agent {
namespace {

using std::chrono::seconds;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

TEST(DepartureIsDue, WhenItsTimeIsOver) {
    struct Row {
        const char* words;
        DepartureFacts facts;
        bool due;
    };
    const Row rows[] = {
        {"the coordinator says no", {.waited = seconds{60}}, false},
        {"it has said no for as long as a pod can wait", {.waited = seconds{180}}, true},
        {"no coordinator for a moment", {.waited = seconds{19}, .silent = seconds{19}}, false},
        {"no coordinator",
         {.waited = seconds{20}, .silent = seconds{20}, .unneeded = seconds{20}},
         true},
        {"brokers still need this server", {.waited = seconds{60}, .silent = seconds{60}}, false},
        {"they have ended",
         {.waited = seconds{60}, .silent = seconds{60}, .unneeded = seconds{5}},
         true},
        {"they do not end", {.waited = seconds{120}, .silent = seconds{120}}, true},
    };
    for (const auto& [words, facts, due] : rows) {
        EXPECT_EQ(is_departure_due(facts), due) << words;
    }
}

class AwaitDeparture : public test::CoordinatorFixture {
  protected:
    AwaitDeparture() : CoordinatorFixture("POST", "/v1/departures") {}

    http::Response answer() override {
        Json::Value body;
        body["answer"] = answers_.front();
        body["blockers"][0]["message"] = "orders-1 has none to spare";
        answers_.pop_front();
        return http::json_response(body);
    }

    SystemClock clock_;
    std::deque<std::string> answers_;
    std::vector<std::string> log_;
};

TEST_F(AwaitDeparture, EndsWithTheCoordinatorsYes) {
    answers_ = {"no", "unknown", "yes"};
    bool may_end = false;
    await_departure(context_.get_executor(),
                    {.folders = node_,
                     .identity = {.role = Role::kafka, .name = "kafka-0"},
                     .coordinator = kCoordinator,
                     .clock = clock_,
                     .log = [this](const std::string& line) { log_.push_back(line); }},
                    [&] { may_end = true; });
    run_until([&] { return may_end; });
    EXPECT_THAT(asked_by_, ElementsAre("kafka-0", "kafka-0", "kafka-0"));
    EXPECT_THAT(log_, ElementsAre(HasSubstr("orders-1 has none to spare"))) << "told once";
}

}  // namespace
}  // namespace ballast::agent
