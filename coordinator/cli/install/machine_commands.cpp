// `ballast nodes prepare`, `ballast node install` and `ballast coordinator move`: clusters on
// machines of their own.
#include <fmt/format.h>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/http/server.hpp"
#include "coordinator/cli/client/coordinator_absence.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/install/prepared_archives.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/install/machine_install.hpp"
#include "coordinator/host/install/machine_prepare.hpp"
#include "coordinator/host/service/host_checks.hpp"
#include "coordinator/plan/changes/change_gate.hpp"
#include "coordinator/platform/hosts/bundle_generation.hpp"
#include "coordinator/platform/local/java_home.hpp"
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
    if (!made.outdated.empty()) {
        out += fmt::format(
            "running with another jvm.home, logging.format or metrics than this bundle has: "
            "{}\n`ballast diff` shows whether they differ from the cluster configuration, and "
            "`ballast apply` restarts them with it.\n",
            join(made.outdated, ", "));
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
    return json_object({{"dir", made.home.string()},
                        {"started", text_array(made.started)},
                        {"removed", text_array(made.ended)},
                        {"in_cluster", made.has_part},
                        {"systemd", made.kept_by_systemd},
                        {"generation", Json::Int64{made.generation}},
                        {"needs_restart", text_array(made.outdated)}});
}

Result<document::Document> ask_in_force(const ClusterFolder& folder) {
    auto in_force = document_in_force({.dir = folder.root});
    // A failure of TLS has another code. New bundles are the repair for that.
    if (!in_force && in_force.error().kind == ErrorKind::unreachable &&
        (in_force.error().code.empty() || in_force.error().code == http::kBusy) &&
        !coordinator_absence(folder)) {
        in_force.error().kind = ErrorKind::timed_out;
    }
    return in_force;
}

// If the coordinator does not answer, the hosts still refuse bundles with other members.
std::optional<ClusterNodes> ask_changed_members(const ClusterFolder& folder) {
    const auto hosts = ask({.dir = folder.root}, {.target = "/v1/hosts"});
    const auto members =
        parse_cluster_nodes(hosts ? JsonView(*hosts).string("changed_members").value_or("") : "");
    return members ? std::optional(*members) : std::nullopt;
}

void report_bundles(const PreparedMachines& made, Terminal& terminal) {
    terminal.result() = bundles_result(made);
    if (!made.warning.empty()) {
        print_warning(terminal, made.warning);
    }
    terminal.write(archive_table(made, terminal));
    if (!made.delivered.empty()) {
        terminal.write(fmt::format("\nThe bundles contain these changes:\n  {}\n",
                                   join(made.delivered, "\n  ")));
    }
    if (!made.pending.empty()) {
        terminal.write(fmt::format(
            "\nThe file also differs from the cluster configuration in these keys, which bundles "
            "do not change:\n  {}\n"
            "If you want these changes, run `ballast apply FILE` after you install the bundles.\n",
            join(made.pending, "\n  ")));
    }
}

Result<int> run_nodes_prepare(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto confirm = [&](const coordinator::DocumentChange& change) -> Result<void> {
        return confirm_effects(coordinator::effects_of(change), read_consent(read), "yes",
                               terminal);
    };
    TRY(const auto made, prepare_machines({.document = read.all_arguments().at(0),
                                           .hosts = read.all_arguments().at(1),
                                           .output = read.text("output").value_or(""),
                                           .name = choice.name,
                                           .dir = choice.dir,
                                           .check_empty = check_brokers_empty,
                                           .in_force = ask_in_force,
                                           .confirm = confirm,
                                           .generation = read.integer("generation").value_or(0),
                                           .changed_members = ask_changed_members,
                                           .fetches_ca_key = read.flag("fetch-ca-key")}));
    report_bundles(made, terminal);
    terminal.write(fmt::format(
        "\nOn each host, install its bundle:  sudo ballast node install ARCHIVE --user USER\nThen "
        "check from here:  "
        "ballast status --name {0}\nTo manage the cluster from elsewhere:  ballast context add {0} "
        "--archive {1}\nThe bundles contain private keys. Hosts and clients use the ports listed "
        "in docs/install-hosts.md. Unless the cluster is strict or has TLS, its traffic is "
        "plaintext, so restrict access to that network.\nHosts that have joined need no more "
        "bundles; see docs/host-bundles.md.\n",
        made.layout.cluster.cluster, made.archives.back().filename().string()));
    return 0;
}

