// What a restore means for tokens and client certificates. Pure.
#pragma once

#include <string>
#include <vector>
#include "coordinator/state/state_files.hpp"

namespace ballast {

inline constexpr const char* kDeclarationsNote =
    "the declared topics, users, ACLs and quotas may be outdated, so they are only compared with "
    "Kafka until you run `ballast apply` with your current file";

// Names each token and certificate that becomes valid again, and each certificate whose CA is no
// longer trusted.
std::vector<std::string> credential_notes(StateFiles before, StateFiles after);

// Adds the revocations in `present` to the files of a backup. A user that was revoked after the
// backup gets its present files, if any, in place of the saved ones. Returns a note that names
// them.
std::vector<std::string> keep_revocations(StateFiles& saved, const StateFiles& present);

}  // namespace ballast
