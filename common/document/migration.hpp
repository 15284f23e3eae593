// The phases of a migration from ZooKeeper to controllers, as `controllers.migration` names them.
#pragma once

#include <optional>
#include <string_view>

#include "common/cluster/metadata_from.hpp"
#include "common/document/document.hpp"
#include "common/document/members.hpp"

namespace ballast::document {

struct MigrationPhase {
    std::string_view name;
    MetadataFrom brokers;
    MetadataFrom controllers;
    std::string_view what;  // happens on the way to it
};

inline constexpr MigrationPhase kPrepared{"prepared", MetadataFrom::zookeeper, MetadataFrom::both,
                                          "KRaft controllers start alongside ZooKeeper"};
inline constexpr MigrationPhase kCopying{
    "copying", MetadataFrom::both, MetadataFrom::both,
    "brokers register with ZooKeeper and with the controllers"};
inline constexpr MigrationPhase kMoved{
    "moved", MetadataFrom::controllers, MetadataFrom::both,
    "brokers switch to KRaft, and ZooKeeper still receives every change (dual-write)"};
inline constexpr MigrationPhase kFinalized{
    "finalized", MetadataFrom::controllers, MetadataFrom::controllers,
    "controllers disconnect from ZooKeeper; this cannot be reverted"};
inline constexpr MigrationPhase kReverted{"reverted", MetadataFrom::zookeeper, MetadataFrom::both,
                                          "the controllers stop, and brokers use only ZooKeeper"};

// Null: there is none of this name.
const MigrationPhase* find_phase(std::string_view name);
Document in_phase(Document document, const MigrationPhase& phase);

// For a start by this document. Empty: of a ZooKeeper server, and in a migration that began before
// documents had phases, where node.json says it.
std::optional<MetadataFrom> metadata_from(const Document& document, Role role);

}  // namespace ballast::document
