// `ballast hosts`.
#include <fmt/format.h>
#include <sys/wait.h>

#include "common/base/files.hpp"
#include "common/base/plural.hpp"
#include "common/base/program_checksum.hpp"
#include "common/base/text.hpp"
#include "common/base/version.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/security/password_command.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/host/service/host_service.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/platform/hosts/machine_units.hpp"
#include "coordinator/state/newest_version.hpp"

namespace ballast::cli {
namespace {

std::string last_contact_of(const api::HostEntry& host) {
    const auto then = parse_rfc3339(*host.last_contact);
    if (!then) {
        return host.joined ? "never" : "not joined";
    }
    const auto ago = std::chrono::duration_cast<std::chrono::seconds>(SystemClock().wall() - *then);
    return format_duration(std::max(ago, std::chrono::seconds(0))) + " ago";
}

std::string remark_on(const api::HostEntry& host) {
    const auto& problem = host.problem;
    return host.maintenance.is_set() ? fmt::format("in maintenance ({}){}{}", *host.maintenance,
                                                   problem.empty() ? "" : "; ", problem)
                                     : problem;
}

std::string hosts_page(const api::HostList& answer, const Terminal& terminal) {
    Table table({{"HOST"},
                 {"ADDRESS"},
                 {"RACK"},
                 {"NODES"},
                 {"LAST CONTACT"},
                 {"BALLAST"},
                 {"KAFKA"},
                 {"JAVA"},
                 {"PROBLEM"}});
    for (const auto& host : answer.hosts) {
        table.add({{or_dash(host.name)},
                   {or_dash(host.address)},
                   {or_dash(host.rack)},
                   {or_dash(join(host.nodes, ", "))},
                   {last_contact_of(host)},
                   {or_dash(*host.ballast->installed)},
                   {or_dash(join(host.kafka_versions, ", "))},
                   {host.java_version == 0 ? "-" : std::to_string(host.java_version)},
                   {remark_on(host), host.maintenance.is_set() ? Colour::yellow : Colour::red}});
    }
    if (const auto missing = *answer.missing_hosts; missing > 0) {
        return table.render(terminal) +
               terminal.suggested(fmt::format("\nThe nodes wait for {}. `ballast join-token "
                                              "create` prints the command to run there.\n",
                                              counted(missing, "more host")));
    }
    const char* const next =
        answer.node_control == "coordinator" ? ""
        : answer.has_ca_key
            ? "\nThe coordinator cannot add or remove nodes until every host with a node has "
              "joined. Run `ballast join-token create` for each, and the printed command on that "
              "host.\n"
            : "\nHosts cannot join until the coordinator has the CA key. Run `ballast secrets "
              "import` where you created the host bundles.\n";
    return table.render(terminal) + terminal.suggested(next);
}

int run_hosts_list(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto hosts = call_admin(choice, {.path = "/v1/hosts"});
    return print_or_report(hosts, read.output(), hosts_page, terminal);
}

Result<int> run_hosts_remove(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    if (!is_host_name(read.argument())) {
        return fail(ErrorKind::invalid, "this is not a host name; `ballast hosts` lists the hosts");
    }
    TRY(terminal.result(),
        call_admin(choice, {.method = "DELETE", .path = "/v1/hosts/" + read.argument()}));
    terminal.write(
        fmt::format("removed host {}; the coordinator no longer accepts its certificate\nRun "
                    "`ballast node uninstall` on that host.\n",
                    read.argument()));
    if (read.flag("rotate-password")) {
        return rotate_inter_broker_password(read, choice, terminal);
    }
    terminal.write(terminal.suggested(
        "If it has ever run a node, it still knows the inter-broker password, which gives full "
        "access to Kafka. To end that, run `ballast secrets rotate`.\n"));
    return 0;
}

Result<int> run_hosts_serve(const Reader& /*read*/, const ClusterChoice& choice,
                            Terminal& terminal) {
    const auto& dir = choice.dir;
    if (dir.empty() || !is_present(HostServiceFiles(dir).credentials())) {
        return fail(ErrorKind::not_found,
                    "--dir must name the cluster directory of a joined host; run `ballast join` "
                    "first");
    }
    const ClusterFolder folder{canonical_folder(dir)};
    TRY(const auto site, enter_installed_host(folder.root));
    const HostServiceFiles files(folder.root);
    TRY(const auto lock, FileLock::take(files.lock()));
    // The disk may be full.
    (void)write_file_durably(files.checksum(), own_checksum(), kPrivateFile);
    (void)write_file_durably(files.version(), version(), kPrivateFile);
    (void)remember_version(folder, VersionRecord::host_service);
    InterruptWait interrupt;
    SystemProcesses processes;
    HostNodeControl nodes(folder, site.user, site.with_systemd, processes);
    const auto log = [&](const std::string& line) {
        terminal.write_error(fmt::format("{} {}\n", to_rfc3339(SystemClock().wall()), line));
    };
    HostService service(folder, nodes, ask_as_host(folder), log);
    log("the host service has started");
    if (!site.with_systemd) {
        service.start_installed();
    }
    while (!interrupt.wait(service.step())) {
        service.follow_update(site);
        // Without systemd, the nodes that it started are its children.
        while (::waitpid(-1, nullptr, WNOHANG) > 0) {
        }
    }
    return 0;
}

}  // namespace

std::vector<CommandSpec> host_rows() {
    return {
        {.path = "hosts list",
         .run = run_hosts_list,
         .summary = "List the hosts with their nodes and software",
         .text = "Shows when each host last contacted the coordinator, which Kafka and Java "
                 "versions it has, its maintenance, and any problem that it reports. Hosts that "
                 "have nodes but have "
                 "not joined are listed by address.",
         .options = {output({"table", "json", "yaml"})},
         .examples = {{"ballast hosts list", "List the hosts"}},
         .exit_codes = {{0, "the hosts were listed"},
                        {1, "the cluster does not exist"},
                        {3, "the coordinator is unreachable"},
                        {4, "refused: the cluster does not run on hosts"}}},
        {.path = "hosts remove",
         .run = run_hosts_remove,
         .summary = "Remove a host that has no nodes",
         .text = "The coordinator forgets the host and no longer accepts its certificate. Nothing "
                 "on the host is deleted.",
         .arguments = {{.value = value(ValueKind::text, "HOST"),
                        .help = "The host, as `ballast hosts` names it"}},
         .options =
             {{.name = "rotate-password",
               .value = flag(),
               .help = "Then rotate the inter-broker password, as `ballast secrets rotate` does"},
              result_output()},
         .examples = {{"ballast hosts remove d", "Remove host d"}},
         .exit_codes = {{0, "the host was removed"},
                        {1, "the cluster or the host does not exist"},
                        {3, "the coordinator is unreachable"},
                        {4, "refused: the host still has nodes"}}},
        {.path = "hosts serve",
         .run = run_hosts_serve,
         .summary = "Run the host service in the foreground",
         .text = "`ballast join` starts this service, which pulls the host's assignment from the "
                 "coordinator. On a host without systemd, run it at each boot; it then also starts "
                 "the host's nodes. Stopping it stops no node.",
         .examples = {{"ballast hosts serve --dir /srv/ballast/demo",
                       "Start the nodes and follow the coordinator"}},
         .exit_codes = {{0, "it was stopped by a signal"},
                        {1, "this host has not joined"},
                        {4, "refused: it is already running, or the nodes belong to another user"}},
         .ignores_context = true}};
}

}  // namespace ballast::cli
