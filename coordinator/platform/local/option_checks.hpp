// What `up` finds in the options of the JVMs that it is to start. Pure.
#pragma once

#include <string>
#include <vector>

#include "common/jvm_options/option_ports.hpp"
#include "coordinator/platform/local/preflight.hpp"

namespace ballast {

struct NodeOptions {
    std::string node;
    std::string address;
    std::vector<ListenPort> own_ports;  // that it listens on in any case
    Variables variables;                // that count for it
    std::vector<GivenOption> options;
    std::vector<OptionPort> ports;
};

// Options that do not split into words are left out: the agent holds such a start and says why.
NodeOptions options_of(const NodeIdentity& node, Variables variables,
                       const document::Document& document);

// One port for several of the JVMs, or one that the node itself has. `before`: the same nodes as
// they were accepted before; what stood there only warns.
std::vector<Finding> judge_option_ports(const std::vector<NodeOptions>& nodes,
                                        const std::vector<NodeOptions>& before);
// Options that hide from Ballast what it looks at, and JMX_PORT, which lets everybody in.
std::vector<Finding> judge_open_and_blind(const std::vector<NodeOptions>& nodes);

}  // namespace ballast
