#include "coordinator/admin/certificates/rotation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <functional>
#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/admin/temporary_folder.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/credentials/client_config.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/platform/hosts/host_certificates.hpp"
#include "coordinator/platform/hosts/host_nodes.hpp"
#include "coordinator/platform/node_platform.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast {
namespace {

constexpr const char* kLocksOut = "WOULD_LOCK_OUT";

// Nodes that answer the caller, but not an operator whose certificate the new CA signed.
Result<std::vector<std::string>> nodes_without_new_authority(const AdminCluster& cluster) {
    TRY(const auto trial, credentials_of_next_authority(cluster.folder));
    const TemporaryFolder files;
    if (files.path().empty()) {
        return std::unexpected(system_error("cannot create a temporary directory", errno));
    }
    const auto certificate = files.path() / file_name::kOperatorCertificate;
    const auto key = files.path() / file_name::kOperatorKey;
    TRY_VOID(write_file_durably(key, trial.key, kPrivateFile));
    TRY_VOID(write_file_durably(certificate, trial.certificate, kPrivateFile));
    TRY(const auto context,
        tls::client_context(
            {.ca = cluster.folder.ca_certificate(), .certificate = certificate, .key = key}));
    const auto now = agent_api::ask_nodes(cluster.agents, cluster.nodes);
    const auto then = agent_api::ask_nodes(agents_with(context), cluster.nodes);
    std::vector<std::string> names;
    for (std::size_t i = 0; i < cluster.nodes.size(); ++i) {
        if (now[i] && !then[i]) {
            names.push_back(cluster.nodes[i].name);
        }
    }
    return names;
}

Result<void> check_new_authority_is_trusted(const AdminCluster& cluster) {
    TRY(const auto names, nodes_without_new_authority(cluster));
    if (names.empty()) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("{} does not trust the new CA yet; {}", names.front(),
                            runs_in_pods(cluster.folder)
                                ? "run `ballast certificates rotate --wait` to replace the pods"
                                : "try again in a few seconds"),
                kLocksOut);
}

// An agent that has adopted its JVM does not know when it started, which counts as too early.
bool started_since(const agent_api::NodeReport& report, WallTime since) {
    return std::ranges::any_of(report.transitions, [&](const agent_api::StateChange& change) {
        return change.from == node_state::kPreparing && change.to == node_state::kStarting &&
               change.at >= since;
    });
}

// Kafka's client of the metadata log reads its truststore once, when the JVM starts. A pod that
// trusts the new CA was created with it.
Result<void> check_restarted_since(const AdminCluster& cluster) {
    constexpr std::chrono::seconds kHostsPull{5};
    TRY(const auto document, cluster.document());
    if (!document.security.replication_tls || runs_in_pods(cluster.folder) ||
        (has_zookeeper(document) && !is_migrating(document))) {
        return {};
    }
    std::error_code error;
    const auto written = std::filesystem::last_write_time(cluster.folder.ca_certificate(), error);
    if (error) {
        return std::unexpected(system_error(
            "cannot access " + cluster.folder.ca_certificate().string(), error.value()));
    }
    const WallTime trusted =
        std::chrono::floor<std::chrono::seconds>(std::chrono::file_clock::to_sys(written)) +
        (is_host_installation(cluster.folder) ? kHostsPull : std::chrono::seconds{0});
    const auto reports = agent_api::ask_nodes(cluster.agents, cluster.nodes);
    for (std::size_t i = 0; i < reports.size(); ++i) {
        const auto& node = cluster.nodes[i];
        if (runs_kafka(node.role) && reports[i] && reports[i]->pid != 0 &&
            !started_since(*reports[i], trusted)) {
            return fail(ErrorKind::refused,
                        node.name +
                            " would lose its connection to the KRaft controllers, because it "
                            "trusts the new CA on that connection only after a restart; run "
                            "`ballast roll --wait` first",
                        kLocksOut);
        }
    }
    return {};
}

Result<void> check_users_have_new_certificates(const ClusterFolder& folder,
                                               const Authorities& authorities) {
    std::vector<std::string> old;
    std::error_code error;
    for (const auto& user : std::filesystem::directory_iterator(users_folder(folder), error)) {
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
                                  "rotate NAME --certificate-only` to issue a new certificate, or "
                                  "`ballast user "
                                  "delete NAME` to delete the user",
                                  join(old, ", ")),
                      kLocksOut);
}

