// The routes for users, their client settings, and the import of older credentials.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/users/client_settings.hpp"
#include "coordinator/admin/users/secret_import.hpp"
#include "coordinator/admin/users/user_changes.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/state/ca_export.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast {
namespace {

Result<AdminAnswer> serve_user_list(const AdminCluster& cluster, const AdminRequest& /*request*/) {
    TRY(auto users, list_users(cluster));
    return AdminAnswer{.body = std::move(users)};
}

Result<AdminAnswer> serve_client_settings(const AdminCluster& cluster,
                                          const AdminRequest& request) {
    const auto text = [&](const char* name) { return coordinator::text_of(request.http, name); };
    const ClientConfigOptions options{
        .user = text("user"),
        .listener = text("listener"),
        .mechanism = text("mechanism"),
        .format = text("format").empty() ? "java" : text("format"),
        .with_password = coordinator::flag(request.http, "with_password"),
        .with_files = coordinator::flag(request.http, "with_files"),
        .directory = text("directory")};
    TRY(auto settings, client_settings(cluster, options));
    return AdminAnswer{.body = std::move(settings)};
}

// The rest of that file would also open ZooKeeper.
Result<AdminAnswer> export_broker_password(const AdminCluster& cluster) {
    TRY(const auto text, find_replication_password(cluster.folder));
    const StateFiles files{
        {std::string("pki/") + kReplicationPassword, parse_replication_passwords(text).current}};
    return AdminAnswer{.body = encode_owned_files(files),
                       .event = "fetched the inter-broker password for a Kafka client"};
}

Result<AdminAnswer> export_secrets(const AdminCluster& cluster, const AdminRequest& request) {
    if (coordinator::flag(request.http, "inter_broker_only")) {
        return export_broker_password(cluster);
    }
    TRY(const auto lock, lock_state(cluster.folder));
    TRY(const auto files, read_state_files(cluster.folder));
    (void)record_ca_export(cluster.folder);  // A full disk must not prevent a backup.
    auto body = encode_owned_files(files);
    if (const auto tokens = files.find("coordinator/token"); tokens != files.end()) {
        body["default_tokens"] = tokens->second;
    }
    return AdminAnswer{.body = std::move(body), .event = "exported the keys and credentials"};
}

}  // namespace

std::vector<AdminRoute> user_routes() {
    using coordinator::ParameterType;
    constexpr std::size_t kLargestImport = std::size_t{4} << 20U;

    auto rotate = admin_route("POST", "/v1/users/rotate", serve_user_rotate, "rotateUser",
                              "Issue a new password and certificate for a user", "UserChange",
                              "UserRotation");
    rotate.api.refusals.push_back(404);

    auto remove =
        admin_route("DELETE", "/v1/users", serve_user_delete, "deleteUser",
                    "Delete a user, revoke its credentials, and remove its allow ACLs and quotas",
                    "UserChange");
    remove.api.query = {{"name", ParameterType::text, "The user name.", true},
                        {"keep_acls", ParameterType::boolean, "Keep the user's ACLs and quotas."}};
    remove.api.refusals.push_back(404);

    auto plan = admin_route("POST", "/v1/plan/users/delete", plan_user_delete, "planUserDeletion",
                            "Show what the deletion of a user would remove", "PreviewAnswer",
                            "UserDeletionPlanRequest");
    plan.api.refusals.push_back(404);

    auto settings =
        admin_route("GET", "/v1/client-config", serve_client_settings, "getClientConfig",
                    "Get the client settings for a listener", "ClientSettings");
    settings.api.route.least = http::Role::operator_;
    settings.api.refusals.push_back(404);
    settings.api.query = {
        {"user", ParameterType::text, "The user, if the listener requires authentication."},
        {"listener", ParameterType::text,
         "The listener. The default is the first with authentication, then the first with TLS."},
        {"mechanism", ParameterType::text,
         "One of the listener's SASL mechanisms, such as `plain`. The default is its first."},
        {"format", ParameterType::text, "`java` (the default), `librdkafka`, `kcat` or `python`."},
        {"with_password", ParameterType::boolean,
         "Put the SCRAM password into the settings instead of a placeholder."},
        {"with_files", ParameterType::boolean,
         "Also return the CA certificate and the user's files, including its key and password."},
        {"directory", ParameterType::text,
         "The client's directory, in which the settings expect `pki/ca.crt` and `users/NAME/`. The "
         "default is the coordinator's cluster directory."}};

    auto secrets = admin_route("POST", "/v1/secrets/import", import_secrets, "importSecrets",
                               "Import the CA key and the credentials of users", "SecretImport",
                               "SecretImportRequest");
    secrets.api.route.body_limit = kLargestImport;
    secrets.api.is_body_optional = true;

    auto backup = admin_route(
        "GET", "/v1/secrets", export_secrets, "exportSecrets",
        "Return the CA key, users, tokens and joined hosts, for a backup or a move", "SecretFiles");
    backup.api.route.least = http::Role::operator_;
    backup.api.query = {{"inter_broker_only", ParameterType::boolean,
                         "Return only the current inter-broker password."}};

    auto create =
        admin_route("POST", "/v1/users", serve_user_create, "createUser",
                    "Create a user with SCRAM or mTLS credentials", "UserChange", "UserRequest");
    for (auto* const route : {&create, &rotate, &settings, &secrets, &backup}) {
        route->api.session_refusal = coordinator::kSessionGetsNoCredential;
    }

    std::vector<AdminRoute> routes{
        admin_route("GET", "/v1/users", serve_user_list, "listUsers",
                    "List the users that can authenticate", "UserList"),
        std::move(create),
        std::move(rotate),
        std::move(plan),
        std::move(remove),
        admin_route("POST", "/v1/users/forget-revocations", serve_forget_revocations,
                    "forgetRevocations", "Remove old entries from the list of revoked users",
                    "ForgottenRevocations", "ForgetRevocationsRequest"),
        std::move(settings),
        std::move(secrets),
        std::move(backup)};
    for (auto& route : routes) {
        route.needs_coordinator_state = true;
    }
    return routes;
}

}  // namespace ballast
