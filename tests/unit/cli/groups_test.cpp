#include <gmock/gmock.h>

#include "common/base/json.hpp"
#include "coordinator/admin/groups/end_offsets.hpp"
#include "coordinator/admin/groups/group_changes.hpp"
#include "coordinator/admin/groups/group_json.hpp"
#include "coordinator/cli/groups/group_output.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "tests/unit/cli/fake_terminal.hpp"

namespace ballast::cli {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Pair;
using ::testing::SizeIs;

// One member reads orders-0 and orders-1, of which it has committed the first; another has nothing
// to do; orders-2 was committed by somebody who is gone.
Group sample_group() {
    return make_group({.name = "billing",
                       .state = "Stable",
                       .protocol_type = "consumer",
                       .protocol = "range",
                       .members = {{.id = "app-1-x",
                                    .instance_id = "app-1",
                                    .client_id = "app",
                                    .host = "/10.0.0.1",
                                    .assigned = {{{.topic = "orders", .partitions = {0, 1}}}}},
                                   {.id = "app-2-y",
                                    .client_id = "app",
                                    .host = "/10.0.0.2",
                                    .assigned = std::vector<kafka::TopicPartitions>()}}},
                      {.group = "billing",
                       .partitions = {{.topic = "orders", .partition = 2, .offset = 40},
                                      {.topic = "orders", .partition = 0, .offset = 90}}},
                      "kafka-1");
}

Offsets ends(Result<std::int64_t> last = 45) {
    return {{{"orders", 0}, 100}, {{"orders", 1}, 7}, {{"orders", 2}, std::move(last)}};
}

Group with_ends(const Offsets& ends) {
    std::vector<Group> groups{sample_group()};
    add_ends(ends, groups);
    return groups.front();
}

TEST(Group, HasWhatIsCommittedAndWhatIsAssigned) {
    const auto group = sample_group();
    ASSERT_THAT(group.partitions, SizeIs(3));
    EXPECT_EQ(group.partitions[0].committed, 90);
    EXPECT_EQ(group.partitions[0].member, "app-1-x");
    EXPECT_EQ(group.partitions[1].committed, std::nullopt);
    EXPECT_EQ(group.partitions[1].member, "app-1-x");
    EXPECT_EQ(group.partitions[2].committed, 40);
    EXPECT_EQ(group.partitions[2].member, "");
}

TEST(Lag, IsWhatIsWrittenAndNotCommitted) {
    const auto group = with_ends(ends());
    EXPECT_EQ(lag_of(group.partitions[0]), Lag{10});
    EXPECT_EQ(lag_of(group.partitions[1]), Lag{}) << "nothing was committed";
    EXPECT_EQ(lag_of(group.partitions[2]), Lag{5});
    EXPECT_EQ(lag_of(group), (Lag{.records = 15, .more = true})) << "orders-1 has records";
    EXPECT_EQ(lag_of(Group{}), Lag{});
}

TEST(Lag, IsUnknownAndNeverZeroWhereAnEndIsNotKnown) {
    for (const auto& some :
         {ends(fail(ErrorKind::unreachable, "no leader")), Offsets{{{"orders", 0}, 90}}}) {
        const auto group = with_ends(some);
        EXPECT_EQ(lag_of(group.partitions[2]), (Lag{.records = {}, .unknown = true}));
        EXPECT_EQ(lag_of(group), (Lag{.records = {}, .unknown = true}));
        EXPECT_TRUE(may_be_above(lag_of(group), 1'000'000));
    }
}

TEST(Lag, OfALogThatLostItsEndIsNotTakenOffTheOthers) {
    const auto group = with_ends(ends(30));
    EXPECT_EQ(lag_of(group.partitions[2]), Lag{-10});
    EXPECT_EQ(lag_of(group), (Lag{.records = 10, .more = true}));
    EXPECT_TRUE(may_be_above(lag_of(group), 10));
    EXPECT_FALSE(may_be_above(Lag{10}, 10));
    EXPECT_TRUE(may_be_above(lag_of(group), 9));
    EXPECT_FALSE(may_be_above(Lag{}, 0));
}

TEST(Offsets, AreAskedOfEachLeaderOnce) {
    const kafka::Metadata metadata{.topics = {{.name = "orders",
                                               .partitions = {{.index = 0, .leader = 1},
                                                              {.index = 1, .leader = -1},
                                                              {.index = 2, .leader = 1}}}}};
    Offsets ends;
    EXPECT_THAT(partitions_by_leader({sample_group(), sample_group()}, metadata, ends),
                ElementsAre(Pair(1, ElementsAre(kafka::TopicPartitions{"orders", {0, 2}}))));
    ASSERT_THAT(ends, SizeIs(1));
    EXPECT_EQ(ends.at({"orders", 1}).error().message, "no leader");

    ends.clear();
    EXPECT_THAT(partitions_by_leader({sample_group()}, {}, ends), SizeIs(0));
    EXPECT_THAT(ends, SizeIs(3)) << "the topic was deleted";
}

Json::Value group_json(const Group& group, const GroupPartitionPage& page) {
    return api::write(group_message(group, page));
}

TEST(GroupOutput, HasARowForEachPartitionAndEachIdleMember) {
    test::FakeTerminal fake;
    EXPECT_EQ(
        render_group(group_json(with_ends(ends(fail(ErrorKind::unreachable, "no leader"))), {}),
                     true, OutputFormat::table, fake.make())
            .value(),
        "billing: Stable, 2 members, lag unknown, coordinator kafka-1, assignor range\n"
        "TOPIC   PARTITION  CURRENT-OFFSET  LOG-END-OFFSET      LAG  CONSUMER-ID  "
        "GROUP-INSTANCE-ID  HOST      CLIENT-ID  NOTE\n"
        "orders          0              90             100       10  app-1-x      "
        "app-1              10.0.0.1  app\n"
        "orders          1               -               7        -  app-1-x      "
        "app-1              10.0.0.1  app\n"
        "orders          2              40         unknown  unknown  -            "
        "-                  -         -          no leader\n"
        "-               -               -               -        -  app-2-y      "
        "-                  10.0.0.2  app\n");
}

TEST(GroupOutput, ShowsOnlyPartitionsThatLagMore) {
    test::FakeTerminal fake;
    const auto shown = render_group(group_json(with_ends(ends()), {.lag_above = 5}), false,
                                    OutputFormat::json, fake.make())
                           .value();
    EXPECT_THAT(shown, HasSubstr("\"lag\": 10"));
    EXPECT_THAT(shown, ::testing::Not(HasSubstr("\"lag\": 5")));
    EXPECT_THAT(
        render_group(group_json(with_ends(ends(30)), {}), true, OutputFormat::table, fake.make())
            .value(),
        HasSubstr("committed offset is past the log end"));
}

TEST(GroupOutput, ListsOneRowAGroup) {
    test::FakeTerminal fake;
    Json::Value old;
    old["groups"].append(
        api::write(group_entry({.name = "old", .state = "Empty", .coordinator = "kafka-0"})));
    Json::Value groups;
    groups["groups"].append(api::write(group_entry(with_ends(ends()))));
    groups["groups"].append(old["groups"][0]);
    groups["groups"][0]["stalled"] = true;
    groups["groups"][0]["stalled_seconds"] = 360;
    EXPECT_EQ(render_groups(groups, OutputFormat::table, fake.make()).value(),
              "NAME     STATE   PROTOCOL  MEMBERS  LAG  COORDINATOR  TYPE     STALLED\n"
              "billing  Stable  consumer        2  15+  kafka-1      classic  6m0s\n"
              "old      Empty   -               0    -  kafka-0      classic  -\n");
    EXPECT_EQ(render_groups(old, OutputFormat::yaml, fake.make()).value(),
              "complete: true\ngroups:\n  - coordinator: kafka-0\n    lag: null\n"
              "    lag_known: true\n    members: 0\n    name: old\n    protocol_type: \"\"\n"
              "    rebalance_reason: null\n    stalled: null\n    stalled_seconds: null\n"
              "    state: Empty\n    type: classic\nwarnings: []\n");
}

TEST(GroupOutput, JoinsPagesOfPartitions) {
    const auto group = with_ends(ends());
    auto all = group_json(group, {.most = 2});
    EXPECT_EQ(all["next"].asString(), "orders:1");
    all["warnings"].append("a");
    auto last = group_json(group, {.after_topic = "orders", .after_partition = 1, .most = 2});
    last["warnings"] = text_array({"a", "b"});
    add_page(all, last, {"partitions"});
    auto whole = group_json(group, {});
    whole["warnings"] = text_array({"a", "b"});
    EXPECT_EQ(to_json(all), to_json(whole));
}

using To = ResetTarget::To;

TEST(Reset, GoesOnWhereItIsToldWithinWhatThereIs) {
    struct Case {
        std::optional<std::int64_t> committed;
        ResetTarget target;
        std::optional<std::int64_t> at_time;
        std::int64_t to;
    };
    for (const auto& [committed, target, at_time, to] :
         {Case{50, {To::earliest}, {}, 10}, Case{50, {To::latest}, {}, 100},
          Case{50, {To::offset, 60}, {}, 60}, Case{50, {To::offset, 5}, {}, 10},
          Case{50, {To::offset, 500}, {}, 100}, Case{50, {To::time, 1}, 70, 70},
          Case{50, {To::time, 1}, {}, 100}, Case{50, {To::shift, 1}, {}, 51},
          Case{50, {To::shift, -100}, {}, 10}, Case{50, {To::shift, INT64_MAX}, {}, 100},
          Case{{}, {To::earliest}, {}, 10}}) {
        const auto move = plan_move({.topic = "orders", .partition = 2, .committed = committed},
                                    target, {.begin = 10, .end = 100, .at_time = at_time});
        ASSERT_TRUE(move);
        EXPECT_EQ(*move, (OffsetMove{"orders", 2, committed, to}));
    }
    EXPECT_EQ(plan_move({.topic = "orders"}, {To::shift, 1}, {}).error().kind, ErrorKind::invalid);
}

TEST(Reset, TakesTopicsAndPartitions) {
    EXPECT_EQ(parse_reset_topic("orders"), (ResetTopic{"orders", {}}));
    EXPECT_EQ(parse_reset_topic("orders:0,12"), (ResetTopic{"orders", {0, 12}}));
    for (const auto* wrong : {"orders:", "orders:a", "orders:-1", "orders:1,", "orders:1;2"}) {
        const auto topic = parse_reset_topic(wrong);
        ASSERT_FALSE(topic) << wrong;
        EXPECT_THAT(topic.error().message, HasSubstr("use the form orders or orders:0,2"));
    }
}

TEST(Reset, SaysWhatIsReadAgainAndWhatIsNot) {
    const std::vector<OffsetMove> moves{
        {"orders", 0, 50, 10}, {"orders", 1, 7, 9}, {"x", 0, {}, 3}};
    EXPECT_EQ(consequences(moves, false),
              "40 records will be read again, 2 records will be skipped");
    EXPECT_EQ(consequences(moves, true),
              "40 records would be read again, 2 records would be skipped");
    EXPECT_EQ(consequences({{"x", 0, {}, 3}}, false), "");
}

TEST(Reset, IsRefusedWhileSomebodyReads) {
    const auto checked = check_without_members(sample_group(), "reset");
    ASSERT_FALSE(checked);
    EXPECT_EQ(checked.error().kind, ErrorKind::refused);
    EXPECT_THAT(checked.error().message, HasSubstr("2 active members (app on /10.0.0.1, app on"));
}

}  // namespace
}  // namespace ballast::cli
