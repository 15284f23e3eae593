// Where clients find a cluster.
#pragma once

#include <string>
#include <vector>

#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast::cli {

// The clients' addresses of all brokers, in the nodes' order: "127.10.2.1:9092,127.10.2.2:9092".
std::string bootstrap_of(const std::vector<NodeIdentity>& nodes);
// Likewise for clients on other machines, by the document's first listener for them; empty: it has
// none.
std::string outside_bootstrap(const std::vector<NodeIdentity>& nodes,
                              const document::Document& document);

}  // namespace ballast::cli
