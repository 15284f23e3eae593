// Seeded moves, judged only by the promise of a cutover.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <cstdlib>
#include <iostream>

#include "common/base/text.hpp"
#include "tests/sim/mirror/move.hpp"

namespace ballast::mirror {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

constexpr Millis kWork = 120'000;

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
    Move move(kSeed, MoveFaults::pick(random));
    move.work(kWork);
    EXPECT_EQ(finish_move(move, {}, kMebi).broken, "");
}

TEST(MirrorSimulation, MostMovesWithoutFaultsAreCutOver) {
    std::uint64_t moved = 0;
    const auto count = histories(30);
    std::string reason;
    for (std::uint64_t seed = 0; seed < count; ++seed) {
        Move move(seed, {});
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
    Move move(1, {.rehearsal = true});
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
std::string first_broken_promise(MoveFaults faults, const Traffic& blind) {
    for (std::uint64_t seed = 0; seed < 100; ++seed) {
        Move move(seed, faults);
        move.run_traffic = blind;
        move.work(kWork);
        if (auto ending = finish_move(move, blind); !ending.broken.empty()) {
            return ending.broken;
        }
    }
    return "no promise was broken";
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

TEST(MirrorCutover, AcceptsALossOnlyInTheNamedTopic) {
    Move move(1, {.backlog_left_behind = true});
    move.work(kWork / 4);
    move.wait_until_copied();
    Traffic traffic;
    EXPECT_EQ(move.cut_over(traffic, {.accepts_loss_in = {"shufle"}}).error().kind,
              ErrorKind::invalid);
    EXPECT_EQ(move.cut_over(traffic, {.accepts_loss_in = {"events"}})->refusals.at(0).code,
              kLeftBehind);
    const auto outcome = move.cut_over(traffic, {.accepts_loss_in = {Move::kLeftBehindTopic}});
    EXPECT_TRUE(outcome->refusals.empty());
    EXPECT_THAT(outcome->lost_topics, testing::ElementsAre(Move::kLeftBehindTopic));
}

// Returns the refusals, or else the warnings.
std::string said_by(const Result<SwitchOutcome>& outcome) {
    if (!outcome) {
        return "error: " + outcome.error().message;
    }
    const bool is_refused = !outcome->refusals.empty();
    std::string text = is_refused ? "no\n" : "yes\n";
    for (const auto& [code, message] : is_refused ? outcome->refusals : outcome->warnings) {
        text += fmt::format("{}: {}\n", code, message);
    }
    return text;
}

class ReadyMove : public testing::Test {
  protected:
    Move move{1, {}};
    Traffic traffic;

    void SetUp() override { work(); }
    void work() {
        move.work(kWork / 4);
        move.wait_until_copied();
        move.wait(20'000);
    }
    std::string cut_over(const SwitchOptions& options = {}) {
        return said_by(move.cut_over(traffic, options));
    }
    // Adds a second mirror of the same source, which has copied all of the topic that stays behind.
    void add_second_mirror(Phase phase) {
        const PartitionName name{Move::kLeftBehindTopic, 0};
        const auto id = move.target.add_topic(name.first, 1, {}).id.text();
        move.source.groups["billing"][name] = 1;
        Records records;
        put(records, Definition{"old:9092", move.source.id, name.first, ".*"});
        put(records, phase, 0);
        put(records, id, MirroredTopic{.name = name.first, .source_id = "", .partitions = 1});
        put(records, id, TopicProgress{.partitions = {{.done = move.source.log(name).end}}});
        put(records, "given", {{"billing", {{id, {{0, {1, 1, true}}}}}}}, {});
        move.target.add_topic(state_topic("second"), 2, {});
        for (const auto& [key, value] : records) {
            move.target.log({state_topic("second"), partition_of_key(key)})
                .append({.key = key, .value = value});
        }
    }
};

TEST_F(ReadyMove, NamesTheMirrorThatAGroupStillWaitsFor) {
    add_second_mirror(Phase::copying);
    EXPECT_THAT(cut_over(), AllOf(StartsWith("yes"), HasSubstr("billing (mirror second)")));
}

TEST_F(ReadyMove, LeavesNothingBehindThatAnotherMirrorHasCutOver) {
    add_second_mirror(Phase::cut_over);
    EXPECT_THAT(cut_over({.is_dry_run = true}), StartsWith("yes"));
    move.source.log({Move::kLeftBehindTopic, 0}).append({.key = "late", .value = "1"});
    EXPECT_THAT(cut_over(), HasSubstr("billing in shuffle-0 (up to 1)"));
}

TEST_F(ReadyMove, RefusesToLeaveTheStateOfAStreamsApplicationBehind) {
    move.source.groups["billing-v2"][{Move::kLeftBehindTopic, 0}] = 0;
    for (const auto* const topic : {"billing-sums-changelog", "billing-v2-sums-changelog"}) {
        move.source.add_topic(topic, 1, {}).logs.front().append({.key = "a", .value = "1"});
    }
    EXPECT_THAT(cut_over(), AllOf(HasSubstr("billing in billing-sums-changelog-0"),
                                  Not(HasSubstr("billing-v2"))));
}

TEST_F(ReadyMove, CanGiveUpATopicWithoutALeader) {
    move.source.log({Move::kLeftBehindTopic, 0}).leader = -1;
    EXPECT_THAT(cut_over(), AllOf(HasSubstr(kLeftBehind), HasSubstr("has no leader")));
    EXPECT_THAT(cut_over({.accepts_loss_in = {Move::kLeftBehindTopic}}), StartsWith("yes"));
}

TEST_F(ReadyMove, FindsAKeyThatARehearsalHasWritten) {
    move.target.log({"table", 0}).append({.timestamp = move.clock.now, .key = "x", .value = "1"});
    work();
    EXPECT_THAT(cut_over(), AllOf(HasSubstr("another last value"), HasSubstr("table-0")));
}

TEST_F(ReadyMove, FindsKeysThatWerePurgedAfterTheyWereCopied) {
    auto& log = move.source.log({"windows", 0});
    log.trim(log.end);
    work();
    EXPECT_TRUE(std::ranges::any_of(move.state().progress, [](const auto& topic) {
        return topic.second.partitions.front().may_differ;
    }));
    EXPECT_THAT(cut_over(), AllOf(HasSubstr("another last value"), HasSubstr("windows-0")));
}

TEST_F(ReadyMove, AcceptsKeysThatOnlyTheSourcesSizeLimitHasDeleted) {
    move.source.topics.at("windows").settings.effective["retention.bytes"] = "200";
    move.target.topics.at("windows").settings.effective["retention.bytes"] = "100000";
    for (int i = 0; i < 4; ++i) {
        work();
    }
    ASSERT_GT(move.target.log({"windows", 0}).start, 0);
    EXPECT_THAT(cut_over(), StartsWith("yes"));
}

TEST_F(ReadyMove, RestoresTheLimitsThatTheSourceHasNow) {
    move.source.topics.at("events").settings.effective["max.message.bytes"] = "5000000";
    EXPECT_THAT(cut_over(), StartsWith("yes"));
    EXPECT_EQ(move.target.topics.at("events").settings.value("max.message.bytes"), "5000000");
}

TEST_F(ReadyMove, NamesAPartitionInWhichAGroupHasNoOffset) {
    move.source.groups["new"][{"table", 0}] = 0;
    EXPECT_THAT(cut_over(), AllOf(HasSubstr("NO_POSITION"), HasSubstr("new in table-1")));
}

TEST(MirrorCutover, SendsNoMoreRequestsForMorePartitions) {
    const auto requests = [](std::int32_t partitions) {
        Move move(1, {}, partitions);
        move.work(2000);
        move.wait_until_copied();
        for (auto& [name, offset] : move.source.groups["audit"]) {
            offset = 0;
        }
        Traffic traffic;
        EXPECT_TRUE(move.cut_over(traffic, {.scan_bytes = 0}).value().refusals.empty());
        return std::pair(traffic.other_requests, traffic.fetches);
    };
    const auto [few, few_fetches] = requests(6);
    const auto [many, many_fetches] = requests(120);
    EXPECT_LT(many, few * 3 / 2);
    EXPECT_LT(many_fetches, 4 * 120);
}

}  // namespace
}  // namespace ballast::mirror
