// Whether a KRaft node has the Java agent that keeps Kafka from losing SCRAM users. Blocks.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "agent/node/preparation.hpp"
#include "agent/recovery/finding.hpp"

namespace ballast::agent {

// The warning for a JVM with this command line, if it needs the correction and lacks it.
std::optional<Finding> missing_scram_correction(const PreparationInputs& inputs,
                                                const document::Document& document,
                                                const std::vector<std::string>& command);

// Holds only the first start of a new cluster with passwords, which has no clients to lose yet.
// Errors: refused (SCRAM_CORRECTION_MISSING).
Result<void> check_new_node_is_corrected(const PreparationInputs& inputs,
                                         const document::Document& document,
                                         const std::vector<std::string>& command);

}  // namespace ballast::agent
