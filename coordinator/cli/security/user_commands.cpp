// `ballast user` and `ballast client-config`: who may log in, and what it takes.
#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <functional>
#include <map>

#include "common/base/files.hpp"
#include "common/base/shell_word.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/users/client_settings.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/coordinator_absence.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/config/confirm_change.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/frame/reporting.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/security/user_copies.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

// `verb` is the result's member: created or rotated.
Result<std::string> issue_user_credentials(const char* path, const char* verb,
                                           const std::string& name, const ClusterChoice& choice,
                                           Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    Json::Value body;
    body["name"] = name;
    TRY(const auto answer, call_admin(choice, {.method = "POST", .path = path, .body = body}));
    print_each_warning(terminal, answer["warnings"]);
    const auto& files = answer["files"];
    auto& result = terminal.result();
    result["user"] = name;
    result[verb] = true;
    result["directory"] = (users_folder(folder) / name).string();
    result["has_password"] = files.isMember(kUserPassword);
    result["has_certificate"] = files.isMember(kUserCertificate);
    if (is_on_machines(folder)) {
        if (const auto copied = write_user_copy(folder, name, files, terminal); !copied) {
            return fail(ErrorKind::io,
                        fmt::format("the coordinator has the new credentials, but they could not "
                                    "be copied to this host ({}); `ballast client-config {}` "
                                    "copies them again",
                                    copied.error().message, shell_word(name)));
        }
    }
    return answer["message"].asString() + "\n";
}

Result<std::string> delete_user(const std::string& name, const ClusterChoice& choice,
                                Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    TRY(const auto answer,
        call_admin(choice, {.method = "DELETE", .path = "/v1/users", .query = {{"name", name}}}));
    print_each_warning(terminal, answer["warnings"]);
    terminal.result()["user"] = name;
    terminal.result()["deleted"] = true;
    if (is_on_machines(folder) && is_plain_user_name(name)) {
        const auto copy = users_folder(folder) / name;
        std::error_code error;
        if (std::filesystem::remove_all(copy, error); error) {
            return std::unexpected(system_error(
                fmt::format("the user is deleted, but its files in {} could not be removed",
                            copy.string()),
                error.value()));
        }
    }
    return answer["message"].asString() + "\n";
}

// Calls a route that reads credentials. If the coordinator is absent, `handler` answers from this
// host's files, with a warning.
Result<Json::Value> read_about_users(
    const ClusterChoice& choice, const ClusterFolder& folder, const AdminCall& call,
    const std::function<Result<Json::Value>(const AdminCluster&)>& handler) {
    auto answer = call_admin(choice, call);
    if (answer || !runs_elsewhere(folder) || !coordinator_absence(folder)) {
        return answer;
    }
    TRY(const auto cluster, direct_cluster(choice));
    auto local = handler(cluster);
    if (!local) {
        return answer;
    }
    (*local)["warnings"].append("this output is based on the files on this host: " +
                                answer.error().message);
    return local;
}

void print_user_warnings(const Json::Value& warnings, Terminal& terminal) {
    for (const auto& warning : warnings) {
        print_warning(terminal, warning.asString());
    }
}

std::string users_page(const Json::Value& answer, const Terminal& terminal) {
    if (answer["users"].empty()) {
        return "there are no users; create one with `ballast user create NAME`\n";
    }
    Table table({{"USER"}, {"CERTIFICATE EXPIRES"}, {"PASSWORD"}});
    for (const auto& user : answer["users"]) {
        const auto ends = user["certificate_ends"].asString();
        table.add({{user["name"].asString()},
                   {ends.empty() ? "-" : ends},
                   {user["has_password"].asBool() ? "yes" : "-"}});
    }
    return table.render(terminal);
}

