#include "coordinator/upkeep/former_brokers.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>

#include "common/kafka/canary_topic_name.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

// Three brokers; a fourth one was removed.
struct UpkeepRemoval {
    ClusterView view = test::quorum_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}});
    document::Document document = document::new_document("4.4.0");
    kafka::QuorumDescription quorum{.leader = 0,
                                    .voters = {{.id = 0, .last_fetch = 100'000}},
                                    .observers = {{.id = 3, .last_fetch = 50'000}}};

    void hold(const std::string& topic) {
        view = test::quorum_of(3, 3, {{topic, 2, {{{0, 1, 3}, {0, 1}}}}});
    }
};

TEST(UpkeepFormerBrokers, AreUnregisteredOnlyIfRemovedStoppedAndEmpty) {
    struct Case {
        const char* what;
        std::function<void(UpkeepRemoval&)> change;
        bool is_unregistered;
    };
    const std::vector<Case> cases{
        {"stopped and empty", [](auto&) {}, true},
        {"unknown to this quorum leader", [](auto& it) { it.quorum.observers.clear(); }, true},
        {"has only the canary", [](auto& it) { it.hold(kafka::kCanaryTopic); }, true},
        {"holds a replica", [](auto& it) { it.hold("orders"); }, false},
        {"is starting", [](auto& it) { it.quorum.observers[0].last_fetch = 99'000; }, false},
        {"serves", [](auto& it) { it.view.kafka.brokers.push_back({.id = 3}); }, false},
        {"is in the document", [](auto& it) { it.document.kafka.replicas = 4; }, false},
        {"is a node",
         [](auto& it) {
             it.view = test::quorum_of(4, 3, {});
             it.view.kafka.brokers.pop_back();
         },
         false},
        {"is a voter", [](auto& it) { it.quorum.voters.push_back({.id = 3}); }, false},
        {"no quorum leader", [](auto& it) { it.quorum.leader = -1; }, false},
        {"old metadata", [](auto& it) { it.view.now += std::chrono::minutes{1}; }, false},
        {"in a migration", [](auto& it) { it.document.zookeeper.replicas = 3; }, false},
    };
    for (const auto& each : cases) {
        UpkeepRemoval removal;
        each.change(removal);
        EXPECT_EQ(brokers_to_unregister(removal.view, removal.document, removal.quorum, {2, 3}),
                  each.is_unregistered ? std::set{3} : std::set<int>{})
            << each.what;
    }
}

TEST(UpkeepFormerBrokers, ThatHoldReplicasAreReported) {
    UpkeepRemoval removal;
    EXPECT_FALSE(former_brokers_notice(removal.view));
    removal.hold("orders");
    const auto notice = former_brokers_notice(removal.view).value_or(Notice{});
    EXPECT_THAT(notice.message, ::testing::HasSubstr("orders-0"));
    EXPECT_THAT(notice.next_step, ::testing::HasSubstr("--leave kafka-3"));
}

TEST(UpkeepFormerBrokers, AreSearchedBeyondTheHighestOneFound) {
    const UpkeepRemoval removal;
    EXPECT_EQ(possible_broker_ids(removal.document, 0).back(), 10);
    EXPECT_EQ(possible_broker_ids(removal.document, 10).back(), 18);
    const auto across_controllers = possible_broker_ids(removal.document, 99);
    EXPECT_EQ(across_controllers.back(), 117);
    EXPECT_THAT(across_controllers, ::testing::Not(::testing::Contains(100)));
}

}  // namespace
}  // namespace ballast::coordinator
