// `ballast topic truncate`.
#pragma once

#include "coordinator/cli/frame/command.hpp"

namespace ballast::cli {

CommandSpec topic_truncate_spec();

}  // namespace ballast::cli
