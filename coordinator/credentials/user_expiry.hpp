// When the certificates that users have deployed expire. Ballast can issue new ones, but only a
// person can give them to the clients.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"

namespace ballast {

struct UserExpiry {
    std::string user;
    WallTime expires;
    // Of the certificate that an automatic renewal has replaced, unless the user got another since.
    std::optional<WallTime> replaced_expires = {};
};

// Of all users in `users` that have a certificate. Blocks.
std::vector<UserExpiry> read_user_expiries(const std::filesystem::path& users);

// Records the expiry of the user's certificate if that is due. Call it before an automatic renewal
// replaces the certificate. Errors: io.
Result<void> remember_replaced_certificate(const std::filesystem::path& user, WallTime now);

}  // namespace ballast
