#include "coordinator/cli/security/authority_rotation.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/admin/temporary_folder.hpp"
#include "coordinator/admin/users/client_config.hpp"

namespace ballast::cli {
namespace {

// Nodes that answer the operator of now and not one of the new authority.
Result<void> check_new_authority_is_trusted(const ClusterFolder& folder,
                                            const std::vector<NodeIdentity>& nodes) {
    TRY(const auto trial, credentials_of_next_authority(folder));
    const TemporaryFolder files;
    if (files.path().empty()) {
        return std::unexpected(system_error("cannot create a temporary directory", errno));
    }
    const auto certificate = files.path() / "operator.crt";
    const auto key = files.path() / "operator.key";
    TRY_VOID(write_file_durably(key, trial.key, kPrivateFile));
    TRY_VOID(write_file_durably(certificate, trial.certificate, kPrivateFile));
    TRY(const auto context,
        tls::client_context(
            {.ca = folder.ca_certificate(), .certificate = certificate, .key = key}));
    TRY(const auto agents, agents_of(folder));
    const auto now = agent_api::ask_nodes(agents, nodes);
    const auto then = agent_api::ask_nodes(agents_with(context), nodes);
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        if (now[i] && !then[i]) {
            return fail(ErrorKind::refused,
                        fmt::format("{} does not trust the new CA yet; try again in a few seconds",
                                    nodes[i].name));
        }
    }
    return {};
}

// Kafka's client of the metadata log reads whom it trusts once, at the start of its JVM.
Result<void> check_restarted_since(const ClusterFolder& folder,
                                   const std::vector<NodeIdentity>& nodes) {
    TRY(const auto document, read_cluster_document(folder));
    if (!document.security.replication_tls ||
        (has_zookeeper(document) && !is_migrating(document))) {
        return {};
    }
    std::error_code error;
    const auto trusted = std::filesystem::last_write_time(folder.ca_certificate(), error);
    for (const auto& node : nodes) {
        // Each start writes one of them anew.
        const auto started = std::filesystem::last_write_time(
            node.secrets_dir / (node.role == Role::kafka ? "agent.jaas" : "controller.tls"), error);
        if (runs_kafka(node.role) && !error && started < trusted) {
            return fail(ErrorKind::refused,
                        node.name +
                            " would lose its connection to the KRaft controllers, because it "
                            "trusts the new CA on that connection only after a restart; run "
                            "`ballast roll --wait` first");
        }
    }
    return {};
}

Result<void> check_users_have_new_certificates(const ClusterFolder& folder) {
    TRY(const auto authorities, read_authorities(folder));
    std::vector<std::string> old;
    std::error_code error;
    for (const auto& user : std::filesystem::directory_iterator(folder.root / "users", error)) {
        const auto certificate = read_file(user.path() / kUserCertificate);
        if (certificate && is_of_any(*certificate, authorities.others)) {
            old.push_back(user.path().filename().string());
        }
    }
    return old.empty()
               ? Result<void>()
               : fail(ErrorKind::refused,
                      fmt::format("cannot remove the old CA: these users still have certificates "
                                  "that it signed and would be locked out: {}. Run `ballast user "
                                  "rotate NAME` to issue a new certificate, or `ballast user "
                                  "delete NAME` to delete the user",
                                  join(old, ", ")));
}

}  // namespace

Result<void> check_authority_step(const ClusterFolder& folder,
                                  const std::vector<NodeIdentity>& nodes) {
    const auto step = next_authority_step(folder);
    if (step == AuthorityStep::sign) {
        TRY_VOID(check_restarted_since(folder, nodes));
    }
    return step == AuthorityStep::sign     ? check_new_authority_is_trusted(folder, nodes)
           : step == AuthorityStep::forget ? check_users_have_new_certificates(folder)
                                           : Result<void>();
}

std::string in_words(AuthorityStep step, const ClusterFolder& folder) {
    switch (step) {
        case AuthorityStep::trust:
            return fmt::format(
                "Step 1 of 3: all nodes trust both the new CA and the old CA. Add {} to the "
                "truststore of every TLS client, then run this command again.\n",
                folder.ca_certificate().string());
        case AuthorityStep::sign:
            return "Step 2 of 3: all nodes have certificates signed by the new CA. Reissue each "
                   "client certificate with `ballast user rotate NAME`, then run this command "
                   "again.\n";
        case AuthorityStep::forget:
            return "Step 3 of 3: the old CA is no longer trusted.\n";
    }
    std::unreachable();
}

}  // namespace ballast::cli
