// Reads, writes and checks kafka.pools.
#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/document/broker_ids.hpp"
#include "common/document/checks.hpp"
#include "common/document/pools.hpp"
#include "common/document/value_readers.hpp"

namespace ballast::document {
namespace {

constexpr std::size_t kMostPools = 32;
constexpr int kMostPoolBrokers = 100;
constexpr std::size_t kLongestPoolName = 20;
constexpr const char* kPoolHint = "use an entry like {name: large, firstId: 20, replicas: 3}";

void read_pool_number(int& into, int most, const std::string& path, const yaml::Node& node,
                      Reporter& out) {
    into = 0;
    read_integer(into, path, node, out);
    if (into < 0 || into > most) {
        out.add(node.position, path, fmt::format("{} is out of range", into),
                fmt::format("use 0 to {}", most));
        into = 0;
    }
}

void read_pool_value(BrokerPool& pool, const std::string& place, const std::string& key,
                     const yaml::Entry& entry, Reporter& out) {
    const auto path = fmt::format("{}.{}", place, key);
    if (key == "name") {
        read_string(pool.name, path, entry.value, out);
    } else if (key == "firstId") {
        read_pool_number(pool.first_id, kHighestBrokerId, path, entry.value, out);
    } else if (key == "replicas") {
        read_pool_number(pool.replicas, kMostPoolBrokers, path, entry.value, out);
    } else if (key == "jvm.heap") {
        read_heap_size(pool.heap, path, entry.value, out);
        if (const auto as_java = parse_heap(to_lower(entry.value.text))) {  // 1G is 1Gi.
            pool.heap = *as_java;
        }
    } else if (key == "storage.dirs") {
        read_strings(pool.storage_dirs, path, entry.value, out);
    } else {
        out.add(entry.position, path, "unknown key",
                "valid keys are name, firstId, replicas, jvm.heap and storage.dirs");
    }
}

BrokerPool read_pool(const std::string& place, const yaml::Node& node, Reporter& out) {
    BrokerPool pool;
    for (const auto& entry : node.entries) {
        if ((entry.key != "jvm" && entry.key != "storage") || entry.value.kind != yaml::Kind::map) {
            read_pool_value(pool, place, entry.key, entry, out);
            continue;
        }
        for (const auto& inner : entry.value.entries) {
            read_pool_value(pool, place, entry.key + "." + inner.key, inner, out);
        }
    }
    if (pool.name.empty() || pool.first_id < 0 || pool.replicas < 0) {
        out.add(node.position, place, "a pool needs name, firstId and replicas", kPoolHint);
    }
    return pool;
}

bool is_pool_name(const std::string& name) {
    const auto is_letter = [](char c) { return c >= 'a' && c <= 'z'; };
    return !name.empty() && name.size() <= kLongestPoolName && is_letter(name.front()) &&
           name.back() != '-' && std::ranges::all_of(name, [&](char c) {
               return is_letter(c) || is_digit(c) || c == '-';
           });
}

std::string why_id_is_taken(const Kafka& kafka, const BrokerPool& pool, int id) {
    if (id > kHighestBrokerId) {
        return "is too high";
    }
    if (is_controller_id(id)) {
        return "is reserved for controllers";
    }
    if (id < kafka.replicas) {
        return "belongs to the default pool";
    }
    const auto* const owner = pool_of(kafka, id);
    return owner == nullptr || owner == &pool ? "" : "belongs to the pool " + owner->name;
}

}  // namespace

void read_pools(BrokerPools& into, const std::string& path, const yaml::Node& node, Reporter& out) {
    if (node.kind != yaml::Kind::sequence || node.items.size() > kMostPools) {
        out.add(node.position, path, fmt::format("expected a list of at most {} pools", kMostPools),
                kPoolHint);
        return;
    }
    into.clear();
    for (const auto& item : node.items) {
        into.push_back(read_pool(fmt::format("{}[{}]", path, into.size()), item, out));
    }
}

Result<BrokerPools> parse_pools(std::string_view text) {
    const auto root = yaml::parse(text);
    if (!root) {
        return fail(ErrorKind::invalid, "pools: " + root.error().message);
    }
    BrokerPools pools;
    Reporter out("");
    read_pools(pools, "pools", *root, out);
    if (!out.problems().empty()) {
        return fail(ErrorKind::invalid, to_lines(out.problems()));
    }
    return pools;
}

Json::Value to_json_value(const BrokerPools& pools) {
    Json::Value list(Json::arrayValue);
    for (const auto& pool : pools) {
        auto& entry = list.append(Json::objectValue);
        entry["name"] = pool.name;
        entry["firstId"] = pool.first_id;
        entry["replicas"] = pool.replicas;
        entry["storage"]["dirs"] = text_array(pool.storage_dirs);
        if (pool.heap) {
            entry["jvm"]["heap"] = format_size(*pool.heap);
        }
    }
    return list;
}

void check_pools(const Document& document, Findings& out) {
    const auto& kafka = document.kafka;
    const int least = has_zookeeper(document) || document.controllers.replicas > 0 ? 0 : 1;
    if (kafka.replicas < least && broker_count(kafka.pools) > 0) {
        out.add("kafka.replicas",
                fmt::format("the default pool cannot have {} brokers", kafka.replicas),
                least == 0 ? "use 0 or more"
                           : "in combined mode, its first brokers are the KRaft controllers; to "
                             "empty it, set controllers.replicas first");
    }
    for (std::size_t i = 0; i < kafka.pools.size(); ++i) {
        const auto& pool = kafka.pools[i];
        const auto key = fmt::format("{}[{}]", kPoolsKey, i);
        if (!is_pool_name(pool.name) || find_pool(kafka.pools, pool.name) != &pool) {
            out.add(key + ".name", fmt::format("'{}' is not a valid, unique pool name", pool.name),
                    "use 1 to 20 characters from a-z, 0-9 and -, beginning with a letter");
        }
        for (int id = pool.first_id; id < pool.first_id + pool.replicas; ++id) {
            if (const auto why = why_id_is_taken(kafka, pool, id); !why.empty()) {
                out.add(key + ".firstId", fmt::format("the broker ID {} {}", id, why),
                        "use a free range of IDs up to 9999 that leaves out 100 to 109");
                break;
            }
        }
        if (pool.heap) {
            check_jvm(key, {.heap = pool.heap, .options = kafka.jvm.options, .home = {}}, {}, out);
        }
        check_storage(key + ".storage.dirs", pool.storage_dirs, out);
    }
}

}  // namespace ballast::document
