#include "coordinator/cli/up/first_verdict.hpp"

#include <gtest/gtest.h>
#include <json/value.h>

namespace ballast::cli {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

TEST(FirstVerdict, IsToldOnceItLasts) {
    EXPECT_TRUE(is_settled("OK", seconds{0}));
    EXPECT_FALSE(is_settled("DEGRADED", milliseconds{500})) << "replicas still catch up";
    EXPECT_TRUE(is_settled("DEGRADED", seconds{3}));
    EXPECT_TRUE(is_settled("UNSAFE", seconds{3}));
    EXPECT_FALSE(is_settled("UNKNOWN", seconds{9}));
}

TEST(FirstVerdict, FailsOnDeclarationsThatWaitingDoesNotApply) {
    const auto passes = [](const char* code, const char* severity) {
        Json::Value health;
        health["findings"][0]["code"] = code;
        health["findings"][0]["severity"] = severity;
        return check_no_declaration_left(health).has_value();
    };
    EXPECT_FALSE(passes("DECLARATION_REFUSED", "warning"));
    EXPECT_FALSE(passes("DECLARATIONS_OUTDATED", "warning"));
    EXPECT_TRUE(passes("DECLARATIONS_OUTDATED", "info"));
    EXPECT_TRUE(passes("UNDER_REPLICATED", "warning"));
}

TEST(FirstVerdict, IsWaitedForNoLongerThanTheDeadlineOrAPerson) {
    const Coordinator nobody{
        .cluster = "demo", .endpoint = {.address = "127.250.0.1", .port = 8080}, .token = "secret"};
    const SystemClock clock;
    const auto begin = clock.steady();
    EXPECT_EQ(await_verdict(nobody, clock, begin + milliseconds{250}, [] { return false; }),
              "UNKNOWN");
    EXPECT_GE(clock.steady() - begin, milliseconds{250});
    EXPECT_EQ(await_verdict(nobody, clock, begin + std::chrono::hours{1}, [] { return true; }),
              "UNKNOWN");
}

}  // namespace
}  // namespace ballast::cli
