// How long the cluster's own certificates last, when they are renewed, and when that is overdue.
#pragma once

#include <chrono>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/tls/authority.hpp"

namespace ballast::tls {

inline constexpr std::chrono::seconds kUsualLifetime = std::chrono::days{730};

// Of new certificates for nodes, hosts, operators and the coordinator. A test shortens it with
// BALLAST_CERTIFICATE_LIFETIME. Errors: invalid.
Result<std::chrono::seconds> own_lifetime();

// From the moment when it was issued.
std::chrono::seconds lifetime_of(const Validity& validity);

// It is due if a third of its life or 60 days are left, or half of a life that is shorter than a
// day. So is one that a clock issued while it was far ahead.
bool is_renewal_due(const Validity& validity, WallTime now);

// With less than this left, the renewal has failed, and a person must act.
std::chrono::seconds warning_period(std::chrono::seconds lifetime);

}  // namespace ballast::tls
