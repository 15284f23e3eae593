// Which secrets each caller has fetched, so that revoking its token can name what to replace.
#pragma once

#include <set>
#include <string>

#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

struct Handout {
    std::string caller;
    std::string kind;
    std::string user = {};  // of kUser

    static constexpr const char* kUser = "user";
    static constexpr const char* kBrokerPassword = "inter-broker-password";
    static constexpr const char* kBackup = "backup";
    static constexpr const char* kCertificate = "certificate";

    auto operator<=>(const Handout&) const = default;
};
using Handouts = std::set<Handout>;

// Says that no bundle has the present default token. Releases before 0.6.0 kept no record.
inline Handout default_is_unshared() {
    return {"operator", "unshared"};
}

// The secret in the first line of coordinator/token. Errors: not_found, io, invalid.
Result<std::string> read_default_token(const ClusterFolder& folder);

// Of pki/handouts.txt. A missing file is empty.
Handouts read_handouts(const ClusterFolder& folder);
// The caller holds lock_state(). It is durable when it returns. Errors: io.
Result<void> write_handouts(const ClusterFolder& folder, const Handouts& handouts);

}  // namespace ballast