Result<std::string> fetch_client_config(const ClientConfigOptions& options,
                                        const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    std::map<std::string, std::string> query{{"user", options.user},
                                             {"listener", options.listener},
                                             {"mechanism", options.mechanism},
                                             {"format", options.format},
                                             {"with_password", options.with_password ? "true" : ""},
                                             {"with_files", is_on_machines(folder) ? "true" : ""},
                                             {"directory", folder.root.string()}};
    std::erase_if(query, [](const auto& parameter) { return parameter.second.empty(); });
    TRY(const auto answer,
        read_about_users(
            choice, folder, {.path = "/v1/client-config", .query = query},
            [&](const AdminCluster& cluster) { return client_settings(cluster, options); }));
    TRY_VOID(write_user_copy(folder, options.user, answer["files"], terminal));
    if (answer.isMember("ca_certificate")) {
        TRY_VOID(update_file_durably(folder.ca_certificate(), answer["ca_certificate"].asString(),
                                     kPrivateFile));
    }
    print_user_warnings(answer["warnings"], terminal);
    if (answer["password_hidden"].asBool()) {
        terminal.write_error(
            "note: *** stands for the password; add --with-password to include it\n");
    }
    // On a terminal the comment in the output is enough.
    if (const auto note = answer["note"].asString();
        !note.empty() && (!terminal.is_tty() || options.format == "librdkafka")) {
        terminal.write_error(fmt::format("note: {}\n", note));
    }
    if (terminal.collects_result()) {
        // Returning the text would copy the password to standard error.
        terminal.result() = answer["config"];
        return std::string();
    }
    return answer["config"]["text"].asString();
}

int report(Terminal& terminal, const Result<std::string>& done) {
    if (!done) {
        return report_error(terminal, done.error());
    }
    terminal.write(*done);
    return kExitDone;
}

Result<int> run_user_list(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    TRY(auto answer, read_about_users(choice, folder, {.path = "/v1/users"}, list_users));
    Json::Value warnings;
    answer.removeMember("warnings", &warnings);
    print(answer, read.output(), users_page, terminal);
    print_user_warnings(warnings, terminal);
    return kExitDone;
}

int run_user_create(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    return report(terminal, issue_user_credentials("/v1/users", "created", read.argument(), choice,
                                                   terminal));
}

int run_user_rotate(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    return report(terminal, issue_user_credentials("/v1/users/rotate", "rotated", read.argument(),
                                                   choice, terminal));
}

Result<int> run_user_delete(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY_VOID(confirm_irreversible(
        fmt::format("This deletes the credentials of {}, and its clients cannot log in again.",
                    read.argument()),
        read.flag("yes"), terminal));
    return report(terminal, delete_user(read.argument(), choice, terminal));
}

int run_client_config(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& words = read.all_arguments();
    const ClientConfigOptions options{.user = words.empty() ? "" : words.front(),
                                      .listener = read.text("listener").value_or(""),
                                      .mechanism = read.text("mechanism").value_or(""),
                                      .format = read.text("format").value_or("java"),
                                      .with_password = read.flag("with-password")};
    return report(terminal, fetch_client_config(options, choice, terminal));
}

ArgumentSpec one_user() {
    return {.value = value(ValueKind::text, "USER"),
            .help = "User name, as used in ACLs and quotas"};
}

CommandSpec user_list_spec() {
    return {.path = "user list",
            .run = reporting<run_user_list>,
            .summary = "List the users that can authenticate",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast user list", "List all users and their credential types"}},
            .exit_codes = {{0, "the result was printed"}, {3, "no broker responded"}}};
}

CommandSpec user_create_spec() {
    return {
        .path = "user create",
        .run = run_user_create,
        .summary = "Create a user with SCRAM or mTLS credentials",
        .text =
            "The user gets the credentials that the listeners require: a certificate signed by the "
            "cluster's CA for mTLS, and a password for SCRAM. The coordinator stores them in "
            "files that only their owner can read. `ballast client-config` prints "
            "the client settings that use them.\nA user that Kafka already has keeps its password, "
            "whoever created it. If the command is interrupted, run it again.",
        .arguments = {one_user()},
        .options = {result_output()},
        .examples = {{"ballast user create billing", "Create the user billing"}},
        .exit_codes = {{0, "the user was created"},
                       {1, "its files could not be copied to this host"},
                       {3, "no broker responded, or the coordinator is unreachable"},
                       {4,
                        "the user exists, the name is reserved, no listener uses mTLS or SCRAM, or "
                        "`ballast secrets import` must run first"}}};
}

