// `rebalance --empty` moves partitions only. This tells of the KRaft metadata log that stays.
#pragma once

#include <string>

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// After the partitions have moved. Returns the exit code: 0 only if every broker confirms that its
// metadata log is in another directory; otherwise prints how to replace the disk.
int report_remaining_metadata(const std::string& dir, const ClusterChoice& choice,
                              Terminal& terminal);

// For a dry run: prints the same as a warning.
void warn_of_remaining_metadata(const std::string& dir, const ClusterChoice& choice,
                                Terminal& terminal);

}  // namespace ballast::cli
