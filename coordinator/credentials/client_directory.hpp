// The directory that `ballast client-config --to` writes. It names no path of this machine, so a
// team can copy it anywhere.
#pragma once

#include <filesystem>
#include <map>
#include <string>

#include "common/base/files.hpp"
#include "common/base/result.hpp"
#include "coordinator/credentials/client_files.hpp"

namespace ballast {

using ClientDirectory = std::map<std::string, std::string>;  // The content, by file name.

// The client_files(), and settings for librdkafka and Python. With `offers_plain`, librdkafka uses
// PLAIN over TLS, because its older versions cannot use SCRAM with Kafka 4. Empty if the user's
// credentials are incomplete. Pure.
ClientDirectory client_directory(const ClientFileInputs& inputs, bool offers_plain);

// Says where these bootstrap servers work. Empty unless the addresses show a limit. Pure.
std::string limit_of_reach(const std::string& bootstrap);

// Afterwards, also after a crash, the directory has all of its old files or all of the new ones.
// Only an empty directory, or an earlier one for the same user, is replaced. Errors: refused, io.
Result<void> write_client_directory(const std::filesystem::path& directory,
                                    const ClientDirectory& files,
                                    FileCalls& calls = system_files());

}  // namespace ballast
