// The routes that read, preview and replace the declarations, and that end their overrides.
#include <fmt/format.h>

#include "common/document/checks.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/declared/declaration_requests.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/admin/declared/overrides.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast {
namespace {

Result<AdminAnswer> get_declarations(const AdminCluster& cluster, const AdminRequest& /*request*/) {
    TRY(const auto declared, read_declarations(cluster.folder));
    return AdminAnswer{api::write(api::Declarations{document::to_yaml(declared)})};
}

template <bool Applies>
Result<AdminAnswer> put_declarations(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::Declarations>(request.body));
    TRY(auto wanted, parse_declarations(body.text, "/text"));
    document::Findings excess;
    check_declarations_size(wanted, excess);
    if (const auto problems = excess.take(); !problems.empty()) {
        return fail(ErrorKind::invalid, "/text: " + to_string(problems.front()));
    }
    TRY(const auto answer,
        Applies ? replace_declarations(cluster, std::move(wanted), *body.against_declarations)
                : preview_declarations(cluster, std::move(wanted), true));
    return AdminAnswer{api::write(answer.report), answer.event};
}

Result<AdminAnswer> get_overrides(const AdminCluster& cluster, const AdminRequest& /*request*/) {
    TRY(const auto store, open_declarations(cluster, StoreUse::reads));
    TRY(const auto state, DeclaredState::load(*store));
    api::Overrides answer{.declarations_outdated = state.record.standing == Standing::outdated};
    for (const auto& [name, description] : listed_overrides(state.record)) {
        answer.overrides.push_back({name, description});
    }
    return AdminAnswer{api::write(answer)};
}

Result<AdminAnswer> post_override_drop(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::OverrideNames>(request.body));
    if (body.names.empty()) {
        return fail(ErrorKind::invalid, "/names: expected the name of at least one override");
    }
    TRY(const auto store, open_declarations(cluster, StoreUse::changes));
    TRY(auto state, DeclaredState::load(*store));
    TRY_VOID(drop_overrides(state.record, body.names));
    TRY_VOID(state.declared);
    TRY_VOID(state.save());
    TRY(const auto answer, answer_with_pass(cluster, *store, {}));
    return AdminAnswer{api::write(answer.report),
                       fmt::format("dropped overrides ({}){}{}", summary_of(body.names),
                                   answer.event.empty() ? "" : ": ", answer.event)};
}

}  // namespace

std::vector<AdminRoute> declaration_routes() {
    auto put = admin_route("PUT", "/v1/declarations", put_declarations<true>, "putDeclarations",
                           "Replaces the declared topics, users, ACLs and quotas, and applies them",
                           "DeclarationReport", "Declarations");
    auto plan =
        admin_route("POST", "/v1/plan/declarations", put_declarations<false>, "planDeclarations",
                    "Shows what these declarations would change, and what would be refused",
                    "DeclarationReport", "Declarations");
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
