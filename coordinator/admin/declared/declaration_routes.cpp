// The routes that read, preview and replace the declarations, and that end their overrides.
#include <fmt/format.h>

#include "common/base/json.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/cluster_kafka.hpp"
#include "coordinator/admin/declared/declaration_pass.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/admin/declared/overrides.hpp"
#include "coordinator/admin/guarded_request.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast {
namespace {

Result<AdminAnswer> get_declarations(const AdminCluster& cluster, const AdminRequest& /*request*/) {
    TRY(const auto declared, read_declarations(cluster.folder));
    AdminAnswer answer;
    answer.body["text"] = document::to_yaml(declared);
    return answer;
}

Result<document::Declarations> requested_declarations(const AdminRequest& request) {
    const JsonView body(request.body);
    TRY_VOID(body.only({"text"}));
    TRY(const auto text, body.string("text"));
    return parse_declarations(text, "/text");
}

Result<void> check_not_kept_by_chart(const ClusterFolder& folder,
                                     const document::Declarations& wanted) {
    TRY(const auto release, read_release(folder));
    if (release && read_file(folder.root / kChartDeclarations) != document::to_yaml(wanted)) {
        return fail(ErrorKind::refused,
                    "in Kubernetes, topics, users, ACLs and quotas are declared in the chart's "
                    "values: change them there and run `helm upgrade` with -f",
                    "KEPT_BY_CHART");
    }
    return {};
}

// The event lists what was done.
Result<AdminAnswer> answer_with_pass(const AdminCluster& cluster, DeclarationStore& store,
                                     PassOptions options) {
    ClusterKafka kafka(cluster);
    options.active_operation = cluster.active_operation;
    TRY(auto report, run_declaration_pass(store, kafka, SystemClock(), options));
    for (const auto& change : report.reassignments) {
        report.waiting.push_back(
            fmt::format("topic {}: a rebalance will change its replication factor to {}",
                        change->topic, change->to));
    }
    const auto changes = report.changed_entries;
    if (report.is_outdated) {
        report = {.waiting = {"the declarations may be outdated, so nothing changes until you "
                              "apply your current file"}};
    }
    AdminAnswer answer{.event = options.is_preview ? "" : summary_of(report.done)};
    if (options.file && !options.is_preview && (changes > 0 || !answer.event.empty())) {
        answer.event = fmt::format("changed {} of the declarations{}{}", changes,
                                   answer.event.empty() ? "" : ": ", answer.event);
    }
    answer.body["done"] = text_array(report.done);
    answer.body["refused"] = text_array(report.refused);
    answer.body["waiting"] = text_array(report.waiting);
    answer.body["drift"] = text_array(report.drift);
    answer.body["overrides"] = text_array(report.overrides);
    answer.body["compared"] = report.is_compared;
    add_effects(answer.body, report.effects);
    return answer;
}

Result<AdminAnswer> plan_declarations(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(auto wanted, requested_declarations(request));
    TRY(const auto store, open_declarations(cluster, StoreUse::changes));
    return answer_with_pass(cluster, *store, {.file = std::move(wanted), .is_preview = true});
}

Result<AdminAnswer> put_declarations(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(auto wanted, requested_declarations(request));
    TRY_VOID(check_not_kept_by_chart(cluster.folder, wanted));
    TRY(const auto store, open_declarations(cluster, StoreUse::changes));
    return answer_with_pass(cluster, *store, {.file = std::move(wanted)});
}

Result<AdminAnswer> get_overrides(const AdminCluster& cluster, const AdminRequest& /*request*/) {
    TRY(const auto store, open_declarations(cluster, StoreUse::reads));
    TRY(const auto state, DeclaredState::load(*store));
    AdminAnswer answer;
    answer.body["declarations_outdated"] = state.record.standing == Standing::outdated;
    answer.body["overrides"] = Json::arrayValue;
    for (const auto& [name, description] : listed_overrides(state.record)) {
        answer.body["overrides"].append(
            json_object({{"name", name}, {"description", description}}));
    }
    return answer;
}

Result<AdminAnswer> post_override_drop(const AdminCluster& cluster, const AdminRequest& request) {
    const JsonView body(request.body);
    TRY_VOID(body.only({"names"}));
    TRY(const auto names, body.strings("names"));
    if (names.empty()) {
        return fail(ErrorKind::invalid, "/names: expected the name of at least one override");
    }
    TRY(const auto store, open_declarations(cluster, StoreUse::changes));
    TRY(auto state, DeclaredState::load(*store));
    TRY_VOID(drop_overrides(state.record, names));
    TRY_VOID(state.declared);
    TRY_VOID(state.save());
    TRY(auto answer, answer_with_pass(cluster, *store, {}));
    answer.event = fmt::format("dropped overrides ({}){}{}", summary_of(names),
                               answer.event.empty() ? "" : ": ", answer.event);
    return answer;
}

}  // namespace

std::vector<AdminRoute> declaration_routes() {
    auto put = admin_route("PUT", "/v1/declarations", put_declarations, "putDeclarations",
                           "Replaces the declared topics, users, ACLs and quotas, and applies them",
                           "DeclarationReport", "Declarations");
    auto plan = admin_route("POST", "/v1/plan/declarations", plan_declarations, "planDeclarations",
                            "Shows what these declarations would change, and what would be refused",
                            "DeclarationReport", "Declarations");
    plan.api.route.only_reads = true;
    auto drop = admin_route("POST", "/v1/overrides/drop", post_override_drop, "dropOverrides",
                            "Ends overrides, so that the declared values apply again",
                            "DeclarationReport", "OverrideNames");
    drop.api.refusals.push_back(404);
    for (auto* const row : {&put, &plan, &drop}) {
        row->api.session_refusal = coordinator::kSessionGetsNoCredential;  // They use passwords.
        row->api.route.body_limit = std::size_t{2} << 20U;
        row->api.route.deadline = std::chrono::minutes{5};
    }
    std::vector<AdminRoute> rows{
        admin_route("GET", "/v1/declarations", get_declarations, "getDeclarations",
                    "Returns the declared topics, users, ACLs and quotas", "Declarations"),
        put, plan,
        admin_route("GET", "/v1/overrides", get_overrides, "listOverrides",
                    "Lists the changes that take the place of declared values", "Overrides"),
        drop};
    for (auto& row : rows) {
        row.needs_coordinator_state = true;
    }
    return rows;
}

}  // namespace ballast
