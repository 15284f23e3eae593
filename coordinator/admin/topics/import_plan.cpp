#include "coordinator/admin/topics/import_plan.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <set>
#include <tuple>
#include <utility>

#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/plural.hpp"
#include "common/document/secrets.hpp"
#include "coordinator/admin/groups/group_alteration.hpp"
#include "coordinator/admin/topics/refusals.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/quota_words.hpp"

namespace ballast {
namespace {

Result<std::vector<guard::LaggingPartition>> lagging_with_default_minimum(
    KafkaAdmin& kafka, const coordinator::Inventory& present) {
    ReadScope scope{.topics = {}, .has_access = false};
    for (const auto& [name, topic] : present.topics) {
        if (!topic.config.contains(guard::kMinIsrKey)) {
            scope.topics.push_back(name);
        }
    }
    TRY(const auto state, kafka.read(scope));
    std::vector<guard::LaggingPartition> lagging;
    for (const auto& [name, topic] : state.topics) {
        std::ranges::move(lagging_partitions(topic), std::back_inserter(lagging));
    }
    return lagging;
}

}  // namespace

Result<ChangeSet> import_change_set(KafkaAdmin& kafka, const coordinator::Inventory& present,
                                    const coordinator::InventoryChanges& changes) {
    ChangeSet set{.quotas = changes.quotas, .is_import = true};
    for (const auto& [name, topic] : changes.new_topics) {
        set.new_topics.push_back({.name = name,
                                  .partitions = topic.partitions,
                                  .replication_factor = static_cast<std::int16_t>(topic.replicas),
                                  .configs = topic.config});
    }
    kafka.will_describe(to_vector(std::views::keys(changes.topics)));
    for (const auto& [name, wanted] : changes.topics) {
        TRY(const auto topic, kafka.describe(name));
        TRY(set.topics.emplace_back(),
            plan_change(topic, {wanted.partitions, wanted.config, wanted.unset}));
        set.topics.back().is_imported = true;
    }
    for (const auto& [name, operation, value] : changes.brokers) {
        set.brokers.resize(1);
        set.brokers.front().settings.push_back(
            {.name = name,
             .from = present.brokers.contains(name) ? present.brokers.at(name) : "",
             .to = operation == kafka::ConfigOperation::set ? std::optional(value) : std::nullopt});
        if (name == guard::kMinIsrKey) {
            TRY(set.brokers.front().lagging, lagging_with_default_minimum(kafka, present));
        }
    }
    const auto groups = to_vector(std::views::keys(changes.groups));
    if (!groups.empty()) {
        TRY(auto settings, kafka.read_groups(groups));
        for (const auto& [name, wanted] : changes.groups) {
            TRY(set.groups.emplace_back(),
                plan_group_change(name, settings[name], {{}, wanted.config, wanted.unset}));
        }
    }
    if (!changes.new_acls.empty() || !changes.old_acls.empty()) {
        set.acls.push_back({.added = changes.new_acls,
                            .removed = changes.old_acls,
                            .present = {present.acls->begin(), present.acls->end()},
                            .context = kafka.acl_context(),
                            .source = guard::AclSource::import});
    }
    return set;
}

void leave_out_unmatchable(coordinator::InventoryChanges& changes,
                           const coordinator::Inventory& wanted) {
    const auto resource = [](const kafka::Acl& acl) {
        return std::tuple(acl.resource, acl.pattern, acl.name);
    };
    std::set<decltype(resource({}))> closed;
    for (const auto& acl : wanted.acls.value_or(std::set<kafka::Acl>())) {
        if (why_names_never_match(acl).empty()) {
            closed.insert(resource(acl));
        }
    }
    std::erase_if(changes.new_acls, [&](const kafka::Acl& acl) {
        const auto why = why_names_never_match(acl);
        if (why.empty() || (why_resource_never_matches(acl).empty() &&
                            (is_deny(acl) || !closed.contains(resource(acl))))) {
            return false;
        }
        changes.left.push_back(
            fmt::format("the ACL \"{}\" is not created: {}", describe_acl(acl), why));
        return true;
    });
    std::erase_if(changes.quotas, [&](const guard::QuotaChange& quota) {
        const auto why = why_quota_never_matches(quota);
        if (!why.empty()) {
            changes.left.push_back("a quota is not set: " + why);
        }
        return !why.empty();
    });
}

Result<void> check_import_limits(const coordinator::InventoryChanges& changes) {
    for (const auto& [name, topic] : changes.new_topics) {
        TRY_VOID(check_partition_count(name, topic.partitions));
    }
    for (const auto& [name, topic] : changes.topics) {
        TRY_VOID(check_partition_count(name, topic.partitions.value_or(0)));
    }
    return {};
}

std::optional<std::string> keep_import_page(coordinator::InventoryChanges& changes,
                                            const std::string& after, std::size_t most) {
    std::vector<std::string> names;
    const auto skip_earlier = [&](auto& topics) {
        if (!after.empty()) {
            topics.erase(topics.begin(), topics.upper_bound(after));
        }
        for (const auto& topic : topics) {
            names.push_back(topic.first);
        }
    };
    skip_earlier(changes.new_topics);
    skip_earlier(changes.topics);
    if (names.size() <= most) {
        return std::nullopt;
    }
    std::ranges::sort(names);
    const auto& last = names[most - 1];
    coordinator::InventoryChanges page;
    page.new_topics.insert(changes.new_topics.begin(), changes.new_topics.upper_bound(last));
    page.topics.insert(changes.topics.begin(), changes.topics.upper_bound(last));
    changes = std::move(page);
    return last;
}

std::vector<std::string> describe_import(const coordinator::InventoryChanges& changes,
                                         const std::vector<TopicChange>& plans) {
    std::vector<std::string> lines;
    for (const auto& [name, topic] : changes.new_topics) {
        lines.push_back(
            fmt::format("create topic {} (without its records): {}, replication factor {}", name,
                        counted(topic.partitions, "partition"), topic.replicas));
    }
    for (const auto& plan : plans) {
        lines.push_back("alter topic " + plan.topic);
        for (const auto& line : describe_topic_change(plan)) {
            lines.push_back("  " + line);
        }
    }
    for (const auto& change : changes.brokers) {
        lines.push_back(change.operation == kafka::ConfigOperation::remove
                            ? fmt::format("all brokers: remove {}", change.name)
                            : fmt::format("all brokers: {} = {}", change.name,
                                          document::shown_value(change.name, change.value)));
    }
    for (const auto& [group, wanted] : changes.groups) {
        for (const auto& [name, value] : wanted.config) {
            lines.push_back(fmt::format("group {}: {} = {}", group, name, value));
        }
        for (const auto& name : wanted.unset) {
            lines.push_back(fmt::format("group {}: remove {}", group, name));
        }
    }
    for (const auto& quota : changes.quotas) {
        lines.push_back("quota for " + describe_quota_change(quota));
    }
    for (const auto& acl : changes.new_acls) {
        lines.push_back("create ACL: " + describe_acl(acl));
    }
    for (const auto& acl : changes.old_acls) {
        lines.push_back("remove ACL: " + describe_acl(acl));
    }
    for (const auto& words : changes.left) {
        lines.push_back("not changed: " + words);
    }
    return lines;
}

Json::Value import_json(const coordinator::InventoryChanges& changes,
                        const std::vector<TopicChange>& plans) {
    Json::Value json;
    for (const char* list : {"create_topics", "alter_topics"}) {
        json[list] = Json::arrayValue;
    }
    for (const auto& [name, topic] : changes.new_topics) {
        json["create_topics"].append(json_object({{"name", name},
                                                  {"partitions", topic.partitions},
                                                  {"replication_factor", topic.replicas}}));
    }
    for (const auto& change : plans) {
        Json::Value entry;
        entry["name"] = change.topic;
        entry["partitions"] = change.partitions_to;
        entry["config"] = Json::objectValue;
        for (const auto& setting : change.settings) {
            entry["config"][setting.name] = setting.to ? Json::Value(*setting.to) : Json::Value();
        }
        json["alter_topics"].append(std::move(entry));
    }
    json["brokers"] = Json::objectValue;
    for (const auto& change : changes.brokers) {
        json["brokers"][change.name] =
            change.operation == kafka::ConfigOperation::remove
                ? Json::Value()
                : Json::Value(std::string(document::shown_value(change.name, change.value)));
    }
    json["quotas"] = json_array(changes.quotas, quota_change_json);
    json["groups"] = Json::objectValue;
    for (const auto& [group, wanted] : changes.groups) {
        for (const auto& [name, value] : wanted.config) {
            json["groups"][group][name] = value;
        }
        for (const auto& name : wanted.unset) {
            json["groups"][group][name] = Json::Value();
        }
    }
    json["create_acls"] = acls_json(changes.new_acls);
    json["remove_acls"] = acls_json(changes.old_acls);
    json["not_changed"] = text_array(changes.left);
    return json;
}

}  // namespace ballast
