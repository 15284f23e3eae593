// The environment of a node's JVM.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"
#include "common/jvm_options/variables.hpp"

namespace ballast::agent {

// This key of `kafka.config`, where agents of every version accept it, names a properties file on
// each host. Its variables are read at each start and stored nowhere, so they may be secrets.
inline constexpr const char* kEnvironmentFileKey = "ballast.environment.file";

// What the JVM gets of its agent's environment `own`, and of that file. A container's environment
// was made for this node, so the JVM gets all of it; a shell's has secrets that are meant for
// others. Blocks. Errors: refused (BAD_ENVIRONMENT_FILE).
Result<Variables> variables_for_jvm(const Variables& own, const NodeIdentity& identity,
                                    const document::Document& document);

// `data` are the folders that hold the node's records. Where one has letters beyond ASCII, Java has
// to be told an encoding that knows them: else it opens `j?rgen` for `jürgen`, finds nothing there,
// and a broker begins anew.
std::vector<std::string> jvm_environment(Variables variables,
                                         const std::vector<std::filesystem::path>& data);

}  // namespace ballast::agent
