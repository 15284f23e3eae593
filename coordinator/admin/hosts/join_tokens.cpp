#include "coordinator/admin/hosts/join_tokens.hpp"

#include <fmt/format.h>
#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "common/base/plural.hpp"
#include "common/net/address.hpp"
#include "coordinator/admin/hosts/host_requests.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"

namespace ballast {
namespace {

constexpr std::size_t kJoinSecretBytes = 32;
constexpr std::int64_t kUsualTokenSeconds = 3600;
constexpr std::size_t kMostJoinTokens = 2000;

// Backups leave this directory out, so a restore cannot bring a used token back.
std::filesystem::path join_tokens(const ClusterFolder& folder) {
    return folder.coordinator().run() / "join-tokens";
}

Result<JoinToken> read_join_token(const std::filesystem::path& file) {
    TRY(const auto text, read_file(file));
    TRY(const auto root, parse_json(text));
    const JsonView view(root);
    JoinToken token;
    TRY(const auto expires, view.string("expires"));
    TRY(token.expires, parse_rfc3339(expires));
    TRY(token.replaces, view.string("replaces"));
    TRY(token.is_reusable, view.boolean_or("reusable", false));
    return token.expires > SystemClock().wall() ? Result<JoinToken>(token)
                                                : fail(ErrorKind::refused, "it has expired");
}

// Returns the number of tokens that are left.
std::size_t drop_expired_tokens(const ClusterFolder& folder) {
    std::size_t left = 0;
    std::error_code ignored;
    for (const auto& entry : std::filesystem::directory_iterator(join_tokens(folder), ignored)) {
        if (read_join_token(entry.path())) {
            ++left;
        } else {
            std::filesystem::remove(entry.path(), ignored);
        }
    }
    return left;
}

}  // namespace

Result<AdminAnswer> create_join_token(const AdminCluster& cluster, const AdminRequest& request) {
    const auto& folder = cluster.folder;
    TRY(const auto body, api::read_request<api::JoinTokenRequest>(request.body));
    const auto seconds = body.ttl_seconds.optional().value_or(kUsualTokenSeconds);
    const auto& replaces = *body.replace;
    const bool is_reusable = *body.reusable;
    if (is_reusable && !replaces.empty()) {
        return fail(ErrorKind::invalid, "a token that replaces a host cannot be reusable");
    }
    TRY_VOID(check_runs_on_hosts(folder));
    if (!is_present(folder.ca_key())) {
        return fail(ErrorKind::refused,
                    "the coordinator does not have the CA key, so it cannot sign certificates for "
                    "hosts; run `ballast secrets import` where you created the host bundles",
                    "CA_KEY_MISSING");
    }
    TRY_VOID(load_authority(folder));
    TRY(const auto members, read_members(folder));
    if (!replaces.empty() && members.named(replaces) == nullptr) {
        TRY_VOID(read_host(folder, replaces));
    }
    TRY(const auto trusted, read_file(folder.ca_certificate()));
    TRY(const auto lock, lock_hosts(folder));
    TRY_VOID(make_folders(join_tokens(folder), kPrivateFolder));
    if (drop_expired_tokens(folder) >= kMostJoinTokens) {
        return fail(ErrorKind::refused,
                    fmt::format("{} join tokens are unused; use them or wait until they expire",
                                kMostJoinTokens));
    }
    const auto secret = random_hex(kJoinSecretBytes);
    const auto expires = to_rfc3339(SystemClock().wall() + std::chrono::seconds(seconds));
    Json::Value stored;
    stored["expires"] = expires;
    stored["replaces"] = replaces;
    stored["reusable"] = is_reusable;
    TRY_VOID(write_file_durably(join_tokens(folder) / sha256_hex(secret), to_json(stored),
                                kPrivateFile));
    api::JoinToken out{.token = fmt::format("{}.{}", sha256_hex(trusted), secret),
                       .url = coordinator_url(members.coordinator),
                       .expires = expires};
    if (const auto host = read_host(folder, replaces)) {
        out.host = host->name;
        out.address = host->address;
    } else if (const auto* const node = members.named(replaces)) {
        out.address = node->address;
    }
    return AdminAnswer{.body = api::write(out),
                       .event = fmt::format("created a {}join token{} that expires at {}",
                                            is_reusable ? "reusable " : "",
                                            replaces.empty() ? "" : " for " + replaces, expires)};
}

Result<AdminAnswer> revoke_join_tokens(const AdminCluster& cluster,
                                       const AdminRequest& /*request*/) {
    TRY_VOID(check_runs_on_hosts(cluster.folder));
    TRY(const auto lock, lock_hosts(cluster.folder));
    const auto count = drop_expired_tokens(cluster.folder);
    std::error_code absent;
    const std::vector<std::filesystem::path> files(
        std::filesystem::directory_iterator(join_tokens(cluster.folder), absent), {});
    for (const auto& file : files) {
        TRY_VOID(write_file_durably(file, "", kPrivateFile));
    }
    const api::RevokedJoinTokens out{static_cast<std::int64_t>(count)};
    return AdminAnswer{.body = api::write(out), .event = "revoked " + counted(count, "join token")};
}

Result<JoinToken> find_join_token(const ClusterFolder& folder, const std::string& secret) {
    const auto token = read_join_token(join_tokens(folder) / sha256_hex(secret));
    return token ? token
                 : fail(ErrorKind::refused,
                        "the join token is wrong, has expired or was already used; create a new "
                        "one with `ballast join-token create`",
                        "JOIN_TOKEN_INVALID");
}

Result<void> use_up_join_token(const ClusterFolder& folder, const std::string& secret) {
    return write_file_durably(join_tokens(folder) / sha256_hex(secret), "", kPrivateFile);
}

}  // namespace ballast
