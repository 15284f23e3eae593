// The refusals of an attached cluster.
#pragma once

#include "common/base/result.hpp"

namespace ballast {

inline std::unexpected<Error> needs_agents() {
    return fail(
        ErrorKind::refused,
        "this is not available for an attached cluster, whose brokers Ballast does not run; "
        "`ballast attach --help` lists what is, and `ballast detach` removes the attachment",
        "NEEDS_AGENTS");
}

inline constexpr const char* kReadOnly = "READ_ONLY";
// Kafka validates a change with the request that makes it, which such a cluster never gets.
inline constexpr const char* kNotValidated =
    "Kafka has not validated this change, because the cluster is attached read-only";

inline std::unexpected<Error> attached_read_only() {
    return fail(ErrorKind::refused,
                "the cluster is attached read-only; run `ballast attach NAME --allow-changes` to "
                "permit changes",
                kReadOnly);
}

}  // namespace ballast
