#include "coordinator/admin/tokens/named_tokens.hpp"

#include <fmt/format.h>

#include <utility>

#include "common/base/alphanumeric.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"

namespace ballast {

bool is_token_text(std::string_view text) {
    return text.size() >= kShortestToken && text.size() <= kLongestToken &&
           is_alphanumeric_or(text, "-._~+/=");
}

Result<tls::Role> parse_token_role(std::string_view text) {
    const auto role = tls::parse_role(text);
    if (role != tls::Role::viewer && role != tls::Role::operator_) {
        return fail(ErrorKind::invalid,
                    fmt::format("a token's role must be viewer or operator, not '{}'", text));
    }
    return role;
}

Json::Value describe_token(const NamedToken& token) {
    Json::Value json;
    json["name"] = token.name;
    json["role"] = std::string(tls::role_name(token.role));
    json["created"] = token.created;
    json["created_by"] = token.created_by;
    if (token.reads_records) {
        json["read_records"] = true;
    }
    return json;
}

Result<std::vector<NamedToken>> parse_named_tokens(std::string_view text) {
    TRY(const auto root, parse_json(text, {.bytes = kNamedTokensFileLimit}));
    const JsonView file(root);
    // An unknown member could restrict a token, so it is not ignored.
    TRY_VOID(file.only({"tokens"}));
    TRY(const auto entries, file.objects("tokens"));
    std::vector<NamedToken> tokens;
    for (const auto& entry : entries) {
        TRY_VOID(entry.only({"name", "role", "sha256", "created", "created_by", "read_records"}));
        NamedToken token;
        TRY(token.name, entry.string("name"));
        TRY(const auto role, entry.string("role"));
        TRY(token.role, parse_token_role(role));
        TRY(token.digest, entry.string("sha256"));
        TRY(token.created, entry.string("created"));
        TRY(token.created_by, entry.string("created_by"));
        TRY(token.reads_records, entry.boolean_or("read_records", false));
        tokens.push_back(std::move(token));
    }
    return tokens;
}

Result<std::vector<NamedToken>> read_named_tokens(const ClusterFolder& folder) {
    const auto file = named_tokens_file(folder);
    auto text = read_file(file, kNamedTokensFileLimit);
    if (!text && text.error().kind == ErrorKind::not_found) {
        return std::vector<NamedToken>();
    }
    if (!text) {
        return std::unexpected(std::move(text).error());
    }
    auto tokens = parse_named_tokens(*text);
    if (!tokens) {
        return fail(ErrorKind::io,
                    fmt::format("{} is damaged, so no named token works: {}; restore the file from "
                                "a backup, or delete it and create the tokens again",
                                file.string(), tokens.error().message));
    }
    return tokens;
}

Result<void> write_named_tokens(const ClusterFolder& folder,
                                const std::vector<NamedToken>& tokens) {
    Json::Value root;
    root["tokens"] = Json::arrayValue;
    for (const auto& token : tokens) {
        root["tokens"].append(describe_token(token))["sha256"] = token.digest;
    }
    TRY_VOID(make_folders(folder.pki(), kPrivateFolder));
    return write_file_durably(named_tokens_file(folder), to_json(root, true) + "\n", kPrivateFile);
}

}  // namespace ballast
