#include "coordinator/cli/authority_rotation.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/roles.hpp"
#include "common/text.hpp"
#include "coordinator/cli/client_config.hpp"
#include "coordinator/cli/cluster/agents.hpp"
#include "coordinator/cli/temporary_folder.hpp"

namespace ballast::cli {
namespace {

// Nodes that answer the operator of now and not one of the new authority.
Result<void> check_new_authority_is_trusted(const ClusterFolder& folder,
                                            const std::vector<NodeIdentity>& nodes) {
    TRY(const auto trial, credentials_of_next_authority(folder));
    const TemporaryFolder files;
    if (files.path().empty()) {
        return std::unexpected(system_error("cannot make a temporary folder", errno));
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
                        fmt::format("{} does not trust the new authority yet: try again in a few "
                                    "seconds",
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
                            " would lose the controllers, since it trusts a new authority there "
                            "only from its next start on: first `ballast roll --wait`");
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
               : fail(
                     ErrorKind::refused,
                     fmt::format("these users would be shut out, since their certificates are of "
                                 "the old authority: {}. `ballast user rotate NAME` makes new ones "
                                 "for their clients, `ballast user delete NAME` forgets one",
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
                "1 of 3: all nodes trust a new authority beside the old one. Clients "
                "with TLS have to, too: give them {}. Then run this again.\n",
                folder.ca_certificate().string());
        case AuthorityStep::sign:
            return "2 of 3: all nodes have certificates of the new authority. `ballast user rotate "
                   "NAME` gives users theirs. Then run this again.\n";
        case AuthorityStep::forget:
            return "3 of 3: the old authority counts no more.\n";
    }
    std::unreachable();
}

}  // namespace ballast::cli