Result<int> run_coordinator_move(const Reader& read, const ClusterChoice& choice,
                                 Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    if (!is_on_machines(folder)) {
        return fail(
            ErrorKind::refused,
            folder.root.string() + " is a single-host cluster, so its coordinator cannot be moved");
    }
    TRY(const auto made, prepare_machines({.document = {},
                                           .hosts = read.all_arguments().at(1),
                                           .output = read.text("output").value_or(""),
                                           .name = {},
                                           .dir = folder.root,
                                           .coordinator = read.argument(),
                                           .without_journal = read.flag("without-journal"),
                                           .in_force = ask_in_force,
                                           .changed_members = ask_changed_members}));
    report_bundles(made, terminal);
    terminal.write(fmt::format(
        "\nTo move the coordinator, run `ballast node install ARCHIVE` first on {}{}, then on the "
        "other hosts.\nOther workstations learn the new address from the agents.\n",
        read.flag("without-journal") ? "" : "its current host, then on ", read.argument()));
    return 0;
}

Result<int> run_node_install(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY_VOID(check_java_home_lasts(read.text("java-home").value_or("")));
    TRY(const auto made, install_machine({.archive = read.argument(),
                                          .user = read.text("user").value_or(""),
                                          .kafka_home = read.text("kafka-home").value_or(""),
                                          .java_home = read.text("java-home").value_or(""),
                                          .dir = choice.dir,
                                          .replace_ca = read.flag("replace-ca")}));
    terminal.result() = installed_result(made);
    terminal.write(in_words(made));
    if (const auto own = made.address.empty() ? std::string() : resolve_own_address(made.address);
        !own) {
        print_warning(terminal,
                      own.error().message +
                          "; if this is another host's bundle, run `ballast node uninstall`");
    }
    if (!made.kept_by_systemd && made.has_part && !is_present(made.home / kHostServiceFolder)) {
        terminal.write(
            "This host does not run systemd, so the services will not start at boot. Run this "
            "command again after each reboot.\n");
    }
    return 0;
}

CommandSpec nodes_prepare_spec() {
    CommandSpec spec{
        .path = "nodes prepare",
        .run = run_nodes_prepare,
        .summary = "Create the host bundles for a multi-host cluster",
        .text =
            "Assigns the nodes of the cluster configuration to the hosts in HOSTS, and creates "
            "their keys and certificates. It writes one bundle for each host, and an operator "
            "bundle for managing the cluster from other workstations. The private key of the "
            "cluster's CA stays on this host.\nAfter you change HOSTS, run the command again. It "
            "keeps all existing keys and creates only what is new. The bundles of a running "
            "cluster contain the configuration in force; from FILE they take only kafka.replicas, "
            "jvm.home, logging.format and metrics. The command lists the other differences, which "
            "need `ballast apply`.",
        .arguments =
            {{.value = value(ValueKind::file, "FILE"),
              .help = "The cluster configuration, such as cluster.yaml"},
             {.value = value(ValueKind::file, "HOSTS"),
              .help =
                  "The hosts file, in the form hosts: {a: {address: kafka-a.example}, b: ...}"}},
        .options = {{.name = "output",
                     .value = value(ValueKind::folder, "DIR"),
                     .help = "Directory for the bundles (default: the current directory)"},
                    {.name = "generation",
                     .value = integer("N", 1, kMaxGeneration),
                     .help = "Generation of the bundles, if this cluster directory is behind the "
                             "hosts (default: its last one plus 1)"},
                    {.name = "fetch-ca-key",
                     .value = flag(),
                     .help =
                         "First copy the CA key from the coordinator into this cluster directory"},
                    result_output("output-format")},
        .examples = {{"ballast nodes prepare cluster.yaml hosts.yaml",
                      "Write the bundles to the current directory"}},
        .exit_codes = {
            {0, "the bundles were written"},
            {1, "the cluster configuration is invalid, or a file could not be read or written"},
            {2, "the command line is wrong, or HOSTS is invalid or does not fit the cluster"},
            {4,
             "refused: the change is not allowed for a cluster that already has data, or was not "
             "confirmed"}}};
    return with_consents(std::move(spec), {Risk::loss, Risk::less_security});
}

