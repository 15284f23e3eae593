#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <set>

#include "common/base/collect.hpp"
#include "common/base/version.hpp"
#include "common/document/checks.hpp"
#include "common/document/document.hpp"
#include "common/document/listeners.hpp"
#include "common/document/pools.hpp"
#include "common/document/protocol_version.hpp"
#include "common/document/schema.hpp"
#include "common/document/secrets.hpp"
#include "common/document/value_writers.hpp"

namespace ballast::document {
namespace {

// Differences are listed in the order of these sections. Those of any other follow.
std::ptrdiff_t place_in_list(std::string_view key) {
    constexpr auto kSections = std::to_array<std::string_view>(
        {"name", "security", "kafka", "zookeeper", "controllers", "healing", "canary", "logging",
         "metrics", "authorization", "tls", "kerberos", "oauth"});
    return std::ranges::find(kSections, section_of(key)) - kSections.begin();
}

std::string value_in_difference(const SchemaKey& key, const Document& document) {
    if (auto text = key.value.show(document); !text.empty()) {
        return text;
    }
    // With the authorizer on, the default denies access, so it is spelled out.
    const bool denies =
        key.path == "authorization.allowEveryoneIfNoAclFound" && document.authorization.is_on;
    return denies ? "false" : "(default)";
}

void compare_maps(std::vector<Change>& out, const std::string& path,
                  const std::map<std::string, std::string>& from,
                  const std::map<std::string, std::string>& to) {
    std::set<std::string> keys;
    for (const auto* map : {&from, &to}) {
        for (const auto& entry : *map) {
            keys.insert(entry.first);
        }
    }
    const auto value = [](const auto& map, const std::string& key) {
        const auto at = map.find(key);
        return at == map.end() ? std::string("(default)") : at->second;
    };
    for (const auto& key : keys) {
        if (value(from, key) == value(to, key)) {
            continue;
        }
        const auto was = from.contains(key) ? shown_value(key, from.at(key)) : value(from, key);
        const auto is = to.contains(key) ? shown_value(key, to.at(key)) : value(to, key);
        out.push_back({fmt::format("{}.{}", path, key), was, is});
    }
}

}  // namespace

std::vector<Change> changes(const Document& from, const Document& to) {
    const auto shown_from = without_secrets(from);
    const auto shown_to = without_secrets(to);
    std::vector<Change> out;
    for (const auto& key : schema()) {
        if (key.value.show != nullptr && key.value.show(from) != key.value.show(to)) {
            const auto later = std::ranges::find_if(out, [&](const Change& change) {
                return place_in_list(change.key) > place_in_list(key.path);
            });
            out.insert(later, {std::string(key.path), value_in_difference(key, shown_from),
                               value_in_difference(key, shown_to)});
        }
    }
    // Each entry of these has a key of its own.
    std::ranges::move(address_changes(from.kafka, to.kafka), std::back_inserter(out));
    std::ranges::move(pool_changes(from.kafka.pools, to.kafka.pools), std::back_inserter(out));
    compare_maps(out, "kafka.config", from.kafka.config, to.kafka.config);
    compare_maps(out, "zookeeper.config", from.zookeeper.config, to.zookeeper.config);
    return out;
}

std::string to_string(const Change& change) {
    const auto& [key, before, after] = change;
    if (key == "authorization.superUsers" && (before == kNoAcls || after == kNoAcls)) {
        return before == kNoAcls
                   ? fmt::format("{}: set to {}, which enables the authorizer", key, after)
                   : fmt::format("{}: {} is removed, which disables the authorizer", key, before);
    }
    return before == after || before == kSecretShown || after == kSecretShown
               ? fmt::format("{}: {} changed", key, kSecretShown)
               : fmt::format("{}: {} -> {}", key, before, after);
}

std::vector<std::string> differences(const Document& from, const Document& to) {
    return to_vector(changes(from, to), [&](const auto& change) { return to_string(change); });
}

std::vector<Problem> forbidden_changes(const Document& from, const Document& to,
                                       bool is_finalized) {
    std::vector<Problem> out;
    const auto refuse = [&](std::string key, std::string message, std::string hint) {
        out.push_back({"", 0, 0, std::move(key), std::move(message), std::move(hint)});
    };
    if (from.name != to.name) {
        refuse("name",
               fmt::format("the cluster in this directory is named '{}' and cannot be renamed",
                           from.name),
               "use a different --dir for a new cluster");
    }
    if (to.kafka.replicas < from.kafka.replicas) {
        refuse("kafka.replicas",
               fmt::format("{} -> {} would abandon the partitions on {} broker(s)",
                           from.kafka.replicas, to.kafka.replicas,
                           from.kafka.replicas - to.kafka.replicas),
               fmt::format("use {} or more, then scale in with `ballast scale kafka N`",
                           from.kafka.replicas));
    }
    if (from.controllers.replicas > 0 && is_combined(to)) {
        refuse("controllers.replicas",
               "a cluster with dedicated controllers cannot change to combined mode",
               fmt::format("use {}", from.controllers.replicas));
    } else if (from.controllers.replicas != to.controllers.replicas) {
        refuse(
            "controllers.replicas",
            fmt::format(
                "{} -> {}: the KRaft quorum cannot be resized by editing the cluster configuration",
                from.controllers.replicas, to.controllers.replicas),
            fmt::format("use {}, then run `ballast scale controllers N`",
                        from.controllers.replicas));
    }
    if (is_migrating(from) && from.kafka.version != to.kafka.version) {
        refuse("kafka.version", "the version cannot change during a KRaft migration",
               "run `ballast migrate finalize` or `ballast migrate revert` first");
    }
    if (has_zookeeper(from) != has_zookeeper(to)) {
        refuse("zookeeper.replicas",
               has_zookeeper(from) ? "this cluster stores its metadata in ZooKeeper, and only "
                                     "`ballast migrate kraft` moves it to KRaft"
                                   : "this cluster runs in KRaft mode and cannot use ZooKeeper",
               fmt::format("use {}{}", from.zookeeper.replicas,
                           has_zookeeper(from) ? " and Kafka 3.9 or earlier" : ""));
    } else if (from.zookeeper.replicas != to.zookeeper.replicas) {
        refuse("zookeeper.replicas",
               fmt::format("{} -> {}: an existing ensemble must be resized one server at a time "
                           "while it is running",
                           from.zookeeper.replicas, to.zookeeper.replicas),
               fmt::format("use {}, then run `ballast scale zookeeper {}`", from.zookeeper.replicas,
                           to.zookeeper.replicas));
    }
    for (const auto& dir : from.kafka.storage_dirs) {
        const auto& kept = to.kafka.storage_dirs;
        if (std::ranges::find(kept, normal_dir(dir), normal_dir) == kept.end()) {
            refuse("kafka.storage.dirs", fmt::format("'{}' holds partitions", dir),
                   "keep it in the list; directories may only be added");
        }
    }
    if (from.kafka.version == to.kafka.version &&
        version_numbers(protocol_version(to)) < version_numbers(protocol_version(from))) {
        refuse(fmt::format("kafka.config.{}", kProtocolKey),
               fmt::format("{} -> {}: the protocol cannot be downgraded, because the older one "
                           "cannot read what the brokers have written",
                           protocol_version(from), protocol_version(to)),
               fmt::format("use {}", protocol_version(from)));
    }
    // Until then a newer version writes nothing that an older one would not read.
    const auto speaks =
        std::max(version_numbers(protocol_version(from)), version_numbers(protocol_version(to)));
    if (is_finalized && version_numbers(to.kafka.version) < version_numbers(from.kafka.version) &&
        speaks > version_numbers(minor_version(to.kafka.version))) {
        refuse("kafka.version",
               fmt::format("cannot downgrade from {} to {}: the brokers already use the protocol "
                           "or metadata version of {}, which cannot be rolled back",
                           from.kafka.version, to.kafka.version, protocol_version(from)),
               fmt::format("use {} or later", from.kafka.version));
    }
    return out;
}

}  // namespace ballast::document
