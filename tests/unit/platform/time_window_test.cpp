#include "coordinator/platform/kubernetes/time_window.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast::coordinator {
namespace {

using ::testing::HasSubstr;
using namespace std::chrono_literals;

// A Saturday.
constexpr WallTime kSaturday = std::chrono::sys_days{std::chrono::year{2026} / 12 / 26};

bool is_open(const char* text, WallTime now) {
    const auto window = TimeWindow::parse(text);
    EXPECT_TRUE(window) << text;
    return window && window->is_open(now);
}

TEST(TimeWindow, IsOpenFromItsBeginningToItsEnd) {
    EXPECT_FALSE(is_open("Sat 02:00-05:00", kSaturday + 2h - 1s));
    EXPECT_TRUE(is_open("Sat 02:00-05:00", kSaturday + 2h));
    EXPECT_TRUE(is_open("Sat 02:00-05:00", kSaturday + 5h - 1s));
    EXPECT_FALSE(is_open("Sat 02:00-05:00", kSaturday + 5h));
    EXPECT_FALSE(is_open("Sat 02:00-05:00", kSaturday + 24h + 3h));
    EXPECT_TRUE(is_open("02:00-05:00", kSaturday + 24h + 3h));
    EXPECT_TRUE(is_open("00:00-24:00", kSaturday + 24h - 1s));
}

TEST(TimeWindow, GoesOnAfterMidnight) {
    EXPECT_TRUE(is_open("Fri 22:00-04:00", kSaturday + 3h));
    EXPECT_FALSE(is_open("Fri 22:00-04:00", kSaturday + 23h));
    EXPECT_FALSE(is_open("Sat 22:00-04:00", kSaturday + 3h));
    EXPECT_TRUE(is_open("Sat 22:00-04:00", kSaturday + 24h + 3h));
}

TEST(TimeWindow, TakesDaysAsPeopleWriteThem) {
    for (const auto* text : {"sat 1:00-2:00", "Fri-Sun 01:00-02:00", "Tue,SAT 01:00-02:00",
                             "Fri-Mon 01:00-02:00", " Mon, Sat 01:00-02:00 "}) {
        EXPECT_TRUE(is_open(text, kSaturday + 90min)) << text;
    }
    EXPECT_FALSE(is_open("Sun-Fri 01:00-02:00", kSaturday + 90min));
}

TEST(TimeWindow, SaysWhatWouldBeRight) {
    for (const auto* text :
         {"", "Sat", "Sat 02:00", "Sat 02:00-25:00", "Sat 2-5", "Sot 02:00-05:00",
          "Sat 02:00-02:00", "Sat 02:60-05:00", "02:00-05:00 Sat"}) {
        const auto window = TimeWindow::parse(text);
        ASSERT_FALSE(window) << text;
        EXPECT_THAT(window.error().message, HasSubstr("Sat 02:00-05:00"));
    }
}

}  // namespace
}  // namespace ballast::coordinator
