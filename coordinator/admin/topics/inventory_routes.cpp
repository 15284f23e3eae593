#include "coordinator/admin/topics/inventory_routes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/base/json.hpp"
#include "coordinator/admin/cluster_kafka.hpp"
#include "coordinator/admin/guarded_request.hpp"
#include "coordinator/admin/topics/import_plan.hpp"
#include "coordinator/admin/topics/internal_topics.hpp"
#include "coordinator/inventory/inventory_json.hpp"
#include "coordinator/inventory/read_inventory.hpp"

namespace ballast {

namespace {

using coordinator::Inventory;

constexpr std::chrono::seconds kEachAnswer{15};  // request: a large cluster's topics take seconds
constexpr std::size_t kImportedTopicsPerRequest = 5000;

Result<Inventory> read_cluster_inventory(const AdminCluster& cluster) {
    TRY(auto inventory, ask_any_broker<Inventory>(broker_agents(cluster),
                                                  coordinator::read_inventory, kEachAnswer));
    coordinator::set_factors(inventory, cluster.planned_factors);
    return inventory;
}

Result<AdminAnswer> export_inventory(const AdminCluster& cluster, const AdminRequest& /*request*/) {
    TRY(const auto inventory, read_cluster_inventory(cluster));
    return AdminAnswer{.body = coordinator::to_json_value(inventory)};
}

// Kafka creates its internal topics itself, with the partition count that its state depends on.
std::vector<std::string> drop_internal_topics(Inventory& wanted, const Inventory& present) {
    std::vector<std::string> notes;
    std::erase_if(wanted.topics, [&](const auto& entry) {
        const auto& [name, topic] = entry;
        const auto same = present.topics.find(name);
        const bool drops = !internal_topic_harm({.name = name}, Deed::alter).empty() &&
                           (same == present.topics.end() || same->second != topic);
        if (drops) {
            notes.push_back(name + " is an internal topic and is not imported");
        }
        return drops;
    });
    return notes;
}

// Kafka 4.0 has these settings but cannot list them, and Kafka 3 has none.
Result<void> match_groups(KafkaAdmin& kafka, Inventory& wanted, Inventory& present,
                          std::vector<std::string>& skipped) {
    std::vector<std::string> unlisted;
    for (const auto& entry : wanted.groups) {
        if (!present.groups.contains(entry.first)) {
            unlisted.push_back(entry.first);
        }
    }
    if (unlisted.empty()) {
        return {};
    }
    auto read = kafka.read_groups(unlisted);
    if (!read && read.error().kind == ErrorKind::refused) {
        wanted.groups = present.groups;
        skipped.push_back("the settings of groups are not imported: " + read.error().message);
        return {};
    }
    TRY(const auto groups, std::move(read));
    for (const auto& [name, settings] : groups) {
        present.groups[name] = coordinator::own_settings(settings);
    }
    return {};
}

Result<AdminAnswer> import_or_plan(const AdminCluster& cluster, const AdminRequest& request,
                                   bool applies) {
    const JsonView body(request.body);
    TRY_VOID(body.only({"inventory", "prune", "accept_effects", row_of(Risk::loss).member,
                        row_of(Risk::irreversible).member, row_of(Risk::less_security).member,
                        row_of(Risk::unavailable).member, row_of(Risk::lockout).member}));
    TRY_VOID(body.object("inventory"));
    TRY(auto wanted, coordinator::inventory_from_json(request.body["inventory"]));
    // The tree can take 100 MiB, and call_route() does not read it again.
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast)
    const_cast<Json::Value&>(request.body).removeMember("inventory");
    TRY(const bool prune, body.boolean_or("prune", false));
    TRY(auto present, read_cluster_inventory(cluster));
    TRY(const auto elr, ask_any_broker<coordinator::ElrState>(
                            broker_agents(cluster), coordinator::read_elr_state, kEachAnswer));
    auto skipped = drop_internal_topics(wanted, present);
    ClusterKafka kafka(cluster, ClusterKafka::Announces::all);
    std::vector<std::string> failed;
    TRY_VOID(match_groups(kafka, wanted, present, failed));
    auto changes = coordinator::compare(present, wanted, prune, elr);
    std::ranges::move(skipped, std::back_inserter(changes.left));
    std::ranges::move(failed, std::back_inserter(changes.postponed));
    leave_out_unmatchable(changes, wanted);
    TRY_VOID(check_import_limits(changes));
    const auto next = keep_import_page(changes, coordinator::text_of(request.http, "after"),
                                       kImportedTopicsPerRequest);
    TRY(const auto set, import_change_set(kafka, present, changes));
    const auto& plans = set.topics;
    const bool does = applies && !changes.is_empty();
    TRY(const auto effects, make_requested_changes(cluster, kafka, request, set, !does));
    std::vector<std::string> losses;
    for (const auto& effect : effects) {
        if (effect.kind == guard::EffectKind::loses_records) {
            losses.push_back(fmt::format("{}: this may lose records: {}: {}", effect.object,
                                         effect.key, effect.message));
        }
    }
    api::ImportResult result{.summary = describe_import(changes, plans),
                             .losses = std::move(losses),
                             .warnings = changes.postponed,
                             .postponed = changes.postponed,
                             .has_changes = !changes.is_empty(),
                             .applied = does,
                             .next = next};
    add_effects(result.warnings, result.effects, effects);
    AdminAnswer answer{api::write(result)};
    answer.body["changes"] = import_json(changes, plans);
    if (does) {
        answer.event = fmt::format(
            "imported metadata: {} topic(s) created, {} altered, {} broker setting(s) and {} "
            "quota(s) changed, {} group(s) altered, {} ACL(s) created, {} removed",
            changes.new_topics.size(), plans.size(), changes.brokers.size(), changes.quotas.size(),
            changes.groups.size(), changes.new_acls.size(), changes.old_acls.size());
    }
    return answer;
}

Result<AdminAnswer> plan_import(const AdminCluster& cluster, const AdminRequest& request) {
    return import_or_plan(cluster, request, false);
}

Result<AdminAnswer> apply_import(const AdminCluster& cluster, const AdminRequest& request) {
    return import_or_plan(cluster, request, true);
}

}  // namespace

std::vector<AdminRoute> inventory_routes() {
    auto exported =
        admin_route("GET", "/v1/export", export_inventory, "exportInventory",
                    "Exports the topics, configs, quotas and ACLs that Kafka stores", "Inventory");
    exported.api.route.least = http::Role::operator_;  // A plugin's setting can be a secret.
    auto plan = admin_route("POST", "/v1/plan/import", plan_import, "planImport",
                            "Shows what an import would change", "ImportResult", "ImportRequest");
    plan.api.route.only_reads = true;
    auto apply = admin_route("POST", "/v1/import", apply_import, "importInventory",
                             "Restores topics, configs, quotas and ACLs from an export",
                             "ImportResult", "ImportRequest");
    for (auto* const row : {&plan, &apply}) {
        row->api.route.body_limit = std::size_t{16} << 20U;
        row->api.query = {{.name = "after",
                           .type = coordinator::ParameterType::text,
                           .description = "Continue with the `next` of the previous response."}};
    }
    std::vector<AdminRoute> rows{exported, plan, apply};
    for (auto& row : rows) {
        row.api.route.deadline = std::chrono::minutes{5};
    }
    return rows;
}

}  // namespace ballast
