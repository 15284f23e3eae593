// What HashiCorp Vault and OpenBao answer to their HTTP API. Pure; no error has a secret in it.
#pragma once

#include <json/value.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "agent/secrets/secret_store.hpp"
#include "common/base/result.hpp"
#include "common/tls/signing_request.hpp"

namespace ballast::agent {

constexpr std::size_t kLargestVaultAnswer = std::size_t{1} << 20U;
// Code of an error: the token does not count any more, or never counted for this.
constexpr const char* kVaultDenied = "DENIED";

// The answer, where it is a good one. Errors: refused, also with kVaultDenied; not_found;
// unreachable (sealed, standby: another time); invalid (that is not Vault).
Result<Json::Value> read_vault_answer(int status, std::string_view body);

struct VaultToken {
    std::string value;
    std::chrono::seconds life{0};  // 0: without end
    bool renewable = false;
};
// Of a login, or of a renewal. Errors: invalid.
Result<VaultToken> read_vault_login(const Json::Value& answer);
// What the token itself is told of it.
Result<VaultToken> read_vault_token(const Json::Value& answer);

enum class VaultEngine : std::uint8_t { kv1, kv2, pki };
struct VaultMount {
    VaultEngine engine = VaultEngine::kv1;
    std::string path;  // "secret/"
};
// Errors: invalid; refused (an engine of another kind).
Result<VaultMount> read_vault_mount(const Json::Value& answer);

// Of a KV secret: the fields that are wanted, under the names of files. Errors: not_found, which
// names the field; invalid.
Result<SecretFiles> read_vault_secret(const Json::Value& answer, VaultEngine engine,
                                      const WantedSecret& wanted);
// `own_key`: of the request that was signed; empty: Vault made it. Errors: invalid.
Result<SecretFiles> read_vault_certificate(const Json::Value& answer, std::string_view own_key);

// An issuer without a key is not trusted: it only completes a chain, and it may also sign for other
// mounts. Vault lists the keys from 1.14 on, and only an authenticated read shows a revocation.
struct VaultIssuer {
    std::string id;
    std::optional<bool> has_key = {};
    bool is_revoked = false;
    std::string certificate = {};         // in PEM
    std::vector<std::string> chain = {};  // its own certificate, and those above it
};

// Returns the issuers of a PKI mount, apart from those that are listed without a key. Errors:
// invalid.
Result<std::vector<VaultIssuer>> read_vault_issuers(const Json::Value& answer);
// Adds what a read of the issuer says. Errors: invalid.
Result<void> read_vault_issuer(const Json::Value& answer, VaultIssuer& issuer);
// Returns the certificates for the truststore. Where Vault has not said whether an issuer has a
// key, one that has signed another issuer counts as having none.
std::vector<std::string> trusted_issuers(const std::vector<VaultIssuer>& issuers);

struct RoleKey {
    tls::KeyKind kind = tls::KeyKind::ec;
    int least_bits = 0;

    bool operator==(const RoleKey&) const = default;
};
// The key to try next after a role refused `tried`; nothing if the refusal has another cause.
std::optional<RoleKey> next_role_key(const RoleKey& tried, const Error& refusal);

}  // namespace ballast::agent
