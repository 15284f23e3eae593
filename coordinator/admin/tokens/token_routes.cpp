// The routes that create, list and revoke named API tokens.
#include <fmt/format.h>

#include <algorithm>

#include "common/base/bytes.hpp"
#include "common/base/clock.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/text.hpp"
#include "common/cluster/operator_access.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/tokens/named_tokens.hpp"
#include "coordinator/admin/tokens/token_revocation.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/operations/journal/staged.hpp"

namespace ballast {
namespace {

constexpr std::size_t kMostNamedTokens = 500;

// Events name a caller by a token, a role or an address, and these must not be confused.
Result<void> check_token_name(const std::string& name) {
    constexpr std::size_t kLongestName = 64;
    const auto lower = to_lower(name);
    if (!coordinator::is_name(name) || name.size() > kLongestName || lower.front() < 'a' ||
        lower.front() > 'z') {
        return fail(ErrorKind::invalid,
                    fmt::format("a token's name must start with a letter and have at most {} "
                                "letters, digits or the characters ._-",
                                kLongestName));
    }
    if (tls::role_name(tls::parse_role(lower)) == lower || lower == coordinator::kByChart) {
        return fail(
            ErrorKind::invalid,
            fmt::format("the name {} is reserved for {}; name the token after the "
                        "person or program that uses it",
                        name, lower == coordinator::kByChart ? "the Helm chart" : "a role"));
    }
    return {};
}

Result<void> check_room_for(const std::string& name, const std::vector<NamedToken>& tokens) {
    for (const auto& token : tokens) {
        if (to_lower(token.name) == to_lower(name)) {
            return fail(ErrorKind::refused,
                        fmt::format("the token {0} already exists, and its secret cannot be shown "
                                    "again; to replace it, run `ballast token revoke {0}` first",
                                    token.name),
                        "TOKEN_EXISTS");
        }
    }
    if (tokens.size() >= kMostNamedTokens) {
        return fail(ErrorKind::refused,
                    fmt::format("a cluster can have at most {} tokens; run `ballast token list` "
                                "and revoke those that are no longer used",
                                kMostNamedTokens),
                    "TOO_MANY_TOKENS");
    }
    return {};
}

Result<AdminAnswer> create_token(const AdminCluster& cluster, const AdminRequest& request) {
    constexpr std::size_t kSecretBytes = 32;
    TRY(const auto body, api::read_request<api::TokenRequest>(request.body));
    TRY_VOID(check_token_name(body.name));
    const auto secret = "ballast_" + random_hex(kSecretBytes);
    NamedToken token{.digest = sha256_hex(secret),
                     .created = to_rfc3339(SystemClock().wall()),
                     .created_by = request.http.peer.name};
    token.name = body.name;
    token.reads_records = *body.read_records;
    TRY(token.role, parse_token_role(body.role));

    TRY(const auto lock, lock_state(cluster.folder));
    TRY(auto tokens, read_named_tokens(cluster.folder));
    TRY_VOID(subject_of_caller(cluster.folder, request.http));
    TRY_VOID(check_room_for(token.name, tokens));
    tokens.push_back(token);
    TRY_VOID(write_named_tokens(cluster.folder, tokens));
    if (const auto saved = cluster.save_secrets(); !saved) {
        // Nobody has the secret, so the entry would only block the name.
        tokens.pop_back();
        TRY_VOID(write_named_tokens(cluster.folder, tokens));
        return std::unexpected(
            in_context(saved.error(), fmt::format("the token {} was not created", token.name)));
    }
    AdminAnswer answer{
        .body = describe_token(token),
        .event = fmt::format("created the API token {} with the role {}{}", token.name, body.role,
                             token.reads_records ? " and the right to read records" : "")};
    answer.body["token"] = secret;
    return answer;
}

Result<AdminAnswer> list_tokens(const AdminCluster& cluster, const AdminRequest& /*request*/) {
    TRY(auto tokens, read_named_tokens(cluster.folder));
    std::ranges::sort(tokens, {}, &NamedToken::name);
    AdminAnswer answer;
    answer.body["tokens"] = json_array(tokens, describe_token);
    return answer;
}

Result<AdminAnswer> revoke_token(const AdminCluster& cluster, const AdminRequest& request) {
    const auto& name = request.http.parameters.at("name");
    if (name != kDefaultOperator) {
        TRY_VOID(check_token_name(name));
    }
    return end_access(cluster, request);
}

Result<AdminAnswer> get_caller(const AdminCluster& /*cluster*/, const AdminRequest& request) {
    const auto& peer = request.http.peer;
    api::Caller caller{.name = peer.name, .role = std::string(tls::role_name(peer.role))};
    if (peer.reads_records) {
        caller.read_records = true;
    }
    return AdminAnswer{api::write(caller)};
}

}  // namespace

std::vector<AdminRoute> token_routes() {
    auto list = admin_route("GET", "/v1/tokens", list_tokens, "listTokens",
                            "Lists the named API tokens, without their secrets", "NamedTokens");
    list.api.route.least = http::Role::operator_;
    auto create = admin_route("POST", "/v1/tokens", create_token, "createToken",
                              "Creates a named API token. Only this response contains its secret",
                              "NewToken", "TokenRequest");
    create.api.status = 201;
    create.api.session_refusal = "SESSION_MAKES_NO_TOKEN";
    auto revoke = admin_route(
        "DELETE", "/v1/tokens/{name}", revoke_token, "revokeToken",
        "Revokes an API token, its operator certificates and its browser sessions", "RevokedToken");
    revoke.api.path = {
        {.name = "name",
         .description = "The name of the token, or `operator` for the default token."}};
    revoke.api.query = {
        {"also", coordinator::ParameterType::text, "More tokens to revoke, separated by commas."},
        {"keep", coordinator::ParameterType::text,
         "Tokens that stay valid although a revoked token created them, separated by commas."}};
    std::vector<AdminRoute> routes{std::move(list), std::move(create), std::move(revoke)};
    for (auto& route : routes) {
        route.needs_coordinator_state = true;
    }
    routes.push_back(admin_route("GET", "/v1/whoami", get_caller, "getCaller",
                                 "Returns the name and role of the caller", "Caller"));
    return routes;
}

}  // namespace ballast
