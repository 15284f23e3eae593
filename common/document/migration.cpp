#include "common/document/migration.hpp"

#include "common/cluster/roles.hpp"

namespace ballast::document {

const MigrationPhase* find_phase(std::string_view name) {
    for (const auto* const phase : {&kPrepared, &kCopying, &kMoved, &kFinalized, &kReverted}) {
        if (phase->name == name) {
            return phase;
        }
    }
    return nullptr;
}

Document in_phase(Document document, const MigrationPhase& phase) {
    document.controllers.migration = phase.name;
    return document;
}

std::optional<MetadataFrom> metadata_from(const Document& document, Role role) {
    if (!runs_kafka(role)) {
        return std::nullopt;
    }
    if (!is_migrating(document)) {
        return has_zookeeper(document) ? MetadataFrom::zookeeper : MetadataFrom::controllers;
    }
    const auto* const phase = find_phase(document.controllers.migration);
    if (phase == nullptr) {
        return std::nullopt;
    }
    return role == Role::kafka ? phase->brokers : phase->controllers;
}

}  // namespace ballast::document
