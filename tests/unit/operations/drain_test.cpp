// Drains beside other operations, against refusals, and on the nodes.
#include "common/base/bytes.hpp"
#include "coordinator/operations/drains/drain_copies.hpp"
#include "coordinator/operations/drains/original_orders.hpp"
#include "coordinator/operations/kinds.hpp"
#include "tests/unit/operations/handover_cluster.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

OperationRequest request_for(OperationKind kind, std::string node) {
    return {.work = {.kind = kind, .options = {.nodes = {std::move(node)}}}};
}

std::string record_of(const OperationBook& book) {
    DrainCopies copies;
    copies.refresh(book);
    return copies.record();
}

TEST(Drain, NeitherBlocksNorWaitsForAnyKindOfOperation) {
    constexpr std::array kAll{
#define BALLAST_KIND(kind, ...) OperationKind::kind,
#define BALLAST_STAGED_KIND(kind, ...) OperationKind::kind,
#include "coordinator/operations/kinds.def"
    };
    for (const auto kind : kAll) {
        SCOPED_TRACE(to_string(kind));
        HandoverCluster cluster(OperationKind::drain);
        const auto staged = has_stages(kind) ? std::optional(Staged{}) : std::nullopt;
        EXPECT_EQ(cluster.book.obstacle_to({.work = {.kind = kind}, .staged = staged}), nullptr);
        cluster.book.adopt(
            {.work = {.kind = kind}, .state = OperationState::halted, .staged = staged});
        ASSERT_TRUE(
            cluster.book.begin(request_for(OperationKind::drain, "kafka-2"), cluster.view(), {}));
        cluster.run(20);
        EXPECT_EQ(cluster.led_by(0), 90);
        cluster.steer(OperationEvent::resume);
        ASSERT_TRUE(cluster.book.steer("drain-3", OperationEvent::cancel, "test", {}));
        cluster.run(30);
        EXPECT_EQ(cluster.topic.partitions, cluster.original.partitions);
    }
}

TEST(Drain, ARollNeverLetsTheBrokerLead) {
    HandoverCluster cluster(OperationKind::drain);
    cluster.run(20);
    ASSERT_TRUE(cluster.book.begin({}, cluster.view(), {}));
    for (int second = 0; second < 120; ++second) {
        cluster.run(1);
        ASSERT_EQ(cluster.led_by(1), 0) << second;
    }
    EXPECT_THAT(cluster.led_at_stop, ElementsAre(0, 0, 0));
    cluster.steer(OperationEvent::resume);
    cluster.run(20);
    EXPECT_EQ(cluster.topic.partitions, cluster.original.partitions);
}

TEST(Drain, ARebalancePlansWithTheOriginalOrderAndGetsItsOwnAfterwards) {
    HandoverCluster cluster(OperationKind::drain);
    cluster.run(20);
    const auto planned = with_original_orders(cluster.view(), cluster.book);
    EXPECT_THAT(replica_ids(planned.kafka.partitions, 1), ElementsAre(1, 2, 0));
    EXPECT_EQ(planned.kafka.partitions.at(1).leader, 1);
    auto request = request_for(OperationKind::rebalance, "kafka-0");
    request.moves.all = std::make_shared<std::vector<PartitionMove>>(std::vector<PartitionMove>{
        {"orders", 0, {0, 1, 2}, {1, 0, 2}}, {"orders", 1, {1, 2, 0}, {0, 1, 2}}});
    ASSERT_TRUE(cluster.book.begin(request, cluster.view(), {}));
    for (int second = 0; second < 100; ++second) {
        cluster.run(1);
        ASSERT_NE(cluster.topic.partitions[0].first.front(), 1) << second;
    }
    EXPECT_EQ(cluster.book.all().back().state, OperationState::done);
    cluster.steer(OperationEvent::resume);
    cluster.run(20);
    EXPECT_THAT(cluster.topic.partitions[0].first, ElementsAre(1, 0, 2));
    EXPECT_THAT(cluster.topic.partitions[1].first, ElementsAre(0, 1, 2));
}

