#pragma once

#include <optional>
#include <span>
#include <string>

#include "coordinator/cli/frame/args.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// Becomes the same command in a cluster that is named by a context. Empty: it is none of those.
std::optional<int> run_in_context(const Invocation& invocation, std::span<const std::string> words,
                                  Terminal& terminal);

}  // namespace ballast::cli
