// Lists the certificates, and lets an operator's workstation follow a CA rotation.
#include <json/json.h>

#include <utility>

#include "common/base/json_array.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/certificates/renewed_certificates.hpp"
#include "coordinator/admin/certificates/rotation.hpp"
#include "coordinator/admin/tokens/token_revocation.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/pki/certificates.hpp"

namespace ballast {
namespace {

Result<AdminAnswer> list_certificates(const AdminCluster& cluster,
                                      const AdminRequest& /*request*/) {
    TRY(const auto certificates, inspect_certificates(cluster));
    AdminAnswer answer;
    answer.body["certificates"] = json_array(certificates, certificate_value);
    return answer;
}

Result<AdminAnswer> show_authorities(const AdminCluster& cluster, const AdminRequest& /*request*/) {
    const auto& folder = cluster.folder;
    TRY(const auto trusted, read_file(trusted_authorities(folder)));
    const auto authorities = read_authorities(folder);
    return AdminAnswer{api::write(
        api::TrustedCas{.trusted = trusted,
                        .signing = authorities ? authorities->signing : trusted,
                        .next_step = std::string(to_string(next_authority_step(folder)))})};
}

Result<AdminAnswer> sign_for_operator(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::OperatorCertificateRequest>(request.body));
    const auto& text = body.signing_request;
    if (text.empty()) {
        return fail(ErrorKind::invalid,
                    "/signing_request: must be a PKCS#10 request in PEM format");
    }
    TRY(const auto lock, lock_state(cluster.folder));
    TRY_VOID(check_rotation(cluster, {}));  // the CA has its key and has not expired
    TRY(const auto subject, subject_of_caller(cluster.folder, request.http));
    TRY(const auto certificate,
        sign_certificate(cluster.folder,
                         {.name = subject, .role = tls::Role::operator_, .signing_request = text},
                         SystemClock().wall()));
    return AdminAnswer{api::write(api::OperatorCertificate{certificate}),
                       "issued an operator certificate"};
}

Result<AdminAnswer> show_renewed(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto certificate,
        renewed_certificate(cluster, request.http.parameters.at("name"), SystemClock().wall()));
    return AdminAnswer{api::write(api::HostCertificate{certificate})};
}

}  // namespace

std::vector<AdminRoute> certificate_routes() {
    auto authorities =
        admin_route("GET", "/v1/certificates/ca", show_authorities, "getTrustedCas",
                    "Returns the CA certificates that the cluster trusts", "TrustedCas");
    authorities.needs_coordinator_state = true;
    auto sign = admin_route("POST", "/v1/certificates/operator", sign_for_operator,
                            "signOperatorCertificate",
                            "Issues an operator certificate for a certificate signing request",
                            "OperatorCertificate", "OperatorCertificateRequest");
    sign.needs_coordinator_state = true;
    sign.api.session_refusal = coordinator::kSessionGetsNoCredential;
    auto renewed = admin_route(
        "GET", "/v1/certificates/renewed/{name}", show_renewed, "getRenewedCertificate",
        "Returns the public certificate with which a pod or a joined host replaces its own",
        "HostCertificate");
    renewed.api.path = {{.name = "name", .description = "The name of the node or the host."}};
    renewed.api.route.least = http::Role::none;
    renewed.needs_coordinator_state = true;
    return {admin_route("GET", "/v1/certificates", list_certificates, "listCertificates",
                        "Lists the certificates, their expiry, and the ports that present them",
                        "Certificates"),
            std::move(authorities), std::move(sign), std::move(renewed)};
}

}  // namespace ballast
