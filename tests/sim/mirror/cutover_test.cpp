// What a switch says and does in particular situations.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include "tests/sim/mirror/move.hpp"

namespace ballast::mirror {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::StartsWith;

constexpr Millis kShortWork = 30'000;

TEST(MirrorCutover, AcceptsALossOnlyInTheNamedTopic) {
    Move move(1, {.backlog_left_behind = true});
    move.work(kShortWork);
    move.wait_until_copied();
    Traffic traffic;
    EXPECT_EQ(move.cut_over(traffic, {.accepts_loss_in = {"shufle"}}).error().kind,
              ErrorKind::invalid);
    EXPECT_EQ(move.cut_over(traffic, {.accepts_loss_in = {"events"}})->refusals.at(0).code,
              kLeftBehind);
    const auto outcome = move.cut_over(traffic, {.accepts_loss_in = {Move::kLeftBehindTopic}});
    EXPECT_TRUE(outcome->refusals.empty());
    EXPECT_THAT(outcome->lost_topics, ElementsAre(Move::kLeftBehindTopic));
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
        move.work(kShortWork);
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

TEST_F(ReadyMove, RefusesWhileTheSourceHidesAcknowledgedRecords) {
    const PartitionName name{"events", 0};
    move.source.log(name).in_sync = 1;
    EXPECT_THAT(cut_over({.is_dry_run = true}), StartsWith("yes")) << "nothing is hidden yet";
    move.produce(name, move.clock.now);
    move.wait(20'000);
    EXPECT_EQ(move.state().reading.records, 1);
    EXPECT_EQ(move.state().reading.problems.at(0).code, kUnreplicated);
    EXPECT_THAT(cut_over(), AllOf(StartsWith("no"), HasSubstr("events-0 (1 record)")));
    EXPECT_THAT(cut_over({.accepts_loss_in = {"events"}, .is_dry_run = true}), StartsWith("yes"));
    move.restore_isr(name);
    move.wait(20'000);
    EXPECT_THAT(cut_over(), StartsWith("yes"));
    EXPECT_EQ(move.broken_promise(), "");
}

TEST_F(ReadyMove, SeesAHiddenWriteAtAnyMomentBeforeItsLastCheck) {
    const PartitionName name{"events", 0};
    move.source.log(name).in_sync = 1;
    const auto advance = move.clock.advance;
    move.clock.advance = [&](Millis time) {
        if (!move.target.groups.empty() && move.source.log(name).unreplicated.empty()) {
            move.produce(name, move.clock.now);
        }
        advance(time);
    };
    EXPECT_THAT(cut_over(), HasSubstr("a producer has returned to: events-0"));
}

TEST_F(ReadyMove, RefusesToLeaveHiddenRecordsBehind) {
    const PartitionName name{Move::kLeftBehindTopic, 0};
    move.source.log(name).in_sync = 1;
    move.produce(name, move.clock.now);
    EXPECT_THAT(cut_over(), HasSubstr("billing in shuffle-0 (up to 1)"));
}

TEST_F(ReadyMove, ReadsTheSourceWhenItIsRepeated) {
    move.produce({Move::kLeftBehindTopic, 0}, move.clock.now);
    ASSERT_THAT(cut_over({.accepts_loss_in = {Move::kLeftBehindTopic}}), StartsWith("yes"));
    move.source.add_topic("__vendor", 1, {});
    EXPECT_EQ(
        cut_over(),
        "yes\nLOSS_ACCEPTED: the cutover has accepted a loss in: shuffle\n"
        "NOT_MIRRORED: the source also has topics that this mirror has not copied: shuffle\n");

    auto& log = move.source.log({"events", 1});
    log.append({.key = "late", .value = "1"});
    log.trim(log.end);
    move.source.topics.at("table").logs.emplace_back().append({.key = "new", .value = "1"});
    EXPECT_THAT(cut_over({.is_dry_run = true}),
                AllOf(StartsWith("no"), HasSubstr("events-1 (up to 1), table-2 (up to 1)")));
    EXPECT_THAT(cut_over({.accepts_loss_in = {"events", "table"}}), StartsWith("yes"));
    EXPECT_THAT(cut_over(), StartsWith("no")) << "a consent counts once";
}

TEST_F(ReadyMove, RefusesToLeaveATopicWithAReservedNameBehind) {
    Records records;
    put(records, Definition{"old:9092", move.source.id, "(?!shuffle).*", ".*"});
    move.target.log({state_topic("old"), 0}).append({.key = "mirror", .value = records["mirror"]});
    move.source.add_topic("__vendor", 1, {});
    EXPECT_THAT(cut_over({.is_dry_run = true}), AllOf(StartsWith("yes"), HasSubstr("__vendor")));
    move.source.add_topic("device-heartbeats", 1, {});
    EXPECT_THAT(cut_over(), AllOf(StartsWith("no"), HasSubstr("device-heartbeats")));
    EXPECT_THAT(cut_over({.accepts_loss_in = {"device-heartbeats"}}), StartsWith("yes"));
}

class SharedMove : public ReadyMove {
  protected:
    const PartitionName jobs{"limited", 0};
    const PartitionName other{"limited", 1};
    const std::string group = Move::kSharingGroup;

    void SetUp() override {
        ReadyMove::SetUp();
        move.source.share_groups.insert(group);
        move.source.groups[group][jobs] = move.source.log(jobs).end - 5;
        move.source.groups[group][other] = move.source.log(other).end;
    }
};

TEST_F(SharedMove, IsRefusedByATargetWithoutShareGroups) {
    move.target.supports_share_groups = false;
    EXPECT_THAT(cut_over(),
                AllOf(StartsWith("no\nSHARE_GROUP"), HasSubstr("workers in limited-0")));
    EXPECT_THAT(cut_over({.accepts_loss_in = {jobs.first}}), StartsWith("yes"));
    EXPECT_FALSE(move.target.groups.contains(group));
}

TEST_F(SharedMove, IsRefusedIfTheTargetHasAConsumerGroupOfThatName) {
    move.target.groups[group];
    EXPECT_THAT(cut_over({.accepts_loss = true}), StartsWith("no\nGROUP_TYPE_DIFFERS"));
}

TEST_F(SharedMove, NeedsAStartOffsetOrAnEarlierOne) {
    const auto start = std::exchange(move.source.groups[group][jobs], -1);
    EXPECT_THAT(cut_over(), AllOf(StartsWith("no\nSHARE_GROUP"), HasSubstr("no start offset")));
    move.source.groups[group][jobs] = start;
    move.wait(30'000);
    move.source.groups[group][jobs] = -1;
    move.wait(30'000);
    EXPECT_THAT(cut_over(), StartsWith("yes"));
    move.source.groups[group][jobs] = start;
    EXPECT_EQ(move.broken_promise(), "");
}

TEST_F(SharedMove, NeedsAStartOffsetInAPartitionThatKafkaOmits) {
    move.source.groups[group].erase(other);
    EXPECT_THAT(cut_over(),
                AllOf(StartsWith("no\nSHARE_GROUP"), HasSubstr("workers in limited-1")));
}

TEST_F(SharedMove, FailsOverWithoutHoldingBackTheOtherGroups) {
    move.wait(30'000);
    move.target.supports_share_groups = false;
    const auto first = move.fail_over().value();
    EXPECT_THAT(first.groups, ElementsAre("audit", "billing"));
    EXPECT_THAT(first.skipped_groups, ElementsAre(group));
    move.target.supports_share_groups = true;
    const auto second = move.fail_over().value();
    EXPECT_THAT(second.groups, ElementsAre(group));
    EXPECT_THAT(second.skipped_groups, IsEmpty());
    EXPECT_THAT(move.target.share_groups, ElementsAre(group));
}

// MirrorMaker copies nothing, so the records of "events" expire before they are copied.
class ExpiringSource : public testing::Test {
  protected:
    static constexpr std::int32_t kPartitions = 60;
    Move move{1, {}, kPartitions};

    void SetUp() override {
        move.source.groups.clear();
        move.is_copier_stuck = true;
        for (const auto& name : partitions_of("events", kPartitions)) {
            move.produce(name, move.clock.now);
        }
    }
    std::int64_t lost_records() {
        return move.state().progress.at(move.target.topics.at("events").id.text()).deleted;
    }
};

TEST_F(ExpiringSource, IsSearchedSeldomAndInSmallRequestsIfItIsTiered) {
    move.source.topics.at("events").settings.effective[kTieredKey] = "true";
    move.wait(280'000);
    EXPECT_EQ(move.run_traffic.remote_searches, kPartitions);
    EXPECT_LE(move.run_traffic.most_remote_reads, kafka::kMostRemoteReads);
    ASSERT_GT(move.source.log({"events", 1}).start, 0);
    EXPECT_EQ(lost_records(), 0);
}

TEST_F(ExpiringSource, LosesNoAnswerBecauseAnotherPartitionFails) {
    move.run_traffic.failing_searches = {{"events", 0}};
    move.wait(280'000);
    ASSERT_GT(move.source.log({"events", 1}).start, 0);
    EXPECT_EQ(lost_records(), move.source.log({"events", 0}).start);
}

}  // namespace
}  // namespace ballast::mirror