TEST(Drain, CoversNewPartitionsAndThoseOfAFailedBroker) {
    HandoverCluster cluster(OperationKind::drain);
    cluster.run(20);
    cluster.topic.partitions.push_back({{1, 0, 2}, {1, 0, 2}});
    cluster.topic.partitions[0].second = {1, 2};
    cluster.run(10);
    EXPECT_EQ(cluster.led_by(1), 0);
    EXPECT_THAT(cluster.topic.partitions[0].first, ElementsAre(0, 1, 2));
    cluster.steer(OperationEvent::resume);
    cluster.run(20);
    EXPECT_THAT(cluster.topic.partitions.back().first, ElementsAre(1, 0, 2));
}

TEST(Drain, ReportsKafkasRefusalAndKeepsTrying) {
    HandoverCluster cluster(OperationKind::drain);
    for (const std::string code : {kDrainIncomplete, kOrderNotRestored}) {
        cluster.refusal = "broker 2 is cordoned";
        cluster.run(30);
        ASSERT_EQ(drain_notices(cluster.book).at(0).code, code);
        EXPECT_THAT(cluster.operation().message, HasSubstr("broker 2 is cordoned"));
        cluster.run(600);
        cluster.refusal.clear();
        cluster.run(50);
        EXPECT_EQ(cluster.led_by(1), code == kDrainIncomplete ? 0 : 30);
        cluster.steer(OperationEvent::resume);
    }
    EXPECT_THAT(drain_notices(cluster.book), IsEmpty());
    EXPECT_TRUE(cluster.has_original_orders());
}

TEST(Drain, IsRefusedForACordonASecondTimeAndTheLastBroker) {
    HandoverCluster cluster(OperationKind::drain);
    EXPECT_EQ(plan_drain(cluster.view(), {.nodes = {"kafka-1"}}).refused.at(0).code,
              "BROKER_DRAINED");
    EXPECT_EQ(plan_drain(cluster.view(), {.nodes = {"kafka-0", "kafka-2"}}).refused.at(0).code,
              "NO_PLACE");
    std::map<std::int32_t, DiskUse> disks;
    disks[2].directories.directories.push_back({.is_cordoned = true});
    EXPECT_EQ(cordons_against_drain(cluster.view(), disks, {"kafka-0"}).at(0).partitions.count,
              30U);
}

TEST(Drain, ChangesNoOrderBeforeItIsStored) {
    HandoverCluster cluster(OperationKind::drain);
    cluster.run(1);
    EXPECT_EQ(cluster.operation().handover.reordered.size(), 30U);
    cluster.is_stored = false;
    cluster.run(100);
    EXPECT_TRUE(cluster.has_original_orders());
    EXPECT_THAT(cluster.operation().message, HasSubstr("not stored"));
}

TEST(Drain, SendsNothingByAPolledSnapshot) {
    HandoverCluster cluster(OperationKind::drain);
    cluster.drains.is_caught_up = false;
    cluster.run(10);
    EXPECT_TRUE(cluster.has_original_orders());
    EXPECT_TRUE(cluster.drains.wants_to_send);
}

TEST(Drain, YieldsToAManualOrderAMinuteAfterItsEnd) {
    HandoverCluster cluster(OperationKind::drain);
    cluster.run(20);
    cluster.steer(OperationEvent::resume);
    for (int attempt = 0; attempt < 4; ++attempt) {
        cluster.run(20);
        cluster.topic.partitions[1].first = {0, 1, 2};
    }
    cluster.run(20);
    EXPECT_THAT(cluster.topic.partitions[1].first, ElementsAre(0, 1, 2));
}

