// Agents that died, told from those that were asked to end, with a crash at each step.
#include "agent/events/agent_deaths.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <stdlib.h>

#include "tests/unit/base/scripted_calls.hpp"

namespace ballast::agent {
namespace {

using std::chrono::minutes;
using test::Crash;
using test::ScriptedCalls;
using ::testing::HasSubstr;

const WallTime kNoon = WallTime{} + std::chrono::hours{12};

TEST(RecentDeaths, AreToldForAnHour) {
    struct Row {
        AgentDeaths deaths;
        WallTime now;
        std::string words;
    };
    const Row rows[] = {
        {{}, kNoon, ""},
        {{}, WallTime{}, ""},
        {{1, kNoon},
         kNoon + minutes{59},
         "the node's agent exited unexpectedly once, most recently at 1970-01-01T12:00:00Z; the "
         "JVM was not affected"},
        {{3, kNoon},
         kNoon,
         "the node's agent exited unexpectedly 3 times, most recently at 1970-01-01T12:00:00Z; the "
         "JVM was not affected"},
        {{3, kNoon}, kNoon + minutes{60}, ""},
        // A clock that was set back, by little and by much.
        {{1, kNoon},
         kNoon - minutes{5},
         "the node's agent exited unexpectedly once, most recently at 1970-01-01T12:00:00Z; the "
         "JVM was not affected"},
        {{1, kNoon}, kNoon - minutes{60}, ""},
    };
    for (const auto& row : rows) {
        EXPECT_EQ(recent_deaths(row.deaths, row.now), row.words);
    }
}

class Lives : public ::testing::Test {
  protected:
    void TearDown() override { std::filesystem::remove_all(folder_); }

    AgentLife life(FileCalls& calls = system_files()) const {
        return {folder_ / "mark", folder_ / "deaths.json", calls};
    }

    std::filesystem::path folder_ = [] {
        std::string pattern = ::testing::TempDir() + "ballast-deaths-XXXXXX";
        return std::filesystem::path(::mkdtemp(pattern.data()));
    }();
};

TEST_F(Lives, OnlyThoseThatNobodyAskedToEndAreDeaths) {
    EXPECT_FALSE(life().begin("init 1", kNoon).died) << "the first of all";
    auto next = life().begin("init 1", kNoon);
    EXPECT_TRUE(next.died);
    EXPECT_EQ(next.deaths, (AgentDeaths{1, kNoon}));
    life().end();
    next = life().begin("init 1", kNoon + minutes{1});
    EXPECT_FALSE(next.died) << "the one before was told to end";
    EXPECT_EQ(next.deaths, (AgentDeaths{1, kNoon}));
    next = life().begin("init 2", kNoon + minutes{2});
    EXPECT_FALSE(next.died) << "it went with its init";
    next = life().begin("init 2", kNoon + minutes{3});
    EXPECT_EQ(next.deaths, (AgentDeaths{2, kNoon + minutes{3}}));
    EXPECT_EQ(next.problem, "");
}

TEST_F(Lives, ADamagedCountBeginsAnewAndIsTold) {
    ASSERT_TRUE(write_file_durably(folder_ / "deaths.json", "{\"count\":"));
    EXPECT_THAT(life().begin("init", kNoon).problem, HasSubstr("deaths.json"));
    EXPECT_EQ(life().begin("init", kNoon).deaths.count, 1U);
    EXPECT_EQ(life().begin("init", kNoon).problem, "");
}

TEST_F(Lives, ADiskThatTakesNothingHidesNoDeath) {
    life().begin("init", kNoon);
    ScriptedCalls full;
    full.fail_at = 1;
    full.error = ENOSPC;
    const auto history = life(full).begin("init", kNoon);
    EXPECT_TRUE(history.died);
    EXPECT_EQ(history.deaths.count, 1U);
    EXPECT_THAT(history.problem, HasSubstr("No space left"));
}

// Who dies while he counts the one before him is counted by the next, or in his place.
TEST_F(Lives, ACrashAtAnyStepLosesNoOlderDeath) {
    life().begin("init", kNoon);
    life().begin("init", kNoon);
    ScriptedCalls all;
    ASSERT_EQ(life(all).begin("init", kNoon).deaths.count, 2U);
    ASSERT_GT(all.done.size(), 4U);
    std::uint64_t before = 2;
    for (int step = 0; step < static_cast<int>(all.done.size()); ++step) {
        if (all.done[static_cast<std::size_t>(step)] == "close") {
            continue;  // in a destructor, where a test cannot crash
        }
        ScriptedCalls calls;
        calls.crash_at = step;
        EXPECT_THROW(life(calls).begin("init", kNoon), Crash) << step;
        const auto next = life().begin("init", kNoon);
        EXPECT_TRUE(next.died) << step;
        EXPECT_GT(next.deaths.count, before) << step;
        EXPECT_LE(next.deaths.count, before + 2) << step;
        before = next.deaths.count;
    }
}

}  // namespace
}  // namespace ballast::agent
