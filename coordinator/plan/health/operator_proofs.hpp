// Which agents have not proved that they refuse revoked operator certificates. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace ballast {

// Returns why an agent may still accept them, to follow the node's name, or an empty string.
// `held` is the digest of its list of revocations, and has no value if it has not answered.
std::string operator_revocation_gap(const std::optional<std::string>& held,
                                    std::string_view agent_version, std::string_view digest);

}  // namespace ballast
