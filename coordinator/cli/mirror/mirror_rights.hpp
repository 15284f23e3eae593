// The ACLs that `mirror create` gives to the user of `mirror run`.
#pragma once

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/mirror/creation.hpp"

namespace ballast::cli {

struct MirrorRights {
    api::Acls request = {};  // This is for POST /v1/acls, and confirms the lockouts.
    std::vector<std::string> lockouts = {};  // Each says which clients would lose their access.
};

// It changes nothing. The request is empty if the mirror has no user. Errors: those of
// call_admin().
Result<MirrorRights> plan_mirror_rights(const ClusterChoice& choice,
                                        const mirror::CreationPlan& plan);

}  // namespace ballast::cli
