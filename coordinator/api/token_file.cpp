#include "coordinator/api/token_file.hpp"

#include <fmt/format.h>
#include <json/json.h>
#include <openssl/crypto.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "common/base/bytes.hpp"
#include "common/base/collect.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/operator_access.hpp"
#include "coordinator/admin/tokens/named_tokens.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::size_t kFileLimit = std::size_t{64} << 10U;

Result<Token> make_token(std::string name, std::string_view role, std::string_view token,
                         const std::string& where) {
    const auto parsed = tls::parse_role(role);
    if (parsed < http::Role::viewer) {
        return fail(
            ErrorKind::invalid,
            fmt::format("{}: '{}' is not a role; the roles are viewer, operator and coordinator",
                        where, role));
    }
    if (!is_token_text(token)) {
        return fail(
            ErrorKind::invalid,
            fmt::format("{}: a token must be {} to {} letters, digits or the characters -._~+/=",
                        where, kShortestToken, kLongestToken));
    }
    return Token{.name = std::move(name), .role = parsed, .digest = sha256_hex(token)};
}

Result<std::vector<Token>> parse_lines(std::string_view text) {
    std::vector<Token> tokens;
    std::size_t number = 0;
    for (const auto raw : split(text, '\n')) {
        ++number;
        const auto line = trim(raw);
        if (line.empty() || line.starts_with('#')) {
            continue;
        }
        const auto where = fmt::format("line {}", number);
        const auto colon = line.find(':');
        if (colon == std::string_view::npos) {
            return fail(ErrorKind::invalid, where + ": the format must be role:token");
        }
        const auto role = line.substr(0, colon);
        TRY(auto token, make_token(std::string(role), role, line.substr(colon + 1), where));
        tokens.push_back(std::move(token));
    }
    return tokens;
}

Result<std::vector<Token>> parse_document(std::string_view text) {
    TRY(const auto root, parse_json(text));
    const JsonView document(root);
    TRY_VOID(document.only({"tokens"}));
    TRY(const auto entries, document.objects("tokens"));
    std::vector<Token> tokens;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        TRY_VOID(entries[i].only({"name", "role", "token"}));
        TRY(auto name, entries[i].string("name"));
        TRY(const auto role, entries[i].string("role"));
        TRY(const auto secret, entries[i].string("token"));
        TRY(auto token, make_token(std::move(name), role, secret, fmt::format("/tokens/{}", i)));
        tokens.push_back(std::move(token));
    }
    return tokens;
}

Result<std::vector<Token>> parse_named_file(std::string_view text) {
    TRY(const auto named, parse_named_tokens(text));
    std::vector<Token> tokens;
    for (const auto& token : named) {
        tokens.push_back({.name = token.name,
                          .role = token.role,
                          .digest = token.digest,
                          .reads_records = token.reads_records});
    }
    return tokens;
}

bool same(const timespec& one, const timespec& other) {
    return one.tv_sec == other.tv_sec && one.tv_nsec == other.tv_nsec;
}

}  // namespace

Result<std::vector<Token>> parse_tokens(std::string_view text) {
    TRY(auto tokens, trim(text).starts_with('{') ? parse_document(text) : parse_lines(text));
    if (tokens.empty()) {
        return fail(ErrorKind::invalid, "the file contains no token");
    }
    auto digests = to_vector(tokens, &Token::digest);
    std::ranges::sort(digests);
    if (std::ranges::adjacent_find(digests) != digests.end()) {
        return fail(ErrorKind::invalid, "the file contains the same token twice");
    }
    return tokens;
}

TokenFile::Stamp TokenFile::Stamp::of(const struct stat& status) {
    return {.device = status.st_dev,
            .inode = status.st_ino,
            .mode = status.st_mode,
            .size = status.st_size,
            .modified = status.st_mtim,
            .changed = status.st_ctim};
}

