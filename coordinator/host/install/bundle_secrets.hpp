// What the admin host needs from the coordinator's secrets when it creates host bundles.
#pragma once

#include <string>

#include "coordinator/host/client/coordinator_client.hpp"
#include "coordinator/state/state_files.hpp"

namespace ballast {

// Errors: as ask_coordinator().
Result<StateFiles> fetch_owned_files(const Coordinator& coordinator);

// Copies the coordinator's CA, its key and the inter-broker password into the directory.
Result<void> fetch_current_ca(const ClusterFolder& folder);

// After a CA rotation, this replaces the directory's outdated CA key with the coordinator's and
// drops the certificates of the old CA. A directory without a key does not get one. Errors:
// refused, io.
Result<void> follow_ca_rotation(const ClusterFolder& folder);

// A move or a restore leaves the secrets in the directory's journal, so that the bundles can be
// created again. They are dropped once the coordinator answers, or after a day, because they would
// bring revoked tokens back. Returns a warning in the second case. Errors: io, invalid.
Result<std::string> drop_outdated_secrets(const ClusterFolder& folder, bool coordinator_answers);

}  // namespace ballast
