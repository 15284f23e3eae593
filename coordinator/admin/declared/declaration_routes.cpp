// The routes that read and replace the declared topics, users, ACLs and quotas.
#include <fmt/format.h>

#include "common/base/json.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/declared/declaration_pass.hpp"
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

Result<std::size_t> store_declarations(const ClusterFolder& folder,
                                       const document::Declarations& wanted) {
    TRY(const auto lock, lock_state(folder));
    const auto present = read_declarations(folder).value_or(document::Declarations{});
    const auto changes = declaration_changes(present, wanted).size();
    TRY(const auto release, read_release(folder));
    if (release && changes > 0) {
        return fail(ErrorKind::refused,
                    "in Kubernetes, topics, users, ACLs and quotas are declared in the chart's "
                    "values: change them there and run `helm upgrade` with -f",
                    "KEPT_BY_CHART");
    }
    TRY_VOID(write_declarations(folder, wanted));
    return changes;
}

Result<AdminAnswer> put_declarations(const AdminCluster& cluster, const AdminRequest& request) {
    const JsonView body(request.body);
    TRY_VOID(body.only({"text"}));
    TRY(const auto text, body.string("text"));
    const auto wanted = document::read_declarations(text, "/text");
    if (!wanted) {
        return fail(ErrorKind::invalid, document::to_lines(wanted.error()));
    }
    TRY(const auto changes, store_declarations(cluster.folder, *wanted));
    auto report = apply_declarations(cluster);
    for (const auto& [topic, replicas] : report.reassignments) {
        report.waiting.push_back(fmt::format(
            "topic {}: a rebalance will change its replication factor to {}", topic, replicas));
    }
    AdminAnswer answer;
    answer.body["done"] = text_array(report.done);
    answer.body["refused"] = text_array(report.refused);
    answer.body["waiting"] = text_array(report.waiting);
    answer.body["drift"] = text_array(report.drift);
    if (changes > 0 || !report.done.empty()) {
        answer.event = fmt::format("changed {} of the declarations{}{}", changes,
                                   report.done.empty() ? "" : ": ", summary_of(report.done));
    }
    return answer;
}

}  // namespace

std::vector<AdminRoute> declaration_routes() {
    auto get = admin_route("GET", "/v1/declarations", get_declarations, "getDeclarations",
                           "Returns the declared topics, users, ACLs and quotas", "Declarations");
    auto put = admin_route("PUT", "/v1/declarations", put_declarations, "putDeclarations",
                           "Replaces the declared topics, users, ACLs and quotas, and applies them",
                           "DeclarationReport", "Declarations");
    put.api.session_refusal = coordinator::kSessionGetsNoCredential;  // It can create users.
    put.api.route.body_limit = std::size_t{2} << 20U;
    put.api.route.deadline = std::chrono::minutes{5};
    get.needs_coordinator_state = put.needs_coordinator_state = true;
    return {std::move(get), std::move(put)};
}

}  // namespace ballast