CommandSpec user_rotate_spec() {
    return {
        .path = "user rotate",
        .run = run_user_rotate,
        .summary = "Issue a new password and certificate for a user",
        .text =
            "The old password stops working immediately, but existing connections stay open. The "
            "old certificate remains valid until it expires.\nThe command also works for a user "
            "that was created with another tool. If the command is interrupted, run it again.",
        .arguments = {one_user()},
        .options = {result_output()},
        .examples = {{"ballast user rotate billing", "Replace the credentials of billing"}},
        .exit_codes = {
            {0, "the credentials were replaced"},
            {1, "the user does not exist, or its files could not be copied to this host"},
            {3, "no broker responded, or the coordinator is unreachable"},
            {4,
             "the name is reserved, no listener uses mTLS or SCRAM, or `ballast secrets "
             "import` must run first"}}};
}

CommandSpec user_delete_spec() {
    return {
        .path = "user delete",
        .run = reporting<run_user_delete>,
        .summary = "Delete a user and its credentials",
        .text =
            "The command deletes the user's SCRAM credentials from Kafka and its files from the "
            "coordinator and this host. A certificate cannot be revoked, so also keep a deny ACL "
            "for the user until it expires.",
        .arguments = {one_user()},
        .options = {result_output()},
        .confirms = kDoNotAsk,
        .examples = {{"ballast user delete billing", "Delete the user billing"}},
        .exit_codes = {
            {0, "the user was deleted"},
            {1, "the user does not exist, or its files on this host could not be removed"},
            {3, "no broker responded, or the coordinator is unreachable"},
            {4,
             "it was not confirmed, Kafka rejected it, or `ballast secrets import` must "
             "run first"}}};
}

CommandSpec client_config_spec() {
    return {
        .path = "client-config",
        .run = run_client_config,
        .summary = "Print the client settings for a listener",
        .text =
            "The output is ready to use as a client configuration. The truststore, keystore "
            "and other files that it refers to are on this host. For a cluster on several hosts, "
            "the command copies them from the coordinator.",
        .arguments = {{.value = value(ValueKind::text, "USER"),
                       .help = "User from `ballast user create`, or the name in your Kerberos "
                               "realm, OAuth provider or CA",
                       .required = false}},
        .options =
            {{.name = "listener",
              .value = value(ValueKind::text, "NAME"),
              .help = "Listener name (default: the first with authentication, then the "
                      "first with TLS, then the plaintext listener on port 9092)"},
             {.name = "mechanism",
              .value = value(ValueKind::text, "NAME"),
              .help = "One of the listener's SASL mechanisms, such as plain (default: its first)"},
             {.name = "format",
              .value = choice("FORMAT", {"java", "librdkafka", "kcat", "python"}),
              .help = "Client type: java (the default), kcat, python for "
                      "confluent_kafka, or librdkafka for any client built on it"},
             {.name = "with-password",
              .value = flag(),
              .help = "Include the SCRAM password instead of a placeholder"},
             result_output()},
        .examples = {{"ballast client-config billing --with-password >client.properties",
                      "Write a properties file for a Java client"}},
        .exit_codes = {
            {0, "the result was printed"},
            {1,
             "the user or listener does not exist, or the coordinator does not have the user's "
             "credentials"},
            {3, "the coordinator is unreachable, and this host has no copy of the credentials"}}};
}

}  // namespace

std::vector<CommandSpec> user_rows() {
    return {user_list_spec(), user_create_spec(), user_rotate_spec(), user_delete_spec(),
            client_config_spec()};
}

}  // namespace ballast::cli
