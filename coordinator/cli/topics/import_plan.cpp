#include "coordinator/cli/topics/import_plan.hpp"

#include <fmt/format.h>

#include "common/document/secrets.hpp"
#include "coordinator/admin/access/acl_words.hpp"
#include "coordinator/admin/access/quota_words.hpp"
#include "coordinator/cli/output/display_width.hpp"

namespace ballast::cli {

std::string describe_import(const coordinator::InventoryChanges& changes,
                            const std::vector<TopicPlan>& plans) {
    std::string page;
    for (const auto& [name, topic] : changes.new_topics) {
        page += fmt::format(
            "create topic {} (without its records): {} partitions, replication factor {}\n",
            printable(name), topic.partitions, topic.replicas);
    }
    for (const auto& plan : plans) {
        page += fmt::format("alter topic {}\n{}", printable(plan.name),
                            render_change(plan.name, plan.change, false, OutputFormat::text));
    }
    for (const auto& change : changes.brokers) {
        page += change.operation == kafka::ConfigOperation::remove
                    ? fmt::format("all brokers: remove {}\n", printable(change.name))
                    : fmt::format("all brokers: {} = {}\n", printable(change.name),
                                  printable(document::shown_value(change.name, change.value)));
    }
    for (const auto& quota : changes.quotas) {
        page += fmt::format("quota for {}\n", printable(describe_quota_change(quota)));
    }
    for (const auto& acl : changes.new_acls) {
        page += fmt::format("create ACL: {}\n", printable(describe_acl(acl)));
    }
    for (const auto& acl : changes.old_acls) {
        page += fmt::format("remove ACL: {}\n", printable(describe_acl(acl)));
    }
    for (const auto& words : changes.left) {
        page += fmt::format("not changed: {}\n", printable(words));
    }
    return page.empty() ? "the cluster already matches the file\n" : page;
}

Json::Value import_json(const coordinator::InventoryChanges& changes,
                        const std::vector<TopicPlan>& plans) {
    Json::Value json;
    for (const char* list : {"create_topics", "alter_topics", "quotas", "not_changed"}) {
        json[list] = Json::arrayValue;
    }
    for (const auto& [name, topic] : changes.new_topics) {
        Json::Value entry;
        entry["name"] = name;
        entry["partitions"] = topic.partitions;
        entry["replication_factor"] = topic.replicas;
        json["create_topics"].append(std::move(entry));
    }
    for (const auto& [name, change] : plans) {
        Json::Value entry;
        entry["name"] = name;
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
    for (const auto& quota : changes.quotas) {
        json["quotas"].append(quota_change_json(quota));
    }
    json["create_acls"] = acls_json(changes.new_acls);
    json["remove_acls"] = acls_json(changes.old_acls);
    for (const auto& words : changes.left) {
        json["not_changed"].append(words);
    }
    return json;
}

}  // namespace ballast::cli
