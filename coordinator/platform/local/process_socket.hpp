// A child that talks to us over a socket.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace ballast {

// As Processes::start_detached(), and with this socket, whose descriptor `variable` names in the
// child's environment. The caller waits for its end. Errors: io.
Result<pid_t> start_with_socket(const std::vector<std::string>& argv, const std::string& variable,
                                int socket, const std::filesystem::path& log);

}  // namespace ballast
