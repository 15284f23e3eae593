// Findings for the certificates that only a person can replace. Pure.
#pragma once

#include <optional>
#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/credentials/user_expiry.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

std::optional<Notice> ca_expiry_notice(WallTime expires, WallTime now);

// Returns one for each code, which names the users whose certificates expire first.
std::vector<Notice> user_expiry_notices(const std::vector<UserExpiry>& users, WallTime now);

}  // namespace ballast::coordinator
