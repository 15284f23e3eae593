// The client files with which the `mirror` commands reach the two clusters.
#pragma once

#include "coordinator/cli/frame/command.hpp"
#include "coordinator/direct/direct_cluster.hpp"
#include "coordinator/mirror/mirror_state.hpp"

namespace ballast::cli {

// The connection refuses every request that could change the source, and another cluster than the
// mirror's. Errors: invalid.
Result<std::shared_ptr<coordinator::DirectCluster>> open_mirror_source(
    const Reader& read, const mirror::Definition& definition);

// As DirectCluster::open(), for a file that MirrorMaker must read too.
Result<std::shared_ptr<coordinator::DirectCluster>> open_java_client(
    coordinator::DirectCluster::Options options);

// Returns the brokers that the user has named, separated by commas.
std::string bootstrap_text(const coordinator::DirectCluster& cluster);

CommandSpec mirror_run_row(const ArgumentSpec& name, const OptionSpec& source);

}  // namespace ballast::cli
