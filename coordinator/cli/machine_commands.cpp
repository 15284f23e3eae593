// `ballast nodes prepare`, `ballast node install` and `ballast coordinator move`: clusters on
// machines of their own.
#include <fmt/format.h>

#include "common/text.hpp"
#include "coordinator/cli/cluster/cluster_index.hpp"
#include "coordinator/cli/cluster/helm_release.hpp"
#include "coordinator/cli/commands.hpp"
#include "coordinator/cli/coordinator_questions.hpp"
#include "coordinator/cli/errors.hpp"
#include "coordinator/cli/machines/machine_install.hpp"
#include "coordinator/cli/machines/machine_prepare.hpp"
#include "coordinator/cli/prepared_archives.hpp"

namespace ballast::cli {
namespace {

std::string in_words(const InstalledMachine& made) {
    std::string out;
    if (!made.ended.empty()) {
        out +=
            fmt::format("ended, since the cluster has them no more: {}\n", join(made.ended, ", "));
    }
    if (!made.has_part) {
        return out + fmt::format(
                         "This machine has no part in the cluster any more. What its nodes "
                         "left is in {}: delete it when nobody needs it.\n",
                         made.home.string());
    }
    return out + (made.started.empty() ? "all of it runs already\n"
                                       : fmt::format("started: {}\n", join(made.started, ", ")));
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
    terminal.write(archive_table(*made, terminal));
    terminal.write(fmt::format(
        "\nOn each machine, with its own archive:  ballast node install ARCHIVE\n"
        "Then, here:  ballast status --name {0}\n"
        "On another machine:  ballast context add {0} --archive {1}\n"
        "The archives hold private keys. Machines reach each other, and clients the brokers, on "
        "the "
        "ports that docs/machines.md lists: in clear, so keep others out of that network.\n",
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
                             folder->root.string() + " is a cluster of this machine alone: its "
                                                     "coordinator stays where the nodes are",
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
    terminal.write(archive_table(*made, terminal));
    terminal.write(fmt::format(
        "\n`ballast node install ARCHIVE` moves it: on the machine that had it, then on "
        "{}, then on the others.\nOperators elsewhere: ballast context add {} "
        "--archive {}\n",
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
    terminal.write(in_words(*made));
    if (!made->kept_by_systemd && made->has_part) {
        terminal.write(
            "There is no systemd to start it after a boot: run this command again then.\n");
    }
    return 0;
}

}  // namespace ballast::cli
