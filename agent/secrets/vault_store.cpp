#include "agent/secrets/vault_store.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/file_name.hpp"
#include "common/document/vault.hpp"
#include "common/net/address.hpp"
#include "common/net/blocking.hpp"
#include "common/tls/chain_expiry.hpp"
#include "common/tls/signing_request.hpp"
#include "common/tls/system_ca_bundle.hpp"

namespace ballast::agent {

namespace net = boost::asio;

namespace {

constexpr std::chrono::seconds kEach{5};  // request
constexpr std::size_t kLargestCredential = std::size_t{64} << 10U;
// The chart brings it there.
constexpr const char* kPodsToken = "/var/run/secrets/vault/token";

void wipe(std::string& text) {
    OPENSSL_cleanse(text.data(), text.size());
    text.clear();
}

Result<std::string> read_credential(const std::filesystem::path& file) {
    TRY(auto text, read_file(file, kLargestCredential));
    std::string word(trim(text));
    wipe(text);
    return word.empty() ? fail(ErrorKind::invalid, file.string() + " is empty")
                        : Result<std::string>(std::move(word));
}

// What a login shows. Read anew each time: others replace the files.
Result<Json::Value> read_credentials(const document::Vault& vault, const std::string& node) {
    const std::filesystem::path given = document::path_for(vault.credentials, node);
    Json::Value shown(Json::objectValue);
    if (vault.login == "approle") {
        TRY(shown["role_id"], read_credential(given / "role-id"));
        TRY(shown["secret_id"], read_credential(given / "secret-id"));
    } else if (vault.login == "kubernetes") {
        shown["role"] = vault.role;
        TRY(shown["jwt"], read_credential(given.empty() ? kPodsToken : given));
    } else {
        TRY(shown["token"], read_credential(given));
    }
    return shown;
}

}  // namespace

std::unique_ptr<SecretStore> make_secret_store(const document::Document& document,
                                               const std::string& node, net::thread_pool& disk,
                                               const Clock& clock) {
    return std::make_unique<VaultStore>(document.security.vault, node, disk, clock);
}

VaultStore::VaultStore(document::Vault settings, std::string node, net::thread_pool& disk,
                       const Clock& clock)
    : settings_(std::move(settings)), node_(std::move(node)), disk_(disk), clock_(clock) {}

VaultStore::~VaultStore() {
    wipe(token_);
}

VaultStore::Awaitable<std::unique_ptr<http::KeptClient>> VaultStore::connect() {
    const auto address = document::parse_vault_address(settings_.address);
    if (!address) {
        co_return fail(ErrorKind::invalid, settings_.address + " is not a valid Vault address");
    }
    tls::Context context;
    if (address->tls) {
        const auto ca = settings_.ca.empty() ? tls::system_ca_bundle()
                                             : document::path_for(settings_.ca, node_);
        CO_TRY(context,
               co_await run_blocking(disk_, [&ca] { return tls::client_context({.ca = ca}); }));
    }
    co_return std::make_unique<http::KeptClient>(
        http::Endpoint{.address = address->host, .port = address->port}, context,
        kLargestVaultAnswer);
}

VaultStore::Awaitable<Json::Value> VaultStore::ask(http::KeptClient& client, std::string method,
                                                   std::string path, Json::Value body) {
    http::ClientRequest request{.method = std::move(method),
                                .target = "/v1/" + path,
                                .body = body.isNull() ? "" : to_json(body),
                                .headers = {{"X-Vault-Request", "true"}},
                                .only_reads = true};  // or does no harm a second time
    if (!settings_.name_space.empty()) {
        request.headers.emplace_back("X-Vault-Namespace", settings_.name_space);
    }
    if (!token_.empty() && !path.ends_with("/login")) {
        request.headers.emplace_back("X-Vault-Token", token_);
    }
    CO_TRY(auto response, co_await client.request(std::move(request), kEach));
    auto answer = read_vault_answer(response.status, response.body);
    wipe(response.body);
    co_return answer;
}

void VaultStore::take(VaultToken token) {
    token_.swap(token.value);
    wipe(token.value);
    login_ = LoginLife{.since = clock_.steady(),
                       .life = token.life,
                       .first = token.life,
                       .renewable = token.renewable};
}

VaultStore::Awaitable<void> VaultStore::log_in(http::KeptClient& client) {
    CO_TRY(auto shown,
           co_await run_blocking(disk_, [this] { return read_credentials(settings_, node_); }));
    Result<VaultToken> token;
    if (settings_.login == "token") {
        if (token_ != shown["token"].asString()) {
            token_first_seen_ = clock_.wall();
            token_final_expiry_.reset();
        }
        wipe(token_);
        token_ = shown["token"].asString();
        const auto answer = co_await ask(client, "GET", "auth/token/lookup-self");
        token = answer ? read_vault_token(*answer) : std::unexpected(answer.error());
        if (token && !token->renewable && token->life.count() > 0) {
            token_final_expiry_ = clock_.wall() + token->life;
        }
    } else {
        const auto& mount = settings_.mount.empty() ? settings_.login : settings_.mount;
        const auto answer =
            co_await ask(client, "POST", fmt::format("auth/{}/login", mount), std::move(shown));
        token = answer ? read_vault_login(*answer) : std::unexpected(answer.error());
    }
    if (!token) {
        co_return std::unexpected(in_context(
            token.error(), fmt::format("the login with method {} failed", settings_.login)));
    }
    take(*std::move(token));
    co_return Result<void>{};
}

VaultStore::Awaitable<void> VaultStore::ready_login(http::KeptClient& client) {
    const auto step = next_login_step(login_, clock_.steady());
    if (step == LoginStep::use) {
        co_return Result<void>{};
    }
    if (step == LoginStep::renew) {
        const auto answer =
            co_await ask(client, "POST", "auth/token/renew-self", Json::Value(Json::objectValue));
        const auto token = answer ? read_vault_login(*answer) : std::unexpected(answer.error());
        if (token && login_) {
            login_ = renewed(*login_, token->life, clock_.steady());
            if (settings_.login == "token" && token->life.count() > 0 &&
                token->life < login_->first) {
                token_final_expiry_ = clock_.wall() + token->life;
            }
            co_return Result<void>{};
        }
    }
    const auto entered = co_await log_in(client);
    // Where it failed, the one of before may still do.
    const bool lasts = login_ && !has_ended(*login_, clock_.steady());
    co_return lasts ? Result<void>{} : entered;
}

// As for a certificate, the warning comes after the moment at which Vault Agent would replace it.
std::optional<WallTime> VaultStore::token_expires_soon() const {
    const bool is_soon =
        token_final_expiry_ &&
        tls::expiry_stage({.from = token_first_seen_, .until = *token_final_expiry_},
                          clock_.wall()) != tls::ExpiryStage::valid;
    return is_soon ? token_final_expiry_ : std::nullopt;
}

net::awaitable<Result<void>> VaultStore::keep_login() {
    if (!login_ || next_login_step(login_, clock_.steady()) == LoginStep::use) {
        co_return Result<void>{};
    }
    CO_TRY(const auto client, co_await connect());
    co_return co_await ready_login(*client);
}

net::awaitable<Result<SecretFiles>> VaultStore::fetch(WantedSecret wanted) {
    CO_TRY(const auto client, co_await connect());
    const auto before = login_ ? std::optional(login_->since) : std::nullopt;
    CO_TRY_VOID(co_await ready_login(*client));
    auto files = co_await read(*client, wanted);
    // Revoked, or its policies are others by now.
    if (!files && files.error().code == kVaultDenied && login_ && before == login_->since) {
        CO_TRY_VOID(co_await log_in(*client));
        files = co_await read(*client, wanted);
    }
    co_return files;
}

VaultStore::Awaitable<SecretFiles> VaultStore::read(http::KeptClient& client,
                                                    const WantedSecret& wanted) {
    CO_TRY(const auto found, co_await ask(client, "GET", "sys/internal/ui/mounts/" + wanted.place));
    CO_TRY(const auto mount, read_vault_mount(found));
    auto path = wanted.place;
    if (mount.engine == VaultEngine::pki) {
        CO_TRY(const auto trusted, co_await issuers(client, mount.path));
        CO_TRY(auto files, co_await certificate(client, wanted));
        auto& truststore = files.content[file_name::kCaCertificate];
        for (const auto& issuer : trusted) {
            if (!truststore.contains(trim(issuer))) {
                truststore += (truststore.ends_with('\n') ? "" : "\n") + issuer;
            }
        }
        co_return files;
    }
    if (mount.engine == VaultEngine::kv2 && path.starts_with(mount.path)) {
        path.insert(mount.path.size(), "data/");
    }
    CO_TRY(const auto secret, co_await ask(client, "GET", path));
    co_return read_vault_secret(secret, mount.engine, wanted);
}

// During a CA rotation, clients hold certificates of the old issuer and of the new one.
VaultStore::Awaitable<std::vector<std::string>> VaultStore::issuers(http::KeptClient& client,
                                                                    const std::string& mount) {
    const auto listed = co_await ask(client, "GET", mount + "issuers?list=true");
    if (!listed) {
        // Vault before 1.11 has one issuer in a mount, and no such path.
        const auto kind = listed.error().kind;
        if (kind == ErrorKind::not_found || kind == ErrorKind::refused) {
            co_return std::vector<std::string>();
        }
        co_return std::unexpected(listed.error());
    }
    CO_TRY(auto all, read_vault_issuers(*listed));
    bool may_read_details = true;
    for (auto& issuer : all) {
        const auto path = fmt::format("{}issuer/{}", mount, issuer.id);
        Result<Json::Value> answer;
        if (may_read_details) {
            answer = co_await ask(client, "GET", path);
            may_read_details = answer || answer.error().code != kVaultDenied;
        }
        if (!may_read_details) {  // This path needs no policy.
            answer = co_await ask(client, "GET", path + "/json");
        }
        CO_TRY(const auto described, std::move(answer));
        CO_TRY_VOID(read_vault_issuer(described, issuer));
    }
    co_return trusted_issuers(all);
}

VaultStore::Awaitable<SecretFiles> VaultStore::certificate(http::KeptClient& client,
                                                           const WantedSecret& wanted) {
    const auto parts = split(wanted.place, '/');
    const auto verb = parts.size() < 3 ? std::string_view() : parts[parts.size() - 2];
    if (!wanted.field.empty() || (verb != "sign" && verb != "issue")) {
        co_return fail(
            ErrorKind::refused,
            "the path is in a PKI secrets engine, which issues certificates; use MOUNT/sign/ROLE");
    }
    // Names that the request itself has count as well, or instead.
    Json::Value body;
    std::vector<std::string> names;
    std::vector<std::string> addresses;
    for (const auto& host : wanted.names) {
        (is_ip(host) ? addresses : names).push_back(certificate_name(host));
    }
    body["common_name"] = certificate_name(wanted.names.front());
    body["alt_names"] = join(names, ",");
    body["ip_sans"] = join(addresses, ",");
    body["format"] = "pem";
    body["remove_roots_from_chain"] = true;
    if (verb == "issue") {
        body["private_key_format"] = "pkcs8";
        CO_TRY(const auto answer, co_await ask(client, "POST", wanted.place, body));
        co_return read_vault_certificate(answer, {});
    }
    Result<SecretFiles> files;
    // A role tells only by its refusals which key it wants: at most the type, then the size.
    for (std::optional key = RoleKey{}; key;) {
        CO_TRY(auto request, co_await run_blocking(disk_, [&] {
                   return tls::make_signing_request(wanted.names, key->kind, key->least_bits);
               }));
        body["csr"] = request.text;
        const auto answer = co_await ask(client, "POST", wanted.place, body);
        files =
            answer ? read_vault_certificate(*answer, request.key) : std::unexpected(answer.error());
        wipe(request.key);
        key = files ? std::nullopt : next_role_key(*key, files.error());
    }
    co_return files;
}

}  // namespace ballast::agent
