#include "common/document/members.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/cluster/roles.hpp"
#include "common/document/checks.hpp"
#include "common/document/migration.hpp"
#include "common/document/protocol_version.hpp"

namespace ballast::document {
namespace {

constexpr int kBrokerIds = 99;

std::string name_of_node(Role role, int id) {
    return fmt::format("{}-{}", to_string(role), id);
}

// Those below the last broker, in their order: an id behind it is free again.
std::vector<std::string> gaps_of(const Document& document) {
    std::vector<std::string> gaps;
    int next = 0;
    for (const int id : ids_of(document, Role::kafka)) {
        for (; next < id; ++next) {
            gaps.push_back(name_of_node(Role::kafka, next));
        }
        ++next;
    }
    return gaps;
}

void end_migration(Document& document) {
    if (has_zookeeper(document)) {
        document.controllers = {};
        return;
    }
    document.controllers.migration.clear();
    document.zookeeper = {.replicas = 0};
    document.security.zookeeper_tls = false;
    document.kafka.config.erase(kProtocolKey);
}

}  // namespace

int replicas_of(const Document& document, Role role) {
    return ByRole<int>{.kafka = document.kafka.replicas,
                       .zookeeper = document.zookeeper.replicas,
                       .controller = document.controllers.replicas}[role];
}

std::vector<int> ids_of(const Document& document, Role role) {
    std::vector<int> ids;
    for (int id = kRoles[role].first_id; std::ssize(ids) < replicas_of(document, role); ++id) {
        if (std::ranges::count(document.kafka.removed, name_of_node(role, id)) == 0) {
            ids.push_back(id);
        }
    }
    return ids;
}

bool has_node(const Document& document, Role role, int id) {
    return std::ranges::binary_search(ids_of(document, role), id);
}

Document with_replicas(Document document, Role role, int count,
                       const std::vector<std::string>& named) {
    const bool was_migrating = is_migrating(document);
    *ByRole<int*>{.kafka = &document.kafka.replicas,
                  .zookeeper = &document.zookeeper.replicas,
                  .controller = &document.controllers.replicas}[role] = count;
    auto& removed = document.kafka.removed;
    removed.insert(removed.end(), named.begin(), named.end());
    removed = gaps_of(document);
    if (was_migrating && !is_migrating(document)) {
        end_migration(document);
    } else if (!was_migrating && is_migrating(document)) {
        document.controllers.migration = kPrepared.name;
    }
    return document;
}

Document with_members_of(const Document& current, Document document) {
    if (ids_of(current, Role::kafka) != ids_of(document, Role::kafka)) {
        document.kafka.replicas = current.kafka.replicas;
        document.kafka.removed = current.kafka.removed;
        document.kafka.racks = current.kafka.racks;
    }
    for (const auto role : {Role::controller, Role::zookeeper}) {
        if (replicas_of(current, role) != replicas_of(document, role)) {
            document = with_replicas(std::move(document), role, replicas_of(current, role));
        }
    }
    return document;
}

std::vector<std::string> nodes_only_in(const Document& one, const Document& other, Role role) {
    std::vector<std::string> names;
    for (const int id : ids_of(one, role)) {
        if (!has_node(other, role, id)) {
            names.push_back(name_of_node(role, id));
        }
    }
    return names;
}

void check_removed(const Document& document, Findings& out) {
    const auto& kafka = document.kafka;
    if (kafka.removed.empty()) {
        return;
    }

    if (kafka.replicas + std::ssize(kafka.removed) > kBrokerIds) {
        out.add("kafka.replicas",
                fmt::format(
                    "together with the removed brokers, the cluster needs more than {} broker IDs",
                    kBrokerIds),
                "use fewer brokers");
    } else if (kafka.removed != gaps_of(document)) {
        out.add("kafka.removed", "the list does not match the gaps in the broker IDs",
                "remove it; `ballast scale kafka N --remove NODE` sets it");
    }
}

}  // namespace ballast::document
