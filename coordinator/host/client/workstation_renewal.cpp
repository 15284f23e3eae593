#include "coordinator/host/client/workstation_renewal.hpp"

#include <json/value.h>

#include <chrono>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/tls/authority.hpp"
#include "common/tls/context.hpp"
#include "common/tls/signing_request.hpp"
#include "coordinator/host/client/coordinator_client.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/state/cluster_site.hpp"
#include "coordinator/state/file_lock.hpp"

namespace ballast {
namespace {

bool is_operator_certificate_due(const ClusterFolder& folder, WallTime now) {
    const auto own = read_file(folder.operator_certificate()).value_or("");
    for (const auto& authority : certificates_in(read_file(folder.ca_certificate()).value_or(""))) {
        const auto look = look_at_certificate(own, "", authority);
        if (look && look->is_of_authority) {
            return is_worth_renewing(*look, tls::not_after(authority).value_or(look->ends), now);
        }
    }
    return false;
}

}  // namespace

Result<void> renew_workstation_certificate(const ClusterFolder& folder, WallTime now) {
    constexpr std::chrono::seconds kRenewalLimit{2};
    if (!is_on_machines(folder) || !is_operator_certificate_due(folder, now)) {
        return {};
    }
    TRY(auto coordinator, find_coordinator(folder));
    TRY(coordinator.context,
        tls::client_context({.ca = folder.ca_certificate(), .certificate = {}, .key = {}}));
    coordinator.folder = {};  // The command itself looks for a coordinator that has moved.
    TRY(const auto key, read_file(folder.operator_key()));
    Json::Value body;
    TRY(body["signing_request"], tls::signing_request_for({"operator"}, key));
    TRY(const auto answer, ask_coordinator(coordinator,
                                           {.method = "POST",
                                            .target = "/v1/certificates/operator",
                                            .body = to_json(body),
                                            .only_reads = true},
                                           kRenewalLimit));
    TRY(const auto certificate, JsonView(answer).string("certificate"));
    // `ballast certificates refresh` may be replacing the key.
    TRY(const auto lock, FileLock::take(folder.lock()));
    TRY(const auto look,
        look_at_certificate(certificate, read_file(folder.operator_key()).value_or(""), ""));
    if (!look.has_its_key) {
        return fail(ErrorKind::invalid, "the coordinator's answer has no certificate for this key");
    }
    return write_file_durably(folder.operator_certificate(), certificate, kPrivateFile);
}

}  // namespace ballast
