#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/base/version.hpp"
#include "common/document/checks.hpp"
#include "common/document/document.hpp"
#include "common/document/listeners.hpp"
#include "common/document/pools.hpp"
#include "common/document/protocol_version.hpp"
#include "common/document/secrets.hpp"
#include "common/document/security_mode.hpp"

namespace ballast::document {
namespace {

constexpr const char* kNoAcls = "(no ACLs)";

using Values = std::vector<std::pair<std::string, std::string>>;

void add_jvm(Values& out, const std::string& role, const Jvm& jvm,
             const std::optional<std::int64_t>& memory) {
    out.emplace_back(role + ".jvm.heap", jvm.heap ? format_size(*jvm.heap) : "(default)");
    out.emplace_back(role + ".jvm.options", "[" + join(jvm.options, ", ") + "]");
    out.emplace_back(role + ".jvm.home", jvm.home.empty() ? "(default)" : jvm.home);
    out.emplace_back(role + ".memory", memory ? format_size(*memory) : "(default)");
}

std::string text_of(const std::vector<Listener>& listeners) {
    std::vector<std::string> texts(listeners.size());
    std::ranges::transform(listeners, texts.begin(), [](Listener listener) {
        listener.brokers.clear();  // address_changes() has them.
        return to_text(listener);
    });
    return "[" + join(texts, ", ") + "]";
}

// Every value by its key, as text; keys of `config` only where set.
Values flatten(const Document& document) {
    Values out;
    out.emplace_back("name", document.name);
    out.emplace_back(kSecurityKey,
                     document.mode == SecurityMode::unset ? "(default)" : to_string(document.mode));
    out.emplace_back("kafka.version", document.kafka.version);
    out.emplace_back("kafka.replicas", std::to_string(document.kafka.replicas));
    out.emplace_back("kafka.racks", "[" + join(document.kafka.racks, ", ") + "]");
    add_jvm(out, "kafka", document.kafka.jvm, document.kafka.memory);
    out.emplace_back("kafka.listeners", text_of(document.kafka.listeners));
    out.emplace_back("kafka.plugins", "[" + join(document.kafka.plugins, ", ") + "]");
    out.emplace_back("kafka.storage.dirs", "[" + join(document.kafka.storage_dirs, ", ") + "]");
    out.emplace_back("zookeeper.version",
                     document.zookeeper.version.empty() ? "(default)" : document.zookeeper.version);
    out.emplace_back("zookeeper.replicas", std::to_string(document.zookeeper.replicas));
    add_jvm(out, "zookeeper", document.zookeeper.jvm, document.zookeeper.memory);
    out.emplace_back("controllers.replicas", std::to_string(document.controllers.replicas));
    out.emplace_back("controllers.migration", document.controllers.migration.empty()
                                                  ? "(none)"
                                                  : document.controllers.migration);
    add_jvm(out, "controllers", document.controllers.jvm, document.controllers.memory);
    for (const auto& [key, after] :
         {std::pair("healing.deadBrokerAfter", document.heal_dead_broker_after),
          std::pair("healing.slowBroker.stopAfter", document.stop_slow_broker_after),
          std::pair("healing.slowBroker.killAfter", document.kill_slow_broker_after)}) {
        out.emplace_back(key, after.empty() ? "(default)" : after);
    }
    out.emplace_back("canary.enabled", document.has_canary ? "(default)" : "false");
    out.emplace_back("logging.level", document.logging.level);
    out.emplace_back("logging.format", document.logging.format);
    for (const auto& [key, file] : metrics_files(document.metrics)) {
        out.emplace_back(key, file.empty() ? "(default)" : file);
    }
    const auto& authorization = document.authorization;
    out.emplace_back(
        "authorization.superUsers",
        authorization.is_on ? "[" + join(authorization.super_users, ", ") + "]" : kNoAcls);
    out.emplace_back("authorization.allowEveryoneIfNoAclFound",
                     authorization.allow_everyone ? "true" : "(default)");
    for (auto& [key, value] : settings_of(document.security)) {
        out.emplace_back(key, value.empty() ? "(default)" : std::move(value));
    }
    for (auto& [key, value] : settings_of(document.security.vault)) {
        out.emplace_back(fmt::format("secrets.vault.{}", key),
                         value.empty() ? "(default)" : std::move(value));
    }
    return out;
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
    std::vector<Change> out;
    const auto before = flatten(from);
    const auto after = flatten(to);
    const auto shown_before = flatten(without_secrets(from));
    const auto shown_after = flatten(without_secrets(to));
    for (std::size_t i = 0; i < before.size(); ++i) {
        const auto& [key, was] = shown_before[i];
        const auto& is = shown_after[i].second;
        if (before[i].second != after[i].second) {
            // With the authorizer on, the default denies access, so it is spelled out.
            const auto shown = [&](const Document& document, const std::string& value) {
                const bool denies = before[i].first == "authorization.allowEveryoneIfNoAclFound" &&
                                    document.authorization.is_on &&
                                    !document.authorization.allow_everyone;
                return denies ? std::string("false") : value;
            };
            out.push_back({key, shown(from, was), shown(to, is)});
        }
    }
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
    std::vector<std::string> lines;
    for (const auto& change : changes(from, to)) {
        lines.push_back(to_string(change));
    }
    return lines;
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