CommandSpec node_install_spec() {
    return {
        .path = "node install",
        .run = run_node_install,
        .summary = "Install a host bundle and start its nodes",
        .text =
            "Run this command on the host that the bundle was created for. It installs systemd "
            "units that supervise the nodes and start them at boot. On a host without systemd, it "
            "starts the nodes directly, and you must run it again after each reboot.\nInstalling a "
            "newer bundle updates the files without restarting nodes, and stops nodes that were "
            "removed from the cluster. A bundle that is older than the installed one is refused. "
            "Later installations keep the user and the Kafka and Java directories.",
        .arguments = {{.value = value(ValueKind::file, "ARCHIVE"),
                       .help = "The host bundle CLUSTER-HOST.tar.gz from `ballast nodes prepare`"}},
        .options =
            {{.name = "user",
              .value = value(ValueKind::text, "USER"),
              .help =
                  "User that the nodes run as (default: as installed before, or the current user)"},
             {.name = "kafka-home",
              .value = value(ValueKind::folder, "DIR"),
              .help = "Kafka installation directory (default: as installed before, or that of the "
                      "package ballast-kafka-VERSION)"},
             {.name = "java-home",
              .value = value(ValueKind::folder, "DIR"),
              .help = "Java installation directory (default: as installed before, or found in the "
                      "same way as by `ballast up`)"},
             {.name = "replace-ca",
              .value = flag(),
              .help = "Install a bundle that has another CA than this host. Its nodes cannot reach "
                      "hosts that still have the old CA"},
             result_output()},
        .examples = {{"sudo ballast node install demo-a.tar.gz --user kafka",
                      "Install the bundle of host a and run its nodes as user kafka"}},
        .exit_codes = {{0, "the bundle is installed, and its nodes were started"},
                       {1, "Java, Kafka or a required file is missing"},
                       {4,
                        "refused: the bundle is older than the installed one, the directory "
                        "belongs to another host, cluster or user, root or systemd is required, a "
                        "node cannot join, or a removed broker still has partitions"}}};
}

CommandSpec coordinator_move_spec() {
    return {.path = "coordinator move",
            .run = run_coordinator_move,
            .summary = "Move the coordinator to another host",
            .text =
                "Sets `coordinator:` in HOSTS and recreates the bundles, as `ballast nodes "
                "prepare` does. The coordinator moves with its journal, CA key, users, tokens and "
                "joined hosts when you install the bundles: first on its current host, then on the "
                "new one, then on the others. The nodes keep running. Do not start an operation "
                "or change users, tokens or hosts until the move is complete.",
            .arguments = {{.value = value(ValueKind::text, "HOST"),
                           .help = "The new host, as named in HOSTS"},
                          {.value = value(ValueKind::file, "HOSTS"),
                           .help = "The hosts file, such as hosts.yaml"}},
            .options = {{.name = "output",
                         .value = value(ValueKind::folder, "DIR"),
                         .help = "Directory for the bundles (default: the current directory)"},
                        {.name = "without-journal",
                         .value = flag(),
                         .help = "Move without the journal because the old host is lost; the new "
                                 "coordinator has no record of earlier operations"},
                        result_output("output-format")},
            .examples = {{"ballast coordinator move b hosts.yaml",
                          "Create bundles that move the coordinator to host b"}},
            .exit_codes = {{0, "the bundles were written"},
                           {1, "the bundles could not be written, or the cluster does not exist"},
                           {2, "the command line is wrong, or HOSTS is invalid or lacks that host"},
                           {4,
                            "refused: an operation is in progress, the coordinator is not "
                            "responding, or this is a single-host cluster"}}};
}

}  // namespace

std::vector<CommandSpec> machine_rows() {
    return {node_install_spec(), nodes_prepare_spec(), coordinator_move_spec()};
}

}  // namespace ballast::cli
