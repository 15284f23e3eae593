// Nodes that an operator or the Helm chart adds and removes. Every change is refused.
#pragma once

#include <memory>

#include "coordinator/platform/node_platform.hpp"

namespace ballast::coordinator {

std::unique_ptr<NodePlatform> make_external_nodes(NodeControl control);

}  // namespace ballast::coordinator
