// Remembers which namespaces have lost a user's Secret, so that a rollback or a Git revert does not
// give them the user's new credentials. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/document/declarations.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/platform/kubernetes/user_secrets.hpp"

namespace ballast::coordinator {

// This key of the ConfigMap NAME-born has the lines "NAMESPACE USER LOSSES delivered|lost".
// "lost@NUMBER" has the number of the user's revocation at the loss, until a later one follows.
inline constexpr const char* kDeliveryRecord = "deliveries";

struct DeliveryDecision {
    std::string record;  // It must be stored before anything is delivered.
    std::vector<SecretDelivery> allowed;
    std::optional<Notice> refusal;
    std::optional<Notice> exposure = {};  // The credentials in a withdrawn Secret still work.
};

// For each user who has credentials, the number of its last revocation, or 0.
using RevocationNumbers = std::map<std::string, std::int64_t>;

// A namespace loses a Secret when the values no longer list it, or mark its user for deletion.
// `salt` tells this ConfigMap from a restored one, so that no earlier code counts again.
DeliveryDecision decide_deliveries(std::string_view record, std::string_view salt,
                                   const std::vector<SecretDelivery>& wanted,
                                   const document::Declarations& declared,
                                   const RevocationNumbers& users);

}  // namespace ballast::coordinator
