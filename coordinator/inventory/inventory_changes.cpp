#include "coordinator/inventory/inventory_changes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

namespace ballast::coordinator {
namespace {

using kafka::ConfigOperation;
using Settings = std::map<std::string, std::string>;

Settings other_than(const Settings& present, const Settings& wanted) {
    Settings changed;
    for (const auto& [name, value] : wanted) {
        const auto before = present.find(name);
        if (before == present.end() || before->second != value) {
            changed[name] = value;
        }
    }
    return changed;
}

template <class Map>
std::vector<typename Map::key_type> only_in(const Map& present, const Map& wanted) {
    std::vector<typename Map::key_type> keys;
    for (const auto& [key, value] : present) {
        if (!wanted.contains(key)) {
            keys.push_back(key);
        }
    }
    return keys;
}

void compare_topic(InventoryChanges& changes, const std::string& name,
                   const InventoryTopic& present, const InventoryTopic& wanted) {
    TopicRestoration restoration{.partitions = {},
                                 .config = other_than(present.config, wanted.config),
                                 .unset = only_in(present.config, wanted.config)};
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
                     bool prune) {
    for (const auto& [name, value] : other_than(present, wanted)) {
        changes.brokers.push_back(
            {.name = name, .operation = ConfigOperation::set, .value = value});
    }
    for (const auto& name : only_in(present, wanted)) {
        if (prune) {
            changes.brokers.push_back(
                {.name = name, .operation = ConfigOperation::remove, .value = {}});
        } else {
            changes.left.push_back(
                fmt::format("the cluster-wide setting {} is not in the file and is kept", name));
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
    for (const auto& [entity, ignored] : all) {
        if (!wanted.contains(entity) && !prune) {
            changes.left.push_back("a quota that is not in the file is kept");
            continue;
        }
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
            request.changes.push_back({.name = name, .value = std::nullopt});
        }
        if (!request.changes.empty()) {
            changes.quotas.push_back(std::move(request));
        }
    }
}

void compare_acls(InventoryChanges& changes, const Inventory& present, const Inventory& wanted,
                  bool prune) {
    if (!wanted.acls) {
        return;
    }
    if (!present.acls) {
        if (!wanted.acls->empty()) {
            changes.left.emplace_back(
                "no ACLs are created, because the brokers have no authorizer");
        }
        return;
    }
    std::ranges::set_difference(*wanted.acls, *present.acls, std::back_inserter(changes.new_acls));
    std::vector<kafka::Acl> others;
    std::ranges::set_difference(*present.acls, *wanted.acls, std::back_inserter(others));
    if (prune) {
        changes.old_acls = std::move(others);
    } else if (!others.empty()) {
        changes.left.push_back(
            fmt::format("{} ACLs that are not in the file are kept", others.size()));
    }
}

}  // namespace

InventoryChanges compare(const Inventory& present, const Inventory& wanted, bool prune) {
    InventoryChanges changes;
    for (const auto& [name, topic] : wanted.topics) {
        if (const auto found = present.topics.find(name); found == present.topics.end()) {
            changes.new_topics[name] = topic;
        } else {
            compare_topic(changes, name, found->second, topic);
        }
    }
    compare_brokers(changes, present.brokers, wanted.brokers, prune);
    compare_quotas(changes, present.quotas, wanted.quotas, prune);
    compare_acls(changes, present, wanted, prune);
    return changes;
}

std::vector<std::string> lost_since(const Inventory& before, const Inventory& present) {
    std::vector<std::string> lost;
    for (const auto& [name, topic] : before.topics) {
        if (!present.topics.contains(name) || present.topics.at(name) != topic) {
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
