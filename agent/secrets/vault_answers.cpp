#include "agent/secrets/vault_answers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"
#include "common/cluster/file_name.hpp"

namespace ballast::agent {
namespace {

// What a status means (api-docs, "HTTP status codes"), where Vault says nothing itself.
struct Meaning {
    int status;
    ErrorKind kind;
    const char* code;
    const char* words;
};
constexpr std::array<Meaning, 12> kMeanings{{
    {307, ErrorKind::unreachable, "",
     "this Vault server is a standby that does not forward requests; use the address of the active "
     "server"},
    {400, ErrorKind::refused, "", "Vault rejected the request"},
    {403, ErrorKind::refused, kVaultDenied, "permission denied"},
    {404, ErrorKind::not_found, "", "the path does not exist"},
    {405, ErrorKind::refused, "", "Vault rejected the request"},
    {412, ErrorKind::unreachable, "", "this Vault server lags behind the other servers"},
    {429, ErrorKind::unreachable, "",
     "Vault is rate limiting requests, or this server is a standby"},
    {472, ErrorKind::unreachable, "", "this Vault server is a disaster recovery secondary"},
    {473, ErrorKind::unreachable, "", "this Vault server is a standby"},
    {500, ErrorKind::unreachable, "", "Vault had an internal error"},
    {502, ErrorKind::unreachable, "", "a service that Vault depends on failed"},
    {503, ErrorKind::unreachable, "", "Vault is sealed or under maintenance"},
}};
constexpr std::size_t kLongestWords = 200;

// Its errors have lines and marks for lists.
std::string in_one_line(std::string_view text) {
    std::string out;
    for (const char c : text) {
        const bool is_blank = static_cast<unsigned char>(c) <= ' ' || c == '\x7F';
        if (!is_blank) {
            out += c;
        } else if (!out.empty() && out.back() != ' ') {
            out += ' ';
        }
    }
    return std::string(trim(utf8_prefix(out, kLongestWords)));
}

std::unexpected<Error> not_vault() {
    return fail(ErrorKind::invalid, "the response is not a valid Vault response");
}

// Its words name members, never what is in them.
template <class T>
Result<T> checked(Result<T> read) {
    return read ? std::move(read) : Result<T>(not_vault());
}

// Deleted: it leaves what it knew of the secret.
bool was_deleted(const Json::Value& answer) {
    const auto data = JsonView(answer).object("data");
    return data && data->has("metadata");
}

Result<VaultToken> read_token(const JsonView& view, const char* value, const char* life) {
    VaultToken token;
    TRY(token.value, checked(view.string(value)));
    TRY(const auto seconds, checked(view.integer_or(life, 0)));
    TRY(token.renewable, checked(view.boolean_or("renewable", false)));
    constexpr std::int64_t kLongest = 10LL * 365 * 24 * 3600;
    if (token.value.empty() || !std::ranges::all_of(token.value, [](char c) {
            return c > ' ' && c <= '~';  // it goes into a header
        })) {
        return not_vault();
    }
    token.life = std::chrono::seconds(std::clamp<std::int64_t>(seconds, 0, kLongest));
    return token;
}

std::optional<bool> has_issuer_key(const JsonView& issuer) {
    return issuer.has("key_id") ? std::optional(!issuer.string("key_id").value_or("").empty())
                                : std::nullopt;
}

}  // namespace

Result<Json::Value> read_vault_answer(int status, std::string_view body) {
    auto answer = parse_json(body, {.bytes = kLargestVaultAnswer, .depth = 32});
    const bool is_object = answer && answer->isObject();
    if (status == 200) {
        return is_object ? std::move(answer) : Result<Json::Value>(not_vault());
    }
    const auto* const meaning = std::ranges::find(kMeanings, status, &Meaning::status);
    if (meaning == kMeanings.end()) {
        return fail(ErrorKind::invalid,
                    fmt::format("the response is not a valid Vault response: HTTP {}", status));
    }
    std::string words = meaning->words;
    if (is_object) {
        const auto errors = JsonView(*answer).strings("errors");
        if (errors && !errors->empty() && !in_one_line(errors->front()).empty()) {
            words = in_one_line(errors->front());
        } else if (status == 404 && was_deleted(*answer)) {
            words = "the secret was deleted in Vault";
        }
    }
    return fail(meaning->kind, words, meaning->code);
}

Result<VaultToken> read_vault_login(const Json::Value& answer) {
    TRY(const auto auth, checked(JsonView(answer).object("auth")));
    return read_token(auth, "client_token", "lease_duration");
}

Result<VaultToken> read_vault_token(const Json::Value& answer) {
    TRY(const auto data, checked(JsonView(answer).object("data")));
    return read_token(data, "id", "ttl");
}

Result<VaultMount> read_vault_mount(const Json::Value& answer) {
    TRY(const auto data, checked(JsonView(answer).object("data")));
    VaultMount mount;
    TRY(const auto type, checked(data.string("type")));
    TRY(mount.path, checked(data.string("path")));
    if (type == "pki") {
        mount.engine = VaultEngine::pki;
    } else if (type == "kv" || type == "generic") {
        const auto options = data.object("options");
        const auto version = options ? options->string_or("version", "1") : "1";
        mount.engine = version == "2" ? VaultEngine::kv2 : VaultEngine::kv1;
    } else {
        return fail(ErrorKind::refused, "the path is not in a KV or PKI secrets engine");
    }
    return mount;
}

Result<SecretFiles> read_vault_secret(const Json::Value& answer, VaultEngine engine,
                                      const WantedSecret& wanted) {
    TRY(auto data, checked(JsonView(answer).object("data")));
    if (engine == VaultEngine::kv2) {
        TRY(data, checked(data.object("data")));
    }
    // The file has one name, whatever the field's is.
    const std::vector<std::pair<std::string, std::string>> fields =
        wanted.field.empty()
            ? std::vector<std::pair<std::string, std::string>>{{file_name::kTlsCertificate,
                                                                file_name::kTlsCertificate},
                                                               {file_name::kTlsKey,
                                                                file_name::kTlsKey},
                                                               {file_name::kCaCertificate,
                                                                file_name::kCaCertificate}}
            : std::vector<std::pair<std::string, std::string>>{{kKeytabFile, wanted.field}};
    SecretFiles files;
    for (const auto& [file, field] : fields) {
        auto text = data.string(field.c_str());
        if (!text && file == file_name::kCaCertificate && wanted.may_lack_ca) {
            continue;
        }
        if (!text) {
            return fail(ErrorKind::not_found,
                        fmt::format("the secret has no string field {}", field));
        }
        files.content[file] = *std::move(text);
    }
    return files;
}

Result<SecretFiles> read_vault_certificate(const Json::Value& answer, std::string_view own_key) {
    TRY(const auto data, checked(JsonView(answer).object("data")));
    SecretFiles files;
    TRY(auto shown, checked(data.string("certificate")));
    TRY(files.content[file_name::kCaCertificate], checked(data.string("issuing_ca")));
    TRY(const auto between, checked(data.strings("ca_chain")));
    for (const auto& authority : between) {
        shown += (shown.ends_with('\n') ? "" : "\n") + authority;
    }
    files.content[file_name::kTlsCertificate] = std::move(shown);
    auto& key = files.content[file_name::kTlsKey];
    if (own_key.empty()) {
        TRY(key, checked(data.string("private_key")));
    } else {
        key = own_key;
    }
    files.content[kIssued] = "";
    return files;
}

Result<std::vector<VaultIssuer>> read_vault_issuers(const Json::Value& answer) {
    constexpr std::size_t kMostIssuers = 64;
    TRY(const auto data, checked(JsonView(answer).object("data")));
    TRY(auto ids, checked(data.strings("keys")));
    TRY(const auto details, checked(data.object("key_info")));
    const auto listed_key = [&](const std::string& id) {
        const auto issuer = details.object(id.c_str());
        return issuer ? has_issuer_key(*issuer) : false;
    };
    std::erase_if(ids, [&](const std::string& id) { return listed_key(id) == false; });
    // An id becomes part of a request's path.
    if (std::ranges::any_of(ids, [](const std::string& id) {
            return id.empty() || id.find_first_not_of("0123456789abcdef-") != std::string::npos;
        })) {
        return not_vault();
    }
    if (ids.size() > kMostIssuers) {
        return fail(ErrorKind::invalid,
                    fmt::format("the PKI mount has {} issuers, and the limit is {}: delete those "
                                "that have expired",
                                ids.size(), kMostIssuers));
    }
    return to_vector(
        ids, [&](const auto& id) { return VaultIssuer{.id = id, .has_key = listed_key(id)}; });
}

Result<void> read_vault_issuer(const Json::Value& answer, VaultIssuer& issuer) {
    TRY(const auto data, checked(JsonView(answer).object("data")));
    TRY(issuer.certificate, checked(data.string("certificate")));
    TRY(issuer.chain, checked(data.strings("ca_chain")));
    TRY(issuer.is_revoked, checked(data.boolean_or("revoked", false)));
    if (const auto has_key = has_issuer_key(data)) {
        issuer.has_key = has_key;
    }
    return {};
}

std::vector<std::string> trusted_issuers(const std::vector<VaultIssuer>& issuers) {
    const auto has_signed_another = [&](const VaultIssuer& parent) {
        return std::ranges::any_of(issuers, [&](const VaultIssuer& child) {
            return child.id != parent.id &&
                   std::ranges::any_of(child.chain, [&](const auto& above) {
                       return trim(above) == trim(parent.certificate);
                   });
        });
    };
    std::vector<std::string> certificates;
    for (const auto& issuer : issuers) {
        if (!issuer.is_revoked && issuer.has_key.value_or(!has_signed_another(issuer))) {
            certificates.push_back(issuer.certificate);
        }
    }
    return certificates;
}

std::optional<RoleKey> next_role_key(const RoleKey& tried, const Error& refusal) {
    constexpr std::string_view kMinimum = "minimum of a ";  // "... of a 4096-bit key, but ..."
    if (refusal.kind != ErrorKind::refused) {
        return std::nullopt;
    }
    const auto words = to_lower(refusal.message);
    if (tried.kind == tls::KeyKind::ec && words.contains("type rsa")) {
        return RoleKey{.kind = tls::KeyKind::rsa};
    }
    const auto found = words.find(kMinimum);
    if (found == std::string::npos || tried.least_bits != 0) {
        return std::nullopt;
    }
    const auto number = std::string_view(words).substr(found + kMinimum.size());
    const auto bits = parse_integer(number.substr(0, number.find('-'))).value_or(0);
    if (bits <= 0 || !std::in_range<int>(bits)) {
        return std::nullopt;
    }
    return RoleKey{.kind = tried.kind, .least_bits = static_cast<int>(bits)};
}

}  // namespace ballast::agent
