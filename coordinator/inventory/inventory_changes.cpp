#include "coordinator/inventory/inventory_changes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <ranges>

#include "common/base/collect.hpp"
#include "common/base/plural.hpp"
#include "common/base/setting_value.hpp"

namespace ballast::coordinator {
namespace {

using kafka::ConfigOperation;
using Settings = std::map<std::string, std::string>;

constexpr const char* kMinIsr = "min.insync.replicas";

void note_kept(InventoryChanges& changes, std::size_t count, std::string_view noun) {
    if (count > 0) {
        changes.left.push_back(fmt::format("{0} that {1} not in the file {1} kept",
                                           counted(count, noun), count == 1 ? "is" : "are"));
    }
}

Settings other_than(const Settings& present, const Settings& wanted) {
    Settings changed;
    for (const auto& [name, value] : wanted) {
        const auto before = present.find(name);
        if (before == present.end() ||
            canonical_setting(before->second) != canonical_setting(value)) {
            changed[name] = value;
        }
    }
    return changed;
}

template <class Map>
std::vector<typename Map::key_type> only_in(const Map& present, const Map& wanted) {
    return to_vector_if(std::views::keys(present),
                        [&](const auto& key) { return !wanted.contains(key); });
}

// Exports of earlier releases can have them.
Settings without_throttles(Settings settings) {
    std::erase_if(settings, [](const auto& setting) { return is_throttle(setting.first); });
    return settings;
}

InventoryTopic without_throttles(InventoryTopic topic) {
    topic.config = without_throttles(std::move(topic.config));
    return topic;
}

// `owner` is "topic orders", or "all brokers".
TopicRestoration compare_settings(InventoryChanges& changes, const std::string& owner,
                                  const Settings& present, const Settings& wanted, bool prune) {
    TopicRestoration found{.config = other_than(present, without_throttles(wanted))};
    auto others = only_in(without_throttles(present), wanted);
    if (prune) {
        found.unset = std::move(others);
        return found;
    }
    for (const auto& name : others) {
        changes.left.push_back(fmt::format("{}: {} is not in the file and is kept", owner, name));
    }
    return found;
}

void postpone_min_isr(InventoryChanges& changes, const std::string& owner,
                      TopicRestoration& found) {
    if (found.config.erase(kMinIsr) + std::erase(found.unset, kMinIsr) > 0) {
        changes.postponed.push_back(
            fmt::format("{}: {} is not changed, because that would clear the eligible leader "
                        "replicas of offline "
                        "partitions; import the file again when they have leaders",
                        owner, kMinIsr));
    }
}

void compare_topic(InventoryChanges& changes, const std::string& name,
                   const InventoryTopic& present, const InventoryTopic& wanted, bool prune,
                   const ElrState& elr) {
    const auto owner = "topic " + name;
    auto restoration = compare_settings(changes, owner, present.config, wanted.config, prune);
    if (elr.is_enabled && elr.offline_topics.contains(name)) {
        postpone_min_isr(changes, owner, restoration);
    }
    if (present.partitions < wanted.partitions) {
        restoration.partitions = wanted.partitions;
    } else if (present.partitions > wanted.partitions) {
        changes.left.push_back(fmt::format(
            "{} keeps its {} partitions, because Kafka cannot reduce the partition count", name,
            present.partitions));
    }
    if (present.replicas != wanted.replicas) {
        changes.left.push_back(fmt::format("{} keeps its replication factor of {}; the file has {}",
                                           name, present.replicas, wanted.replicas));
    }
    if (restoration != TopicRestoration{}) {
        changes.topics[name] = std::move(restoration);
    }
}

void compare_brokers(InventoryChanges& changes, const Settings& present, const Settings& wanted,
                     bool prune, const ElrState& elr) {
    const std::string owner = "all brokers";
    auto found = compare_settings(changes, owner, present, wanted, prune);
    if (elr.is_enabled && std::erase(found.unset, kMinIsr) > 0) {
        changes.left.push_back(
            fmt::format("{}: {} is kept, because Kafka requires it with eligible leader replicas",
                        owner, kMinIsr));
    }
    if (elr.is_enabled && !elr.offline_topics.empty()) {
        postpone_min_isr(changes, owner, found);
    }
    for (const auto& [name, value] : found.config) {
        changes.brokers.push_back(
            {.name = name, .operation = ConfigOperation::set, .value = value});
    }
    for (const auto& name : found.unset) {
        changes.brokers.push_back(
            {.name = name, .operation = ConfigOperation::remove, .value = {}});
    }
}

void compare_groups(InventoryChanges& changes, const Inventory& present, const Inventory& wanted,
                    bool prune) {
    auto all = wanted.groups;
    for (const auto& entry : present.groups) {
        all.try_emplace(entry.first);
    }
    for (const auto& [name, settings] : all) {
        const auto own = present.groups.find(name);
        auto found = compare_settings(changes, "group " + name,
                                      own == present.groups.end() ? Settings() : own->second,
                                      settings, prune);
        if (found != TopicRestoration{}) {
            changes.groups[name] = std::move(found);
        }
    }
}

void compare_quotas(InventoryChanges& changes, const Quotas& present, const Quotas& wanted,
                    bool prune) {
    const std::map<std::string, double> none;
    const auto values_of = [&](const Quotas& quotas, const kafka::QuotaEntity& entity) {
        const auto found = quotas.find(entity);
        return found == quotas.end() ? none : found->second;
    };
    auto all = wanted;
    all.insert(present.begin(), present.end());
    std::size_t kept = 0;
    for (const auto& [entity, ignored] : all) {
        kafka::AlterClientQuotas request{.entity = entity, .changes = {}};
        const auto before = values_of(present, entity);
        const auto after = values_of(wanted, entity);
        for (const auto& [name, value] : after) {
            if (const auto same = before.find(name);
                same == before.end() || same->second != value) {
                request.changes.push_back({.name = name, .value = value});
            }
        }
        for (const auto& name : only_in(before, after)) {
            if (prune) {
                request.changes.push_back({.name = name, .value = std::nullopt});
            } else {
                ++kept;
            }
        }
        if (!request.changes.empty()) {
            changes.quotas.push_back(std::move(request));
        }
    }
    note_kept(changes, kept, "quota");
}

void compare_acls(InventoryChanges& changes, const Inventory& present, const Inventory& wanted,
                  bool prune) {
    if (!wanted.acls) {
        return;
    }
    if (!present.acls) {
        if (!wanted.acls->empty()) {
            changes.postponed.emplace_back(
                "no ACLs are created, because the brokers have no authorizer; enable one and "
                "import the file again, or add --without-acls");
        }
        return;
    }
    std::ranges::set_difference(*wanted.acls, *present.acls, std::back_inserter(changes.new_acls));
    std::vector<kafka::Acl> others;
    std::ranges::set_difference(*present.acls, *wanted.acls, std::back_inserter(others));
    if (prune) {
        changes.old_acls = std::move(others);
    } else {
        note_kept(changes, others.size(), "ACL");
    }
}

}  // namespace

bool is_throttle(std::string_view setting) {
    return setting.contains(".replication.throttled.") ||
           setting == "replica.alter.log.dirs.io.max.bytes.per.second";
}

InventoryChanges compare(const Inventory& present, const Inventory& wanted, bool prune,
                         const ElrState& elr) {
    InventoryChanges changes;
    for (const auto& [name, topic] : wanted.topics) {
        if (const auto found = present.topics.find(name); found == present.topics.end()) {
            changes.new_topics[name] = without_throttles(topic);
        } else {
            compare_topic(changes, name, found->second, topic, prune, elr);
        }
    }
    compare_brokers(changes, present.brokers, wanted.brokers, prune, elr);
    compare_groups(changes, present, wanted, prune);
    compare_quotas(changes, present.quotas, wanted.quotas, prune);
    compare_acls(changes, present, wanted, prune);
    return changes;
}

std::vector<std::string> lost_since(const Inventory& before, const Inventory& present) {
    std::vector<std::string> lost;
    for (const auto& [name, topic] : before.topics) {
        if (!present.topics.contains(name) || present.topics.at(name) != without_throttles(topic)) {
            lost.push_back("topic " + name);
        }
    }
    const auto changes = compare(present, before, false);
    for (const auto& setting : changes.brokers) {
        lost.push_back("setting " + setting.name);
    }
    if (!changes.quotas.empty()) {
        lost.push_back(fmt::format("quotas of {} client(s)", changes.quotas.size()));
    }
    for (const auto& acl : before.acls.value_or(std::set<kafka::Acl>{})) {
        if (!present.acls || !present.acls->contains(acl)) {
            lost.push_back(fmt::format("an ACL of {} on {}", acl.principal, acl.name));
        }
    }
    for (const auto& login : before.logins) {
        if (!present.logins.contains(login)) {
            lost.push_back("SCRAM credential " + login);
        }
    }
    return lost;
}

}  // namespace ballast::coordinator
