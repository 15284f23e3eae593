// What a host bundle may change on a host, given what is installed there. Nothing here writes.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <optional>
#include <string>

#include "coordinator/platform/hosts/machine_files.hpp"

namespace ballast {

// The cluster configuration of the installed bundle.
inline constexpr const char* kInstalledDocument = "installed.yaml";
// The Kafka and Java directories of the last installation.
inline constexpr const char* kInstalledHomes = "install.json";

// The files to write. The coordinator's cluster.yaml is the configuration in force, so it gets only
// the keys of bundle_keys.hpp. On other hosts, that file is only what new nodes start with, and is
// replaced. Errors: refused (the bundle is older, or for another host or cluster), invalid, io.
Result<MachineFiles> files_to_install(MachineFiles bundle, const std::filesystem::path& home,
                                      bool replace_ca = false);

// Nothing if the file is missing or invalid.
std::optional<document::Document> stored_document(const std::filesystem::path& file);

// Empty where there is none.
struct SoftwareHomes {
    std::filesystem::path kafka;
    std::filesystem::path java;
};
std::string homes_text(const SoftwareHomes& homes);
// Those of the last installation. Java is left out if it is gone or `bundle` changes jvm.home.
SoftwareHomes previous_homes(const std::filesystem::path& home, const document::Document& bundle);

struct HostUser {
    std::string name;
    uid_t id = 0;
};
// The user of the first installation; for a new host, `named` or else the current user. Errors:
// not_found (there is no such user), refused (it would be another user than before).
Result<HostUser> choose_host_user(const std::filesystem::path& home, const std::string& named,
                                  bool with_systemd);

}  // namespace ballast
