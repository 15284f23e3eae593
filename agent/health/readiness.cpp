#include "agent/health/readiness.hpp"

#include "common/cluster/roles.hpp"

namespace ballast::agent {

ProbeTarget probe_target(const NodeIdentity& identity) {
    return {.role = identity.role,
            .id = identity.id,
            .address = identity.address,
            .port = kRoles[identity.role].ports.front().port,
            .ensemble_size = static_cast<int>(identity.zookeepers.size()),
            .node = identity};
}

Readiness judge_failure(const Error& error, const ProbeTarget&) {
    std::string code = "NO_ANSWER";
    if (error.code == "CONNECTION_REFUSED") {
        code = "NOT_LISTENING";
    } else if (error.kind == ErrorKind::invalid || error.kind == ErrorKind::refused) {
        code = "BAD_ANSWER";
    }
    return {
        .serving = false, .registered = false, .code = std::move(code), .reason = error.message};
}

}  // namespace ballast::agent
