#include "common/document/members.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/parse_number.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/broker_ids.hpp"
#include "common/document/checks.hpp"
#include "common/document/migration.hpp"
#include "common/document/pools.hpp"
#include "common/document/protocol_version.hpp"

namespace ballast::document {
namespace {

std::string name_of_node(Role role, int id) {
    return fmt::format("{}-{}", to_string(role), id);
}

// Sorted. Entries that are not broker names are ignored here, and check_removed() reports them.
std::vector<int> removed_broker_ids(const Kafka& kafka) {
    constexpr std::string_view kPrefix = "kafka-";
    std::vector<int> ids;
    for (const auto& name : kafka.removed) {
        const auto id = name.starts_with(kPrefix) ? parse_number<int>(name.substr(kPrefix.size()))
                                                  : std::nullopt;
        if (id) {
            ids.push_back(*id);
        }
    }
    std::ranges::sort(ids);
    return ids;
}

// Those below the last broker, in their order: an id behind it is free again.
std::vector<std::string> gaps_of(const Document& document) {
    std::vector<std::string> gaps;
    int next = 0;
    for (const int id : ids_of(document, Role::kafka)) {
        if (pool_of(document.kafka, id) != nullptr) {
            break;
        }
        for (; next < id; ++next) {
            if (!is_controller_id(next)) {
                gaps.push_back(name_of_node(Role::kafka, next));
            }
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
    return ByRole<int>{.kafka = broker_count(document.kafka),
                       .zookeeper = document.zookeeper.replicas,
                       .controller = document.controllers.replicas}[role];
}

std::vector<int> ids_of(const Document& document, Role role) {
    const auto removed = removed_broker_ids(document.kafka);
    const int count = role == Role::kafka ? document.kafka.replicas : replicas_of(document, role);
    std::vector<int> ids;
    for (int id = kRoles[role].first_id; std::ssize(ids) < count; ++id) {
        if (role != Role::kafka ||
            (!is_controller_id(id) && !std::ranges::binary_search(removed, id))) {
            ids.push_back(id);
        }
    }
    if (role == Role::kafka) {
        for (const auto& pool : pools_with_brokers(document.kafka.pools)) {
            for (int i = 0; i < pool.replicas; ++i) {
                ids.push_back(pool.first_id + i);
            }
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
                  .controller = &document.controllers.replicas}[role] =
        count - (role == Role::kafka ? broker_count(document.kafka.pools) : 0);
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
    document.kafka.pools = with_heaps_of(document.kafka.pools, current.kafka.pools);
    document.controllers.split = current.controllers.split;
    for (const auto role : {Role::controller, Role::zookeeper}) {
        if (replicas_of(current, role) != replicas_of(document, role)) {
            document = with_replicas(std::move(document), role, replicas_of(current, role));
        }
    }
    return document;
}

std::string rack_of_broker(const Document& document, int id) {
    const auto& racks = document.kafka.racks;
    return racks.empty() ? "" : racks[static_cast<std::size_t>(id) % racks.size()];
}

std::vector<std::string> nodes_only_in(const Document& one, const Document& other, Role role) {
    const auto others = ids_of(other, role);
    std::vector<std::string> names;
    for (const int id : ids_of(one, role)) {
        if (!std::ranges::binary_search(others, id)) {
            names.push_back(name_of_node(role, id));
        }
    }
    return names;
}

void check_removed(const Document& document, Findings& out) {
    const auto& kafka = document.kafka;
    if (kafka.removed.empty() || kafka.replicas < 1 || kafka.replicas > kMostBrokers) {
        return;
    }

    if (const int highest = ids_of(document, Role::kafka).back(); highest > kHighestBrokerId) {
        out.add("kafka.replicas",
                fmt::format("the last broker would have the ID {}, but the highest broker ID is {}",
                            highest, kHighestBrokerId),
                "use fewer brokers; the IDs of removed brokers are not reused while a broker "
                "with a higher ID exists");
    } else if (kafka.removed != gaps_of(document)) {
        out.add("kafka.removed", "the list does not match the gaps in the broker IDs",
                "remove it; `ballast scale kafka N --remove NODE` sets it");
    }
}

}  // namespace ballast::document
