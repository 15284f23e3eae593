// Seeded moves, judged only by the promise of a cutover.
#include <gmock/gmock.h>

#include <cstdlib>
#include <iostream>

#include "common/base/text.hpp"
#include "tests/sim/mirror/move.hpp"

namespace ballast::mirror {
namespace {

using ::testing::HasSubstr;

constexpr Millis kWork = 120'000;
constexpr const char* kNoneBroken = "no promise was broken";

std::uint64_t histories(std::int64_t usual) {
    const char* const factor = std::getenv("BALLAST_SIM_FACTOR");
    return static_cast<std::uint64_t>(usual *
                                      parse_integer(factor == nullptr ? "" : factor).value_or(1));
}

struct Ending {
    bool is_cut_over = false;
    std::string broken = {};
    std::string reason = {};  // This is why the last attempt has not succeeded.
};

// The operator tries three times, and accepts no loss. Without `scan_bytes`, keys are compared only
// where offsets and times leave a doubt, as in a large topic.
Ending finish_move(Move& move, const Traffic& traffic = {}, std::int64_t scan_bytes = 0) {
    Ending ending;
    move.wait_until_copied();
    for (int attempt = 0; attempt < 3 && !ending.is_cut_over; ++attempt) {
        auto own = traffic;
        const auto outcome = move.cut_over(own, {.scan_bytes = scan_bytes});
        ending.is_cut_over = outcome && outcome->refusals.empty();
        if (ending.is_cut_over) {
            ending.broken = move.broken_promise();
        } else {
            ending.reason = outcome ? outcome->refusals.front().message : outcome.error().message;
            move.wait(10'000);
        }
    }
    return ending;
}

TEST(MirrorSimulation, ACutoverThatSucceedsKeepsItsPromise) {
    std::uint64_t moved = 0;
    const auto count = histories(150);
    for (std::uint64_t seed = 0; seed < count; ++seed) {
        sim::Random random(~seed);
        Move move(seed, MoveFaults::pick(random));
        move.work(kWork);
        const auto ending = finish_move(move, {}, seed % 3 == 0 ? kMebi : 0);
        ASSERT_EQ(ending.broken, "") << "seed " << seed;
        moved += ending.is_cut_over ? 1 : 0;
    }
    std::cout << moved << " of " << count << " moves with faults were cut over\n";
    EXPECT_GT(moved, count / 5) << "refusing every time would keep the promise too";
}

TEST(MirrorSimulation, DoesNotTakeARevivedKeyForAnExpiredOne) {
    constexpr std::uint64_t kSeed = 357;
    sim::Random random(~kSeed);
    auto faults = MoveFaults::pick(random);
    faults.shrinking_isrs = faults.share_group = false;
    Move move(kSeed, faults);
    move.work(kWork);
    EXPECT_EQ(finish_move(move, {}, kMebi).broken, "");
}

TEST(MirrorSimulation, MostMovesWithoutFaultsAreCutOver) {
    std::uint64_t moved = 0;
    const auto count = histories(30);
    std::string reason;
    for (std::uint64_t seed = 0; seed < count; ++seed) {
        Move move(seed, {.share_group = seed % 2 == 0});
        move.work(kWork);
        const auto ending = finish_move(move, {}, seed % 3 == 0 ? kMebi : 0);
        ASSERT_EQ(ending.broken, "") << "seed " << seed;
        moved += ending.is_cut_over ? 1 : 0;
        reason = ending.is_cut_over ? reason : ending.reason;
    }
    std::cout << moved << " of " << count << " moves without faults were cut over\n";
    EXPECT_GE(moved, count * 9 / 10) << reason;
}

TEST(MirrorSimulation, WaitsOutQuotasAndLeaderChanges) {
    int throttled = 0;
    for (std::uint64_t seed = 0; seed < histories(10); ++seed) {
        Move move(seed, {.quota = true, .moving_leaders = true});
        move.work(kWork / 4);
        move.wait_until_copied();
        Traffic traffic;
        const auto outcome = move.cut_over(traffic);
        ASSERT_TRUE(outcome) << "seed " << seed << ": " << outcome.error().message;
        ASSERT_TRUE(outcome->refusals.empty()) << outcome->refusals.front().message;
        throttled += traffic.throttled;
    }
    EXPECT_GT(throttled, 0);
}

// Returns false if the cutover has fewer writes.
bool survives_failed_write(int write, Traffic::Failure failure) {
    Move move(1, {.rehearsal = true, .share_group = true});
    move.work(kWork / 6);
    move.wait_until_copied();
    Traffic traffic{.failing_write = write, .failure = failure};
    (void)move.cut_over(traffic);
    if (move.state().phase != Phase::cut_over) {
        move.wait(traffic.is_dead ? 320'000 : 15'000);
        EXPECT_TRUE(move.copies()) << "the mirror is stranded";
        move.work(kWork / 6);
    }
    const auto ending = finish_move(move);
    EXPECT_TRUE(ending.is_cut_over) << ending.reason;
    EXPECT_EQ(ending.broken, "");
    EXPECT_EQ(move.target.topics.at("events").settings.value("max.message.bytes"), "1048588");
    return traffic.writes > write;
}

TEST(MirrorSimulation, ACutoverThatFailsAtAnyWriteLetsTheCopyGoOnAndCanBeRepeated) {
    using enum Traffic::Failure;
    for (const auto failure : {refused, applied, kills}) {
        int write = 0;
        for (bool has_more = true; has_more; ++write) {
            SCOPED_TRACE(testing::Message()
                         << "write " << write << ", failure " << static_cast<int>(failure));
            has_more = survives_failed_write(write, failure);
        }
        EXPECT_GT(write, 6);
    }
}

TEST(MirrorSimulation, AReadingThatFailsAtAnyWriteBreaksNoPromise) {
    for (std::uint64_t write = 0; write < histories(30); ++write) {
        Move move(write, {.slow_copier = true, .short_tombstones = true});
        move.run_traffic = {
            .failing_write = static_cast<int>(write % 30),
            .failure = write % 2 == 0 ? Traffic::Failure::refused : Traffic::Failure::applied};
        move.work(kWork);
        ASSERT_EQ(finish_move(move).broken, "") << "write " << write;
    }
}

// Each hides from the code the fact that the released version has not looked at.
std::string first_broken_promise(MoveFaults faults, const Traffic& blind,
                                 std::uint64_t count = 100) {
    for (std::uint64_t seed = 0; seed < count; ++seed) {
        Move move(seed, faults);
        move.run_traffic = blind;
        move.work(kWork);
        if (auto ending = finish_move(move, blind); !ending.broken.empty()) {
            return ending.broken;
        }
    }
    return kNoneBroken;
}

TEST(MirrorSimulation, FindsRecordsThatAreLeftBehind) {
    EXPECT_THAT(first_broken_promise({.backlog_left_behind = true},
                                     {.hidden_offsets = Move::kLeftBehindTopic}),
                HasSubstr("of shuffle-0"));
}

TEST(MirrorSimulation, FindsARevivedKey) {
    const auto hide = [](const std::string&, const std::string&, Settings& settings) {
        settings["delete.retention.ms"] = "86400000";
    };
    EXPECT_THAT(first_broken_promise({.slow_copier = true, .short_tombstones = true},
                                     {.edit_settings = hide}),
                HasSubstr("has another last value"));
}

TEST(MirrorSimulation, FindsRecordsThatOnlyTheTargetHasRemoved) {
    const auto hide = [](const std::string&, const std::string& topic, Settings& settings) {
        if (topic == "events" || topic == "limited") {
            settings["cleanup.policy"] = "delete";
        }
    };
    EXPECT_THAT(first_broken_promise({.slow_groups = true, .other_target_settings = true},
                                     {.edit_settings = hide}),
                HasSubstr("cannot read offset"));
}

TEST(MirrorSimulation, FindsRecordsThatASourceUnderMinIsrHides) {
    const MoveFaults faults{.shrinking_isrs = true};
    EXPECT_THAT(first_broken_promise(faults, {.hides_unreplicated = true}),
                HasSubstr("cannot read offset"));
    EXPECT_EQ(first_broken_promise(faults, {}, histories(20)), kNoneBroken);
}

TEST(MirrorSimulation, FindsAShareGroupWithoutAPosition) {
    EXPECT_THAT(first_broken_promise({.share_group = true}, {.hides_share_groups = true}),
                HasSubstr("workers cannot read offset"));
}

}  // namespace
}  // namespace ballast::mirror
