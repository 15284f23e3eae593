#include "agent/node/replica_copy.hpp"

#include <gmock/gmock.h>

#include "agent/facts/replica_state.hpp"
#include "common/kafka/first_snapshot.hpp"
#include "common/kafka/metadata_copy.hpp"
#include "tests/unit/base/crashing_calls.hpp"
#include "tests/unit/base/mounted_calls.hpp"
#include "tests/unit/config/support.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;
using testing::HasSubstr;

constexpr const char* kClosedSegment = "00000000000000000000.log";
constexpr const char* kActiveSegment = "00000000000000000002.log";

// Two segments with two records each.
struct PartitionDisk {
    test::TemporaryFolder root;
    fs::path folder = root.path() / "mount/orders-3";

    static std::string segment(std::int64_t offset) {
        return kafka::sole_voter_segment({.host = "host"}, "NAME", offset, 1,
                                         std::vector<std::string>{"record"}, {});
    }
    PartitionDisk() {
        fs::create_directories(folder);
        fs::create_directories(root.path() / "volume");
        put(kClosedSegment, segment(0));
        put(kActiveSegment, segment(2));
        put("../replication-offset-checkpoint", "0\n2\nmy-orders 3 99\norders 3 4\n");
    }
    void put(const std::string& file, const std::string& bytes) const {
        write_file_durably(folder / file, bytes).value();
    }
    ReplicaCopy copy(FileCalls& calls = system_files()) const {
        return ReplicaCopy::of("orders-3", {folder.parent_path()}, root.path() / "volume", calls)
            .value();
    }
    // Each call gets the time for one read.
    ReplicaCheck check() const {
        ReplicaCheck found;
        for (bool is_first = true; is_first || !found.cursor.empty(); is_first = false) {
            int reads = 0;
            found = copy().check(found.cursor, [&] { return reads++ == 0; }).value();
        }
        return found;
    }
};

TEST(ReplicaCopy, AnUnfinishedWriteIsNoDamage) {
    const PartitionDisk disk;
    for (const auto& tail :
         {std::string(), PartitionDisk::segment(4).substr(0, 40), std::string(99, '\0')}) {
        disk.put(kActiveSegment, PartitionDisk::segment(2) + tail);
        EXPECT_EQ(disk.check().damage, "");
        EXPECT_EQ(disk.check().end_offset, 4);
    }
}

TEST(ReplicaCopy, NamesTheSegmentThatIsChangedOrCutShort) {
    for (const auto& [file, base] : {std::pair(kClosedSegment, 0), std::pair(kActiveSegment, 2)}) {
        const auto sound = PartitionDisk::segment(base);
        auto changed = sound;
        ++changed.back();
        for (const auto& bytes :
             {changed, sound.substr(0, sound.size() - 1), std::string(sound.size(), '\0')}) {
            const PartitionDisk disk;
            disk.put(file, bytes);
            EXPECT_THAT(disk.check().damage, HasSubstr(file));
        }
    }
}

TEST(ReplicaCopy, OnlyCompactionExplainsAGap) {
    const PartitionDisk disk;
    disk.put(kClosedSegment, "");
    EXPECT_THAT(disk.check().damage, HasSubstr("records are missing"));
    disk.put("../cleaner-offset-checkpoint", "0\n1\norders 3 2\n");
    EXPECT_EQ(disk.check().damage, "");
}

TEST(ReplicaCopy, StaysIfASecondCopyWouldFillTheDisk) {
    const PartitionDisk disk;
    fs::resize_file(disk.folder / kClosedSegment,
                    fs::space(disk.folder).available);  // It is sparse.
    EXPECT_FALSE(disk.copy().check_can_set_aside());
}

TEST(ReplicaCopy, AcceptsOnlyTheNameOfAPartition) {
    for (const auto* const name : {"", "orders", "../orders-3", "__cluster_metadata-0"}) {
        EXPECT_FALSE(ReplicaCopy::of(name, {}, {})) << name;
    }
}

