// `ballast client-config`: what a client needs to connect, as text or as a directory.
#pragma once

#include <json/value.h>

#include <string>

#include "common/base/result.hpp"
#include "coordinator/cli/frame/command.hpp"

namespace ballast::cli {

CommandSpec client_config_spec();

// The content of the file of --ca; empty without that option. Errors: not_found, io, invalid.
Result<std::string> read_given_ca(const Reader& read);

// Writes the files in the result of `--to -` into the directory, and reports that. Errors: those of
// write_client_directory().
Result<int> store_client_directory(const std::string& directory, Json::Value result,
                                   Terminal& terminal);

}  // namespace ballast::cli
