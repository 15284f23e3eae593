#include "coordinator/host/install/bundle_secrets.hpp"

#include <json/value.h>

#include "common/base/json.hpp"
#include "common/cluster/replication_password.hpp"
#include "coordinator/operations/journal/moved_journal.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast {

Result<void> fetch_current_ca(const ClusterFolder& folder) {
    TRY(const auto coordinator, find_coordinator(folder));
    TRY(const auto files, fetch_owned_files(coordinator));
    if (!files.contains(file_name::kCaKeyPath) || !files.contains(file_name::kCaCertificatePath)) {
        return fail(ErrorKind::refused, "the coordinator does not have the CA key");
    }
    TRY_VOID(update_file_durably(folder.ca_certificate(), files.at(file_name::kCaCertificatePath),
                                 kPrivateFile));
    if (const auto password = files.find(std::string("pki/") + kReplicationPassword);
        password != files.end()) {
        TRY_VOID(
            update_file_durably(folder.root / password->first, password->second, kPrivateFile));
    }
    return write_file_durably(folder.ca_key(), files.at(file_name::kCaKeyPath), kPrivateFile);
}

Result<StateFiles> fetch_owned_files(const Coordinator& coordinator) {
    TRY(const auto answer, ask_coordinator(coordinator, {.target = "/v1/secrets"}));
    return decode_owned_files(answer);
}

Result<void> follow_ca_rotation(const ClusterFolder& folder) {
    if (!is_present(folder.ca_key()) || !is_present(folder.ca_certificate())) {
        return {};
    }
    if (!load_authority(folder)) {
        if (const auto fetched = fetch_current_ca(folder); !fetched) {
            return fail(ErrorKind::refused,
                        "no bundles were written: " + folder.ca_key().string() +
                            " is not the key of the current CA, and fetching that key failed (" +
                            fetched.error().message +
                            "). Start the coordinator, or run `ballast restore FILE --only pki` "
                            "with a backup from after the last CA rotation");
        }
    }
    // Each certificate has the CAs of its time beside it. One that none of them signed was
    // supplied by the user, and stays.
    TRY(auto authorities, read_authorities(folder));
    authorities.others.push_back(authorities.signing);
    TRY(const auto nodes, read_nodes(folder));
    std::vector<NodeFolder> holders{folder.coordinator()};
    for (const auto& node : nodes) {
        holders.push_back(folder.node(node.name));
    }
    for (const auto& holder : holders) {
        const auto certificate = read_file(holder.certificate());
        auto earlier = read_authorities(ClusterFolder{holder.root});
        if (!certificate || !earlier || is_of_any(*certificate, authorities.others)) {
            continue;
        }
        earlier->others.push_back(earlier->signing);
        if (is_of_any(*certificate, earlier->others)) {
            TRY_VOID(write_file_durably(holder.certificate(), "", kPrivateFile));
        }
    }
    return {};
}

Result<std::string> drop_outdated_secrets(const ClusterFolder& folder, bool coordinator_answers) {
    const auto file = folder.coordinator().root / coordinator::kMovedJournal;
    std::error_code missing;
    const auto written = std::filesystem::last_write_time(file, missing);
    if (missing || (!coordinator_answers &&
                    decltype(written)::clock::now() - written < std::chrono::days{1})) {
        return "";
    }
    TRY(const auto text, read_file(file));
    TRY(auto root, parse_json(text, {.bytes = text.size()}));
    if (!JsonView(root).has(kOwnedFilesMember)) {
        return "";
    }
    root.removeMember(kOwnedFilesMember);
    TRY_VOID(write_file_durably(file, to_json(root), kPrivateFile));
    return coordinator_answers
               ? ""
               : ". The bundles omit the CA key, users, tokens and joined hosts, because this "
                 "directory's copy was more than a day old; to include them, run `ballast restore` "
                 "with your newest backup and repeat this command";
}

}  // namespace ballast
