// The API tokens that `ballast token create` issues. The file holds their digests, not the secrets.
#pragma once

#include <json/value.h>

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/tls/identity.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

constexpr std::size_t kShortestToken = 20;  // 80 bits and more of base64
constexpr std::size_t kLongestToken = 512;
constexpr std::size_t kNamedTokensFileLimit = std::size_t{1} << 20U;

// Whether the text has a token's length and only the characters of RFC 6750's b64token.
bool is_token_text(std::string_view text);

struct NamedToken {
    std::string name;
    tls::Role role = tls::Role::none;  // viewer or operator
    std::string digest;                // SHA-256, hexadecimal
    std::string created;               // RFC 3339
    std::string created_by;
    bool reads_records = false;
};

inline std::filesystem::path named_tokens_file(const ClusterFolder& folder) {
    return folder.pki() / "tokens.json";
}

// Errors: invalid, unless the text is "viewer" or "operator".
Result<tls::Role> parse_token_role(std::string_view text);

// Everything but the digest.
Json::Value describe_token(const NamedToken& token);

// Errors: invalid.
Result<std::vector<NamedToken>> parse_named_tokens(std::string_view text);

// A missing file means that there are no tokens. Errors: io, also for a damaged file.
Result<std::vector<NamedToken>> read_named_tokens(const ClusterFolder& folder);

// Replaces the file durably. The caller holds lock_state(). Errors: io.
Result<void> write_named_tokens(const ClusterFolder& folder, const std::vector<NamedToken>& tokens);

}  // namespace ballast
