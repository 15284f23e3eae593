#include "agent/node/metadata_volume.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <json/value.h>

#include "common/base/json.hpp"
#include "common/kafka/first_snapshot.hpp"
#include "common/kafka/metadata_copy.hpp"
#include "tests/unit/base/crashing_calls.hpp"
#include "tests/unit/base/mounted_calls.hpp"
#include "tests/unit/config/support.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;
using agent_api::LogPosition;
using test::MountedCalls;
using testing::ElementsAre;
using testing::Pair;
using Ids = std::vector<std::int32_t>;

constexpr const char* kFirstSegment = "00000000000000000000.log";
constexpr LogPosition kRecovery{.epoch = 1000, .offset = 6};

kafka::Uuid uuid_of(int number) {
    kafka::Uuid id;
    id.bytes.fill(static_cast<unsigned char>(0xFB + number));  // Its text has '-' or '_'.
    return id;
}

std::string topic_record() {
    kafka::Writer out;
    out.raw(std::string_view("\1\2\0", 3));
    out.compact_string("orders");
    out.uuid(uuid_of(0));
    out.no_tags();
    return out.take();
}

std::string partition_record(int index, const Ids& replicas, const Ids& isr,
                             const Ids& eligible = {}) {
    kafka::Writer out;
    out.raw("\1\3\2");
    out.int32(index);
    out.uuid(uuid_of(0));
    for (const auto& ids : {replicas, isr, Ids(), Ids()}) {
        out.compact_int32s(ids);
    }
    out.int32(isr.front());
    out.int64(0);
    out.compact_elements(replicas, [&](int id) { out.uuid(uuid_of(id)); });
    out.raw("\1\1");
    out.unsigned_varint(static_cast<std::uint32_t>(1 + 4 * eligible.size()));
    out.compact_int32s(eligible);
    return out.take();
}

std::string segment_of(int voter, std::int64_t offset = 0,
                       const std::vector<std::string>& records = {}) {
    return kafka::sole_voter_segment({.id = voter, .directory = uuid_of(voter), .host = "host"},
                                     "CONTROLLER", offset, 5, records, {});
}

// It ends at offset 6.
std::string full_segment() {
    return segment_of(1, 0,
                      {topic_record(), partition_record(0, {1, 2, 0}, {1, 2, 0}),
                       partition_record(1, {1, 2, 0}, {1, 2}), partition_record(2, {2}, {2}),
                       partition_record(3, {0, 1}, {0}, {1})});
}

struct Disk {
    test::TemporaryFolder root;
    int id;

    Disk(int node, const std::string& segment) : id(node) {
        fs::create_directories(log());
        put("../meta.properties", "cluster.id=demo\ndirectory.id=" + uuid_of(id).text());
        put(kFirstSegment, segment);
    }
    fs::path log() const { return root.path() / "mount/__cluster_metadata-0"; }
    fs::path work() const { return root.path() / "volume/quorum-recovery"; }
    void put(const std::string& file, const std::string& bytes) const {
        write_file_durably(log() / file, bytes).value();
    }
    void add_partition(const char* dir, const char* epochs = "0\n1\n3 0\n") const {
        const auto folder = root.path() / dir / "orders-0";
        fs::create_directories(folder);
        write_file_durably(folder / "leader-epoch-checkpoint", epochs).value();
    }
    MetadataVolume volume(FileCalls& calls = system_files()) const {
        return {{root.path()},
                {.id = id, .address = "host", .quorum = {.cluster_id = "demo"}},
                log().parent_path(),
                {log().parent_path(), root.path() / "second"},
                calls};
    }
    Result<void> lead(FileCalls& calls = system_files()) const {
        (void)volume().receive_piece(kFirstSegment, 0, full_segment());  // It may be there already.
        return volume(calls).lead(kRecovery, 5, {1, 2}, {});
    }
};

TEST(MetadataVolume, SetsAVoteAsideOnlyIfItsNodeIsKnownToHaveLeftTheVoters) {
    const auto vote_on = [](const Disk& disk, int voted, int leader) {
        disk.put("quorum-state",
                 fmt::format(R"({{"leaderId":{},"leaderEpoch":7,"votedId":{}}})", leader, voted));
        return disk.volume().former_vote();
    };
    EXPECT_FALSE(vote_on(Disk(1, full_segment()), 1, 100)) << "it is a voter";
    const Disk disk(0, full_segment());
    EXPECT_FALSE(vote_on(disk, 1, 1));
    EXPECT_FALSE(vote_on(disk, 0, 0));
    const auto vote = vote_on(disk, 0, 1).value();
    const auto set_aside = [&](int epoch, int voter) {
        return disk.volume().set_vote_aside(
            vote, {.leader = 1,
                   .leader_epoch = epoch,
                   .voters = {{.id = voter, .directory = uuid_of(voter)}}});
    };
    EXPECT_FALSE(set_aside(6, 1)) << "the leader is from an earlier epoch";
    EXPECT_FALSE(set_aside(8, 0)) << "its removal was never committed";
    EXPECT_TRUE(disk.volume().former_vote());
    EXPECT_TRUE(set_aside(7, 1));
    EXPECT_FALSE(disk.volume().former_vote());
}

