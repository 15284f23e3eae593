// `ballast token`: named API tokens, with which events show who asked for a change.
#include <fmt/format.h>

#include "common/base/display_width.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/cluster/operator_access.hpp"
#include "coordinator/admin/tokens/named_tokens.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/security/certificate_refresh.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/pki/host_operator.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/cluster_site.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

Result<int> run_token_create(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    api::TokenRequest request{.name = read.argument(), .role = read.text("role").value_or("")};
    if (read.flag("read-records")) {
        request.read_records = true;
    }
    TRY(const auto created,
        call_admin(choice, {.method = "POST", .path = "/v1/tokens", .body = api::write(request)}));
    add_to_result(created, terminal);
    terminal.write_error(
        fmt::format("created the token {} with the role {}; its secret is shown only once\n",
                    read.argument(), request.role));
    // With JSON or YAML, write() goes to standard error, which often ends up in a log.
    if (!terminal.collects_result()) {
        terminal.write(printable(created["token"].asString()) + "\n");
    }
    return kExitDone;
}

std::string token_page(const api::NamedTokens& answer, const Terminal& terminal) {
    if (answer.tokens.empty()) {
        return "there are no named tokens; create one with `ballast token create NAME --role "
               "operator`\n";
    }
    Table table({{"NAME"}, {"ROLE"}, {"CREATED"}, {"CREATED BY"}, {"READS RECORDS"}});
    for (const auto& token : answer.tokens) {
        table.add({{token.name},
                   {token.role},
                   {token.created},
                   {token.created_by},
                   {*token.read_records ? "yes" : "no"}});
    }
    return table.render(terminal);
}

int run_token_list(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto tokens = call_admin(choice, {.path = "/v1/tokens"});
    return print_or_report(tokens, read.output(), token_page, terminal);
}

// Whoever replaces the default token keeps access. The coordinator's host needs no help with that.
Result<void> follow_default_token(const ClusterChoice& choice, const std::string& token) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    if (!is_on_machines(folder)) {
        return {};
    }
    if (!token.empty()) {
        TRY_VOID(write_file_durably(folder.coordinator_token(), "operator:" + token + "\n",
                                    kPrivateFile));
    }
    const auto subject = [&] {
        return subject_name(read_file(folder.operator_certificate()).value_or(""));
    };
    const auto before = subject();
    (void)renew_from_host(folder, SystemClock().wall());
    if (subject() != before || name_in_subject(before) != kDefaultOperator) {
        return {};
    }
    TRY_VOID(refresh_workstation(choice, folder, true));
    return {};
}

Result<int> run_token_revoke(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& name = read.argument();
    if (name.contains('/')) {  // It would select another path.
        return fail(ErrorKind::invalid, "a token's name cannot contain '/'");
    }
    AdminCall call{.method = "DELETE", .path = "/v1/tokens/" + name};
    for (const char* const option : {"also", "keep"}) {
        if (const auto names = read.texts(option); !names.empty()) {
            call.query[option] = join(names, ",");
        }
    }
    TRY(auto answer, call_admin(choice, call));
    Json::Value token;
    answer.removeMember("token", &token);
    add_to_result(answer, terminal);
    for (const auto& one : answer.get("revoked", text_array(std::vector{name}))) {
        terminal.write(printable(fmt::format("revoked the token {} and ended its browser sessions",
                                             one.asString())) +
                       "\n");
    }
    for (const auto& one : answer["fetched"]) {
        terminal.write(
            printable(fmt::format("its holder may have {}; replace that with: {}",
                                  one["what"].asString(), one["replace_with"].asString())) +
            "\n");
    }
    if (name == kDefaultOperator) {
        terminal.write("what shared bundles fetched before 0.6.0 is not recorded\n");
        if (const auto followed = follow_default_token(choice, token.asString()); !followed) {
            print_warning(terminal,
                          "this workstation needs a new bundle from the coordinator's host: " +
                              followed.error().message);
        }
    }
    std::vector<std::string> gaps;
    for (const auto& gap : answer["not_enforced"]) {
        gaps.push_back(gap.asString());
    }
    if (!gaps.empty()) {
        return fail(
            ErrorKind::refused,
            fmt::format(
                "the token is revoked, but its operator certificate may still "
                "work: {}. Repeat the command to check again; `ballast health` also reports this",
                join(gaps, "; ")),
            "REVOCATION_NOT_ENFORCED");
    }
    return kExitDone;
}

Result<Json::Value> identify_token(const ClusterFolder& folder, const std::string& secret) {
    TRY(auto asked, find_coordinator(folder));
    asked.token = secret;
    asked.has_named_token = false;  // the advice about a stored token does not apply yet
    auto caller = ask_coordinator(asked, {.target = "/v1/whoami"});
    if (!caller && caller.error().code == "UNAUTHENTICATED") {
        return fail(ErrorKind::refused,
                    "the coordinator does not accept this token, so it was not stored; it was "
                    "revoked or belongs to another cluster. Ask an operator to run `ballast token "
                    "create`",
                    caller.error().code);
    }
    return caller;
}