// A node that is down reads its new files when it starts, but a host must first fetch them.
Result<void> check_nodes_have_new_certificates(const AdminCluster& cluster,
                                               const Rotation& rotation,
                                               const Authorities& authorities) {
    TRY(const auto certificates, inspect_certificates(cluster));
    const bool needs_answers =
        is_host_installation(cluster.folder) && !rotation.policy.allow_unavailable;
    for (const auto& certificate : certificates) {
        if (std::ranges::count(cluster.nodes, certificate.whose, &NodeIdentity::name) == 0) {
            continue;
        }
        if (std::ranges::any_of(certificate.ports, [&](const TlsPort& port) {
                return is_of_any(port.presented, authorities.others);
            })) {
            return fail(ErrorKind::refused,
                        fmt::format("cannot remove the old CA: {0} still presents a certificate "
                                    "that it signed; try again in a few seconds, or run `ballast "
                                    "certificates rotate --node {0} --wait`",
                                    certificate.whose),
                        kLocksOut);
        }
        if (needs_answers && certificate.text.empty()) {
            return fail(ErrorKind::refused,
                        fmt::format("cannot remove the old CA: {} does not answer, so its host may "
                                    "not have fetched the new CA; start it first, or add "
                                    "--allow-unavailable and, when it is back, join it with a "
                                    "token from `ballast join-token create --replace HOST`",
                                    certificate.whose),
                        kLocksOut);
        }
    }
    return {};
}

// The name under which nodes and operators reach the coordinator over TLS.
Result<std::string> coordinator_name(const ClusterFolder& folder) {
    if (!runs_in_pods(folder) && !is_host_installation(folder)) {
        return "localhost";
    }
    TRY(const auto text, read_file(folder.coordinator_identity()));
    TRY(const auto identity, parse_json(text));
    return JsonView(identity).string("address");
}

Result<int> issue_certificates(const AdminCluster& cluster, bool leaves_old_authority) {
    const auto& folder = cluster.folder;
    const auto now = SystemClock().wall();
    TRY(const auto address, coordinator_name(folder));
    if (!is_host_installation(folder)) {
        TRY(const auto document, cluster.document());
        TRY(const auto nodes, described_nodes(cluster));
        return ensure_certificates(folder, cluster.name, nodes, now, system_files(), address,
                                   names_for_clients(document, nodes));
    }
    if (leaves_old_authority || next_authority_step(folder) == AuthorityStep::trust) {
        return ensure_coordinator_certificate(folder, address, now);
    }
    TRY(const auto trusted, read_file(folder.ca_certificate()));
    TRY([[maybe_unused]] const bool updated,
        update_file_durably(folder.coordinator().ca_certificate(), trusted, kPrivateFile));
    return 0;
}

Result<int> change_files(const AdminCluster& cluster, const std::function<Result<int>()>& change) {
    TRY(const auto state, lock_state(cluster.folder));
    const auto up = FileLock::take(cluster.folder.lock());
    if (!up && up.error().kind == ErrorKind::refused) {
        return fail(ErrorKind::refused,
                    "another command, such as `ballast up`, is changing the cluster directory: " +
                        up.error().message,
                    coordinator::kPlatformBusy);
    }
    if (!up) {
        return std::unexpected(up.error());
    }
    TRY(const int issued, change());
    TRY_VOID(cluster.save_secrets());
    return issued;
}

Result<int> take_step_once(const AdminCluster& cluster, const Rotation& rotation) {
    int issued = 0;
    if (next_authority_step(cluster.folder) == rotation.step) {
        TRY_VOID(check_rotation(cluster, rotation));
        // A certificate of a CA that is no longer trusted would never be renewed.
        if (rotation.step == AuthorityStep::forget) {
            TRY(issued, issue_certificates(cluster, true));
        }
        TRY_VOID(take_authority_step(cluster.folder, cluster.name, SystemClock().wall()));
    }
    TRY(const int more, issue_certificates(cluster, false));
    return issued + more;
}

Result<int> replace_keys_once(const AdminCluster& cluster, const Rotation& rotation,
                              const RotationBaseline& baseline) {
    TRY_VOID(check_rotation(cluster, rotation));
    const bool on_hosts = is_host_installation(cluster.folder);
    std::vector<std::string> requested;
    for (const auto& node : cluster.nodes) {
        const auto before = baseline.find(node.name);
        if (before == baseline.end()) {
            continue;
        }
        const auto file = cluster.folder.node(node.name).certificate();
        std::error_code error;
        if (on_hosts) {
            requested.push_back(node.name);
        } else if (key_fingerprint(read_file(file).value_or("")) == before->second.key) {
            std::filesystem::remove(file, error);  // a missing certificate gets a new key
        }
        if (error) {
            return std::unexpected(system_error("cannot remove " + file.string(), error.value()));
        }
    }
    if (on_hosts) {
        TRY_VOID(request_new_certificates(cluster.folder, requested));
    }
    TRY(const int issued, issue_certificates(cluster, false));
    return issued + static_cast<int>(requested.size());
}

}  // namespace

bool Rotation::concerns(const std::string& node) const {
    return nodes.empty() || std::ranges::count(nodes, node) != 0;
}

