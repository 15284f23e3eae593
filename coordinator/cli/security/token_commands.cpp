// `ballast token`: named API tokens, with which events show who asked for a change.
#include <fmt/format.h>

#include "common/base/display_width.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/tokens/named_tokens.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/state/cluster_index.hpp"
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

Result<int> run_token_revoke(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    // A slash in the name would select another path.
    TRY(const auto revoked,
        read.argument().contains('/')
            ? fail(ErrorKind::invalid, "a token's name cannot contain '/'")
            : call_admin(choice, {.method = "DELETE", .path = "/v1/tokens/" + read.argument()}));
    add_to_result(revoked, terminal);
    terminal.write(
        fmt::format("revoked the token {} and ended its browser sessions\n", read.argument()));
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
    return {.path = "token revoke",
            .run = run_token_revoke,
            .summary = "Revoke a named API token",
            .text =
                "The token and its browser sessions stop working immediately. Other tokens that "
                "were created with it stay valid.",
            .arguments = {{.value = value(ValueKind::text, "NAME"), .help = "The token's name"}},
            .options = {result_output()},
            .examples = {{"ballast token revoke alice", "Revoke Alice's token"}},
            .exit_codes = {{0, "the token was revoked"},
                           {1, "there is no such token"},
                           {3, "the coordinator is unreachable"},
                           {4, "the CLI's token is not an operator's"}}};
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
            "it also contains the default token and the operator certificate.",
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