TEST(MetadataVolume, NamesADamagedFileAndSetsTheLogAside) {
    auto changed = full_segment();
    ++changed.back();
    for (const auto& [file, bytes] : std::map<std::string, std::string>{
             {kFirstSegment, changed},
             {"00000000000000000006-0000000005.checkpoint", std::string(200, '\0')},
             {"leader-epoch-checkpoint", std::string(9, '\0')},
             {"quorum-state", ""}}) {
        const Disk disk(0, full_segment());
        disk.put("00000000000000000006.log", segment_of(1, 6));
        EXPECT_EQ(disk.volume().damaged_file(), "");
        disk.put(file, bytes);
        EXPECT_EQ(disk.volume().damaged_file(), disk.log() / file);
        ASSERT_TRUE(disk.volume().set_aside()) << file;
        EXPECT_EQ(disk.volume().damaged_file(), "");
        EXPECT_EQ(disk.volume().is_empty(), true);
        EXPECT_EQ(read_file(disk.work() / "replaced-1" / file), bytes);
    }
}

TEST(MetadataVolume, ReportsItsEndAndThePartitionsThatStayOffline) {
    const auto report = Disk(0, full_segment()).volume().report({1, 2}).value();
    EXPECT_EQ(report.end, (LogPosition{5, 6}));
    EXPECT_THAT(report.voters, ElementsAre(Pair(1, uuid_of(1).text())));
    EXPECT_THAT(report.out_of_sync, ElementsAre("orders-1"));
    EXPECT_THAT(Disk(1, full_segment()).volume().report({0})->out_of_sync, testing::IsEmpty())
        << "Kafka elects the eligible replica of orders-3";
    EXPECT_THAT(report.without_replica, ElementsAre("orders-2"));
    EXPECT_EQ(agent_api::read_metadata_log_report(to_json(to_json_value(report))).value(), report);
}

TEST(MetadataVolume, LeavesOutATornTail) {
    const auto next = segment_of(2, 6);
    for (const auto& tail : {next.substr(0, 5), next.substr(0, 70), std::string(100, '\0')}) {
        const auto report = Disk(0, full_segment() + tail).volume().report().value();
        EXPECT_EQ(report.end.offset, 6);
        EXPECT_THAT(report.files, ElementsAre(Pair(kFirstSegment, std::ssize(full_segment()))));
    }
}

TEST(MetadataVolume, RefusesAGapADamagedSnapshotAndAnotherCluster) {
    const auto snapshot = kafka::first_voters({}, "CONTROLLER", {});
    for (const auto& [file, bytes] :
         std::map<std::string, std::string>{{"00000000000000000007.log", segment_of(1, 7)},
                                            {"00000000000000000006-0000000005.checkpoint",
                                             snapshot.substr(0, snapshot.size() - 1)},
                                            {"../meta.properties", "cluster.id=other"}}) {
        const Disk disk(0, full_segment());
        disk.put(file, bytes);
        EXPECT_FALSE(disk.volume().report()) << file;
    }
}

TEST(MetadataVolume, ASnapshotReplacesTheSegmentsBeforeIt) {
    const Disk disk(0, full_segment());
    disk.put("00000000000000000020-0000000007.checkpoint",
             kafka::first_voters({}, "CONTROLLER", {}));
    const auto report = disk.volume().report().value();
    EXPECT_EQ(report.end, (LogPosition{7, 20}));
    EXPECT_EQ(report.files.size(), 1U);
}

TEST(MetadataVolume, TransfersOnlyLogFilesAndOnlyInOrder) {
    const Disk disk(0, full_segment());
    EXPECT_EQ(disk.volume().read_piece(kFirstSegment, 10), full_segment().substr(10));
    EXPECT_FALSE(disk.volume().read_piece("../meta.properties", 0));
    EXPECT_FALSE(disk.volume().receive_piece("../ready", 0, "x"));
    EXPECT_TRUE(disk.volume().receive_piece(kFirstSegment, 0, "x"));
    EXPECT_FALSE(disk.volume().receive_piece(kFirstSegment, 0, "x"));
    EXPECT_FALSE(disk.lead());
    EXPECT_EQ(read_file(disk.log() / kFirstSegment), full_segment());
    EXPECT_TRUE(disk.lead()) << "the bad copy was discarded";
}

