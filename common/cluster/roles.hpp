// What differs between the roles of nodes, in tables. A new role is a new member of ByRole: the
// compiler then names every table that says nothing of it.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string_view>
#include <utility>

#include "common/cluster/node_identity.hpp"
#include "common/cluster/ports.hpp"

namespace ballast {

template <class T>
T missing_role() = delete;

template <class T>
struct ByRole {
    T kafka = missing_role<T>();
    T zookeeper = missing_role<T>();
    T controller = missing_role<T>();

    constexpr const T& operator[](Role role) const {
        switch (role) {
            case Role::kafka:
                return kafka;
            case Role::zookeeper:
                return zookeeper;
            case Role::controller:
                return controller;
        }
        std::unreachable();
    }
};

inline constexpr std::array kAllRoles{Role::kafka, Role::zookeeper, Role::controller};
// Those of a cluster with ZooKeeper.
inline constexpr std::array kZooKeepersRoles{Role::kafka, Role::zookeeper};
// Its JVM runs kafka.Kafka, by a server.properties.
constexpr bool runs_kafka(Role role) {
    return role != Role::zookeeper;
}

struct RoleFacts {
    std::string_view name;     // of its nodes, its part of the document, and in JSON
    std::string_view program;  // for people
    int first_id;
    std::int64_t default_heap;
    std::span<const ListenPort> ports;  // of its JVM; the first is for clients
};

inline constexpr ByRole<RoleFacts> kRoles{
    .kafka = {.name = "kafka",
              .program = "Kafka",
              .first_id = 0,
              .default_heap = std::int64_t{512} << 20U,
              .ports = ports::kOfBroker},
    .zookeeper = {.name = "zookeeper",
                  .program = "ZooKeeper",
                  .first_id = 1,
                  .default_heap = std::int64_t{256} << 20U,
                  .ports = ports::kOfZooKeeper},
    // Ids that no broker has: all are of one kind to Kafka, and none may ever be both.
    .controller = {.name = "controller",
                   .program = "Kafka",
                   .first_id = 100,
                   .default_heap = std::int64_t{256} << 20U,
                   .ports = ports::kOfController},
};

// What the node's JVM listens on, without the document's own listeners.
inline std::span<const ListenPort> jvm_ports(const NodeIdentity& node) {
    const bool is_controller = node.role == Role::kafka && node.quorum.has_controller(node.id);
    return is_controller ? std::span<const ListenPort>(ports::kOfBoth) : kRoles[node.role].ports;
}

}  // namespace ballast
