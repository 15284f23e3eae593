// Short administrative requests, such as creating a topic or a user. Each is a row in a table that
// the coordinator serves over HTTP and that the CLI calls directly while the coordinator is down.
#pragma once

#include <json/value.h>

#include <chrono>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/http/message.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/api_operation.hpp"

namespace ballast {

struct AdminRequest {
    const http::Request& http;  // its query is already checked against the row's parameters
    Json::Value body;           // always an object
};

struct AdminAnswer {
    Json::Value body;
    // What was changed, such as "created topic orders". It is recorded as an event with the name
    // of the caller, so it must not contain secrets. Empty if nothing was changed.
    std::string event = {};
    std::string bytes = {};  // in place of `body`, where the row's content type is not JSON
};

// Blocks, and every remote call in it has a deadline. An error after a partial change must set
// is_partial, so that it is recorded as an event too.
using AdminHandler = Result<AdminAnswer> (*)(const AdminCluster& cluster,
                                             const AdminRequest& request);

struct AdminRoute {
    coordinator::ApiOperation api;  // without a handler
    AdminHandler handler = nullptr;
    // It uses keys or credentials that only the coordinator's own cluster directory has.
    bool needs_coordinator_state = false;
};

// A GET is open to viewers, and every other method to operators. `answer` and `body` name schemas.
// A route below /v1/plan/ counts as one that only reads.
AdminRoute admin_route(const char* method, const char* pattern, AdminHandler handler,
                       const char* id, const char* summary, const char* answer,
                       const char* body = "");

// Parses the body and calls the handler. Errors: invalid, and those of the handler.
Result<AdminAnswer> call_route(const AdminRoute& route, const AdminCluster& cluster,
                               const http::Request& request);

// Each subject defines its rows in its own directory.
std::vector<AdminRoute> topic_routes();
std::vector<AdminRoute> group_routes();
std::vector<AdminRoute> access_routes();
std::vector<AdminRoute> user_routes();
std::vector<AdminRoute> certificate_routes();
std::vector<AdminRoute> token_routes();
std::vector<AdminRoute> support_routes();
std::vector<AdminRoute> host_routes();
std::vector<AdminRoute> declaration_routes();
std::vector<AdminRoute> backup_routes();
std::vector<AdminRoute> record_routes();
std::vector<AdminRoute> broker_setting_routes();
const std::vector<AdminRoute>& admin_routes();

}  // namespace ballast
