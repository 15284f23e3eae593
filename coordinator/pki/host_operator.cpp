#include "coordinator/pki/host_operator.hpp"

#include <json/value.h>

#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "common/cluster/desired_state.hpp"
#include "common/cluster/operator_access.hpp"
#include "common/tls/lifetimes.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/state/file_lock.hpp"
#include "coordinator/state/handouts.hpp"
#include "coordinator/state/owned_files.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast {
namespace {

// Backups leave out this directory.
std::filesystem::path host_link(const ClusterFolder& folder) {
    return folder.coordinator().run() / "installed-in";
}

Result<std::string> address_of_coordinator(const ClusterFolder& folder) {
    TRY(const auto text, read_file(folder.coordinator_identity()));
    TRY(const auto identity, parse_json(text));
    return JsonView(identity).string("address");
}

// A replaced coordinator has an outdated CA, and another cluster of this name has another token.
// Once the default token has been replaced, the old token or the CA identifies the cluster.
Result<bool> has_current_coordinator(const ClusterFolder& folder, const ClusterFolder& home,
                                     const Revocations& revoked) {
    TRY(const auto token, read_file(home.coordinator_token()));
    TRY(const auto own_token, read_default_token(folder));
    TRY(const auto trusted, read_file(home.ca_certificate()));
    const auto subject = subject_name(read_file(folder.operator_certificate()).value_or(""));
    const bool follows_default =
        revoked.contains(token_subject(kDefaultOperator, sha256_hex(own_token))) ||
        (was_default_revoked(revoked) && name_in_subject(subject) == kDefaultOperator &&
         read_file(folder.ca_certificate()) == trusted);
    TRY(const auto address, address_of_coordinator(home));
    const auto placement = load_placement(home.root);
    return (token.contains(':' + own_token) || follows_default) &&
           address_of_coordinator(folder) == address &&
           (placement.number == 0 || placement.address == address);
}

}  // namespace

Result<void> link_to_host(const ClusterFolder& folder, const ClusterFolder& home) {
    return store_private_file(host_link(folder), home.root.string());
}

Result<void> renew_from_host(const ClusterFolder& folder, WallTime now) {
    // A restored directory has no link.
    const ClusterFolder home{read_file(host_link(folder))
                                 .value_or("/var/lib/ballast/" + folder.root.filename().string())};
    const auto revoked = read_revocations(home);
    if (!has_current_coordinator(folder, home, revoked).value_or(false)) {
        return {};
    }
    TRY(const auto authority, load_authority(home));
    TRY(const auto authorities, read_authorities(home));
    TRY(const auto trusted, read_file(home.ca_certificate()));
    TRY_VOID(make_folders(folder.coordinator().run(), kPrivateFolder));
    TRY(const auto lock,
        FileLock::wait_for(folder.coordinator().run() / "renewal.lock", std::chrono::seconds{5}));
    TRY_VOID(update_file_durably(folder.ca_certificate(), trusted, kPrivateFile));
    std::string subject = kDefaultOperator;
    if (was_default_revoked(revoked)) {
        TRY(const auto secret, read_default_token(home));
        subject = token_subject(kDefaultOperator, sha256_hex(secret));
        TRY(const auto token, read_file(home.coordinator_token()));
        TRY_VOID(update_file_durably(folder.coordinator_token(), token, kPrivateFile));
    }
    const auto present = subject_name(read_file(folder.operator_certificate()).value_or(""));
    const auto look =
        look_at_certificate(read_file(folder.operator_certificate()).value_or(""),
                            read_file(folder.operator_key()).value_or(""), authorities.signing);
    if (look && look->has_its_key && look->is_of_authority && !is_renewal_due(*look, now) &&
        !is_operator_revoked(revoked, present)) {
        return {};
    }
    // After a crash between these two files, the next call finds that they do not match.
    TRY(const auto lifetime, tls::own_lifetime());
    TRY(const auto issued,
        authority.issue({.name = subject, .role = tls::Role::operator_, .valid_for = lifetime}));
    TRY_VOID(write_file_durably(folder.operator_key(), issued.key, kPrivateFile));
    return write_file_durably(folder.operator_certificate(), issued.certificate, kPrivateFile);
}

}  // namespace ballast