Result<tls::Authority> signing_authority(const ClusterFolder& folder) {
    auto authority = load_authority(folder);
    if (authority || authority.error().kind != ErrorKind::not_found) {
        return authority;
    }
    return fail(ErrorKind::refused,
                is_host_installation(folder)
                    ? std::string("cannot issue certificates, because the coordinator does not "
                                  "have the CA key; run `ballast secrets import` where you ran "
                                  "`ballast nodes prepare`")
                    : fmt::format("cannot issue certificates without the CA and its key ({}); "
                                  "restore {} from a backup",
                                  authority.error().message, folder.pki().string()),
                "CA_KEY_MISSING");
}

Result<void> check_rotation(const AdminCluster& cluster, const Rotation& rotation) {
    TRY([[maybe_unused]] const auto signer, signing_authority(cluster.folder));
    TRY(const auto authorities, read_authorities(cluster.folder));
    if (rotation.step == AuthorityStep::sign) {
        TRY_VOID(check_restarted_since(cluster));
        return check_new_authority_is_trusted(cluster);
    }
    if (rotation.step == AuthorityStep::forget) {
        TRY_VOID(check_users_have_new_certificates(cluster.folder, authorities));
        return check_nodes_have_new_certificates(cluster, rotation, authorities);
    }
    TRY(const auto expires, tls::not_after(authorities.signing));
    if (!rotation.step && expires <= SystemClock().wall()) {
        return fail(ErrorKind::refused,
                    "cannot issue certificates, because the CA has expired; replace it with "
                    "`ballast certificates rotate --ca`",
                    "CA_EXPIRED");
    }
    return {};
}

Result<RotationBaseline> read_baseline(const AdminCluster& cluster, const Rotation& rotation) {
    TRY(const auto certificates, inspect_certificates(cluster));
    RotationBaseline baseline;
    for (const auto& certificate : certificates) {
        if (!rotation.concerns(certificate.whose) ||
            std::ranges::count(cluster.nodes, certificate.whose, &NodeIdentity::name) == 0) {
            continue;
        }
        auto& node = baseline[certificate.whose];
        node.key = key_fingerprint(certificate.text);
        for (const auto& port : certificate.ports) {
            if (!port.presented.empty()) {
                node.ports.push_back(port.name);
            }
        }
    }
    return baseline;
}

Result<int> rotate_files(const AdminCluster& cluster, const Rotation& rotation,
                         const RotationBaseline& baseline) {
    return change_files(cluster, [&] {
        return rotation.step ? take_step_once(cluster, rotation)
                             : replace_keys_once(cluster, rotation, baseline);
    });
}

Result<int> complete_files(const AdminCluster& cluster) {
    return change_files(cluster, [&] { return issue_certificates(cluster, false); });
}

Result<int> leave_old_authority(const AdminCluster& cluster) {
    return change_files(cluster, [&] { return issue_certificates(cluster, true); });
}

Result<int> renew_coordinator_certificate(const AdminCluster& cluster, WallTime now) {
    TRY(const auto lock, lock_state(cluster.folder));
    TRY(const auto address, coordinator_name(cluster.folder));
    TRY(const int issued, ensure_coordinator_certificate(cluster.folder, address, now));
    TRY_VOID(issued == 0 ? Result<void>() : cluster.save_secrets());
    return issued;
}

RotationProgress compare_certificates(const std::vector<KeptCertificate>& certificates,
                                      const std::string& authority, const Rotation& rotation,
                                      const RotationBaseline& baseline) {
    RotationProgress progress;
    for (const auto& certificate : certificates) {
        const auto before = baseline.find(certificate.whose);
        if (before == baseline.end()) {
            continue;
        }
        const bool is_new =
            is_of_any(certificate.text, {authority}) &&
            (rotation.step || key_fingerprint(certificate.text) != before->second.key);
        const auto is_outdated = [&](const TlsPort& port) {
            return !port.presented.empty() && !(is_new && certificate.is_presented_by(port));
        };
        const auto is_silent = [&](const TlsPort& port) {
            return port.presented.empty() &&
                   std::ranges::count(before->second.ports, port.name) != 0;
        };
        if (std::ranges::any_of(certificate.ports, is_outdated)) {
            progress.outdated.push_back(certificate.whose);
        } else if (std::ranges::any_of(certificate.ports, is_silent)) {
            progress.silent.push_back(certificate.whose);
        }
    }
    return progress;
}

Result<RotationProgress> rotation_progress(const AdminCluster& cluster, const Rotation& rotation,
                                           const RotationBaseline& baseline) {
    if (rotation.step == AuthorityStep::trust &&
        next_authority_step(cluster.folder) == AuthorityStep::sign) {
        TRY(auto names, nodes_without_new_authority(cluster));
        return RotationProgress{.outdated = std::move(names), .silent = {}};
    }
    TRY(const auto authorities, read_authorities(cluster.folder));
    TRY(const auto certificates, inspect_certificates(cluster));
    return compare_certificates(certificates, authorities.signing, rotation, baseline);
}

}  // namespace ballast
