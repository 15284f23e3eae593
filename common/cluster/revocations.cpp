#include "common/cluster/revocations.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"
#include "common/cluster/operator_access.hpp"

namespace ballast {
namespace {

constexpr std::string_view kRevocationsHeader = "ballast-revocations 1\n";
constexpr std::string_view kRevocationsChecksum = "sha256 ";
constexpr std::size_t kRevocationsTrailerBytes = kRevocationsChecksum.size() + 64 + 1;
constexpr std::size_t kLongestRevokedName = 255;
// Far from the end of the range, so that a number can always rise.
constexpr std::int64_t kHighestRevocationNumber = std::int64_t{1} << 60;

// The entries with a lower number than this one's are forgotten.
constexpr std::string_view kForgotten = "(forgotten before)";

std::int64_t lowest_kept_number(const Revocations& list) {
    const auto entry = list.find(kForgotten);
    return entry == list.end() ? 0 : entry->second.number;
}

// A revoked administrator's entry stays until it expires.
bool is_forgotten(const Revocations::value_type& entry, std::int64_t lowest_kept) {
    return entry.second.number < lowest_kept && !is_token_subject(entry.first);
}

std::int64_t revocation_number_at(WallTime time) {
    return std::chrono::floor<std::chrono::milliseconds>(time.time_since_epoch()).count();
}

Result<void> check_revoked_name(std::string_view name) {
    const auto is_control = [](unsigned char c) { return c < 0x20 || c == 0x7f; };
    if (name.empty() || name.size() > kLongestRevokedName ||
        std::ranges::any_of(name, is_control) || !is_valid_utf8(name)) {
        return fail(ErrorKind::invalid,
                    "only a name of 1 to 255 bytes of UTF-8 without control characters can be "
                    "revoked");
    }
    if (name == "ballast-agent" || name == "ballast-broker" || name == "ANONYMOUS") {
        return fail(ErrorKind::refused, fmt::format("{} is reserved and cannot be revoked", name));
    }
    return {};
}

Revocation stronger_revocation(const Revocation& a, const Revocation& b) {
    return {.number = std::max(a.number, b.number),
            .certificates_until = std::max(a.certificates_until, b.certificates_until),
            .expires = std::max(a.expires, b.expires)};
}

std::string revocation_lines(const Revocations& list) {
    std::string text(kRevocationsHeader);
    for (const auto& [name, entry] : list) {
        text += fmt::format("{} {} {} {}\n", entry.number,
                            entry.certificates_until.time_since_epoch().count(),
                            entry.expires.time_since_epoch().count(), name);
    }
    return text;
}

// Leaves the name in `line`.
std::optional<Revocation> take_revocation(std::string_view& line) {
    std::array<std::int64_t, 3> numbers{};
    for (auto& number : numbers) {
        const auto end = line.find(' ');
        const auto read = parse_integer(line.substr(0, end));
        if (end == std::string_view::npos || !read || *read > kHighestRevocationNumber) {
            return std::nullopt;
        }
        number = *read;
        line.remove_prefix(end + 1);
    }
    return Revocation{.number = numbers[0],
                      .certificates_until{std::chrono::seconds{numbers[1]}},
                      .expires{std::chrono::seconds{numbers[2]}}};
}

}  // namespace

Result<void> add_revocation(Revocations& list, std::string_view name, WallTime now,
                            std::chrono::sys_seconds certificates_until,
                            std::chrono::sys_seconds expires) {
    TRY_VOID(check_revoked_name(name));
    if (name == kForgotten) {
        return fail(ErrorKind::refused, fmt::format("{} is reserved and cannot be revoked", name));
    }
    // Tokens do not count, because no command makes room by removing their entries.
    const auto is_user = [](const auto& one) { return !is_token_subject(one.first); };
    if (list.size() >= kMostRevocations && !list.contains(name) &&
        std::cmp_greater_equal(std::ranges::count_if(list, is_user), kMostRevocations)) {
        return fail(ErrorKind::refused,
                    fmt::format("the list of revoked users is full ({} names); make room with "
                                "`ballast user forget-revocations`",
                                kMostRevocations),
                    kRevocationsFull);
    }
    const auto millis = std::max(revocation_number_at(now), lowest_kept_number(list));
    auto& entry = list[std::string(name)];
    entry = stronger_revocation(entry, {.number = std::max(millis, entry.number + 1),
                                        .certificates_until = certificates_until,
                                        .expires = expires});
    return {};
}

bool merge_revocations(Revocations& list, const Revocations& other) {
    bool has_changed = false;
    for (const auto& [name, theirs] : other) {
        const auto [own, is_new] = list.try_emplace(name, theirs);
        const auto merged = stronger_revocation(own->second, theirs);
        has_changed = has_changed || is_new || merged != own->second;
        own->second = merged;
    }
    return has_changed;
}

std::size_t forget_revocations(Revocations& list, WallTime time, WallTime now) {
    // A node that is away for longer brings the entries back, which is safe.
    constexpr std::chrono::days kLasts{30};
    auto& own = list[std::string(kForgotten)];
    own = stronger_revocation(own,
                              {.number = revocation_number_at(time),
                               .expires = std::chrono::floor<std::chrono::seconds>(now) + kLasts});
    return static_cast<std::size_t>(std::ranges::count_if(
        list, [&](const auto& entry) { return is_forgotten(entry, own.number); }));
}

bool drop_expired_revocations(Revocations& list, WallTime now) {
    const auto second = std::chrono::floor<std::chrono::seconds>(now);
    const auto lowest = lowest_kept_number(list);
    return std::erase_if(list, [&](const auto& entry) {
               return entry.second.expires < second || is_forgotten(entry, lowest);
           }) > 0;
}

std::string revocations_text(const Revocations& list) {
    const auto lines = revocation_lines(list);
    return fmt::format("{}{}{}\n", lines, kRevocationsChecksum, sha256_hex(lines));
}

std::string revocations_digest(const Revocations& list) {
    return sha256_hex(revocation_lines(list));
}

Result<Revocations> parse_revocations(std::string_view text) {
    const auto damaged = fail(ErrorKind::invalid, "the list of revoked users is damaged");
    if (text.size() < kRevocationsHeader.size() + kRevocationsTrailerBytes ||
        text.size() > kLargestRevocations) {
        return damaged;
    }
    auto rest = text.substr(0, text.size() - kRevocationsTrailerBytes);
    rest.remove_prefix(kRevocationsHeader.size());
    Revocations list;
    for (auto end = rest.find('\n'); end != std::string_view::npos; end = rest.find('\n')) {
        auto line = rest.substr(0, end);
        rest.remove_prefix(end + 1);
        const auto entry = take_revocation(line);
        if (!entry || !check_revoked_name(line)) {
            return damaged;
        }
        list.emplace(line, *entry);
    }
    // This covers the header, the order and the checksum.
    if (revocations_text(list) != text) {
        return damaged;
    }
    return list;
}

}  // namespace ballast
