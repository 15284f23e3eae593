// The words of a command line with their values checked by the command table.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "coordinator/cli/frame/arguments.hpp"

namespace ballast::cli {

// Spells choices as the table does and adds the defaults. What is wrong with a value, or missing;
// empty when all is right.
std::optional<UsageError> settle(Arguments& arguments);

// Turns the help of a missing argument, such as "The topic name", into "give the topic name".
std::string describe_missing(std::string_view help);

}  // namespace ballast::cli
