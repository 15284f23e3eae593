#include "coordinator/platform/hosts/bundle_keys.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/document/migration.hpp"

namespace ballast {
namespace {

document::Document migrating_in(const document::MigrationPhase& phase) {
    return in_phase(document::with_replicas({}, Role::controller, 3), phase);
}

TEST(BundleKeys, AreMembersRacksAndStartupKeys) {
    document::Document current;
    current.kafka.config["log.retention.ms"] = "-1";
    auto bundle = document::with_replicas({}, Role::kafka, 4, {"kafka-1"});
    bundle.kafka.racks = {"r1", "r2"};
    bundle.logging = {.level = "DEBUG", .format = "json"};
    const auto merged = with_bundle_keys(current, bundle).value();
    EXPECT_THAT(differences(current, merged),
                testing::ElementsAre("kafka.replicas: 3 -> 4", "kafka.racks: [] -> [r1, r2]",
                                     "logging.format: text -> json"));
    EXPECT_THAT(ids_of(merged, Role::kafka), testing::ElementsAre(0, 2, 3, 4));
}

TEST(BundleKeys, BeginAndEndAMigrationButKeepItsPhase) {
    const auto prepared = migrating_in(document::kPrepared);
    const auto finalized = migrating_in(document::kFinalized);
    const auto kraft = with_replicas(finalized, Role::zookeeper, 0);
    const auto moved = migrating_in(document::kMoved);
    const document::Document zookeeper;
    EXPECT_EQ(to_yaml(with_bundle_keys(zookeeper, prepared).value()), to_yaml(prepared));
    EXPECT_EQ(to_yaml(with_bundle_keys(moved, prepared).value()), to_yaml(moved));
    EXPECT_EQ(to_yaml(with_bundle_keys(finalized, kraft).value()), to_yaml(kraft));
    EXPECT_EQ(to_yaml(with_bundle_keys(migrating_in(document::kReverted), zookeeper).value()),
              to_yaml(zookeeper));

    EXPECT_FALSE(with_bundle_keys(moved, zookeeper));
    EXPECT_FALSE(with_bundle_keys(moved, kraft));
    EXPECT_FALSE(with_bundle_keys(zookeeper, kraft));
    EXPECT_FALSE(with_bundle_keys(kraft, prepared));
}

}  // namespace
}  // namespace ballast