Result<int> run_token_use(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    const auto stored = cli_token_file(folder);
    if (read.flag("reset")) {
        std::error_code error;
        std::filesystem::remove(stored, error);
        if (error) {
            return std::unexpected(system_error("cannot remove " + stored.string(), error.value()));
        }
        terminal.result()["name"] = Json::Value();
        terminal.result()["role"] = Json::Value();
        terminal.write("this CLI now uses the cluster's default token\n");
        return kExitDone;
    }
    TRY(const auto release, read_release(folder));
    if (release) {
        return fail(ErrorKind::refused,
                    "in Kubernetes, everyone's commands run in the coordinator's pod, so all of "
                    "them would be recorded under this token's name; send the token to the HTTP "
                    "API instead",
                    "RUNS_IN_KUBERNETES");
    }
    TRY(const auto secret, read_offered_token(read.text("file").value_or("")));
    TRY(const auto caller, identify_token(folder, secret));
    TRY_VOID(write_file_durably(stored, secret + "\n", kPrivateFile));
    add_to_result(caller, terminal);
    terminal.write(printable(fmt::format("this CLI now uses the token {} with the role {}",
                                         caller["name"].asString(), caller["role"].asString())) +
                   "\n");
    return kExitDone;
}

CommandSpec token_create_spec() {
    return {.path = "token create",
            .run = run_token_create,
            .summary = "Create a named API token",
            .text =
                "Events show the token's name for every change that is made with it. A viewer can "
                "only read, and an operator can do everything, including creating tokens. The "
                "secret is printed once on standard output. The cluster stores only its digest.",
            .arguments = {{.value = value(ValueKind::text, "NAME"),
                           .help = "The person or program that uses the token"}},
            .options = {{.name = "role",
                         .value = choice("ROLE", {"viewer", "operator"}),
                         .help = "The token's role",
                         .required = true},
                        {.name = "read-records",
                         .value = flag(),
                         .help = "Also allow reading the records of all topics"},
                        result_output()},
            .examples = {{"ballast token create alice --role operator", "Create a token for Alice"},
                         {"ballast token create grafana --role viewer",
                          "Create a read-only token for a program"}},
            .exit_codes = {{0, "the token was created"},
                           {3, "the coordinator is unreachable"},
                           {4, "the name is taken, or the CLI's token is not an operator's"}}};
}

CommandSpec token_list_spec() {
    return {.path = "token list",
            .run = run_token_list,
            .summary = "List the named API tokens",
            .text = "The list contains neither secrets nor the cluster's default token.",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast token list", "List the tokens and who created them"}},
            .exit_codes = {{0, "the result was printed"},
                           {3, "the coordinator is unreachable"},
                           {4, "the CLI's token is not an operator's"}}};
}

CommandSpec token_revoke_spec() {
    return {
        .path = "token revoke",
        .run = run_token_revoke,
        .summary = "End the access of a person or program",
        .text =
            "The token, its operator certificates and its browser sessions stop working "
            "immediately, also on open connections. Each token that it created must be named with "
            "--also or --keep. The result lists the passwords and backups that it fetched.\n"
            "On hosts, the name `operator` replaces the default token and the certificate that "
            "shared bundles have. This CLI and the one on the coordinator's host keep their "
            "access.",
        .arguments = {{.value = value(ValueKind::text, "NAME"), .help = "The token's name"}},
        .options = {{.name = "also",
                     .value = value(ValueKind::text, "TOKEN"),
                     .help = "Revoke this token, too",
                     .repeatable = true},
                    {.name = "keep",
                     .value = value(ValueKind::text, "TOKEN"),
                     .help = "Keep this token, which a revoked one created",
                     .repeatable = true},
                    result_output()},
        .examples = {{"ballast token revoke alice --keep grafana",
                      "Lock Alice out, and keep a token that she created"},
                     {"ballast token revoke operator", "End all shared operator bundles"}},
        .exit_codes = {{0, "the coordinator and every agent refuse the credentials"},
                       {1, "there is no such token"},
                       {3, "the coordinator is unreachable"},
                       {4, "refused, or an agent may still accept the certificate"}}};
}

CommandSpec token_use_spec() {
    constexpr std::string_view kWhichToken = "the token to use";
    return {
        .path = "token use",
        .run = run_token_use,
        .summary = "Make this CLI use a named API token",
        .text =
            "The command checks the token with the coordinator and stores it in the cluster's "
            "directory with mode 0600. Later commands that use this directory send it instead of "
            "the default token. This does not restrict anyone who can read the directory, because "
            "it also contains its own token and operator certificate.",
        .options = {{.name = "file",
                     .value = value(ValueKind::file, "FILE"),
                     .help = "File that contains the secret; '-' means standard input",
                     .one_of = kWhichToken},
                    {.name = "reset",
                     .value = flag(),
                     .help = "Use the default token again",
                     .one_of = kWhichToken},
                    result_output()},
        .examples = {{"ballast token use --file alice.token", "Use the token in this file"},
                     {"ballast token use --reset", "Return to the default token"}},
        .exit_codes = {{0, "the token was stored or removed"},
                       {3, "the coordinator is unreachable"},
                       {4, "the token was rejected, or the cluster runs in Kubernetes"}}};
}

}  // namespace

std::vector<CommandSpec> token_rows() {
    return {token_create_spec(), token_list_spec(), token_revoke_spec(), token_use_spec()};
}

}  // namespace ballast::cli