bool TokenFile::Stamp::operator==(const Stamp& other) const {
    return device == other.device && inode == other.inode && mode == other.mode &&
           size == other.size && same(modified, other.modified) && same(changed, other.changed);
}

TokenFile::TokenFile(const std::filesystem::path& file)
    : sources_{Source{.file = file},
               Source{.file = named_tokens_file({file.parent_path().parent_path()}),
                      .is_named = true}},
      root_(file.parent_path().parent_path()) {}

const Revocations& TokenFile::revoked() {
    struct stat status{};
    if (::stat((root_ / kRevocationsPath).c_str(), &status) == 0 &&
        revoked_stamp_ != Stamp::of(status)) {
        // A read that fails, as without a free descriptor, is repeated for the next request.
        const auto text = read_file(root_ / kRevocationsPath, kLargestRevocations);
        revoked_stamp_ = text ? std::optional(Stamp::of(status)) : std::nullopt;
        auto list = parse_revocations(text.value_or("")).value_or(Revocations());
        std::erase_if(list, [](const auto& entry) { return !is_token_subject(entry.first); });
        merge_revocations(revoked_, list);
    }
    return revoked_;
}

bool TokenFile::accepts_certificate(std::string_view subject) {
    bool has_token = !is_token_subject(subject);
    for (auto& source : sources_) {
        source.refresh();
        has_token = has_token || std::ranges::any_of(source.tokens, [&](const Token& token) {
                        return token_subject(token.name, token.digest) == subject;
                    });
    }
    return has_token && !is_operator_revoked(revoked(), subject);
}

std::optional<Token> TokenFile::find(std::string_view token) {
    return find_digest(sha256_hex(token));
}

std::optional<Token> TokenFile::find_digest(std::string_view digest) {
    std::optional<Token> found;
    for (auto& source : sources_) {
        source.refresh();
        for (const auto& known : source.tokens) {
            if (known.digest.size() == digest.size() &&
                CRYPTO_memcmp(known.digest.data(), digest.data(), digest.size()) == 0) {
                found = known;
            }
        }
    }
    return found && is_token_revoked(revoked(), digest) ? std::nullopt : found;
}

std::string TokenFile::problem() {
    std::vector<std::string> problems;
    for (auto& source : sources_) {
        source.refresh();
        if (!source.problem.empty()) {
            problems.push_back(source.problem);
        }
    }
    return join(problems, "; ");
}

void TokenFile::Source::refresh() {
    struct stat status{};
    if (::stat(file.c_str(), &status) != 0) {
        const int error = errno;
        problem = is_named && error == ENOENT
                      ? std::string()
                      : system_error("cannot access " + file.string(), error).message;
        tokens.clear();
        stamp.reset();
        return;
    }
    const auto current = Stamp::of(status);
    if (stamp == current) {
        return;
    }
    stamp = current;
    auto found = read(status);
    problem = found ? std::string() : found.error().message;
    tokens = found ? *std::move(found) : std::vector<Token>();
}

Result<std::vector<Token>> TokenFile::Source::read(const struct stat& status) const {
    if ((status.st_mode & (S_IRWXG | S_IRWXO)) != 0) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is accessible to other users (mode {:04o}); run `chmod 600 {}`",
                                file.string(), status.st_mode & 07777U, file.string()));
    }
    if (status.st_uid != ::geteuid() && status.st_uid != 0) {
        return fail(
            ErrorKind::refused,
            fmt::format("{} is owned by user {}, but must be owned by the current user or root",
                        file.string(), status.st_uid));
    }
    TRY(auto text, read_file(file, is_named ? kNamedTokensFileLimit : kFileLimit));
    auto parsed = is_named ? parse_named_file(text) : parse_tokens(text);
    OPENSSL_cleanse(text.data(), text.size());
    if (!parsed) {
        return std::unexpected(in_context(std::move(parsed).error(), file.string()));
    }
    return parsed;
}

}  // namespace ballast::coordinator
