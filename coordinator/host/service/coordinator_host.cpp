#include "coordinator/host/service/coordinator_host.hpp"

#include <fmt/format.h>
#include <csignal>
#include "common/base/text.hpp"
#include "common/net/address.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/admin/hosts/host_requests.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/host/install/machine_install.hpp"
#include "coordinator/host/install/machine_prepare.hpp"
#include "coordinator/host/service/host_checks.hpp"
#include "coordinator/host/service/host_node_control.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/pki/host_operator.hpp"
#include "coordinator/platform/hosts/admin_files.hpp"
#include "coordinator/platform/hosts/first_nodes.hpp"
#include "coordinator/platform/hosts/host_placement.hpp"
#include "coordinator/platform/hosts/hosts_file.hpp"
#include "coordinator/platform/hosts/machine_units.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/handouts.hpp"
#include "coordinator/state/helm_release.hpp"
#include "coordinator/state/owned_files.hpp"
#include "coordinator/state/revisions.hpp"

namespace ballast {
namespace {

// Returns whether an earlier `ballast init` has left the directory.
Result<bool> check_may_init(const ClusterFolder& home, const JoinedHost& host) {
    if (!is_present(home.root / file_name::kMachine) && !is_present(home.record())) {
        return false;
    }
    const auto joined = read_joined_hosts(home).value_or(std::vector<JoinedHost>());
    if (expected_hosts(home) > 0 &&
        (joined.empty() || (joined.size() == 1 && joined.front().name == host.name &&
                            joined.front().address == host.address))) {
        return true;
    }
    return fail(ErrorKind::refused,
                fmt::format("{} already has a cluster; `ballast join-token create` lets more hosts "
                            "join, and `ballast node uninstall` removes it from this host",
                            home.root.string()));
}

Result<void> check_first_host_options(const document::Document& document, const JoinedHost& host,
                                      int hosts) {
    TRY_VOID(check_host_identity(host));
    if (hosts < fewest_hosts(document)) {
        return fail(
            ErrorKind::invalid,
            fmt::format(
                "--hosts must be at least {}, because a host runs at most one node of each role",
                fewest_hosts(document)));
    }
    if (!document.kafka.racks.empty() && host.rack.empty()) {
        return fail(
            ErrorKind::invalid,
            "on hosts, a broker has the rack of its host: add --rack, or remove kafka.racks");
    }
    return {};
}

}  // namespace

Result<JoinOutcome> init_cluster(const document::Document& document, const JoinOptions& options,
                                 int hosts) {
    JoinedHost host{.name = options.host.empty() ? own_host_name() : options.host,
                    .address = options.address,
                    .rack = options.rack};
    TRY_VOID(check_first_host_options(document, host, hosts));
    const auto known = find_cluster(document.name, {});
    TRY(auto site, enter_home(document.name, options));
    const ClusterFolder home{site.home};
    TRY(const bool is_repeated, check_may_init(home, host));
    if (known && !is_repeated) {
        return fail(ErrorKind::refused,
                    fmt::format("you already have a cluster named {0} in {1}; choose another name, "
                                "or run `ballast context remove {0}` if it no longer exists",
                                document.name, known->root.string()));
    }
    TRY(const auto homes, homes_for(options, home.root));
    report_software(homes, host.report);
    if (!options.skips_checks) {
        TRY_VOID(check_host({.address = host.address,
                             .software = host.report,
                             .is_new = !is_repeated,
                             .gets_coordinator = true}));
    }
    if (const auto missing = missing_software(host, document.kafka.version); !missing.empty()) {
        return fail(ErrorKind::not_found, missing);
    }
    const ClusterNodes members{
        .cluster = document.name, .coordinator = host.address, .nodes = {}, .born_together = true};
    for (const auto& [path, content] : StateFiles{{kExpectedHosts, std::to_string(hosts)},
                                                  {kMembersChanged, ""},
                                                  {kInstalledHomes, homes_text(homes)},
                                                  {file_name::kNodes, to_json(members)}}) {
        TRY_VOID(store_private_file(home.root / path, content));
    }
    TRY_VOID(change_document(
        home, document,
        {.at = to_rfc3339(SystemClock().wall()), .by = "init", .reason = "ballast init"}));
    TRY_VOID(submit_if_changed(home, document.declared));
    TRY_VOID(make_credentials(home, members));
    if (!is_repeated) {
        TRY_VOID(write_handouts(home, {default_is_unshared()}));
    }
    std::error_code ignored;  // Operators have their keys in their own directories.
    std::filesystem::remove(home.operator_key(), ignored);
    std::filesystem::remove(home.operator_certificate(), ignored);
    site.host = host.name;
    site.address = host.address;
    site.missing_hosts = hosts - 1;
    TRY_VOID(start_as_coordinator(site, host, {.cluster = document.name, .machine = host.name}));
    return site;
}

Result<void> start_as_coordinator(const JoinOutcome& site, JoinedHost host, MachineRecord record) {
    constexpr std::chrono::seconds kStarts{30};
    const SystemClock clock;
    const ClusterFolder home{site.home};
    const HostServiceFiles service(home.root);
    TRY(const auto members, read_members(home));
    TRY_VOID(ensure_coordinator_certificate(home, host.address, clock.wall()));
    TRY(const auto authorities, read_authorities(home));
    TRY(const auto authority, load_authority(home));
    host.subject = new_host_subject();
    host.issuer = authority_digest(authorities.signing);
    TRY(const auto issued, authority.issue({.name = host.subject}));
    host.certificate = issued.certificate;
    TRY(const auto trusted, read_file(home.ca_certificate()));
    record.coordinator = true;
    TRY_VOID(store_private_file(home.root / file_name::kMachine, to_json_text(record)));
    TRY_VOID(save_report(home, host.name, host.report));
    TRY_VOID(save_host(home, host));
    TRY_VOID(store_private_file(service.url(), coordinator_url(host.address)));
    TRY_VOID(store_private_file(service.trusted(), trusted));
    TRY_VOID(store_private_file(service.credentials(), issued.certificate + issued.key));
    // No coordinator starts without this file, so none sees a part of the state.
    TRY_VOID(write_coordinator(home, members.cluster, host.address, node_identities(members)));
    TRY(const auto files, admin_files_of_host(home, clock.wall()));

    SystemProcesses processes;
    TRY_VOID(HostNodeControl(home, site.user, site.with_systemd, processes)
                 .start({.cluster = site.cluster, .coordinator = true}));
    TRY_VOID(in_context(
        run_here(await_coordinator(loopback_of(host.address), clock, clock.steady() + kStarts)),
        "the coordinator did not start; see " + home.coordinator().agent_log().string()));
    TRY_VOID(start_host_service(site));
    return with_privileges([&]() -> Result<void> {
        TRY_VOID(add_cluster_from(operator_files_in(files)));
        TRY(const auto folder, find_cluster(members.cluster, {}));
        return link_to_host(folder, home);
    });
}

std::vector<std::filesystem::path> installed_homes() {
    std::vector<std::filesystem::path> found;
    if (const auto parent = choose_home("", {}, "")) {
        std::error_code absent;
        found.assign(std::filesystem::directory_iterator(*parent, absent), {});
    }
    std::erase_if(found, [](const auto& home) { return !is_present(home / file_name::kMachine); });
    std::ranges::sort(found);
    return found;
}

Result<std::filesystem::path> find_home(const std::string& cluster,
                                        const std::filesystem::path& dir) {
    TRY(const auto home, choose_home(cluster, dir, ""));
    std::vector<std::filesystem::path> found;
    if (cluster.empty() && dir.empty()) {
        found = installed_homes();
    } else if (is_present(home / file_name::kMachine)) {
        found = {home};
    }
    if (found.size() > 1) {
        return fail(ErrorKind::invalid,
                    "several clusters are installed on this host; select one with --name");
    }
    if (found.empty()) {
        return fail(ErrorKind::not_found,
                    fmt::format("no cluster is installed in {}; run this command on a host of the "
                                "cluster, with the --dir that it was installed with",
                                home.string()));
    }
    return found.front();
}

Result<void> stop_service(const JoinOutcome& site, const std::string& name) {
    constexpr std::chrono::minutes kStops{5};
    if (!is_host_name(name)) {  // Root makes a unit's name from it.
        return fail(ErrorKind::invalid, site.home.string() + " has a node with an invalid name");
    }
    if (site.with_systemd &&
        is_present(std::filesystem::path(kUnits) / unit_name(site.cluster, name))) {
        TRY_VOID(with_privileges([&] { return remove_unit(site.cluster, name); }));
    }
    if (name == "host") {
        const auto lock = HostServiceFiles(site.home).lock();
        const auto pid = parse_integer(trim(read_file(lock).value_or(""))).value_or(0);
        if (pid > 1 && is_locked(lock)) {
            ::kill(static_cast<pid_t>(pid), SIGTERM);
        }
        return repeat_until(kStops, [&] { return !is_locked(lock); })
                   ? Result<void>()
                   : fail(ErrorKind::timed_out, "the host service is still running");
    }
    const ClusterFolder home{site.home};
    const auto folder = name == "coordinator" ? home.coordinator() : home.node(name);
    const SystemClock clock;
    SystemProcesses processes;
    TRY_VOID(stop_init(folder, name, processes, clock, clock.steady() + kStops));
    if (const auto jvm = processes.find_jvm(folder)) {
        return fail(ErrorKind::refused,
                    fmt::format("the JVM of {} is running without an agent; stop it with `kill {}`",
                                name, jvm->process.pid));
    }
    return {};
}

}  // namespace ballast
