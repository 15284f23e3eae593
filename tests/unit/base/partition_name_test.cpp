#include "common/cluster/partition_name.hpp"

#include <gtest/gtest.h>

namespace ballast {
namespace {

// As the parser of Kafka 3.9.2 and 3.8.1 judged them (UnifiedLog.parseTopicPartitionName).
TEST(PartitionName, OfAFolderThatABrokerTakes) {
    for (const auto* name :
         {"orders-0", "a-b-12", "__consumer_offsets-49", "orders-2147483647", "orders-007",
          "orders-+5", "my orders-1", ".Trash-1000", "orders-3.0a1b2c-delete",
          "orders-3.0a1b2c-future", "orders-3.0a1b2c-stray", "remote-log-index-cache",
          "__cluster_metadata-0"}) {
        EXPECT_TRUE(broker_takes_folder(name)) << name;
    }
}

TEST(PartitionName, OfAFolderThatEndsABroker) {
    for (const auto* name :
         {"lost+found", ".snapshot", "orders", "-0", "orders-", "orders-x", "orders-0.bak",
          "backup-20260131120000", "orders-2147483648", "orders-3-delete", "orders-3.-delete",
          "my orders-3.0a1b2c-delete", "version-2.quarantine-20260131T090000Z", "orders-3.x-old"}) {
        EXPECT_FALSE(broker_takes_folder(name)) << name;
    }
}

}  // namespace
}  // namespace ballast
