// The outcome for one node in the `-o json` result of a command that acts on nodes.
#pragma once

#include <string>

#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

struct NodeResult {
    std::string name;
    std::string state;  // the last one seen
    bool ok = true;
    bool accepted = true;  // the agent accepted a request; false if none was needed
    std::string message;
};

// Appends to `nodes` in the terminal's result.
void record_node(Terminal& terminal, const NodeResult& node);

}  // namespace ballast::cli
