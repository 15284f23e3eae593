// `ballast init`, `ballast join` and `ballast join-token`.
#include <fmt/format.h>
#include <json/value.h>
#include "common/base/plural.hpp"
#include "common/cluster/limits.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/client/document_file.hpp"
#include "coordinator/host/service/coordinator_host.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/platform/hosts/first_nodes.hpp"
#include "coordinator/platform/local/java_home.hpp"

namespace ballast::cli {
namespace {

constexpr std::int64_t kLongestTtlSeconds = 86400;
constexpr std::int64_t kMostHosts = 1000;

std::string join_command(const api::JoinToken& token) {
    return fmt::format("sudo ballast join {} --token {}{}{}", token.url, token.token,
                       token.host.is_set() ? " --host-name " + *token.host : "",
                       token.address.is_set() ? " --address " + *token.address : "");
}

// The token also becomes part of the command's result.
Result<api::JoinToken> request_join_token(const ClusterChoice& choice,
                                          const api::JoinTokenRequest& request,
                                          Terminal& terminal) {
    TRY(const auto made,
        call_admin(choice,
                   {.method = "POST", .path = "/v1/join-tokens", .body = api::write(request)}));
    add_to_result(made, terminal);
    return api::read<api::JoinToken>(made);
}

Result<int> run_join_token_create(const Reader& read, const ClusterChoice& choice,
                                  Terminal& terminal) {
    api::JoinTokenRequest body{.ttl_seconds = read.duration("ttl") / std::chrono::seconds{1},
                               .replace = read.text("replace")};
    if (read.flag("reusable")) {
        body.reusable = true;
    }
    TRY(const auto made, request_join_token(choice, body, terminal));
    terminal.write(
        fmt::format("Run this command on {} host before {}. On a new host, add --user, --address "
                    "and --rack as needed:\n\n  {}\n",
                    read.flag("reusable") ? "each" : "one", made.expires, join_command(made)));
    return kExitDone;
}

Result<int> run_join_token_revoke(const Reader& /*read*/, const ClusterChoice& choice,
                                  Terminal& terminal) {
    TRY(const auto revoked, call_admin(choice, {.method = "DELETE", .path = "/v1/join-tokens"}));
    terminal.result() = revoked;
    terminal.write(fmt::format("revoked {}\n", counted(revoked["revoked"].asInt(), "join token")));
    return kExitDone;
}

Result<JoinOptions> read_host_options(const Reader& read, const ClusterChoice& choice) {
    TRY_VOID(check_java_home_lasts(read.text("java-home").value_or("")));
    return JoinOptions{.host = read.text("host-name").value_or(""),
                       .address = read.text("address").value_or(""),
                       .rack = read.text("rack").value_or(""),
                       .user = read.text("user").value_or(""),
                       .kafka_home = read.text("kafka-home").value_or(""),
                       .java_home = read.text("java-home").value_or(""),
                       .dir = choice.dir,
                       .creates_user = read.flag("create-user"),
                       .skips_checks = read.flag("skip-checks")};
}

void report_joined(const JoinOutcome& joined, Terminal& terminal) {
    auto& out = terminal.result();
    out["cluster"] = joined.cluster;
    out["host"] = joined.host;
    out["address"] = joined.address;
    out["dir"] = joined.home.string();
    out["systemd"] = joined.with_systemd;
    terminal.write(fmt::format("host {} has joined cluster {} with the address {}\n", joined.host,
                               joined.cluster, joined.address));
    if (!joined.with_systemd) {
        terminal.write(fmt::format(
            "This host does not run systemd, so nothing will start at boot. After each reboot, "
            "run `ballast hosts serve --dir {}` in the background.\n",
            joined.home.string()));
    }

    if (const auto missing = joined.missing_hosts) {
        out["missing_hosts"] = *missing;
        terminal.write(
            *missing == 0
                ? "The nodes are starting; `ballast status` on the first host shows them.\n"
                : fmt::format("The nodes start after {}.\n",
                              counted(*missing, "more host") +
                                  (*missing == 1 ? " has joined" : " have joined")));
    }
}

Result<int> run_join(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto file = read.text("token-file");
    TRY(const auto token, !file
                              ? Result<std::string>(read.text("token").value_or(""))
                              : read_file(*file == "-" ? "/dev/stdin" : *file, kLargestTokenFile));
    TRY(auto options, read_host_options(read, choice));
    options.url = read.argument();
    options.token = token;
    TRY(const auto joined, join_cluster(options));
    report_joined(joined, terminal);
    return kExitDone;
}

Result<int> run_init(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto file, open_document(read.argument()));
    TRY(auto reading, read_document(file, nullptr, {}, document::Reach::network));
    for (const auto& warning : reading.warnings) {
        print_warning(terminal, document::to_string(warning));
    }
    auto& wanted = reading.document;
    wanted.name = !choice.name.empty() ? choice.name : file.cluster.empty() ? "demo" : file.cluster;
    TRY(const auto options, read_host_options(read, choice));
    TRY(const auto joined,
        init_cluster(wanted, options, read.integer("hosts").value_or(fewest_hosts(wanted))));
    terminal.write(
        fmt::format("the coordinator is running at {}\n", coordinator_url(joined.address)));
    report_joined(joined, terminal);
    if (joined.missing_hosts == 0) {
        return kExitDone;
    }
    TRY_VOID(with_privileges([&]() -> Result<void> {
        TRY(const auto token,
            request_join_token({.name = wanted.name}, {.reusable = true}, terminal));
        terminal.write(
            fmt::format("Run this command on each of them before {}:\n\n  {}{}{}\n", token.expires,
                        join_command(token),
                        options.user.empty() ? "" : " --create-user --user " + options.user,
                        options.rack.empty() ? "" : " --rack RACK"));
        return {};
    }));
    return kExitDone;
}

std::vector<OptionSpec> with_host_options(std::vector<OptionSpec> options) {
    options.insert(
        options.end(),
        {{.name = "host-name",
          .value = value(ValueKind::text, "NAME"),
          .help = "Name of this host in the cluster (default: its short hostname)"},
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
          .help = "Java installation directory (default: as for `ballast node install`)"},

         {.name = "create-user",
          .value = flag(),
          .help = "Create --user as a system user if it does not exist"},
         {.name = "skip-checks",
          .value = flag(),
          .help = "Do not check name resolution, ports, clock and Java"},
         result_output()});
    return options;
}

