#include "common/tls/lifetimes.hpp"

#include <algorithm>
#include <cstdlib>

#include "common/base/units.hpp"

namespace ballast::tls {
namespace {

constexpr std::chrono::seconds kShortLife = std::chrono::days{1};
constexpr std::chrono::seconds kTimeToAct = std::chrono::days{60};

}  // namespace

Result<std::chrono::seconds> own_lifetime() {
    const char* const setting = std::getenv("BALLAST_CERTIFICATE_LIFETIME");
    if (setting == nullptr) {
        return kUsualLifetime;
    }
    const auto lifetime = parse_duration(setting);
    if (!lifetime || *lifetime < std::chrono::seconds{30} || *lifetime > std::chrono::hours{12}) {
        return fail(ErrorKind::invalid,
                    "BALLAST_CERTIFICATE_LIFETIME must be a duration from 30s to 12h");
    }
    return std::chrono::floor<std::chrono::seconds>(*lifetime);
}

std::chrono::seconds lifetime_of(const Validity& validity) {
    return std::chrono::floor<std::chrono::seconds>(validity.until - validity.from) - kClockSlack;
}

bool is_renewal_due(const Validity& validity, WallTime now) {
    const auto life = lifetime_of(validity);
    const auto early = life < kShortLife ? life / 2 : std::max(kTimeToAct, life / 3);
    return now < validity.from || now >= validity.until || validity.until - now < early;
}

std::chrono::seconds warning_period(std::chrono::seconds lifetime) {
    return lifetime < kShortLife ? lifetime / 12 : kTimeToAct;
}

}  // namespace ballast::tls
