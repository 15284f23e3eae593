#include "coordinator/host/restore/restored_credentials.hpp"

#include <fmt/format.h>
#include <algorithm>
#include <iterator>
#include "common/base/text.hpp"
#include "common/cluster/operator_access.hpp"
#include "coordinator/admin/tokens/named_tokens.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast {

std::vector<std::string> credential_notes(StateFiles before, StateFiles after) {
    const auto tokens_in = [](StateFiles& files) {
        return parse_named_tokens(files["pki/tokens.json"]).value_or(std::vector<NamedToken>());
    };
    const auto known = tokens_in(before);
    const auto revoked = parse_revocations(after[kRevocationsPath]).value_or(Revocations());
    std::vector<std::string> tokens;
    std::vector<std::string> ended;
    for (const auto& token : tokens_in(after)) {
        if (is_token_revoked(revoked, token.digest)) {
            ended.push_back(token.name);
        } else if (std::ranges::count(known, token.digest, &NamedToken::digest) == 0) {
            tokens.push_back(token.name);
        }
    }
    const auto trusted_before = certificates_in(before[file_name::kCaCertificatePath]);
    const auto trusted_after = certificates_in(after[file_name::kCaCertificatePath]);
    std::vector<std::string> untrusted;
    std::vector<std::string> revived;
    for (const auto& [path, content] : after) {
        if (!path.starts_with("users/") || !path.ends_with("/client.crt")) {
            continue;
        }
        if (!is_of_any(content, trusted_after)) {
            untrusted.emplace_back(split(path, '/')[1]);
        } else if (!trusted_before.empty() && !is_of_any(content, trusted_before)) {
            revived.emplace_back(split(path, '/')[1]);
        }
    }
    std::vector<std::string> notes;
    const auto add = [&](const char* what, const std::vector<std::string>& names,
                         const char* advice) {
        if (!names.empty()) {
            notes.push_back(fmt::format("{}: {}; {}", what, join(names, ", "), advice));
        }
    };
    add("these API tokens were revoked after the backup", ended, "they stay revoked");
    add("these API tokens are restored", tokens,
        "those that a node knows as revoked are removed again, so check `ballast token list`");
    add("these users have a certificate of a CA that the cluster does not trust", untrusted,
        "run `ballast user rotate NAME`");
    add("these users' certificates of a removed CA become valid again", revived,
        "rotate the CA to revoke them");
    return notes;
}

std::vector<std::string> keep_revocations(StateFiles& saved, const StateFiles& present) {
    const auto list_in = [](const StateFiles& files) {
        const auto file = files.find(kRevocationsPath);
        return parse_revocations(file == files.end() ? "" : file->second).value_or(Revocations());
    };
    auto list = list_in(saved);
    const auto newer = list_in(present);
    std::vector<std::string> users;
    for (const auto& [name, entry] : newer) {
        if (list.contains(name) && list.at(name).number >= entry.number) {
            continue;
        }
        const auto is_own = [prefix = "users/" + name + "/"](const auto& file) {
            return file.first.starts_with(prefix);
        };
        if (std::erase_if(saved, is_own) > 0) {
            users.push_back(name);
        }
        std::ranges::copy_if(present, std::inserter(saved, saved.end()), is_own);
    }
    if (merge_revocations(list, newer)) {
        saved[kRevocationsPath] = revocations_text(list);
    }
    if (users.empty()) {
        return {};
    }
    return {
        "the saved credentials of these users were revoked after the backup, and are not "
        "restored: " +
        join(users, ", ")};
}

}  // namespace ballast
