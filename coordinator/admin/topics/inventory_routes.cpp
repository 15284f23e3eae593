#include "coordinator/admin/topics/inventory_routes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/awaitable.hpp>
#include <iterator>
#include <set>
#include <span>
#include <utility>

#include "common/base/json.hpp"
#include "coordinator/admin/access/acl_checks.hpp"
#include "coordinator/admin/access/acl_words.hpp"
#include "coordinator/admin/access/quota_words.hpp"
#include "coordinator/admin/topics/import_plan.hpp"
#include "coordinator/admin/topics/internal_topics.hpp"
#include "coordinator/inventory/inventory_json.hpp"
#include "coordinator/inventory/read_inventory.hpp"

namespace ballast {

namespace net = boost::asio;
using kafka::ApiKey;

namespace {

using coordinator::Inventory;
using coordinator::InventoryChanges;

constexpr std::chrono::seconds kEachAnswer{15};  // request: a large cluster's topics take seconds
constexpr std::size_t kImportedTopicsPerRequest = 500;

Result<AdminAnswer> export_inventory(const AdminCluster& cluster, const AdminRequest& /*request*/) {
    TRY(const auto inventory, read_cluster_inventory(cluster));
    return AdminAnswer{.body = coordinator::to_json_value(inventory)};
}

Result<std::vector<TopicPlan>> plan_topics(TopicClient& client, const InventoryChanges& changes) {
    std::vector<TopicPlan> plans;
    for (const auto& [name, wanted] : changes.topics) {
        TRY(const auto topic, client.describe(name));
        TRY(auto change, plan_change(topic, {.partitions = wanted.partitions,
                                             .config = wanted.config,
                                             .unset = wanted.unset}));
        plans.push_back({name, std::move(change)});
    }
    return plans;
}

net::awaitable<Result<void>> restore_settings(kafka::Exchange& exchange, kafka::CallLimit limit,
                                              const InventoryChanges& changes) {
    const kafka::IncrementalAlterConfigs request{
        .resources = {{.resource = {kafka::ResourceType::broker, ""}, .changes = changes.brokers}}};
    CO_TRY(const auto results,
           co_await exchange.ask(ApiKey::incremental_alter_configs,
                                 kafka::encode_incremental_alter_configs(request),
                                 kafka::decode_incremental_alter_configs, limit));
    for (const auto& result : results) {
        CO_TRY_VOID(kafka::check_error(result.error, result.message));
    }
    co_return Result<void>{};
}

// A KRaft controller refuses a request for more than 10,000 records, and an agent relays at most 1
// MiB.
std::vector<std::vector<kafka::Acl>> acl_batches(std::span<const kafka::Acl> acls) {
    constexpr std::size_t kAclsPerRequest = 500;
    std::vector<std::vector<kafka::Acl>> batches;
    while (!acls.empty()) {
        const auto batch = acls.first(std::min(kAclsPerRequest, acls.size()));
        batches.emplace_back(batch.begin(), batch.end());
        acls = acls.subspan(batch.size());
    }
    return batches;
}

// What any broker takes.
net::awaitable<Result<void>> restore_others(kafka::Exchange& exchange, kafka::CallLimit limit,
                                            const InventoryChanges& changes) {
    if (!changes.brokers.empty()) {
        CO_TRY_VOID(co_await restore_settings(exchange, limit, changes));
    }
    for (const auto& quota : changes.quotas) {
        CO_TRY_VOID(co_await exchange.ask(ApiKey::alter_client_quotas,
                                          kafka::encode_alter_client_quotas(quota),
                                          kafka::decode_alter_client_quotas, limit));
    }
    for (const auto& batch : acl_batches(changes.new_acls)) {
        CO_TRY_VOID(co_await exchange.ask(ApiKey::create_acls, kafka::encode_create_acls(batch),
                                          kafka::decode_create_acls, limit));
    }
    for (const auto& batch : acl_batches(changes.old_acls)) {
        CO_TRY_VOID(co_await exchange.ask(ApiKey::delete_acls, kafka::encode_delete_acls(batch),
                                          kafka::decode_delete_acls, limit));
    }
    co_return Result<void>{};
}

Result<void> restore(const AdminCluster& cluster, TopicClient& client,
                     const InventoryChanges& changes, const std::vector<TopicPlan>& plans) {
    std::size_t applied = 0;
    const auto counted = [&](Result<void> done) {
        if (done) {
            ++applied;
        } else if (applied > 0) {
            done.error().message +=
                fmt::format("; {} topic change(s) were already applied", applied);
        }
        return done;
    };
    for (const auto& [name, topic] : changes.new_topics) {
        TRY_VOID(
            counted(client.create({.name = name,
                                   .partitions = topic.partitions,
                                   .replication_factor = static_cast<std::int16_t>(topic.replicas),
                                   .assignments = {},
                                   .configs = topic.config})));
    }
    for (const auto& plan : plans) {
        TRY_VOID(counted(alter_topic(client, plan.name, plan.change, false)));
    }
    return counted(change_access(cluster, changes));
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

// ACLs and quotas without effect are imported, since an export has to restore what the cluster had.
std::vector<std::string> import_warnings(const AdminCluster& cluster,
                                         const InventoryChanges& changes) {
    auto warnings = changes.postponed;
    for (const auto& quota : changes.quotas) {
        std::ranges::move(quota_warnings(quota), std::back_inserter(warnings));
    }
    if (changes.new_acls.empty()) {
        return warnings;
    }
    const auto in_force = cluster.document();
    const auto level = read_metadata_version(cluster).value_or(0);
    for (const auto& acl : changes.new_acls) {
        auto why = why_acl_never_matches(acl, level);
        if (why.empty() && in_force) {
            why = principal_type_warning(acl.principal, *in_force);
        }
        if (!why.empty()) {
            warnings.push_back(fmt::format("the ACL of {} on {} has no effect: {}", acl.principal,
                                           resource_of(acl), why));
        }
    }
    return warnings;
}

Result<AdminAnswer> import_or_plan(const AdminCluster& cluster, const AdminRequest& request,
                                   bool applies) {
    const JsonView body(request.body);
    TRY_VOID(body.only({"inventory", "prune", "accept_loss"}));
    TRY_VOID(body.object("inventory"));
    TRY(auto wanted, coordinator::parse_inventory(to_json(request.body["inventory"])));
    TRY(const bool prune, body.boolean_or("prune", false));
    TRY(const bool accepts_loss, body.boolean_or("accept_loss", false));
    TRY(const auto present, read_cluster_inventory(cluster));
    TRY(const auto elr, ask_any_broker<coordinator::ElrState>(
                            broker_agents(cluster), coordinator::read_elr_state, kEachAnswer));
    auto skipped = drop_internal_topics(wanted, present);
    auto changes = coordinator::compare(present, wanted, prune, elr);
    std::ranges::move(skipped, std::back_inserter(changes.left));
    TRY_VOID(check_import_limits(changes));
    const auto next = keep_import_page(changes, coordinator::text_of(request.http, "after"),
                                       kImportedTopicsPerRequest);
    TopicClient client(broker_agents(cluster), {});
    TRY(const auto plans, plan_topics(client, changes));
    std::vector<std::string> losses;
    for (const auto& plan : plans) {
        for (const auto& loss : plan.change.losses) {
            losses.push_back(fmt::format("{}: this may lose records: {}", plan.name, loss));
        }
    }
    const bool does = applies && !changes.is_empty();
    if (does && !losses.empty() && !accepts_loss) {
        return fail(ErrorKind::refused,
                    fmt::format("not confirmed: {}; review all changes with POST /v1/plan/import, "
                                "then set accept_loss to true",
                                losses.front()),
                    "NOT_CONFIRMED");
    }
    AdminAnswer answer;
    answer.body["changes"] = import_json(changes, plans);
    answer.body["summary"] = text_array(describe_import(changes, plans));
    answer.body["losses"] = text_array(losses);
    answer.body["warnings"] = text_array(import_warnings(cluster, changes));
    answer.body["has_changes"] = !changes.is_empty();
    answer.body["applied"] = does;
    answer.body["next"] = next ? Json::Value(*next) : Json::Value();
    if (does) {
        TRY_VOID(restore(cluster, client, changes, plans));
        answer.event = fmt::format(
            "imported metadata: {} topic(s) created, {} altered, {} broker setting(s) and {} "
            "quota(s) changed, {} ACL(s) created, {} removed",
            changes.new_topics.size(), plans.size(), changes.brokers.size(), changes.quotas.size(),
            changes.new_acls.size(), changes.old_acls.size());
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

Result<Inventory> read_cluster_inventory(const AdminCluster& cluster) {
    return ask_any_broker<Inventory>(broker_agents(cluster), coordinator::read_inventory,
                                     kEachAnswer);
}

Result<void> change_access(const AdminCluster& cluster, const InventoryChanges& changes) {
    return ask_any_broker<void>(
        broker_agents(cluster),
        [&](kafka::Exchange& exchange, kafka::CallLimit each) {
            return restore_others(exchange, each, changes);
        },
        kEachAnswer);
}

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
