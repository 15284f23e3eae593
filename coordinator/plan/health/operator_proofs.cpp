#include "coordinator/plan/health/operator_proofs.hpp"

#include "common/base/version.hpp"

namespace ballast {

std::string operator_revocation_gap(const std::optional<std::string>& held,
                                    std::string_view agent_version, std::string_view digest) {
    if (!held) {
        return "has an agent that does not answer";
    }
    if (is_newer_version("0.6.0", agent_version)) {
        return "has an agent older than 0.6.0, which `ballast update` replaces";
    }
    return *held == digest ? "" : "has not received the current list of revocations";
}

}  // namespace ballast
