#pragma once

namespace ballast::kafka {

// ApiVersions::supported has this name, at level 1, if the node reports ZkMigrationReady. A
// controller does so while it has zookeeper.metadata.migration.enable=true.
inline constexpr const char* kZooKeeperMigration = "zookeeper.migration";

}  // namespace ballast::kafka
