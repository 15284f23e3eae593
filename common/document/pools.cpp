#include "common/document/pools.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/cluster/role_keys.hpp"
#include "common/document/listeners.hpp"

namespace ballast::document {
namespace {

std::string pool_layout(const BrokerPools& pools) {
    std::vector<std::string> parts;
    for (const auto& pool : pools_with_brokers(pools)) {
        parts.push_back(fmt::format("{} (IDs {} to {} on {})", pool.name, pool.first_id,
                                    pool.first_id + pool.replicas - 1,
                                    fmt::join(pool.storage_dirs, " and ")));
    }
    return "[" + join(parts, ", ") + "]";
}

std::string pool_heap_key(const BrokerPool& pool) {
    return heap_key(Role::kafka, pool.name);
}

std::string pool_heap_text(const BrokerPool& pool) {
    return pool.heap ? format_size(*pool.heap) : "(default)";
}

// Returns the first broker in a named pool of `one` that `other` has in another pool.
std::optional<int> broker_in_other_pool(const Kafka& one, const Kafka& other) {
    for (const auto& pool : one.pools) {
        for (int id = pool.first_id; id < pool.first_id + pool.replicas; ++id) {
            const auto* const there = pool_of(other, id);
            if (there == nullptr ? id < other.replicas : there->name != pool.name) {
                return id;
            }
        }
    }
    return std::nullopt;
}

}  // namespace

const BrokerPool* pool_of(const Kafka& kafka, int broker) {
    const auto found = std::ranges::find_if(kafka.pools, [&](const BrokerPool& pool) {
        return broker >= pool.first_id && broker < pool.first_id + pool.replicas;
    });
    return found == kafka.pools.end() ? nullptr : &*found;
}

const BrokerPool* find_pool(const BrokerPools& pools, std::string_view name) {
    const auto found = std::ranges::find(pools, name, &BrokerPool::name);
    return found == pools.end() ? nullptr : &*found;
}

const std::vector<std::string>& storage_dirs_of(const Kafka& kafka, int broker) {
    const auto* const pool = pool_of(kafka, broker);
    return pool == nullptr ? kafka.storage_dirs : pool->storage_dirs;
}

Kafka with_pool_heap(Kafka kafka, int broker) {
    if (const auto* const pool = pool_of(kafka, broker); pool != nullptr && pool->heap) {
        kafka.jvm.heap = pool->heap;
    }
    return kafka;
}

std::string heap_pool_of(const Kafka& kafka, int broker) {
    const auto* const pool = pool_of(kafka, broker);
    return pool != nullptr && pool->heap ? pool->name : std::string();
}

std::string broker_pod(const std::string& cluster, const Kafka& kafka, int broker) {
    const auto* const pool = pool_of(kafka, broker);
    return fmt::format("{}-kafka-{}{}", cluster, pool == nullptr ? "" : pool->name + "-", broker);
}

int broker_count(const BrokerPools& pools) {
    int count = 0;
    for (const auto& pool : pools) {
        count += std::max(pool.replicas, 0);
    }
    return count;
}

int broker_count(const Kafka& kafka) {
    return kafka.replicas + broker_count(kafka.pools);
}

BrokerPools pools_with_brokers(BrokerPools pools) {
    std::erase_if(pools, [](const BrokerPool& pool) { return pool.replicas <= 0; });
    std::ranges::sort(pools, {}, &BrokerPool::first_id);
    return pools;
}

BrokerPools with_heaps_of(const BrokerPools& settings, BrokerPools pools) {
    for (auto& pool : pools) {
        if (const auto* const same = find_pool(settings, pool.name)) {
            pool.heap = same->heap;
        }
    }
    return pools;
}

BrokerPools merged_pools(BrokerPools before, const BrokerPools& after) {
    for (const auto& pool : after) {
        const auto same = std::ranges::find(before, pool.name, &BrokerPool::name);
        if (same == before.end()) {
            before.push_back(pool);
        } else {
            same->replicas = std::max(same->replicas, pool.replicas);
        }
    }
    return before;
}

std::vector<Change> pool_changes(const BrokerPools& from, const BrokerPools& to) {
    std::vector<Change> out;
    if (pool_layout(from) != pool_layout(to)) {
        out.push_back({kPoolsKey, pool_layout(from), pool_layout(to)});
    }
    for (const auto& pool : pools_with_brokers(from)) {
        const auto* const next = find_pool(to, pool.name);
        if (next != nullptr && next->replicas > 0 && next->heap != pool.heap) {
            out.push_back({pool_heap_key(pool), pool_heap_text(pool), pool_heap_text(*next)});
        }
    }
    return out;
}

bool applies_to_broker(std::string_view key, const Kafka& kafka, int broker) {
    if (const auto only = broker_of_address_key(key)) {
        return *only == broker;
    }
    const auto* const pool = pool_of(kafka, broker);
    return !key.starts_with(kPoolsKey) || (pool != nullptr && key == pool_heap_key(*pool));
}

std::string why_pools_cannot_change(const Kafka& from, const Kafka& to) {
    for (const auto& pool : pools_with_brokers(from.pools)) {
        const auto* const next = find_pool(to.pools, pool.name);
        if (next == nullptr) {
            return fmt::format(
                "the pool {} still has brokers; to decommission them, keep the pool in kafka.pools "
                "with replicas: 0",
                pool.name);
        }
        if (next->first_id != pool.first_id || next->storage_dirs != pool.storage_dirs) {
            return fmt::format(
                "firstId and the volumes of the pool {} cannot change; add another pool, and set "
                "replicas: 0 for this one",
                pool.name);
        }
    }
    const auto moved =
        broker_in_other_pool(from, to).or_else([&] { return broker_in_other_pool(to, from); });
    return moved ? fmt::format(
                       "broker {} cannot move to another pool; give the new brokers IDs "
                       "that are not in use",
                       *moved)
                 : "";
}

}  // namespace ballast::document
