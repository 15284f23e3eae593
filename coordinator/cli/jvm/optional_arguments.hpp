// The kinds of arguments that the rows of `jmx` and `log-level` share.
#pragma once

#include <string_view>

#include "coordinator/cli/frame/command_specs.hpp"

namespace ballast::cli {

inline ArgumentSpec optional_text(std::string_view placeholder, std::string_view help) {
    return {.value = value(ValueKind::text, placeholder), .help = help, .required = false};
}

inline ArgumentSpec maybe_node(std::string_view help) {
    return {.value = value(ValueKind::maybe_node, "NODE"), .help = help, .required = false};
}

}  // namespace ballast::cli
