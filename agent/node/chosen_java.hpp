// Which Java runs a node. node.json has the one that was chosen at the installation, where
// --java-home overrides jvm.home. A later change of jvm.home overrides that choice.
#pragma once

#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

// Returns the identity with the Java for a start with this configuration. Blocks.
NodeIdentity with_java(const NodeFolder& folders, NodeIdentity identity,
                       const document::Document& document);

// Must be called before a running node accepts `next`. It is durable when it returns. Errors: io.
Result<void> prepare_java_change(const NodeFolder& folders, const NodeIdentity& identity,
                                 const document::Document& next);

// Makes node.json decide again, after an installer has chosen the Java.
void forget_java_change(const NodeFolder& folders);

}  // namespace ballast::agent
