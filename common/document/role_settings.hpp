// The part of a document that is for the nodes of one role.
#pragma once

#include "common/cluster/roles.hpp"
#include "common/document/document.hpp"

namespace ballast::document {

struct RoleSettings {
    const Jvm& jvm;
    const std::optional<std::int64_t>& memory;
    const std::map<std::string, std::string>& config;
};

// Refers to the document.
inline RoleSettings settings_of(const Document& document, Role role) {
    const auto& kafka = document.kafka;
    const auto& zookeeper = document.zookeeper;
    const auto& controllers = document.controllers;
    return ByRole<RoleSettings>{
        .kafka = {kafka.jvm, kafka.memory, kafka.config},
        .zookeeper = {zookeeper.jvm, zookeeper.memory, zookeeper.config},
        .controller = {controllers.jvm, controllers.memory, kafka.config}}[role];
}

// Whether its programs need what ZooKeeper's TLS and logins take. Servers are ready for them before
// their first client comes so, and until the last one does.
inline bool has_zookeeper_tls(const Security& security, Role role) {
    return security.zookeeper_tls || (role == Role::zookeeper && security.zookeeper_moves);
}

}  // namespace ballast::document
