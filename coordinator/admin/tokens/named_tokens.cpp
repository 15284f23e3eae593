#include "coordinator/admin/tokens/named_tokens.hpp"

#include <fmt/format.h>

#include <utility>

#include "common/agent_api/members.hpp"
#include "common/base/alphanumeric.hpp"
#include "common/base/files.hpp"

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

// An unknown member could restrict a token, so it is not ignored.
void members(auto& json, NamedToken& token) {
    const auto role_word = [](tls::Role role) { return std::string(tls::role_name(role)); };
    json.required("name", token.name);
    json.required("role", agent_api::Converted{token.role, role_word, parse_token_role});
    json.required("sha256", token.digest);
    json.required("created", token.created);
    json.required("created_by", token.created_by);
    json.if_any("read_records", token.reads_records);
    json.no_others();
}

void members(auto& json, std::vector<NamedToken>& tokens) {
    json("tokens", tokens);
    json.no_others();
}

Json::Value describe_token(const NamedToken& token) {
    auto json = agent_api::to_object(token);
    json.removeMember("sha256");
    return json;
}

Result<std::vector<NamedToken>> parse_named_tokens(std::string_view text) {
    return agent_api::read_message<std::vector<NamedToken>>(text, {.bytes = kNamedTokensFileLimit});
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
    const auto root = json_object({{"tokens", agent_api::to_object(tokens)}});
    TRY_VOID(make_folders(folder.pki(), kPrivateFolder));
    return write_file_durably(named_tokens_file(folder), to_json(root, true) + "\n", kPrivateFile);
}

}  // namespace ballast
