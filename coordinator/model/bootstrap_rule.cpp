#include "coordinator/model/bootstrap_rule.hpp"

#include <vector>

#include "common/base/text.hpp"

namespace ballast::coordinator {

Result<bool> may_bootstrap(Role role, std::span<const QuorumWitness> witnesses) {
    std::vector<std::string> silent;
    for (const auto& witness : witnesses) {
        const bool is_its_broker = witness.role == Role::kafka &&
                                   (role == Role::zookeeper || !witness.uses_only_zookeeper);
        if (witness.role != role && !is_its_broker) {
            continue;
        }
        if (witness.has_served == true) {
            return false;
        }
        if (!witness.has_served || !witness.is_current) {
            silent.push_back(witness.name);
        }
    }
    if (silent.empty()) {
        return true;
    }
    return fail(ErrorKind::refused, "there is no response from " + join(silent, ", "),
                "BIRTH_UNKNOWN");
}

}  // namespace ballast::coordinator
