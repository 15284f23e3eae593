#include "coordinator/admin/admin_route.hpp"

#include <algorithm>
#include <iterator>
#include <string_view>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/tokens/token_revocation.hpp"
#include "coordinator/model/agentless_errors.hpp"

namespace ballast {

AdminRoute admin_route(const char* method, const char* pattern, AdminHandler handler,
                       const char* id, const char* summary, const char* answer, const char* body) {
    constexpr std::chrono::seconds kDeadline{60};
    const bool reads = std::string_view(method) == "GET";
    return {.api = {.route = {.method = method,
                              .pattern = pattern,
                              .least = reads ? http::Role::viewer : http::Role::operator_,
                              .deadline = kDeadline,
                              .only_reads = std::string_view(pattern).starts_with("/v1/plan/")},
                    .id = id,
                    .summary = summary,
                    .body = body,
                    .answer = answer,
                    .refusals = {409, 502}},
            .handler = handler};
}

Result<AdminAnswer> call_route(const AdminRoute& route, const AdminCluster& cluster,
                               const http::Request& request) {
    if (route.needs_coordinator_state && is_attached(cluster.folder) &&
        !request.path.starts_with("/v1/tokens")) {
        return needs_agents();
    }
    Json::Value body(Json::objectValue);
    if (!trim(request.body).empty()) {
        TRY(body, parse_json(request.body, {.bytes = route.api.route.body_limit}));
    }
    if (!body.isObject()) {
        return fail(ErrorKind::invalid, "the request must be a JSON object");
    }
    const AdminRequest asked{.http = request, .body = std::move(body)};
    TRY(auto answer, route.handler(cluster, asked));
    note_handout(cluster, route.api.id, asked, answer);
    return answer;
}

const std::vector<AdminRoute>& admin_routes() {
    static const auto kRoutes = [] {
        std::vector<AdminRoute> all;
        for (const auto rows :
             {topic_routes, group_routes, access_routes, user_routes, certificate_routes,
              token_routes, support_routes, host_routes, declaration_routes, backup_routes,
              record_routes, broker_setting_routes}) {
            std::ranges::move(rows(), std::back_inserter(all));
        }
        return all;
    }();
    return kRoutes;
}

}  // namespace ballast