TEST(ReplicaCopy, StaysWholeThroughACrashAtEachWrite) {
    for (const bool is_own_disk : {false, true}) {
        bool has_crashed = true;
        for (int step = 0; has_crashed; ++step) {
            const PartitionDisk disk;
            disk.put("../cleaner-offset-checkpoint", "0\n1\norders 3 2\n");
            test::CrashingCalls crashing(step);
            test::MountedCalls calls(crashing, is_own_disk);
            const auto moved = disk.copy(calls).set_aside("tag");
            has_crashed = crashing.crashed();
            ASSERT_TRUE(has_crashed || moved) << moved.error().message;
            const auto cleaner = read_file(disk.folder.parent_path() / "cleaner-offset-checkpoint");
            EXPECT_TRUE(cleaner == "0\n0\n" ||
                        (cleaner == "0\n1\norders 3 2\n" && fs::exists(disk.folder)))
                << step;
            const auto kept = disk.copy().set_aside("tag");
            ASSERT_TRUE(kept) << step << kept.error().message;
            EXPECT_EQ(read_file(*kept / kClosedSegment), PartitionDisk::segment(0));
            EXPECT_EQ(read_file(*kept / kActiveSegment), PartitionDisk::segment(2));
            EXPECT_FALSE(fs::exists(disk.folder));
            EXPECT_EQ(read_file(kept->parent_path() / "checkpoints.0/cleaner-offset-checkpoint"),
                      "0\n1\norders 3 2\n");
        }
    }
}

TEST(ReplicaCopy, LeavesNoEntryInTheCheckpointsOfAnyLogDirectory) {
    const PartitionDisk disk;
    const auto own = disk.folder.parent_path();
    const auto other = disk.root.path() / "other";
    fs::create_directory(other);
    const std::vector<fs::path> files{
        own / "cleaner-offset-checkpoint", own / "replication-offset-checkpoint",
        own / "recovery-point-offset-checkpoint", own / "log-start-offset-checkpoint",
        other / "cleaner-offset-checkpoint"};
    for (const auto& file : files) {
        write_file_durably(file, "0\n3\nmy-orders 3 9\norders 3 2\norders 30 7\n").value();
    }
    const std::string damaged(40, '\0');
    write_file_durably(other / "replication-offset-checkpoint", damaged).value();
    ASSERT_TRUE(ReplicaCopy::of("orders-3", {disk.root.path() / "failed", own, other},
                                disk.root.path() / "volume")
                    ->set_aside("tag"));
    for (const auto& file : files) {
        EXPECT_EQ(read_file(file), "0\n2\nmy-orders 3 9\norders 30 7\n") << file;
    }
    EXPECT_EQ(read_file(other / "replication-offset-checkpoint"), damaged);
}

TEST(ReplicaCopy, ARepeatedRequestLeavesTheNewCopy) {
    const PartitionDisk disk;
    const auto kept = disk.copy().set_aside("tag").value();
    fs::create_directory(disk.folder);
    EXPECT_EQ(disk.copy().set_aside("tag"), kept);
    EXPECT_TRUE(fs::exists(disk.folder));
}

TEST(ReplicaCopy, StaysWhileTheClusterCountsOnIt) {
    using Ids = std::vector<std::int32_t>;
    const auto reason = [](int leader, const Ids& isr, const Ids& eligible, const Ids& last = {}) {
        kafka::EligiblePartition state;
        state.partition.leader = leader;
        state.partition.isr = isr;
        state.eligible_leaders = eligible;
        state.last_known_eligible_leaders = last;
        return reason_to_keep_replica(state, 0, {1});
    };
    EXPECT_EQ(reason(1, {1, 2}, {}), "");
    EXPECT_THAT(reason(-1, {}, {1}), HasSubstr("no other broker leads"));
    EXPECT_THAT(reason(0, {0}, {}), HasSubstr("no other broker leads"));
    EXPECT_THAT(reason(1, {1, 0}, {}), HasSubstr("in-sync"));
    EXPECT_THAT(reason(1, {1}, {0}), HasSubstr("eligible"));
    EXPECT_THAT(reason(1, {1}, {}, {0}), HasSubstr("eligible"));
    EXPECT_THAT(reason(2, {1, 2}, {}), HasSubstr("not read without an error"));
}

}  // namespace
}  // namespace ballast::agent
