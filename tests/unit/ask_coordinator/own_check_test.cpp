#include "agent/stop/own_check.hpp"

#include <gtest/gtest.h>

namespace ballast::agent {
namespace {

TEST(OwnStopCheck, WaitsOnlyIfThatCanSaveSomething) {
    using enum StopPeer::State;
    struct Row {
        StopPeer::State lower;
        StopPeer::State higher;
        bool votes;
        const char* partitions;
        const char* reason;
    };
    for (const auto& row : std::initializer_list<Row>{
             {serves, serves, true, "", ""},
             {serves, serves, true, "behind", "behind"},
             {serves, down, true, "", "only 1 of 3 voters would remain"},
             {starts, starts, true, "", "only 0 of 3 voters would remain"},
             {serves, down, false, "", ""},
             {serves, waits, false, "", "kafka-2 is terminating too, and stops first"},
             {waits, serves, true, "", ""},
             {stops, serves, false, "", "kafka-0 is terminating too, and stops first"},
             {waits, waits, true, "", ""},
             {down, stops, true, "behind", ""}}) {
        EXPECT_EQ(reason_to_stay({.id = 1,
                                  .votes = row.votes,
                                  .peers = {{"kafka-0", 0, row.votes, row.lower},
                                            {"kafka-2", 2, row.votes, row.higher}},
                                  .partition_problem = row.partitions}),
                  row.reason);
    }
    EXPECT_EQ(reason_to_stay({.votes = true, .peers = {{"kafka-1", 1, false, serves}}}), "")
        << "the only voter";
}

TEST(OwnStopCheck, CountsOnlyPartitionsThatHaveTheBrokerInTheirIsr) {
    const kafka::Metadata metadata{
        .topics = {{.name = "orders",
                    .partitions = {{.index = 0, .replicas = {2}, .isr = {2}},
                                   {.index = 1, .replicas = {0, 1, 2}, .isr = {0, 1}}}}}};
    OwnCheckFacts facts{.id = 1, .peers = {{.id = 0, .state = StopPeer::State::serves}}};
    EXPECT_EQ(find_needing_partition(metadata, facts), "orders-1 has only 2 of 3 replicas in sync");
    facts.peers.front().state = StopPeer::State::down;
    EXPECT_EQ(find_needing_partition(metadata, facts), "orders-1 has only 1 of 3 replicas in sync");
    EXPECT_EQ(find_needing_partition(metadata, {.id = 2}), "");
}

}  // namespace
}  // namespace ballast::agent
