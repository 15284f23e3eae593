// What a node's JVM was started with, kept beside node.json for starts that set less.
#pragma once

#include <optional>

#include "agent/recovery/finding.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/document/document.hpp"
#include "common/jvm_options/variables.hpp"

namespace ballast::agent {

// The agent's environment, where what is not set is as the node had it. Also of an agent that took
// over a running JVM: its environment is that of the same ballast-init. Errors: invalid, io: what
// the node had is not known.
Result<Variables> with_kept_variables(const NodeFolder& folders, Role role, Variables environment);
// Before each start. Errors: io.
Result<void> keep_variables(const NodeFolder& folders, Role role, const Variables& environment);

// A warning where the JVM's options hide from the agent what it looks at.
std::optional<Finding> blind_warning(Role role, const Variables& environment,
                                     const document::Document& document);

}  // namespace ballast::agent