CommandSpec init_spec() {
    return {
        .path = "init",
        .run = run_init,
        .summary = "Start a multi-host cluster on its first host",
        .text =
            "Creates the cluster's CA, starts the coordinator, and prints the `ballast join` "
            "command for the other hosts. Its token is reusable for one hour. The nodes start when "
            "enough hosts have joined. The user who runs this command can then operate the cluster "
            "from this host.",
        .arguments = {{.value = value(ValueKind::file, "FILE"),
                       .help = "The cluster configuration, such as cluster.yaml"}},
        .options = with_host_options(
            {{.name = "address",
              .value = value(ValueKind::text, "ADDRESS"),
              .help = "Hostname or IP address at which other hosts and clients reach this host",
              .required = true},
             {.name = "hosts",
              .value = integer("N", 1, kMostHosts),
              .help = "Number of hosts to wait for (default: the highest number of nodes of one "
                      "role)"}}),
        .examples = {{"sudo ballast init cluster.yaml --address kafka-a.example --user kafka",
                      "Start a cluster"}},
        .exit_codes = {{0, "the coordinator is running"},
                       {1,
                        "the configuration is invalid, or the user, Kafka or Java was not found"},
                       {4, "refused: a check failed, or this host already has the cluster"}},
        .ignores_context = true};
}

CommandSpec join_spec() {
    return {
        .path = "join",
        .run = run_join,
        .summary = "Join this host to a multi-host cluster",
        .text =
            "Checks the coordinator against the CA fingerprint in the token, and this host's name "
            "resolution, ports, clock and Java. It then creates this "
            "host's key, and starts the host service. From then on, the host pulls its nodes "
            "and renewed certificates from the coordinator.\nA host that was installed from a "
            "bundle keeps its name, address, rack and user, and none of its nodes restarts.",
        .arguments = {{.value = value(ValueKind::text, "URL"),
                       .help = "The coordinator, such as https://kafka-a.example:8443"}},
        .options = with_host_options(
            {{.name = "token",
              .value = value(ValueKind::text, "TOKEN"),
              .help = "The token from `ballast join-token create`",
              .one_of = "the token"},
             {.name = "token-file",
              .value = value(ValueKind::file, "FILE"),
              .help = "Read the token from this file, or from standard input with -",
              .one_of = "the token"},
             {.name = "address",
              .value = value(ValueKind::text, "ADDRESS"),
              .help = "Hostname or IP address at which other hosts and clients reach it "
                      "(default: the IP address that the coordinator sees)"}}),
        .examples =
            {{"sudo ballast join https://a.example:8443 --token-file token.txt --user kafka",
              "Join a new host"}},
        .exit_codes = {{0, "the host has joined, and its service was started"},
                       {1, "the user, Kafka or Java was not found, or a file could not be written"},
                       {3, "the coordinator is unreachable"},
                       {4,
                        "refused: the token is wrong, expired or used, the CA does not match it, "
                        "the name or address is taken, or a check failed"}},
        .ignores_context = true};
}

CommandSpec join_token_spec() {
    return {.path = "join-token create",
            .run = run_join_token_create,
            .summary = "Create a token with which hosts can join",
            .text =
                "Prints the `ballast join` command to run on the host. The token works once unless "
                "it is reusable, "
                "and contains the fingerprint of the cluster's CA. The coordinator stores only "
                "its digest. A cluster that was installed from bundles needs `ballast secrets "
                "import` first.",
            .options = {{.name = "ttl",
                         .value = duration("DURATION", 1, kLongestTtlSeconds),
                         .fallback = "1h",
                         .help = "How long the token is valid"},
                        {.name = "replace",
                         .value = value(ValueKind::text, "HOST"),
                         .help = "Let this joined host, or its replacement, join again; that "
                                 "revokes its earlier certificate. For a host that has never "
                                 "joined, name one of its nodes"},
                        {.name = "reusable",
                         .value = flag(),
                         .help = "Let any number of new hosts join until the token expires"},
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

std::vector<CommandSpec> join_rows() {
    return {init_spec(),
            join_spec(),
            join_token_spec(),
            {.path = "join-token revoke",
             .run = run_join_token_revoke,
             .summary = "Revoke all join tokens",
             .text = "Hosts that have already joined are not affected.",
             .options = {result_output()},
             .examples = {{"ballast join-token revoke", "Let no more hosts join"}},
             .exit_codes = {{0, "the tokens were revoked"},
                            {3, "the coordinator is unreachable"},
                            {4, "refused: the cluster does not run on hosts"}}}};
}

}  // namespace ballast::cli
