// The files in mirrored/ are state topics from a real Kafka. Each line has a key and a value.
// Commit ab3e404b (0.3.0) wrote state.txt, and 0.5.0 wrote shared.txt. In tests/integration/mirror,
// released_test.py and newest_test.py say how to make them again.
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "coordinator/mirror/copy_settings.hpp"
#include "coordinator/mirror/mirror_report.hpp"
#include "coordinator/mirror/progress.hpp"

namespace ballast::mirror {
namespace {

Records stored_records(const std::string& file = "state.txt") {
    Records records;
    const auto text = read_file(BALLAST_MIRRORED "/" + file).value();
    for (const auto& line : split(trim(text), '\n')) {
        const auto space = line.find(' ');
        records[std::string(line.substr(0, space))] = line.substr(space + 1);
    }
    return records;
}

std::string id_of(const MirrorState& state, const std::string& name) {
    return std::ranges::find(state.topics, name, [](const auto& one) { return one.second.name; })
        ->first;
}

TEST(StoredMirror, OpensWholeAndIsWrittenBackUnchanged) {
    const auto stored = stored_records();
    const auto state = parse_state("old", stored).value();
    EXPECT_EQ(state.topics.size(), 3U);
    EXPECT_EQ(state.groups.at("billing").at(id_of(state, "orders")).at(2).target, 40);
    EXPECT_TRUE(report_on(state, state.reading.written).problems.empty());
    Records written;
    put(written, state.definition);
    put(written, state.reading);
    put(written, "group", state.groups, {});
    for (const auto& [id, topic] : state.topics) {
        put(written, id, topic);
        put(written, id, state.progress.at(id));
    }
    EXPECT_EQ(written, stored);
}

TEST(StoredMirror, KeepsItsShareGroupsHistoryAndAcceptedLoss) {
    const auto stored = stored_records("shared.txt");
    const auto state = parse_state("old", stored).value();
    EXPECT_EQ(state.share_groups, std::set<std::string>{"workers"});
    EXPECT_EQ(state.groups.at("workers").at(id_of(state, "jobs")).at(0).target, 40);
    EXPECT_EQ(state.lost_topics, std::set<std::string>{"device-heartbeats"});
    Records written;
    put(written, state.definition);
    put(written, state.phase, state.phase_since);
    put(written, state.reading);
    put(written, "given", state.given, {});
    put_positions(written, state.groups, state.share_groups, {});
    put_lost_topics(written, state.lost_topics);
    for (const auto& [id, topic] : state.topics) {
        put(written, id, topic);
        put(written, id, state.progress.at(id));
        put(written, id, state.history.at(id), {});
    }
    EXPECT_EQ(written, stored);
}

TEST(StoredMirror, GetsItsTimestampSettingsBackAtTheSwitch) {
    const auto state = parse_state("old", stored_records()).value();
    const auto deferred = deferred_settings(state.topics.at(id_of(state, "stamped")));
    EXPECT_EQ(deferred.at("message.timestamp.type").after, "LogAppendTime");
    EXPECT_EQ(deferred.at("message.timestamp.after.max.ms").after, "");
}

TEST(StoredMirror, GoesOnWithoutTrustingItsTombstones) {
    auto state = parse_state("old", stored_records()).value();
    auto& progress = state.progress.at(id_of(state, "customers"));
    const auto now = state.reading.measured + 10'000;
    const Cleanup compacted{.compacts = true, .tombstone_ms = 86'400'000};
    advance_progress(
        progress,
        {.partitions = {{.last_copied = 309, .target_end = 310, .stable = 310, .end = 310}},
         .source = compacted,
         .target = compacted},
        {}, {.before = state.reading.measured, .began = now, .ended = now});
    EXPECT_EQ(progress.partitions.at(0).done, 310);
    EXPECT_EQ(progress.partitions.at(0).tombstones, Tombstones::unknown);
    EXPECT_EQ(progress.deleted, 0);
}

}  // namespace
}  // namespace ballast::mirror
