#include "agent/health/jvm_figures.hpp"

#include <gtest/gtest.h>

namespace ballast::agent {
namespace {

using namespace std::chrono_literals;

// An answer to each request, with the attribute that it asks for.
std::vector<jmx::BeanReading> answers(const std::vector<jmx::BeanRequest>& requests,
                                      const std::vector<jmx::Value>& values) {
    std::vector<jmx::BeanReading> out;
    for (std::size_t i = 0; i < requests.size(); ++i) {
        out.push_back(
            {.attributes = {{requests[i].attributes.at(0), {}, values.at(i)}}, .error = {}});
    }
    return out;
}

jmx::Value number(std::int64_t value) {
    return {value};
}

TEST(BrokerFigures, AreReadInTheOrderOfTheirRequests) {
    const auto requests = broker_requests();
    ASSERT_EQ(requests.size(), 8U);
    const auto figures = broker_figures(answers(
        requests,
        {number(2), number(1), number(3), number(4), number(0), {0.875}, number(5), number(9)}));
    EXPECT_EQ(figures, (BrokerFigures{.state = "RECOVERY",
                                      .controller = true,
                                      .under_replicated = 3,
                                      .under_min_isr = 4,
                                      .at_min_isr = 5,
                                      .offline_log_dirs = 0,
                                      .request_handler_idle = 0.875,
                                      .leaders = 9}));
}

TEST(BrokerFigures, ThatTheBrokerDoesNotHaveYetAreNotKnown) {
    EXPECT_EQ(broker_figures({}), BrokerFigures{});
    std::vector<jmx::BeanReading> readings(6);
    readings[0].attributes = {{"Value", {}, number(1)}};
    readings[2].attributes = {{"Value", {}, {std::string("many")}}};
    EXPECT_EQ(broker_figures(readings), BrokerFigures{.state = "STARTING"});
    readings[0].attributes = {{"Value", {}, number(42)}};
    EXPECT_EQ(broker_figures(readings).state, "UNKNOWN");
}

TEST(GcFigures, AddUpAllCollectors) {
    std::vector<jmx::BeanReading> readings(2);
    readings[0].attributes = {{"CollectionCount", {}, number(3)},
                              {"CollectionTime", {}, number(40)}};
    readings[1].attributes = {{"CollectionCount", {}, number(1)},
                              {"CollectionTime", {}, number(-1)}};
    const auto total = gc_total(readings);
    EXPECT_EQ(total.pauses, 4);
    EXPECT_EQ(total.time, 40ms);
}

TEST(GcFigures, AreThoseOfTheLastMinute) {
    const SteadyTime start{};
    GcWindow window;
    EXPECT_FALSE(window.add(start, {.pauses = 100, .time = 900ms})) << "since when?";
    const auto first = window.add(start + 5s, {.pauses = 102, .time = 930ms});
    ASSERT_TRUE(first);
    EXPECT_EQ(first->pauses, 2);
    EXPECT_EQ(first->time, 30ms);
    EXPECT_EQ(first->span, 5s);
    const auto later = window.add(start + 62s, {.pauses = 110, .time = 1000ms});
    ASSERT_TRUE(later);
    EXPECT_EQ(later->pauses, 8);
    EXPECT_EQ(later->span, 57s);
}

}  // namespace
}  // namespace ballast::agent
