// How the cluster's brokers meet on REPLICATION: with a password that they share, or in plaintext,
// as in clusters that were made before there was one. All in the same way, or none reaches another.
#pragma once

#include <string>

#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Has the brokers that are about to start use the password, where that can be: in a cluster that
// has one, and where no ballast-init of a broker lives. `lost_jvm`: a broker's JVM runs without
// one. Killed at any moment, it leaves brokers that agree. Errors: io.
Result<void> choose_replication(const ClusterFolder& folder, bool lost_jvm,
                                FileCalls& calls = system_files());

// What to tell where the document's authorizer keeps brokers apart, since they meet in plaintext,
// or from listening at all; empty: nothing.
std::string authorizer_warning(const ClusterFolder& folder, const document::Document& document);

}  // namespace ballast