TEST(Drain, HasRoomForTenThousandPartitionsBesideTheLargestRebalance) {
    HandoverCluster cluster(OperationKind::drain);
    std::vector drains{drain_of(cluster.operation())};
    OriginalOrders orders(drains);
    int count = 0;
    while (orders.record(
        drains.front(),
        {"payments.events-" + std::to_string(count / 10), count % 1000, {1, 22, 33}, {}})) {
        ++count;
    }
    store_drain(drains.front(), cluster.operation(), {});
    EXPECT_GT(count, 10'000);
    EXPECT_LT(record_of(cluster.book).size(), 340U << 10U);
}

TEST(Drain, OutlivesAHundredNewerOperations) {
    HandoverCluster cluster(OperationKind::drain);
    for (std::size_t i = 0; i < 2 * OperationBook::kMost; ++i) {
        cluster.book.adopt({.state = OperationState::done});
    }
    EXPECT_EQ(cluster.book.all().size(), OperationBook::kMost);
    EXPECT_THAT(drained_brokers(cluster.book), ElementsAre(1));
}

TEST(DrainRecord, RestoresALostDrainButNoneThatHasEnded) {
    HandoverCluster cluster(OperationKind::drain);
    cluster.run(20);
    const auto during = record_of(cluster.book);
    auto backup = std::exchange(cluster.book, OperationBook());
    EXPECT_THAT(DrainCopies().merge(during, cluster.book, {}).value(), ElementsAre("drain-1"));
    cluster.steer(OperationEvent::resume);
    cluster.run(100);
    EXPECT_EQ(cluster.topic.partitions, cluster.original.partitions);

    EXPECT_THAT(DrainCopies().merge(during, cluster.book, {}).value(), IsEmpty());
    EXPECT_TRUE(DrainCopies().merge(record_of(cluster.book), backup, {}));
    EXPECT_THAT(drained_brokers(backup), IsEmpty());
    for (const auto* const damaged : {"", "[]", R"({"drains": [1]})", R"({"ended": 1})"}) {
        EXPECT_FALSE(DrainCopies().merge(damaged, backup, {})) << damaged;
    }
}

TEST(DrainRecord, TellsThatALostDrainBelongsToAMaintenance) {
    HandoverCluster cluster(OperationKind::drain);
    cluster.book.find_to_change("drain-1")->request_key = "maintenance-1:drain-leaders:1";
    OperationBook restored;
    ASSERT_TRUE(DrainCopies().merge(record_of(cluster.book), restored, {}));
    EXPECT_TRUE(is_maintenance_drain(restored.all().back()));
    EXPECT_EQ(restored.find_key("maintenance-1:drain-leaders:1"), nullptr);
}

TEST(DrainRecord, IsNeverReplacedUnreadAndNoNodeHoldsItUp) {
    const HandoverCluster cluster(OperationKind::drain);
    auto view = cluster.view();  // The agent of kafka-2 is too old to store a record.
    view.nodes[0].drains_digest = "";
    view.nodes[1].drains_digest = "unknown";
    DrainCopies copies;
    copies.refresh(cluster.book);
    std::vector<std::string> transfers;
    while (const auto transfer = copies.next(view)) {
        EXPECT_FALSE(copies.is_settled(view));
        transfers.push_back((transfer->reads ? "read " : "write ") + transfer->node);
        copies.note(*transfer, !transfer->reads, view);
    }
    EXPECT_THAT(transfers, ElementsAre("read kafka-1", "write kafka-0"));
    EXPECT_FALSE(copies.is_settled(view));
    view.nodes[0].drains_digest = sha256_hex(copies.record());
    EXPECT_TRUE(copies.is_settled(view));
}

TEST(OperationSubject, DependsOnTheGoalAndNotOnTheReason) {
    const auto subject = [](const char* members) {
        return subject_of(parse_json(std::string(R"({"kind": "scale", )") + members + "}").value());
    };
    EXPECT_EQ(subject(R"("replicas": 4, "reason": "a")"),
              subject(R"("replicas": 4, "throttle": 1)"));
    EXPECT_NE(subject(R"("replicas": 4)"), subject(R"("replicas": 4, "purge": true)"));
}

}  // namespace
}  // namespace ballast::coordinator::test
