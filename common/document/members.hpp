// Which nodes a document has.
#pragma once

#include <string>
#include <vector>

#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast::document {

// These functions count the brokers of all pools. with_replicas() resizes the default pool.
int replicas_of(const Document& document, Role role);
// Ascending; those of brokers may have gaps.
std::vector<int> ids_of(const Document& document, Role role);
bool has_node(const Document& document, Role role, int id);

// The last ones go, after the brokers that are `named`. The first controllers beside ZooKeeper
// begin a migration; the last node of either role ends it.
Document with_replicas(Document document, Role role, int count,
                       const std::vector<std::string>& named = {});

// Returns `document` with the nodes of `current`. An operation that began before the cluster was
// scaled must not bring back the earlier members when it ends.
Document with_members_of(const Document& current, Document document);

// Racks are assigned round-robin by broker ID. Returns an empty string if there are none.
std::string rack_of_broker(const Document& document, int id);

// Their names.
std::vector<std::string> nodes_only_in(const Document& one, const Document& other, Role role);

}  // namespace ballast::document
