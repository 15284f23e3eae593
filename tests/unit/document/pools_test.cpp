#include "common/document/pools.hpp"

#include <gmock/gmock.h>

#include "common/document/config_values.hpp"
#include "common/document/members.hpp"

namespace ballast::document {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

std::string pooled_text(int replicas, const std::string& pools, int controllers = 3) {
    return "apiVersion: ballast/v1\ncontrollers: {replicas: " + std::to_string(controllers) +
           "}\nkafka:\n  version: 4.4.0\n  replicas: " + std::to_string(replicas) + "\n  pools: [" +
           pools + "]\n";
}

Document pooled(int replicas, const std::string& pools) {
    return read(pooled_text(replicas, pools), "", nullptr, true).value().document;
}

constexpr const char* kLargePool =
    "{name: large, firstId: 20, replicas: 3, jvm: {heap: 2G}, storage: {dirs: [data, /b]}}";

TEST(Pools, GiveTheirBrokersIdsDirectoriesAndAHeap) {
    const auto document =
        pooled(1, kLargePool + std::string(", {name: a, firstId: 5, replicas: 1}"));
    EXPECT_THAT(ids_of(document, Role::kafka), ElementsAre(0, 5, 20, 21, 22));
    EXPECT_THAT(storage_dirs_of(document.kafka, 22), ElementsAre("data", "/b"));
    EXPECT_THAT(storage_dirs_of(document.kafka, 0), ElementsAre("data"));
    EXPECT_EQ(with_pool_heap(document.kafka, 20).jvm.heap, 2LL << 30U);
    EXPECT_FALSE(with_pool_heap(document.kafka, 5).jvm.heap);
    EXPECT_EQ(broker_pod("demo", document.kafka, 21), "demo-kafka-large-21");
    EXPECT_EQ(replication_of(document.kafka).factor, 3);
    EXPECT_EQ(read_accepted(to_yaml(document), "").value().kafka.pools,
              pools_with_brokers(document.kafka.pools));
    EXPECT_EQ(to_yaml(with_replicas(document, Role::kafka, 5)), to_yaml(document));
}

TEST(Pools, WithoutBrokersLeaveTheStoredTextAsOlderAgentsReadIt) {
    const auto document = pooled(3, "{name: a, firstId: 5, replicas: 0}");
    EXPECT_FALSE(to_yaml(document).contains("pools"));
    EXPECT_TRUE(changes(document, pooled(3, "")).empty());
}

TEST(Pools, AreRefusedOutsideTheChart) {
    const auto present = pooled(3, "");
    for (const auto* const accepted : {&present, static_cast<const Document*>(nullptr)}) {
        const auto reading = read(pooled_text(3, kLargePool), "cluster.yaml", accepted);
        ASSERT_FALSE(reading);
        EXPECT_THAT(
            to_lines(reading.error()),
            HasSubstr("cluster.yaml:6:3: kafka.pools: broker pools exist only in Kubernetes"));
    }
}

TEST(Pools, WrongOnesAreExplained) {
    const std::vector<std::pair<std::string, const char*>> rows{
        {pooled_text(3, "{name: a, firstId: 2, replicas: 1}"), "ID 2 belongs to the default pool"},
        {pooled_text(3, "{name: a, firstId: 98, replicas: 3}"), "ID 100 is reserved"},
        {pooled_text(3, "{name: a, firstId: 9999, replicas: 2}"), "ID 10000 is too high"},
        {pooled_text(3, "{name: a, firstId: 5, replicas: 2}, {name: b, firstId: 6, replicas: 1}"),
         "belongs to the pool a"},
        {pooled_text(3, "{name: a, firstId: 5, replicas: 1}, {name: a, firstId: 6, replicas: 1}"),
         "unique pool name"},
        {pooled_text(3, "{name: a, firstId: 5, replicas: 900000}"), "use 0 to 100"},
        {pooled_text(3, "{name: a, firstId: 5}"), "needs name, firstId and replicas"},
        {pooled_text(3, "large"), "needs name, firstId and replicas"},
        {pooled_text(3, "{name: a, firstId: 5, replicas: 1, jvm: {home: /j}}"),
         "jvm.home: unknown key"},
        {pooled_text(0, "{name: a, firstId: 5, replicas: 0}"), "cannot have 0 brokers"},
        {pooled_text(0, kLargePool, 0), "set controllers.replicas first"}};
    for (const auto& [text, words] : rows) {
        const auto reading = read(text, "", nullptr, true);
        EXPECT_THAT(reading ? "accepted" : to_lines(reading.error()), HasSubstr(words)) << text;
    }
}

TEST(Pools, KeepTheirBrokersUntilTheyAreScaledToZero) {
    const auto why = [](int replicas, const std::string& pools) {
        return why_pools_cannot_change(pooled(3, "{name: a, firstId: 5, replicas: 2}").kafka,
                                       pooled(replicas, pools).kafka);
    };
    EXPECT_EQ(why(3, "{name: a, firstId: 5, replicas: 0}"), "");
    EXPECT_THAT(why(3, ""), HasSubstr("still has brokers"));
    EXPECT_THAT(why(3, "{name: a, firstId: 6, replicas: 2}"), HasSubstr("cannot change"));
    EXPECT_THAT(why(3, "{name: a, firstId: 5, replicas: 2, storage: {dirs: [b]}}"),
                HasSubstr("cannot change"));
    EXPECT_THAT(why(6, "{name: a, firstId: 5, replicas: 0}"), HasSubstr("broker 5 cannot move"));
    EXPECT_THAT(why(0, "{name: a, firstId: 5, replicas: 2}, {name: b, firstId: 2, replicas: 1}"),
                HasSubstr("broker 2 cannot move"));
}

TEST(Pools, AHeapConcernsOnlyItsPoolAndOutlastsAChangeOfMembers) {
    const auto before = pooled(3, kLargePool);
    auto after = before;
    after.kafka.pools[0].heap = 1LL << 30U;
    ASSERT_THAT(differences(before, after), ElementsAre("kafka.pools.large.jvm.heap: 2Gi -> 1Gi"));
    EXPECT_TRUE(applies_to_broker(changes(before, after)[0].key, after.kafka, 20));
    EXPECT_FALSE(applies_to_broker(changes(before, after)[0].key, after.kafka, 0));
    auto scaled = pooled(0, kLargePool);
    scaled.kafka.pools[0].replicas = 4;
    EXPECT_EQ(differences(scaled, with_members_of(scaled, after)), differences(before, after));
}

}  // namespace
}  // namespace ballast::document
