// What `ballast join` and the host service share: files, connection, software and privileges.
#pragma once

#include <json/value.h>

#include <filesystem>
#include <functional>
#include <map>
#include <string>

#include "common/http/client.hpp"
#include "coordinator/host/install/install_checks.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"

namespace ballast {

struct HostServiceFiles {
    explicit HostServiceFiles(const std::filesystem::path& home)
        : root(home / kHostServiceFolder) {}

    std::filesystem::path root;

    std::filesystem::path url() const { return root / "coordinator-url"; }
    std::filesystem::path trusted() const { return root / file_name::kCaCertificate; }
    // The key and the certificate are in one file, so that they change together.
    std::filesystem::path credentials() const { return root / "host.pem"; }
    std::filesystem::path done() const { return root / "done.json"; }
    // It has the version of the service that started last. One before 0.3.0 writes none.
    std::filesystem::path version() const { return root / "version"; }
    // Likewise its checksum, from 0.4.0 on.
    std::filesystem::path checksum() const { return root / "sha256"; }
    // It has the ID of the last request to update that the service has obeyed.
    std::filesystem::path obeyed_update() const { return root / "update-id"; }
    std::filesystem::path lock() const { return root / "service.lock"; }
    std::filesystem::path log() const { return root / "service.log"; }
};

// "https://ADDRESS" or "https://ADDRESS:PORT". Errors: invalid.
Result<http::Endpoint> parse_coordinator_url(const std::string& url);

// A GET if `body` is null, otherwise a POST. Blocks. Errors: of the connection and of the route.
Result<Json::Value> ask_over_tls(const http::Endpoint& endpoint, tls::Context context,
                                 const std::string& path, const Json::Value& body);

// Of machine.json. Errors: not_found, invalid, io.
Result<MachineRecord> read_machine_record(const std::filesystem::path& home);

// The directories that `ballast node install` or `ballast join` recorded.
SoftwareHomes recorded_homes(const std::filesystem::path& home);
// By version: the recorded one and those beside it, $KAFKA_HOME, the cache and the packages.
std::map<std::string, std::filesystem::path> find_kafka_homes(const SoftwareHomes& recorded);
void report_software(const SoftwareHomes& recorded, HostReport& report);

// The cluster directory belongs to the nodes' user, so root must not trust its contents. This makes
// the process and its children run as that user. It does nothing if they already do. Errors: io.
Result<void> become_user(const HostUser& user);
// Runs `work` as the user who started the process. Errors: io, and those of `work`.
Result<void> with_privileges(const std::function<Result<void>()>& work);

}  // namespace ballast
