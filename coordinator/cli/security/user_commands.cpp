// `ballast user` and `ballast client-config`: who may log in, and what it takes.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <json/value.h>

#include <algorithm>
#include <map>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/document/listeners.hpp"
#include "common/document/vault.hpp"
#include "common/kafka/scram_users.hpp"
#include "common/net/address.hpp"
#include "common/tls/node_files.hpp"
#include "common/tls/server_pair.hpp"
#include "coordinator/admin/users/client_config.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/security/user_directory.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/file_lock.hpp"

namespace ballast::cli {
namespace {

using document::Listener;
using kafka::ScramMechanism;

struct ClientConfigOptions {
    std::string user;      // empty: of nobody
    std::string listener;  // empty: the first that asks who clients are, else the first with TLS
    std::string format = "java";
    bool with_password = false;
};

struct Place {
    ClusterFolder folder;
    document::Document document;

    std::filesystem::path user(const std::string& name) const {
        return users_folder(folder) / name;
    }
};

Result<Place> find_place(const ClusterChoice& choice) {
    TRY(auto folder, find_cluster(choice.name, choice.dir));
    TRY(auto document, latest_known_document(choice, folder));
    return Place{.folder = std::move(folder), .document = std::move(document)};
}

bool asks_for(const document::Document& document, std::string_view login) {
    return std::ranges::any_of(document.kafka.listeners, [&](const Listener& listener) {
        return listener.authentication == login;
    });
}

std::vector<ScramMechanism> mechanisms_of(const document::Document& document) {
    std::vector<ScramMechanism> found;
    for (const auto& [login, mechanism] : {std::pair{"scram-sha-256", ScramMechanism::sha_256},
                                           std::pair{"scram-sha-512", ScramMechanism::sha_512}}) {
        if (asks_for(document, login)) {
            found.push_back(mechanism);
        }
    }
    return found;
}

// Which `ballast user create` made; others have theirs from a KDC, an issuer of tokens, or an
// authority of their own.
bool has_own_login(const Listener& listener, const document::Security& security) {
    return uses_scram(listener) ||
           (listener.authentication == "mtls" && security.certificates.empty());
}

UserAccounts accounts_of(const Place& place, CredentialIssuer& issuer) {
    return {users_folder(place.folder),
            {.certificate =
                 asks_for(place.document, "mtls") && place.document.security.certificates.empty(),
             .mechanisms = mechanisms_of(place.document)},
            issuer};
}

using UserChange = Result<std::string> (UserAccounts::*)(const std::string& name);

// Runs `change` on the user `name`, and records it as the result's member `verb`.
Result<std::string> change_user(UserChange change, const char* verb, const std::string& name,
                                const ClusterChoice& choice, Json::Value& result) {
    TRY(const auto place, find_place(choice));
    TRY_VOID(make_folders(users_folder(place.folder), kPrivateFolder));
    // Two commands at once could leave one password in Kafka and another in the file.
    TRY(const auto lock, FileLock::wait(users_folder(place.folder) / ".lock"));
    ClusterIssuer issuer(choice, place.folder);
    auto accounts = accounts_of(place, issuer);
    TRY(auto text, (accounts.*change)(name));
    result["user"] = name;
    result[verb] = true;
    if (change == &UserAccounts::remove) {
        return text;
    }
    const auto files = accounts.files(name);
    result["directory"] = place.user(name).string();
    result["has_password"] = files.password;
    result["has_certificate"] = files.certificate;
    return text;
}

std::string unfinished_change(const std::string& name, const UserFiles& files) {
    return fmt::format(
        "a change of the password of {0} did not finish, so it is not known which password Kafka "
        "has; run `ballast user {1} {0}` again",
        name, files.password ? "rotate" : "create");
}

// Kafka is asked only about a user that this machine has no credentials for.
Result<void> check_credentials(const ClientConfigOptions& options, const Listener& listener,
                               const UserFiles& files, CredentialIssuer& issuer,
                               Terminal& terminal) {
    const auto& name = options.user;
    const bool needs_password = uses_scram(listener);
    if (needs_password && files.pending_password) {
        if (options.with_password) {
            return fail(ErrorKind::not_found, unfinished_change(name, files));
        }
        print_warning(terminal, unfinished_change(name, files));
        return {};
    }
    if (needs_password ? files.password : files.folder && files.certificate) {
        if (!needs_password && !files.whole_certificate) {
            print_warning(terminal,
                          fmt::format("the certificate files of {0} are incomplete or do "
                                      "not match; `ballast user rotate {0}` replaces them",
                                      name));
        }
        return {};
    }
    const auto in_kafka = issuer.mechanisms(name);
    const auto* const missing = needs_password ? "password" : "certificate";
    if (!in_kafka) {
        return fail(ErrorKind::not_found,
                    fmt::format("this host has no {} for user {}, and Kafka could not be asked "
                                "whether the user exists: {}",
                                missing, name, in_kafka.error().message));
    }
    if (in_kafka->empty()) {
        return fail(
            ErrorKind::not_found,
            fmt::format("there is no user {0} with a {1}; `ballast user create {0}` creates "
                        "it",
                        name, missing));
    }
    if (needs_password && !options.with_password) {
        return {};
    }
    return fail(
        ErrorKind::not_found,
        fmt::format("user {0} exists in Kafka, but this host does not have its {1}. {2}`ballast "
                    "user rotate {0}` issues new credentials, which locks out clients that use the "
                    "current password",
                    name, missing,
                    needs_password ? "Leave out --with-password and fill it in yourself. " : ""));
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

Json::Value to_json_value(const std::map<std::string, ListedUser>& users) {
    Json::Value out;
    out["users"] = Json::Value(Json::arrayValue);
    for (const auto& [name, user] : users) {
        Json::Value entry;
        entry["name"] = name;
        entry["certificate_ends"] = user.certificate_ends;
        entry["has_password"] = user.has_password;
        out["users"].append(std::move(entry));
    }
    return out;
}

Result<Listener> choose_listener(const document::Document& document,
                                 const ClientConfigOptions& options) {
    const auto& name = options.listener;
    const auto& all = document.kafka.listeners;
    const auto first = [&](auto is_meant) { return std::ranges::find_if(all, is_meant); };
    auto found = first([&](const Listener& one) {
        return name.empty() ? !one.authentication.empty() : one.name == name;
    });
    if (found == all.end() && name.empty()) {
        found = first(&Listener::tls);
    }
    if (found != all.end()) {
        return *found;
    }
    if (auto clients = clients_listener(document.kafka);
        name.empty() ? options.user.empty() : name == clients.name) {
        return clients;
    }
    return fail(ErrorKind::not_found, name.empty()
                                          ? "no listener in the cluster configuration uses TLS or "
                                            "authentication (kafka.listeners)"
                                          : "the cluster configuration has no listener " + name);
}

std::filesystem::path authority_of(const Place& place, const NodeIdentity& broker) {
    const auto& given = place.document.security.certificates;
    if (document::vault_place(given, broker.name)) {
        return broker.secrets_dir / tls::kClientsAuthority;
    }
    if (given.empty()) {
        return place.folder.ca_certificate();
    }
    // Without ca.crt, clients rely on their default CAs. The files may also be on another machine.
    const std::filesystem::path folder = document::path_for(given, broker.name);
    const auto files = tls::files_in(folder);
    std::error_code ignored;
    const bool is_public = files.ca == files.certificate && exists(files.certificate, ignored);
    return is_public ? std::filesystem::path() : folder / "ca.crt";
}

Result<std::string> client_config(const Place& place, const ClientConfigOptions& options,
                                  const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto listener, choose_listener(place.document, options));
    const auto& security = place.document.security;
    if (!listener.authentication.empty() && options.user.empty()) {
        return fail(
            ErrorKind::not_found,
            fmt::format("listener {} requires authentication; specify a USER", listener.name));
    }
    if (has_own_login(listener, security)) {
        ClusterIssuer issuer(choice, place.folder);
        TRY_VOID(check_credentials(
            options, listener, accounts_of(place, issuer).files(options.user), issuer, terminal));
    }
    TRY(const auto nodes, read_nodes(place.folder));
    std::vector<std::string> bootstrap;
    for (const auto& node : nodes) {
        if (node.role == Role::kafka) {
            TRY(const auto told, advertised_endpoint(listener, node.address, node.id));
            bootstrap.push_back(with_port(told.host, told.port));
        }
    }
    const auto first = std::ranges::find(nodes, Role::kafka, &NodeIdentity::role);
    std::string password = "***";
    if (options.with_password && uses_scram(listener)) {
        TRY(const auto kept, read_file(place.user(options.user) / kUserPassword));
        password = trim(kept);
    } else if (uses_scram(listener)) {
        terminal.write_error(
            "note: *** stands for the password; add --with-password to include it\n");
    }
    const ClientLogin login{.bootstrap = join(bootstrap, ","),
                            .listener = listener,
                            .authority = authority_of(place, *first),
                            .user = options.user,
                            .folder = place.user(options.user),
                            .password = std::move(password),
                            .realm = security.realm,
                            .kafka_version = place.document.kafka.version};
    // On a terminal the comment in the output is enough.
    if (const auto note = client_note(login, options.format);
        !note.empty() && (!terminal.is_tty() || options.format == "librdkafka")) {
        terminal.write_error(fmt::format("note: {}\n", note));
    }
    if (terminal.collects_result()) {
        // Returning the text would copy the password to standard error.
        terminal.result() = client_config_json(login, options.format);
        return std::string();
    }
    return cli::client_config(login, options.format);
}

int report(Terminal& terminal, const Result<std::string>& done) {
    if (!done) {
        return report_error(terminal, done.error());
    }
    terminal.write(*done);
    return kExitDone;
}

int run_user_list(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto place = find_place(choice);
    if (!place) {
        return report_error(terminal, place.error());
    }
    const auto users = list_users(choice, place->folder);
    if (!users) {
        return report_error(terminal, users.error());
    }
    print(to_json_value(*users), read.output(), users_page, terminal);
    ClusterIssuer issuer(choice, place->folder);
    const auto accounts = accounts_of(*place, issuer);
    for (const auto& [name, user] : *users) {
        if (const auto files = accounts.files(name); files.pending_password) {
            print_warning(terminal, unfinished_change(name, files));
        }
    }
    return kExitDone;
}

int run_user_create(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    return report(terminal, change_user(&UserAccounts::create, "created", read.argument(), choice,
                                        terminal.result()));
}

int run_user_rotate(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    return report(terminal, change_user(&UserAccounts::rotate, "rotated", read.argument(), choice,
                                        terminal.result()));
}

int run_user_delete(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    return report(terminal, change_user(&UserAccounts::remove, "deleted", read.argument(), choice,
                                        terminal.result()));
}

int run_client_config(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& words = read.all_arguments();
    const ClientConfigOptions options{.user = words.empty() ? "" : words.front(),
                                      .listener = read.text("listener").value_or(""),
                                      .format = read.text("format").value_or("java"),
                                      .with_password = read.flag("with-password")};
    const auto place = find_place(choice);
    return report(terminal, place ? client_config(*place, options, choice, terminal)
                                  : std::unexpected(place.error()));
}

ArgumentSpec one_user() {
    return {.value = value(ValueKind::text, "USER"),
            .help = "User name, as used in ACLs and quotas"};
}

CommandSpec user_list_spec() {
    return {.path = "user list",
            .run = run_user_list,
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
            "cluster's CA for mTLS, and a password for SCRAM. They are stored in the cluster "
            "directory, in files that only their owner can read. `ballast client-config` prints "
            "the client settings that use them.\nA user that Kafka already has keeps its password, "
            "whoever created it. If the command is interrupted, run it again.",
        .arguments = {one_user()},
        .options = {result_output()},
        .examples = {{"ballast user create billing", "Create the user billing"}},
        .exit_codes = {
            {0, "the user was created"},
            {3, "no broker responded"},
            {4, "the user exists, the name is reserved, or no listener uses mTLS or SCRAM"}}};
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
        .exit_codes = {{0, "the credentials were replaced"},
                       {1, "the user does not exist"},
                       {3, "no broker responded"},
                       {4, "the name is reserved, or no listener uses mTLS or SCRAM"}}};
}

CommandSpec user_delete_spec() {
    return {
        .path = "user delete",
        .run = run_user_delete,
        .summary = "Delete a user and its credentials",
        .text =
            "The command deletes the user's SCRAM credentials from Kafka and its files from the "
            "cluster directory. A certificate cannot be revoked, so also remove the user's ACLs.",
        .arguments = {one_user()},
        .options = {result_output()},
        .examples = {{"ballast user delete billing", "Delete the user billing"}},
        .exit_codes = {{0, "the user was deleted"},
                       {1, "the user does not exist"},
                       {3, "no broker responded"},
                       {4, "Kafka rejected the request"}}};
}

CommandSpec client_config_spec() {
    return {.path = "client-config",
            .run = run_client_config,
            .summary = "Print the client settings for a listener",
            .text =
                "The output is ready to use as a client configuration. The truststore, keystore "
                "and other files that it refers to are on this host.",
            .arguments = {{.value = value(ValueKind::text, "USER"),
                           .help = "User from `ballast user create`, or the name in your Kerberos "
                                   "realm, OAuth provider or CA",
                           .required = false}},
            .options = {{.name = "listener",
                         .value = value(ValueKind::text, "NAME"),
                         .help = "Listener name (default: the first with authentication, then the "
                                 "first with TLS, then the plaintext listener on port 9092)"},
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
            .exit_codes = {{0, "the result was printed"},
                           {1,
                            "the user or listener does not exist, or the user's credentials are "
                            "not on this host"}}};
}

}  // namespace

std::vector<CommandSpec> user_rows() {
    return {user_list_spec(), user_create_spec(), user_rotate_spec(), user_delete_spec(),
            client_config_spec()};
}

}  // namespace ballast::cli
