// A mirror's progress, its stored state, its report and MirrorMaker's settings.
#include <gmock/gmock.h>

#include "common/base/properties.hpp"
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

TopicProgress after(PartitionSample sample, Cleanup source = {}) {
    TopicProgress progress{.partitions = {{.done = 100}}, .began = 1};
    advance_progress(progress, {{sample}, source}, {}, {kNow - 10'000, kNow, kNow});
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
    advance_progress(fresh, {{trimmed}}, {}, {0, kNow, kNow});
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
    const auto tombstones = [](Millis kept) {
        const PartitionSample moving{
            .last_copied = 150, .target_end = 9, .stable = 200, .end = 200};
        return after(moving, {.compacts = true, .tombstone_ms = kept}).partitions[0].tombstones;
    };
    EXPECT_EQ(tombstones(5'000), Tombstones::late);
    EXPECT_EQ(tombstones(0), Tombstones::late);
    EXPECT_EQ(tombstones(50'000), Tombstones::in_time);
}

// One partition that is read every ten seconds.
struct SteadyCopy {
    TopicProgress progress = {};
    History history = {};
    Millis now = kNow;

    void read(std::int64_t copied, std::int64_t end, Cleanup source = {}) {
        const TopicSample topic{
            {{.last_copied = copied - 1, .target_end = copied, .stable = end, .end = end}}, source};
        advance_progress(progress, topic, history, {now, now + 10'000, now + 10'000});
        extend_history(history, topic.partitions, progress, now += 10'000);
    }
};

TEST(MirrorProgress, TrustsACopyThatIsAlwaysBehindButNeverByLong) {
    const auto tombstones = [](std::int64_t readings_behind) {
        SteadyCopy copy;
        for (std::int64_t i = 0; i < 2000; ++i) {
            copy.read(100 * i, 100 * (i + readings_behind),
                      {.compacts = true, .tombstone_ms = 1'000'000});
        }
        return copy.progress.partitions[0].tombstones;
    };
    EXPECT_EQ(tombstones(30), Tombstones::in_time);
    EXPECT_EQ(tombstones(110), Tombstones::late);
}

TEST(MirrorHistory, PlacesEveryOffsetOfALongFirstCopy) {
    constexpr std::int64_t kRecords = 1'000'000'000;
    SteadyCopy copy;
    for (std::int64_t copied = 0; copied <= kRecords; copied += kRecords / 1000) {
        copy.read(copied, kRecords);
    }
    EXPECT_LE(copy.history.size(), 16);
    for (std::int64_t offset = 0; offset < kRecords; offset += kRecords / 77) {
        const auto [floor, ceiling] = bounds_of(copy.history, 0, offset);
        EXPECT_TRUE(floor <= offset && offset <= ceiling) << offset;
        EXPECT_LT(offset - floor, kRecords / 6) << offset;
    }
}

TEST(MirrorProgress, TellsRetentionFromOtherDeletions) {
    const PartitionSample trimmed{.last_copied = 99, .start = 160, .stable = 200, .end = 200};
    const auto by_size = after(trimmed, {.bytes = 1000});
    EXPECT_EQ(std::pair(by_size.deleted, by_size.partitions[0].expired), std::pair(0L, 160L));
    EXPECT_EQ(after(trimmed, {.compacts = true, .bytes = 1000}).deleted, 60);
    for (const auto& [expiring, deleted] : {std::pair(170, 0), std::pair(150, 60)}) {
        auto progress = after({.last_copied = 99, .stable = 200, .end = 200, .expiring = expiring});
        advance_progress(progress, {{trimmed}}, {}, {kNow, kNow, kNow});
        EXPECT_EQ(progress.deleted, deleted);
    }
}

TEST(MirrorProgress, RemembersThatTheTargetHasShrunk) {
    TopicProgress progress;
    const auto doubt_at = [&](std::int64_t end) {
        const PartitionSample sample{
            .last_copied = 99, .target_end = end, .stable = 100, .end = 100};
        advance_progress(progress, {{sample}}, {}, {0, kNow, kNow});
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
    put(written, state.phase, state.phase_since);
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
        return maker_settings(
            "old",
            {"a:1", "/s", {"sasl.jaas.config", "group.id", "fetch.max.bytes", "isolation.level"}},
            {"b:1", "/t", {"linger.ms", "acks"}},
            {{"ID", {.name = "a.b", .source_id = "", .partitions = partitions}}}, 2);
    };
    EXPECT_THAT(settings(1), HasSubstr("/s:sasl.jaas.config}"));
    EXPECT_THAT(settings(1), Not(HasSubstr("source.group.id")));
    EXPECT_THAT(settings(1), HasSubstr("topics=a[.]b\n"));
    EXPECT_NE(settings(1), settings(2));
    const auto values = parse_properties(settings(1));
    EXPECT_EQ(values.at("source.consumer.fetch.max.bytes"), "${file:/s:fetch.max.bytes}");
    EXPECT_EQ(values.at("target.producer.linger.ms"), "${file:/t:linger.ms}");
    EXPECT_EQ(values.at("source.consumer.isolation.level"), "read_committed");
    EXPECT_FALSE(values.contains("target.producer.acks"));
}

TEST(MakerSettings, HaveATaskForEachCoreAndShortListsOfPartitions) {
    const auto tasks = [](std::int64_t partitions, std::int64_t cores) {
        return default_tasks({{"ID", {.name = std::string(40, 'a'), .partitions = partitions}}},
                             cores);
    };
    EXPECT_EQ(tasks(1, 16), 1);
    EXPECT_EQ(tasks(100, 2), 2);
    EXPECT_EQ(tasks(100, 64), 8);
    EXPECT_EQ(tasks(50'000, 2), 5);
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
