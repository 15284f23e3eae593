// `ballast nodes prepare`, `ballast node install` and `ballast coordinator move`: clusters on
// machines of their own.
#include <fmt/format.h>

#include "common/base/text.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/install/machine_install.hpp"
#include "coordinator/cli/install/machine_prepare.hpp"
#include "coordinator/cli/install/prepared_archives.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/scaling/balance_requests.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

std::string in_words(const InstalledMachine& made) {
    std::string out;
    if (!made.ended.empty()) {
        out += fmt::format("stopped because they are no longer part of the cluster: {}\n",
                           join(made.ended, ", "));
    }
    if (!made.has_part) {
        return out + fmt::format(
                         "This host is no longer part of the cluster. The data of its nodes "
                         "remains in {}; delete it when you no longer need it.\n",
                         made.home.string());
    }
    return out + (made.started.empty() ? "all services on this host are already running\n"
                                       : fmt::format("started: {}\n", join(made.started, ", ")));
}

Json::Value installed_result(const InstalledMachine& made) {
    Json::Value out;
    out["dir"] = made.home.string();
    out["started"] = json_names(made.started);
    out["removed"] = json_names(made.ended);
    out["in_cluster"] = made.has_part;
    out["systemd"] = made.kept_by_systemd;
    return out;
}

}  // namespace

int run_nodes_prepare(const NodesPrepareOptions& options, const ClusterChoice& choice,
                      Terminal& terminal) {
    const auto made = prepare_machines({.document = options.document,
                                        .hosts = options.hosts,
                                        .output = options.output,
                                        .name = choice.name,
                                        .dir = choice.dir,
                                        .check_empty = release_brokers});
    if (!made) {
        return report_error(terminal, made.error());
    }
    terminal.result() = bundles_result(*made);
    terminal.write(archive_table(*made, terminal));
    terminal.write(fmt::format(
        "\nOn each host, install its bundle:  ballast node install ARCHIVE\nThen check from here:  "
        "ballast status --name {0}\nTo manage the cluster from elsewhere:  ballast context add {0} "
        "--archive {1}\nThe bundles contain private keys. Hosts and clients use the ports listed "
        "in docs/install-hosts.md. Kafka and ZooKeeper traffic is plaintext unless you configure "
        "TLS, so restrict access to that network.\n",
        made->layout.cluster.cluster, made->archives.back().filename().string()));
    return 0;
}

int run_coordinator_move(const CoordinatorMoveOptions& options, const ClusterChoice& choice,
                         Terminal& terminal) {
    const auto folder = find_cluster(choice.name, choice.dir);
    if (!folder) {
        return report_error(terminal, folder.error());
    }
    if (!is_on_machines(*folder)) {
        return report_error(terminal,
                            {ErrorKind::refused,
                             folder->root.string() +
                                 " is a single-host cluster, so its coordinator cannot be moved",
                             {}});
    }
    const auto in_force = document_in_force(choice);  // its machine may be lost
    const auto made =
        prepare_machines({.document = folder->document(),
                          .hosts = options.hosts,
                          .output = options.output,
                          .name = {},
                          .dir = folder->root,
                          .coordinator = options.machine,
                          .without_journal = options.without_journal,
                          .decided = in_force ? std::optional(*in_force) : std::nullopt});
    if (!made) {
        return report_error(terminal, made.error());
    }
    terminal.result() = bundles_result(*made);
    terminal.write(archive_table(*made, terminal));
    terminal.write(fmt::format(
        "\nTo move the coordinator, run `ballast node install ARCHIVE` first on its current host, "
        "then on {}, then on the other hosts.\nOn other operator workstations, run: ballast "
        "context add {} --archive {}\n",
        options.machine, made->layout.cluster.cluster, made->archives.back().filename().string()));
    return 0;
}

int run_node_install(const NodeInstallOptions& options, const ClusterChoice& choice,
                     Terminal& terminal) {
    const auto made = install_machine({.archive = options.archive,
                                       .user = options.user,
                                       .kafka_home = options.kafka_home,
                                       .java_home = options.java_home,
                                       .dir = choice.dir});
    if (!made) {
        return report_error(terminal, made.error());
    }
    terminal.result() = installed_result(*made);
    terminal.write(in_words(*made));
    if (!made->kept_by_systemd && made->has_part) {
        terminal.write(
            "This host does not run systemd, so the services will not start at boot. Run this "
            "command again after each reboot.\n");
    }
    return 0;
}

}  // namespace ballast::cli
