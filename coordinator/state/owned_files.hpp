// With several hosts, some state exists only on the coordinator's host: the CA, named tokens, users
// and joined hosts. It travels as JSON, into a backup or to the coordinator's next host.
#pragma once

#include <json/forwards.h>

#include <string>

#include "common/base/files.hpp"
#include "coordinator/state/state_files.hpp"

namespace ballast {

// The member of a moved journal that holds these files.
inline constexpr const char* kOwnedFilesMember = "secrets";

bool is_owned_file(const std::string& path);
// Also creates the file's directory. It is durable when it returns. Errors: io.
Result<void> store_private_file(const std::filesystem::path& file, const std::string& content,
                                FileCalls& calls = system_files());

// The body of GET /v1/secrets. It omits the files that the coordinator does not own.
Json::Value encode_owned_files(const StateFiles& files);
// Errors: invalid, also for the path of a file that the coordinator does not own.
Result<StateFiles> decode_owned_files(const Json::Value& encoded);

// Returns the journal with those of the files that the coordinator owns. Errors: invalid, refused
// (too large for a host bundle).
Result<std::string> with_owned_files(const std::string& journal, const StateFiles& files);

// Makes `files` the only owned files of the directory, so that a revoked token or a deleted user
// does not return. The files that differ go to replaced/LABEL. It can be repeated after a crash.
// Errors: io.
Result<void> install_owned_files(const ClusterFolder& folder, const StateFiles& files,
                                 const std::string& label, FileCalls& calls = system_files());

}  // namespace ballast
