#include "coordinator/cli/security/certificate_refresh.hpp"

#include <utility>

#include "common/tls/signing_request.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/state/file_lock.hpp"

namespace ballast::cli {
namespace {

std::filesystem::path incoming_file(std::filesystem::path file) {
    file += ".new";
    return file;
}

}  // namespace

Result<void> finish_operator_pair(const ClusterFolder& folder, FileCalls& calls) {
    const auto key = incoming_file(folder.operator_key());
    const auto certificate = incoming_file(folder.operator_certificate());
    std::error_code error;
    if (!std::filesystem::exists(certificate, error)) {
        return {};
    }
    // They are copied, because a rename that fails would delete one half of the new pair.
    for (const auto& file : {folder.operator_key(), folder.operator_certificate()}) {
        TRY(const auto content, read_file(incoming_file(file)));
        TRY_VOID(write_file_durably(file, content, kPrivateFile, calls));
    }
    if (std::filesystem::remove(certificate, error)) {
        std::filesystem::remove(key, error);
    }
    return {};
}

Result<void> replace_operator_pair(const ClusterFolder& folder, const tls::Credentials& pair,
                                   FileCalls& calls) {
    TRY_VOID(
        write_file_durably(incoming_file(folder.operator_key()), pair.key, kPrivateFile, calls));
    TRY_VOID(write_file_durably(incoming_file(folder.operator_certificate()), pair.certificate,
                                kPrivateFile, calls));
    return finish_operator_pair(folder, calls);
}

Result<bool> refresh_workstation(const ClusterChoice& choice, const ClusterFolder& folder,
                                 bool is_revoked) {
    TRY(const auto lock, FileLock::take(folder.lock()));
    TRY_VOID(finish_operator_pair(folder));
    TRY(const auto authorities, call_admin(choice, {.path = "/v1/certificates/ca"}));
    const auto trusted = authorities["trusted"].asString();
    const auto signing = authorities["signing"].asString();
    if (!tls::validity(trusted)) {
        return fail(ErrorKind::invalid, "the coordinator's answer contains no CA certificate");
    }
    TRY([[maybe_unused]] const bool updated,
        update_file_durably(folder.ca_certificate(), trusted, kPrivateFile));
    TRY(const auto current, read_file(folder.operator_certificate()));
    TRY(const auto look, look_at_certificate(current, "", signing));
    if (!is_revoked && look.is_of_authority && !is_renewal_due(look, SystemClock().wall())) {
        return false;
    }
    TRY(auto request, tls::make_signing_request({"operator"}, tls::KeyKind::ec));
    tls::Credentials pair;
    pair.key = std::move(request.key);
    const auto body = api::write(api::OperatorCertificateRequest{request.text});
    TRY(const auto issued,
        call_admin(choice, {.method = "POST", .path = "/v1/certificates/operator", .body = body}));
    pair.certificate = issued["certificate"].asString();
    if (const auto fits = look_at_certificate(pair.certificate, pair.key, signing);
        !fits || !fits->has_its_key) {
        return fail(ErrorKind::invalid,
                    "the coordinator's answer contains no certificate for the new key");
    }
    TRY_VOID(replace_operator_pair(folder, pair));
    return true;
}

}  // namespace ballast::cli
