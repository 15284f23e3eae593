// The arguments with which `ballast diff` and `ballast apply` name a configuration.
#pragma once

#include "coordinator/cli/frame/command_table.hpp"

namespace ballast::cli {

ArgumentSpec one_document();
OptionSpec file_option();
OptionSpec set_option();
OptionSpec against_option();

}  // namespace ballast::cli