TEST(MetadataVolume, TheLeaderVotesAloneAndLostBrokersLeaveTheIsr) {
    const Disk disk(0, segment_of(1));
    ASSERT_TRUE(disk.lead());
    const auto copy = kafka::read_metadata_copy(disk.log()).value();
    EXPECT_THAT(copy.voters, ElementsAre(Pair(0, uuid_of(0))));
    EXPECT_EQ(copy.epoch, kRecovery.epoch);
    EXPECT_THAT(copy.partitions.without({0}).out_of_sync, ElementsAre("orders-0", "orders-3"));
    EXPECT_THAT(copy.partitions.without({1, 2}).out_of_sync, ElementsAre("orders-1"));
}

TEST(MetadataVolume, ARecoverySkipsTheEpochsAndProducerIdsThatMayHaveBeenUsed) {
    const auto recover = [](const std::vector<std::string>& records, int quorum_epoch) {
        const Disk disk(0, segment_of(1, 0, records));
        return kafka::read_metadata_copy(disk.log())->partitions.recovery_records({}, quorum_epoch);
    };
    const auto before = partition_record(3, {0, 1}, {0}, {1});
    const auto with_epochs = [&](int leader, int partition) {
        kafka::Writer epochs;
        epochs.int32(leader);
        epochs.int32(partition);
        constexpr std::size_t kEpochsAt = 43;
        return std::string(before).replace(kEpochsAt, 8, epochs.bytes());
    };
    const auto next_producer_id = [](const std::string& record) {
        return kafka::Reader(std::string_view(record).substr(15)).int64();
    };
    kafka::Writer election;
    election.raw(std::string_view("\1\5\0", 3));
    election.int32(3);
    election.uuid(uuid_of(0));
    election.raw("\1\1\4");
    election.int32(0);

    const auto first = recover({topic_record(), with_epochs(4, 9), election.take()}, 1000);
    EXPECT_EQ(first.back(), with_epochs(100'005, 100'010));
    EXPECT_EQ(next_producer_id(first.front()), 1'000'000);
    const auto second = recover(first, 2'000'000);
    EXPECT_EQ(second.back(), with_epochs(2'000'000, 2'000'000));
    EXPECT_EQ(next_producer_id(second.front()), 2'001'000'000);
    EXPECT_EQ(recover({with_epochs(2'147'483'000, 0)}, 7).back(),
              with_epochs(2'147'483'001, 100'000));
}

TEST(MetadataVolume, TheLeaderKeepsALogThatIsNewerThanTheCopy) {
    EXPECT_FALSE(Disk(0, full_segment() + segment_of(1, 6)).lead());
}

TEST(MetadataVolume, ACrashAtAnyStepLeavesOneWholeLogAndKeepsTheOldOne) {
    for (const bool is_own_disk : {false, true}) {
        bool has_crashed = true;
        for (int step = 0; has_crashed; ++step) {
            SCOPED_TRACE(fmt::format("step {}, own disk {}", step, is_own_disk));
            const Disk disk(0, segment_of(0));
            test::CrashingCalls crashing(step);
            MountedCalls calls(crashing, is_own_disk);
            has_crashed = !disk.lead(calls);
            ASSERT_EQ(has_crashed, crashing.crashed());
            ASSERT_TRUE(disk.volume().check_start({}));
            EXPECT_THAT(kafka::read_metadata_copy(disk.log())->end_offset, testing::AnyOf(1, 12));
            ASSERT_TRUE(disk.lead() || disk.lead());
            EXPECT_EQ(disk.volume().report()->end, (LogPosition{1000, 12}));
            EXPECT_EQ(read_file(disk.work() / "replaced-1" / kFirstSegment), segment_of(0));
            EXPECT_FALSE(fs::exists(disk.work() / "replaced-2"));
        }
    }
}

TEST(MetadataVolume, AResetVoterMayRestartWhileItFetchesTheOldRecords) {
    const Disk disk(1, full_segment());
    ASSERT_TRUE(disk.volume().reset(kRecovery));
    EXPECT_EQ(disk.volume().is_empty(), true);
    EXPECT_EQ(read_file(disk.work() / "replaced-1" / kFirstSegment), full_segment());
    disk.put(kFirstSegment, segment_of(1));
    EXPECT_TRUE(disk.volume().check_start(kRecovery));
    ASSERT_TRUE(disk.volume().reset(kRecovery));
    EXPECT_EQ(disk.volume().is_empty(), false);
}

TEST(MetadataVolume, AnOldVoterStaysBlockedOnceItHasHeardOfTheRecovery) {
    const Disk disk(1, full_segment());
    EXPECT_TRUE(disk.volume().check_start({}));
    EXPECT_EQ(disk.volume().check_start(kRecovery).error().code, "QUORUM_RECOVERED");
    EXPECT_FALSE(disk.volume().check_start({}));
    fs::rename(disk.log(), disk.root.path() / "aside");
    EXPECT_TRUE(disk.volume().check_start({}));
    fs::remove_all(disk.log());
    fs::rename(disk.root.path() / "aside", disk.log());
    EXPECT_FALSE(disk.volume().check_start({}));
}

TEST(MetadataVolume, ABrokerIsBlockedOnlyIfItHasLostChanges) {
    EXPECT_TRUE(Disk(3, full_segment()).volume().check_start(kRecovery));
    const Disk ahead(3, full_segment() + segment_of(1, 6));
    EXPECT_FALSE(ahead.volume().check_start(kRecovery));
    EXPECT_FALSE(ahead.volume().check_start({.epoch = 2000, .offset = 5000}));
}

TEST(MetadataVolume, ABrokerWithOldPartitionsStaysBlockedUntilTheirLossIsAccepted) {
    const std::map<std::string, std::function<void(const Disk&)>> attempts{
        {"nothing", [](const Disk&) {}},
        {"its metadata log is removed", [](const Disk& disk) { fs::remove_all(disk.log()); }},
        {"its metadata disk is new",
         [](const Disk& disk) { fs::remove_all(disk.log().parent_path()); }},
        {"its damaged log is set aside",
         [](const Disk& disk) { disk.volume().set_aside().value(); }}};
    for (const auto& [name, attempt] : attempts) {
        SCOPED_TRACE(name);
        const Disk disk(3, full_segment());
        disk.add_partition("second");
        EXPECT_EQ(disk.volume().missed_recovery(kRecovery), kRecovery) << "before its first start";
        EXPECT_THAT(disk.volume().check_start(kRecovery).error().message,
                    testing::HasSubstr("second may hold acknowledged records"));
        attempt(disk);
        EXPECT_FALSE(disk.volume().check_start({}));
        EXPECT_EQ(disk.volume().missed_recovery({}), kRecovery);
        EXPECT_FALSE(disk.volume().rejoin({.epoch = 900, .offset = 6})) << "an earlier consent";
        EXPECT_TRUE(disk.volume().rejoin(kRecovery));
        EXPECT_TRUE(disk.volume().rejoin(kRecovery));
        EXPECT_TRUE(disk.volume().check_start({}));
        EXPECT_FALSE(disk.volume().check_start({.epoch = 2000, .offset = 9})) << "a later recovery";
    }
}

TEST(MetadataVolume, ACrashWhileTheLossIsAcceptedKeepsTheOldLog) {
    bool has_crashed = true;
    for (int step = 0; has_crashed; ++step) {
        const Disk disk(3, full_segment());
        disk.add_partition("mount");
        ASSERT_FALSE(disk.volume().check_start(kRecovery));
        test::CrashingCalls calls(step);
        has_crashed = !disk.volume(calls).rejoin(kRecovery) || calls.crashed();
        ASSERT_TRUE(disk.volume().rejoin(kRecovery)) << step;
        EXPECT_TRUE(disk.volume().check_start({})) << step;
        EXPECT_EQ(read_file(disk.work() / "replaced-1" / kFirstSegment), full_segment()) << step;
    }
}

TEST(MetadataVolume, ABrokerThatHasRunSinceTheRecoveryMayLoseItsMetadataLog) {
    const Disk disk(3, "");
    disk.add_partition("mount", "0\n2\n3 0\n1000 17\n");
    EXPECT_TRUE(disk.volume().check_start(kRecovery));
}

TEST(MetadataVolume, AnUnconfirmedRecoveryBlocksOnlyWhileItIsReported) {
    const Disk disk(1, full_segment());
    EXPECT_FALSE(disk.volume().check_unconfirmed(kRecovery));
    EXPECT_TRUE(disk.volume().check_start({}));
}

}  // namespace
}  // namespace ballast::agent
