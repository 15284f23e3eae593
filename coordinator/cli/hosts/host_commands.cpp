// `ballast join`, `ballast join-token` and `ballast hosts`.
#include <fmt/format.h>
#include <sys/wait.h>

#include "common/base/text.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/frame/interrupt_wait.hpp"
#include "coordinator/cli/hosts/host_join.hpp"
#include "coordinator/cli/hosts/host_service.hpp"
#include "coordinator/cli/hosts/host_setup.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/platform/hosts/machine_units.hpp"

namespace ballast::cli {
namespace {

constexpr std::int64_t kLongestTtlSeconds = 86400;

int run_join_token_create(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    Json::Value body;
    body["ttl_seconds"] =
        Json::Int64{std::chrono::duration_cast<std::chrono::seconds>(read.duration("ttl")).count()};
    const auto replaced = read.text("replace");
    if (replaced) {
        body["replace"] = *replaced;
    }
    const auto made =
        call_admin(choice, {.method = "POST", .path = "/v1/join-tokens", .body = body});
    if (!made) {
        return report_error(terminal, made.error());
    }
    terminal.result() = *made;
    terminal.write(fmt::format(
        "Run this command on one host before {}. On a new host, add --user, --address and --rack "
        "as needed:\n\n  sudo ballast join {} --token {}{}\n",
        (*made)["expires"].asString(), (*made)["url"].asString(), (*made)["token"].asString(),
        replaced ? " --host-name " + *replaced : ""));
    return 0;
}

int run_join(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    constexpr std::size_t kLargestTokenFile = 4096;
    const auto file = read.text("token-file");
    const auto token = !file          ? Result<std::string>(read.text("token").value_or(""))
                       : *file == "-" ? read_file("/dev/stdin", kLargestTokenFile)
                                      : read_file(*file, kLargestTokenFile);
    if (!token) {
        return report_error(terminal, token.error());
    }
    const auto joined = join_cluster({.url = read.argument(),
                                      .token = *token,
                                      .host = read.text("host-name").value_or(""),
                                      .address = read.text("address").value_or(""),
                                      .rack = read.text("rack").value_or(""),
                                      .user = read.text("user").value_or(""),
                                      .kafka_home = read.text("kafka-home").value_or(""),
                                      .java_home = read.text("java-home").value_or(""),
                                      .dir = choice.dir});
    if (!joined) {
        return report_error(terminal, joined.error());
    }
    auto& out = terminal.result();
    out["cluster"] = joined->cluster;
    out["host"] = joined->host;
    out["address"] = joined->address;
    out["dir"] = joined->home.string();
    out["systemd"] = joined->with_systemd;
    terminal.write(fmt::format("host {} has joined cluster {} with the address {}\n", joined->host,
                               joined->cluster, joined->address));
    if (!joined->with_systemd) {
        terminal.write(fmt::format(
            "This host does not run systemd, so nothing will start at boot. After each reboot, "
            "run `ballast hosts serve --dir {}` in the background.\n",
            joined->home.string()));
    }
    return 0;
}

std::string listed(const Json::Value& object, const char* key) {
    const auto text =
        join(JsonView(object).strings(key).value_or(std::vector<std::string>()), ", ");
    return text.empty() ? "-" : text;
}

std::string last_contact_of(const Json::Value& host) {
    const auto then = parse_rfc3339(host["last_contact"].asString());
    if (!then) {
        return host["joined"].asBool() ? "never" : "not joined";
    }
    const auto ago = std::chrono::duration_cast<std::chrono::seconds>(SystemClock().wall() - *then);
    return format_duration(std::max(ago, std::chrono::seconds(0))) + " ago";
}

std::string hosts_page(const Json::Value& answer, const Terminal& terminal) {
    Table table({{"HOST"},
                 {"ADDRESS"},
                 {"RACK"},
                 {"NODES"},
                 {"LAST CONTACT"},
                 {"KAFKA"},
                 {"JAVA"},
                 {"PROBLEM"}});
    for (const auto& host : answer["hosts"]) {
        const auto or_dash = [&](const char* key) {
            return host[key].asString().empty() ? "-" : host[key].asString();
        };
        table.add({{or_dash("name")},
                   {or_dash("address")},
                   {or_dash("rack")},
                   {listed(host, "nodes")},
                   {last_contact_of(host)},
                   {listed(host, "kafka_versions")},
                   {host["java_version"].asInt() == 0 ? "-" : host["java_version"].asString()},
                   {host["problem"].asString(), Colour::red}});
    }
    const char* const next =
        answer["node_control"].asString() == "coordinator" ? ""
        : answer["has_ca_key"].asBool()
            ? "\nNodes are added and removed with host bundles until every host with a node has "
              "joined. Run `ballast join-token create` for each.\n"
            : "\nHosts cannot join until the coordinator has the CA key. Run `ballast secrets "
              "import` where you created the host bundles.\n";
    return table.render(terminal) + terminal.suggested(next);
}

int run_hosts_list(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto hosts = call_admin(choice, {.path = "/v1/hosts"});
    if (!hosts) {
        return report_error(terminal, hosts.error());
    }
    print(*hosts, read.output(), hosts_page, terminal);
    return 0;
}

int run_hosts_remove(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto removed =
        is_host_name(read.argument())
            ? call_admin(choice, {.method = "DELETE", .path = "/v1/hosts/" + read.argument()})
            : fail(ErrorKind::invalid, "this is not a host name; `ballast hosts` lists the hosts");
    if (!removed) {
        return report_error(terminal, removed.error());
    }
    terminal.result() = *removed;
    terminal.write(fmt::format(
        "removed host {}; the coordinator no longer accepts its certificate\nStop its host service "
        "and delete its cluster directory when you no longer need the data.\n",
        read.argument()));
    return 0;
}

Result<void> serve_host(const std::filesystem::path& dir, Terminal& terminal) {
    if (dir.empty() || !is_present(HostServiceFiles(dir).credentials())) {
        return fail(ErrorKind::not_found,
                    "--dir must name the cluster directory of a joined host; run `ballast join` "
                    "first");
    }
    const ClusterFolder folder{canonical_folder(dir)};
    const bool with_systemd = has_systemd();
    TRY(const auto user, choose_host_user(folder.root, "", with_systemd));
    TRY_VOID(become_user(user));
    TRY(const auto lock, FileLock::take(HostServiceFiles(folder.root).lock()));
    InterruptWait interrupt;
    SystemProcesses processes;
    HostNodeControl nodes(folder, user, with_systemd, processes);
    const auto log = [&](const std::string& line) {
        terminal.write_error(fmt::format("{} {}\n", to_rfc3339(SystemClock().wall()), line));
    };
    HostService service(folder, nodes, ask_as_host(folder), log);
    log("the host service has started");
    if (!with_systemd) {
        service.start_installed();
    }
    while (!interrupt.wait(service.step())) {
        // Without systemd, the nodes that it started are its children.
        while (::waitpid(-1, nullptr, WNOHANG) > 0) {
        }
    }
    return {};
}

int run_hosts_serve(const Reader& /*read*/, const ClusterChoice& choice, Terminal& terminal) {
    const auto served = serve_host(choice.dir, terminal);
    return served ? 0 : report_error(terminal, served.error());
}

CommandSpec join_spec() {
    return {
        .path = "join",
        .run = run_join,
        .summary = "Join this host to a multi-host cluster",
        .text =
            "Checks the coordinator against the CA fingerprint in the token, creates this "
            "host's key, and starts the host service. From then on, the host pulls its nodes "
            "and renewed certificates from the coordinator.\nA host that was installed from a "
            "bundle keeps its name, address, rack and user, and none of its nodes restarts.",
        .arguments = {{.value = value(ValueKind::text, "URL"),
                       .help = "The coordinator, such as https://kafka-a.example:8443"}},
        .options = {{.name = "token",
                     .value = value(ValueKind::text, "TOKEN"),
                     .help = "The token from `ballast join-token create`",
                     .one_of = "the token"},
                    {.name = "token-file",
                     .value = value(ValueKind::file, "FILE"),
                     .help = "Read the token from this file, or from standard input with -",
                     .one_of = "the token"},
                    {.name = "host-name",
                     .value = value(ValueKind::text, "NAME"),
                     .help = "Name of this host in the cluster (default: its short hostname)"},
                    {.name = "address",
                     .value = value(ValueKind::text, "ADDRESS"),
                     .help = "Hostname or IP address at which other hosts and clients reach it "
                             "(default: the IP address that the coordinator sees)"},
                    {.name = "rack",
                     .value = value(ValueKind::text, "RACK"),
                     .help = "Rack of this host; a broker needs one if the other brokers have one"},
                    {.name = "user",
                     .value = value(ValueKind::text, "USER"),
                     .help = "User that the nodes run as (default: as installed before, or the "
                             "current user)"},
                    {.name = "kafka-home",
                     .value = value(ValueKind::folder, "DIR"),
                     .help = "Kafka installation directory, if it does not come from a package"},
                    {.name = "java-home",
                     .value = value(ValueKind::folder, "DIR"),
                     .help =
                         "Java installation directory (default: as for `ballast node install`)"},
                    result_output()},
        .examples =
            {{"sudo ballast join https://a.example:8443 --token-file token.txt --user kafka",
              "Join a new host"}},
        .exit_codes = {{0, "the host has joined, and its service was started"},
                       {1, "the user, Kafka or Java was not found, or a file could not be written"},
                       {3, "the coordinator is unreachable"},
                       {4,
                        "refused: the token is wrong, expired or used, the CA does not match it, "
                        "or the name or address is taken"}},
        .ignores_context = true};
}

CommandSpec join_token_spec() {
    return {.path = "join-token create",
            .run = run_join_token_create,
            .summary = "Create a token with which one host can join",
            .text =
                "Prints the `ballast join` command to run on the host. The token works once, "
                "and contains the fingerprint of the cluster's CA. The coordinator stores only "
                "its digest, and needs the CA key: run `ballast secrets import` once before.",
            .options = {{.name = "ttl",
                         .value = duration("DURATION", 1, kLongestTtlSeconds),
                         .fallback = "1h",
                         .help = "How long the token is valid"},
                        {.name = "replace",
                         .value = value(ValueKind::text, "HOST"),
                         .help = "Let this joined host, or its replacement, join again; that "
                                 "revokes its earlier certificate"},
                        result_output()},
            .examples = {{"ballast join-token create --ttl 15m", "Create a token for 15 minutes"}},
            .exit_codes = {{0, "the token was created"},
                           {1, "the cluster or the host to replace does not exist"},
                           {3, "the coordinator is unreachable"},
                           {4,
                            "refused: the coordinator does not have the CA key, or the cluster "
                            "does not run on hosts"}}};
}

}  // namespace

std::vector<CommandSpec> host_rows() {
    return {
        join_spec(),
        join_token_spec(),
        {.path = "hosts list",
         .run = run_hosts_list,
         .summary = "List the hosts with their nodes and software",
         .text = "Shows when each host last contacted the coordinator, which Kafka and Java "
                 "versions it has, and any problem that it reports. Hosts that have nodes but have "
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
         .options = {result_output()},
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
