// The routes for users, their client settings, and the import of older credentials.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/declared/declared_users.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/admin/guarded_request.hpp"
#include "coordinator/admin/users/client_settings.hpp"
#include "coordinator/admin/users/secret_import.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast {
namespace {

using UserChangeKind = guard::UserChange::Kind;

Result<AdminAnswer> change_user(const AdminCluster& cluster, const AdminRequest& request,
                                const guard::UserChange& change, RequiredCredentials required) {
    const auto& name = change.user;
    const auto kind = change.kind;
    TRY(auto consent, consent_of(request));
    add_own_consent(consent, effects_of(change));
    TRY(const auto approved, guard::approve(change, consent));
    Overrides overrides(
        open_used_declarations(cluster, StoreUse::changes, kind == UserChangeKind::remove));
    // Two requests at once could leave one password in Kafka and another in the file.
    TRY(const auto lock, lock_state(cluster.folder));
    overrides.note_change(change, replaced_fingerprints(cluster.folder, change));
    ClusterIssuer issuer(cluster, approved);
    UserAccounts accounts(users_folder(cluster.folder), std::move(required), issuer);
    AdminAnswer answer;
    TRY_VOID(overrides.commit([&]() -> Result<void> {
        TRY(const auto text, kind == UserChangeKind::issue     ? accounts.create(name)
                             : kind == UserChangeKind::replace ? accounts.rotate(name)
                                                               : accounts.remove(name));
        answer.body["message"] = std::string(trim(text));
        return {};
    }));
    answer.body["user"] = name;
    add_effects(answer.body, overrides.warnings());
    if (kind != UserChangeKind::remove) {
        TRY(const auto files, read_credential_files(users_folder(cluster.folder) / name));
        answer.body["files"] = credential_files_json(files);
    }
    return answer;
}

Result<AdminAnswer> issue_user(const AdminCluster& cluster, const AdminRequest& request,
                               UserChangeKind kind, std::string_view event) {
    const JsonView body(request.body);
    TRY_VOID(body.only({"name"}));
    TRY(const auto name, body.string("name"));
    TRY(const auto document, cluster.document());
    auto required = required_credentials(document);
    std::error_code error;
    if (required.certificate && !std::filesystem::exists(cluster.folder.ca_key(), error)) {
        return fail(ErrorKind::refused,
                    "a listener uses mTLS, but the coordinator does not have the CA key that signs "
                    "client certificates; run `ballast secrets import` on the host that has "
                    "pki/ca.key, which is where `ballast nodes prepare` first ran",
                    "CA_KEY_MISSING");
    }
    TRY(auto answer, change_user(cluster, request, {name, kind}, std::move(required)));
    answer.event = fmt::format("{} {}", event, name);
    return answer;
}

Result<AdminAnswer> serve_user_create(const AdminCluster& cluster, const AdminRequest& request) {
    return issue_user(cluster, request, UserChangeKind::issue, "created user");
}

Result<AdminAnswer> serve_user_rotate(const AdminCluster& cluster, const AdminRequest& request) {
    return issue_user(cluster, request, UserChangeKind::replace, "rotated the credentials of user");
}

Result<AdminAnswer> serve_user_delete(const AdminCluster& cluster, const AdminRequest& request) {
    TRY_VOID(JsonView(request.body).only({}));
    const auto name = coordinator::text_of(request.http, "name");
    TRY_VOID(check_user_not_declared(cluster.folder, name));
    TRY(auto answer, change_user(cluster, request, {name, UserChangeKind::remove}, {}));
    answer.event = "deleted user " + name;
    return answer;
}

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

Result<AdminAnswer> export_secrets(const AdminCluster& cluster, const AdminRequest& /*request*/) {
    TRY(const auto lock, lock_state(cluster.folder));
    TRY(const auto files, read_state_files(cluster.folder));
    return AdminAnswer{.body = encode_owned_files(files),
                       .event = "exported the keys and credentials"};
}

}  // namespace

std::vector<AdminRoute> user_routes() {
    using coordinator::ParameterType;
    constexpr std::size_t kLargestImport = std::size_t{4} << 20U;

    auto rotate =
        admin_route("POST", "/v1/users/rotate", serve_user_rotate, "rotateUser",
                    "Issue a new password and certificate for a user", "UserChange", "UserRequest");
    rotate.api.refusals.push_back(404);

    auto remove = admin_route("DELETE", "/v1/users", serve_user_delete, "deleteUser",
                              "Delete a user and its credentials", "UserChange");
    remove.api.query = {{"name", ParameterType::text, "The user name.", true}};
    remove.api.refusals.push_back(404);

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

    auto create =
        admin_route("POST", "/v1/users", serve_user_create, "createUser",
                    "Create a user with SCRAM or mTLS credentials", "UserChange", "UserRequest");
    for (auto* const route : {&create, &rotate, &settings, &secrets, &backup}) {
        route->api.session_refusal = coordinator::kSessionGetsNoCredential;
    }

    std::vector<AdminRoute> routes{admin_route("GET", "/v1/users", serve_user_list, "listUsers",
                                               "List the users that can authenticate", "UserList"),
                                   std::move(create),
                                   std::move(rotate),
                                   std::move(remove),
                                   std::move(settings),
                                   std::move(secrets),
                                   std::move(backup)};
    for (auto& route : routes) {
        route.needs_coordinator_state = true;
    }
    return routes;
}

}  // namespace ballast
