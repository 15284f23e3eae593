#include "common/cluster/operator_access.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace ballast {
namespace {

constexpr std::size_t kSubjectDigits = 16;
constexpr std::size_t kLongestSubjectName = 47;  // A common name has at most 64 bytes.
constexpr std::string_view kKeyHolderSuffix = "#ca";

}  // namespace

std::string token_subject(std::string_view name, std::string_view token_digest) {
    return fmt::format("{}#{}", name.substr(0, kLongestSubjectName),
                       token_digest.substr(0, kSubjectDigits));
}

std::string key_holder_subject(std::string_view name) {
    return std::string(name.substr(0, kLongestSubjectName)).append(kKeyHolderSuffix);
}

bool is_token_subject(std::string_view subject) {
    const auto mark = subject.find_last_not_of("0123456789abcdef");
    return mark != std::string_view::npos && subject[mark] == '#' &&
           subject.size() - mark == kSubjectDigits + 1;
}

std::string name_in_subject(std::string_view subject) {
    const bool is_ours = is_token_subject(subject) || subject.ends_with(kKeyHolderSuffix);
    return std::string(is_ours ? subject.substr(0, subject.rfind('#')) : subject);
}

bool is_token_revoked(const Revocations& list, std::string_view token_digest) {
    const auto suffix = token_subject("", token_digest);
    return std::ranges::any_of(list, [&](const auto& one) { return one.first.ends_with(suffix); });
}

bool was_default_revoked(const Revocations& list) {
    const auto prefix = token_subject(kDefaultOperator, "");
    const auto next = list.lower_bound(prefix);
    return next != list.end() && next->first.starts_with(prefix);
}

bool is_operator_revoked(const Revocations& list, std::string_view subject) {
    return subject == kDefaultOperator ? was_default_revoked(list)
                                       : is_token_subject(subject) && list.contains(subject);
}

void revoke_subject(Revocations& list, const std::string& subject, bool has_certificates,
                    WallTime now) {
    // Without a certificate, the entry only keeps a backup from bringing the token back.
    constexpr std::chrono::days kOldestBackup{90};
    const auto second = std::chrono::floor<std::chrono::seconds>(now);
    Revocation entry{.number = std::chrono::milliseconds(second.time_since_epoch()).count(),
                     .expires = second + kOldestBackup};
    if (has_certificates) {
        entry.certificates_until = entry.expires = kRevokedForGood;
    }
    merge_revocations(list, {{subject, entry}});
}

bool revokes_operator_certificates(const Revocations& list) {
    return std::ranges::any_of(list, [](const auto& one) {
        return is_token_subject(one.first) && one.second.certificates_until == kRevokedForGood;
    });
}

bool revokes_kafka_users(const Revocations& list) {
    return !std::ranges::all_of(list, [](const auto& one) { return is_token_subject(one.first); });
}

}  // namespace ballast
