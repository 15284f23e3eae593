#include "coordinator/admin/agents.hpp"

#include <fmt/format.h>

#include <mutex>

#include "common/base/files.hpp"
#include "common/cluster/operator_access.hpp"
#include "coordinator/model/agentless_errors.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/pki/host_operator.hpp"
#include "coordinator/state/cluster_site.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast {

Result<tls::Context> operator_context(const ClusterFolder& folder) {
    if (is_attached(folder)) {
        return needs_agents();
    }
    if (is_on_machines(folder)) {
        (void)renew_from_host(folder, SystemClock().wall());  // The present files may still work.
    }
    return tls::client_context({.ca = folder.ca_certificate(),
                                .certificate = folder.operator_certificate(),
                                .key = folder.operator_key()});
}

agent_api::Agents agents_with(tls::Context context, CoordinatorPlacement placement) {
    return [context = std::move(context),
            placement = std::move(placement)](const NodeIdentity& node) {
        return agent_api::make_http_agent({node.address, node.ports.control}, context, placement);
    };
}

Result<agent_api::Agents> agents_of(const ClusterFolder& folder) {
    TRY(auto context, operator_context(folder));
    return agents_with(std::move(context));
}

Result<agent_api::Agents> agents_as_temporary_operator(const ClusterFolder& folder,
                                                       std::string_view caller) {
    TRY(const auto authority, load_authority(folder));
    TRY(const auto issued, authority.issue({.name = key_holder_subject(caller),
                                            .role = tls::Role::operator_,
                                            .valid_for = std::chrono::minutes{5}}));
    static std::mutex files_in_use;
    const std::scoped_lock lock(files_in_use);
    const auto run = folder.coordinator().run();
    const tls::Files files{.ca = folder.coordinator().ca_certificate(),
                           .certificate = run / file_name::kOperatorCertificate,
                           .key = run / file_name::kOperatorKey};
    TRY_VOID(write_file_durably(files.certificate, issued.certificate, kPrivateFile));
    TRY_VOID(write_file_durably(files.key, issued.key, kPrivateFile));
    auto context = tls::client_context(files);
    std::error_code ignored;
    std::filesystem::remove(files.key, ignored);
    std::filesystem::remove(files.certificate, ignored);
    TRY(auto loaded, std::move(context));
    return agents_with(std::move(loaded));
}

Result<agent_api::Agents> operator_agents(const ClusterFolder& folder) {
    auto agents = agents_of(folder);
    const auto subject = subject_name(read_file(folder.operator_certificate()).value_or(""));
    if (is_attached(folder) ||
        (agents && !is_operator_revoked(read_revocations(folder), subject))) {
        return agents;
    }
    agents = agents_as_temporary_operator(folder);
    if (!agents) {
        return fail(ErrorKind::refused,
                    fmt::format("the coordinator cannot get an operator's certificate ({}); use "
                                "`ballast node stop` and `ballast node start`",
                                agents.error().message),
                    "NO_OPERATOR_CERTIFICATE");
    }
    return agents;
}

}  // namespace ballast
