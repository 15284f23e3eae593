// The list of users whose earlier credentials brokers refuse. The coordinator, every agent and
// agent/extensions/RevocationList.java read the same text.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"

namespace ballast {

// It names a user and no serial number, because nobody knows all certificates that a user was ever
// given. No broker compares any of these values with its own clock.
struct Revocation {
    // Rises with each revocation of this name. A broker that learns a new number closes the
    // name's SCRAM and PLAIN connections, and admits later ones. It is the time of the revocation
    // in milliseconds since 1970, unless an earlier number was higher.
    std::int64_t number = 0;
    // Brokers refuse the name's certificates whose validity begins at or before this time.
    std::chrono::sys_seconds certificates_until{};
    // After this time, the entry can no longer matter.
    std::chrono::sys_seconds expires{};

    bool operator==(const Revocation&) const = default;
};

// By the principal's name, without "User:".
using Revocations = std::map<std::string, Revocation, std::less<>>;

// The expiry of an entry for certificates whose lifetime is not known.
inline constexpr std::chrono::sys_seconds kRevokedForGood{std::chrono::days{100'000}};
inline constexpr std::size_t kMostRevocations = 5000;
inline constexpr const char* kRevocationsFull = "REVOCATIONS_FULL";  // an error's code
// The limit of the text leaves room for merging full lists.
inline constexpr std::size_t kLargestRevocations = 4 << 20;

// Revokes what `name` has at `now`, and keeps whatever an earlier entry revoked.
// Errors: invalid (the name is empty, is longer than 255 bytes or has a control character),
// refused (the name is one of Ballast's own, or the list is full).
Result<void> add_revocation(Revocations& list, std::string_view name, WallTime now,
                            std::chrono::sys_seconds certificates_until,
                            std::chrono::sys_seconds expires);

// Makes `list` revoke everything that `other` does, too. Returns whether that changed it.
bool merge_revocations(Revocations& list, const Revocations& other);

// Makes the entries from before `time` count as expired, and returns how many those are. A merge
// would bring back what is merely erased, so this adds an entry of its own, which names no user.
std::size_t forget_revocations(Revocations& list, WallTime time, WallTime now);

// Returns whether any entry had expired.
bool drop_expired_revocations(Revocations& list, WallTime now);

// The text ends with its checksum, so that an empty list differs from a damaged one.
std::string revocations_text(const Revocations& list);
// That checksum: 64 hexadecimal digits.
std::string revocations_digest(const Revocations& list);
// Errors: invalid.
Result<Revocations> parse_revocations(std::string_view text);

}  // namespace ballast
