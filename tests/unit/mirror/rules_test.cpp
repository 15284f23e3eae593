// A mirror's progress, its stored state, its report and MirrorMaker's settings.
#include <gmock/gmock.h>

#include "common/kafka/allowed_apis.hpp"
#include "common/kafka/produce.hpp"
#include "common/kafka/wire.hpp"
#include "coordinator/mirror/maker_settings.hpp"
#include "coordinator/mirror/mirror_report.hpp"
#include "coordinator/mirror/progress.hpp"

namespace ballast::mirror {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

constexpr Millis kNow = 1'800'000'000'000;

TopicProgress after(PartitionSample sample, Millis tombstone_ms = 0) {
    TopicProgress progress{.partitions = {{.done = 100}}};
    advance_progress(progress, {.tombstone_ms = tombstone_ms}, {&sample, 1}, kNow - 10'000, kNow);
    return progress;
}

TEST(MirrorProgress, CountsWhatTheSourceDeletedBeforeItWasDone) {
    EXPECT_EQ(after({.last_copied = 99, .start = 100, .stable = 200, .end = 200}).deleted, 0);
    EXPECT_EQ(after({.last_copied = 99, .start = 160, .stable = 200, .end = 200}).deleted, 60);
    EXPECT_EQ(after({.last_copied = 199, .start = 160, .stable = 200, .end = 200}).deleted, 60)
        << "MirrorMaker may have jumped over them";
    EXPECT_EQ(after({.last_copied = 50, .start = 100, .stable = 100, .end = 100}).deleted, 0)
        << "an aborted tail is never copied";
    TopicProgress fresh;
    const PartitionSample trimmed{.start = 70, .stable = 90, .end = 90};
    advance_progress(fresh, {}, {&trimmed, 1}, 0, kNow);
    EXPECT_EQ(fresh.deleted, 0);
    EXPECT_EQ(fresh.partitions.at(0).done, 70);
}

TEST(MirrorProgress, WaitsSinceItLastMoved) {
    const auto since = [](std::int64_t copied) {
        return after({.last_copied = copied, .stable = 200, .end = 200}).partitions[0].waits_since;
    };
    EXPECT_EQ(since(99), kNow - 10'000);
    EXPECT_EQ(since(150), kNow);
    EXPECT_EQ(since(199), 0);
}

TEST(MirrorProgress, DoubtsAShrunkLogAndExpiredTombstones) {
    EXPECT_THAT(after({.last_copied = 99, .stable = 40, .end = 40}).doubt, HasSubstr("shrunk"));
    const PartitionSample waiting{.last_copied = 99, .stable = 200, .end = 200};
    EXPECT_THAT(after(waiting, 5'000).doubt, HasSubstr("tombstones"));
    EXPECT_EQ(after(waiting, 50'000).doubt, "");
}

TEST(MirrorProgress, RemembersThatTheTargetHasShrunk) {
    TopicProgress progress;
    const auto doubt_at = [&](std::int64_t end) {
        const PartitionSample sample{
            .last_copied = 99, .target_end = end, .stable = 100, .end = 100};
        advance_progress(progress, {}, {&sample, 1}, 0, kNow);
        return progress.doubt;
    };
    EXPECT_EQ(doubt_at(100), "");
    EXPECT_THAT(doubt_at(5), HasSubstr("lost records on the target"));
    EXPECT_THAT(doubt_at(200), HasSubstr("lost records on the target"));
}

// These are the values that 0.3.0 stores.
const Records kStored{
    {"mirror",
     R"({"bootstrap":"old:9093","cluster_id":"c","groups":".*","topics":"a.*","user":""})"},
    {"phase", R"({"phase":"copying"})"},
    {"reading", R"({"failure":"","measured":1800000000000,"reaches_source":true,"records":7,)"
                R"("running":true,"seconds":3,"translated":0,"written":1800000000000})"},
    {"topic:ID", R"({"append_time":false,"created":true,"name":"a","partitions":1,)"
                 R"("source_id":"S","tombstone_ms":0})"},
    {"progress:ID",
     R"({"deleted":2,"doubt":"","partitions":[{"done":5,"target_end":3,"waits":0}]})"},
    {"group:ID:a:b", R"({"partitions":[{"exact":true,"partition":0,"source":4,"target":2}]})"}};

TEST(MirrorState, IsWrittenAsItIsRead) {
    const auto state = parse_state("old", kStored).value();
    EXPECT_EQ(state.groups.at("a:b").at("ID").at(0).target, 2);
    Records written;
    put(written, state.definition);
    put(written, state.phase);
    put(written, state.reading);
    put(written, "ID", state.topics.at("ID"));
    put(written, "ID", state.progress.at("ID"));
    put(written, "group", state.groups, {});
    EXPECT_EQ(written, kStored);
    written["topic:ID"] = R"({"name": 7})";
    EXPECT_THAT(parse_state("old", written).error().message, HasSubstr("key topic:ID"));
}

TEST(MirrorReport, KnowsTheLagOnlyFromARecentReading) {
    auto state = parse_state("old", kStored).value();
    const auto fresh = report_on(state, kNow + 4'000);
    EXPECT_EQ(fresh.summary, "at most 7 records and 3 s behind (measured 4 s ago)");
    EXPECT_THAT(mirror_metrics({fresh}), HasSubstr("lag_records{mirror=\"old\"} 7"));
    const auto old = report_on(state, kNow + 61'000);
    EXPECT_EQ(old.problems.at(0).code, kMirrorStopped);
    EXPECT_THAT(mirror_metrics({old}), Not(HasSubstr("lag_records{")));
    state.reading.written += 61'000;
    EXPECT_EQ(report_on(state, kNow + 61'000).problems.at(0).code, kLagUnknown);
    state.phase = Phase::cut_over;
    EXPECT_TRUE(report_on(state, kNow + 999'000).problems.empty());
}

TEST(MirrorFailover, IsAllowedOnceASourceThatAnswersCannotBeMeasured) {
    auto state = parse_state("old", kStored).value();
    EXPECT_EQ(failover_consequences(state, kNow).error().code, "SOURCE_REACHABLE");
    state.reading.written += 61'000;
    EXPECT_THAT(failover_consequences(state, kNow + 61'000).value().at(0), HasSubstr("7 records"));
}

TEST(MakerPositions, AreForgottenInEveryPartitionThatATopicOnceHad) {
    const Records offsets{
        {position_key("a", 0), "1"}, {position_key("a", 5), "1"}, {position_key("b.a", 0), "1"}};
    EXPECT_EQ(position_tombstones(offsets, {"a"}),
              (Records{{position_key("a", 0), ""}, {position_key("a", 5), ""}}));
}

TEST(MakerSettings, ReferToSecretsAndGetAFreshTopicForEachChange) {
    const auto settings = [](std::int64_t partitions) {
        return maker_settings("old", {"a:1", "/s", {"sasl.jaas.config", "group.id"}}, {"b:1"},
                              {{"ID", {.name = "a.b", .source_id = "", .partitions = partitions}}});
    };
    EXPECT_THAT(settings(1), HasSubstr("/s:sasl.jaas.config}"));
    EXPECT_THAT(settings(1), Not(HasSubstr("source.group.id")));
    EXPECT_THAT(settings(1), HasSubstr("topics=a[.]b\n"));
    EXPECT_NE(settings(1), settings(2));
}

TEST(MirrorState, IsTheOnlyTopicThatAnAgentWrites) {
    const auto right = [](const char* topic) {
        kafka::Writer frame;
        frame.int16(0);
        frame.int16(9);
        frame.int32(1);
        frame.nullable_string("test");
        frame.no_tags();
        frame.raw(kafka::encode_produce(topic, 0, {{"key", "value"}}, {}, {}));
        return right_of(kafka::decode_request_head(frame.bytes()).value(), frame.bytes());
    };
    EXPECT_EQ(right("__ballast_mirror.old"), RelayRight::changes);
    EXPECT_EQ(right("orders"), RelayRight::none);
}

}  // namespace
}  // namespace ballast::mirror
