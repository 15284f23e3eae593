// Asks all brokers to log who does what, for a while.
#pragma once

#include <chrono>
#include <vector>

#include "common/base/result.hpp"
#include "common/kafka/acls.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// The ACLs that would let everybody go on who did something meanwhile; Ctrl-C ends it early.
// Errors: as set_loggers(); unreachable (a broker's log is not known).
Result<std::vector<kafka::Acl>> missing_acls(std::chrono::milliseconds time,
                                             const ClusterChoice& choice, Terminal& terminal);

}  // namespace ballast::cli
