#include "coordinator/credentials/user_expiry.hpp"

#include <fmt/format.h>

#include <system_error>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/tls/authority.hpp"
#include "common/tls/lifetimes.hpp"
#include "coordinator/credentials/client_config.hpp"

namespace ballast {
namespace {

// It has two lines: when the replaced certificate expires, and when it was replaced.
constexpr const char* kReplacedCertificate = "replaced";

std::optional<WallTime> replaced_expiry(const std::filesystem::path& user,
                                        const tls::Validity& present) {
    const auto text = read_file(user / kReplacedCertificate).value_or("");
    const auto lines = split(trim(text), '\n');
    if (lines.size() != 2) {
        return std::nullopt;
    }
    const auto expires = parse_rfc3339(lines.front());
    const auto replaced = parse_rfc3339(lines.back());
    // A certificate is valid from a while before it was issued.
    const bool counts =
        expires && replaced && present.from <= *replaced && present.until > *expires;
    return counts ? std::optional(*expires) : std::nullopt;
}

}  // namespace

std::vector<UserExpiry> read_user_expiries(const std::filesystem::path& users) {
    std::vector<UserExpiry> found;
    std::error_code error;
    for (std::filesystem::directory_iterator user(users, error);
         !error && user != std::filesystem::directory_iterator(); user.increment(error)) {
        if (const auto valid =
                tls::validity(read_file(user->path() / kUserCertificate).value_or(""))) {
            found.push_back({.user = user->path().filename().string(),
                             .expires = valid->until,
                             .replaced_expires = replaced_expiry(user->path(), *valid)});
        }
    }
    return found;
}

Result<void> remember_replaced_certificate(const std::filesystem::path& user, WallTime now) {
    const auto valid = tls::validity(read_file(user / kUserCertificate).value_or(""));
    if (!valid || !tls::is_renewal_due(*valid, now)) {
        return {};
    }
    return write_file_durably(user / kReplacedCertificate,
                              fmt::format("{}\n{}\n", to_rfc3339(valid->until), to_rfc3339(now)),
                              kPrivateFile);
}

}  // namespace ballast
