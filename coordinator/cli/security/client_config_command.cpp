#include "coordinator/cli/security/client_config_command.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/document/listeners.hpp"
#include "coordinator/admin/users/client_settings.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/security/user_copies.hpp"
#include "coordinator/credentials/client_directory.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/cluster_site.hpp"

namespace ballast::cli {
namespace {

Result<Json::Value> fetch_client_settings(const ClientConfigOptions& options,
                                          const ClusterChoice& choice, const ClusterFolder& folder,
                                          Terminal& terminal) {
    const bool with_files = options.with_files || is_on_machines(folder);
    std::map<std::string, std::string> query{{"user", options.user},
                                             {"listener", options.listener},
                                             {"mechanism", options.mechanism},
                                             {"format", options.format},
                                             {"with_password", options.with_password ? "true" : ""},
                                             {"with_files", with_files ? "true" : ""},
                                             {"directory", folder.root.string()}};
    std::erase_if(query, [](const auto& parameter) { return parameter.second.empty(); });
    TRY(auto answer, read_about_users(choice, folder, {.path = "/v1/client-config", .query = query},
                                      [&](const AdminCluster& cluster) {
                                          return client_settings(cluster, options);
                                      }));
    for (const auto& warning : answer["warnings"]) {
        print_warning(terminal, warning.asString());
    }
    return answer;
}

Result<int> print_client_config(const ClientConfigOptions& options, const ClusterChoice& choice,
                                Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    TRY(const auto answer, fetch_client_settings(options, choice, folder, terminal));
    TRY_VOID(write_user_copy(folder, options.user, answer["files"], terminal));
    if (answer.isMember("ca_certificate")) {
        TRY_VOID(update_file_durably(folder.ca_certificate(), answer["ca_certificate"].asString(),
                                     kPrivateFile));
    }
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
        // Writing the text would copy the password to standard error.
        terminal.result() = answer["config"];
    } else {
        terminal.write(answer["config"]["text"].asString());
    }
    return kExitDone;
}

// A team on another machine needs the listener for outside clients, if one has the login for it.
std::string listener_for_other_machines(const document::Kafka& kafka,
                                        const ClientConfigOptions& options) {
    const auto found = std::ranges::find_if(kafka.listeners, [&](const document::Listener& one) {
        const bool fits = options.user.empty() ? one.authentication.empty()
                                               : uses_password(one) || one.authentication == "mtls";
        return one.type != "internal" && fits;
    });
    return found == kafka.listeners.end() ? "" : found->name;
}

Result<std::string> checked_ca(const std::string& file) {
    TRY(auto text, read_file(file));
    if (!text.contains("-----BEGIN CERTIFICATE-----") || text.contains("PRIVATE KEY")) {
        return fail(ErrorKind::invalid, file + " must hold CA certificates in PEM, and no key");
    }
    return text;
}

// It is empty if clients rely on their default CAs.
Result<std::string> ca_for_clients(const Json::Value& answer) {
    if (answer.isMember("ca_certificate")) {
        return answer["ca_certificate"].asString();
    }
    const auto file = answer["config"]["settings"]["ssl.truststore.location"].asString();
    auto text = file.empty() ? Result<std::string>(file) : checked_ca(file);
    if (!text) {
        return fail(ErrorKind::not_found,
                    fmt::format("listener {} presents certificates of your own CA, so name that "
                                "CA's certificate with --ca FILE ({})",
                                answer["config"]["listener"].asString(), text.error().message));
    }
    return text;
}

// The result of `--to -`.
Result<Json::Value> collect_client_directory(ClientConfigOptions options, std::string ca,
                                             const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    TRY(const auto document, latest_known_document(choice, folder));
    if (options.listener.empty()) {
        options.listener = listener_for_other_machines(document.kafka, options);
    }
    options.with_password = options.with_files = true;
    TRY(const auto answer, fetch_client_settings(options, choice, folder, terminal));
    options.listener = answer["config"]["listener"].asString();
    TRY(const auto offered, choose_listener(document, options));
    TRY(const auto listener, choose_mechanism(offered, options.mechanism));
    if (ca.empty()) {
        TRY(ca, ca_for_clients(answer));
    }
    const auto bootstrap = answer["config"]["settings"]["bootstrap.servers"].asString();
    ClientFileInputs inputs{.user = listener.authentication.empty() ? "" : options.user,
                            .listener = listener,
                            .bootstrap = bootstrap,
                            .credentials = {},
                            .ca_certificate = std::move(ca)};
    for (const auto& name : answer["files"].getMemberNames()) {
        inputs.credentials[name] = answer["files"][name].asString();
    }
    const auto files =
        client_directory(inputs, options.mechanism.empty() && accepts(offered, "plain"));
    if (files.empty()) {
        return fail(ErrorKind::not_found,
                    fmt::format("Ballast has no complete {} login of {} for listener {}; choose "
                                "another --listener, or leave out --to and fill in the settings",
                                listener.authentication, options.user, listener.name));
    }
    if (const auto limit = limit_of_reach(bootstrap); !limit.empty()) {
        print_warning(terminal, limit + (runs_in_pods(folder) || is_on_machines(folder)
                                             ? "; for other machines, add a listener as "
                                               "docs/listeners.md describes"
                                             : "; for other machines, run `ballast down` and "
                                               "`ballast up --listen ADDRESS`"));
    }
    auto result = json_object({{"listener", listener.name}, {"bootstrap", bootstrap}});
    result["user"] = inputs.user.empty() ? Json::Value() : Json::Value(inputs.user);
    for (const auto& [name, content] : files) {
        result["files"][name] = content;
    }
    return result;
}

Result<int> run_client_config(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& words = read.all_arguments();
    const ClientConfigOptions options{.user = words.empty() ? "" : words.front(),
                                      .listener = read.text("listener").value_or(""),
                                      .mechanism = read.text("mechanism").value_or(""),
                                      .format = read.text("format").value_or("java"),
                                      .with_password = read.flag("with-password")};
    TRY(auto ca, read_given_ca(read));
    const auto directory = read.text("to");
    if (!directory) {
        return print_client_config(options, choice, terminal);
    }
    TRY(auto result, collect_client_directory(options, std::move(ca), choice, terminal));
    if (*directory != "-") {
        return store_client_directory(*directory, std::move(result), terminal);
    }
    if (terminal.collects_result()) {
        terminal.result() = std::move(result);
    } else {
        terminal.write(to_json(result, true) + "\n");
    }
    return kExitDone;
}

}  // namespace

Result<std::string> read_given_ca(const Reader& read) {
    const auto file = read.text("ca");
    if (read.text("to") && read.text("format")) {
        return fail(ErrorKind::invalid, "--to writes every format, so leave out --format");
    }
    if (file && !read.text("to")) {
        return fail(ErrorKind::invalid, "--ca works only together with --to");
    }
    return file ? checked_ca(*file) : std::string();
}

Result<int> store_client_directory(const std::string& directory, Json::Value result,
                                   Terminal& terminal) {
    Json::Value contents;
    result.removeMember("files", &contents);
    if (!contents.isObject() || contents.empty()) {
        return fail(ErrorKind::io, "the coordinator's pod returned no files");
    }
    ClientDirectory files;
    for (const auto& name : contents.getMemberNames()) {
        files[name] = contents[name].asString();
    }
    TRY_VOID(write_client_directory(directory, files));
    result["directory"] = directory;
    add_to_result(result, terminal);
    terminal.write(fmt::format(
        "wrote the settings {}for listener {} ({}) to {}; its README.txt shows how to use them\n",
        result["user"].isNull() ? "" : "and credentials of " + result["user"].asString() + " ",
        result["listener"].asString(), result["bootstrap"].asString(), directory));
    return kExitDone;
}

CommandSpec client_config_spec() {
    return {
        .path = "client-config",
        .run = run_client_config,
        .summary = "Print client settings, or write them to a directory",
        .text =
            "With --to, the command writes a directory that works on any machine. It has the "
            "addresses, the CA certificate and the user's password or key, with settings for Java, "
            "librdkafka and kafka-python. Only you can read it. After a rotation, run the command "
            "again to replace it.\nWithout --to, the command prints the settings of one client. "
            "The truststore, keystore and other files that they refer to are on this host. For a "
            "cluster on several hosts, the command copies them from the coordinator.",
        .arguments = {{.value = value(ValueKind::text, "USER"),
                       .help = "User from `ballast user create`, or the name in your Kerberos "
                               "realm, OAuth provider or CA",
                       .required = false}},
        .options =
            {{.name = "to",
              .value = value(ValueKind::folder, "DIR"),
              .help = "Write this directory, or with - print its files as JSON"},
             {.name = "ca",
              .value = value(ValueKind::file, "FILE"),
              .help = "With --to, the certificate of your own CA that signed the listener's"},
             {.name = "listener",
              .value = value(ValueKind::text, "NAME"),
              .help = "Listener name (default: with --to, the first that is not internal; then the "
                      "first with authentication, the first with TLS, and port 9092)"},
             {.name = "mechanism",
              .value = value(ValueKind::text, "NAME"),
              .help = "One of the listener's SASL mechanisms, such as plain (default: its first)"},
             {.name = "format",
              .value = choice("FORMAT", {"java", "librdkafka", "kcat", "python"}),
              .help = "Client type: java (the default), kcat, python for "
                      "confluent_kafka, or librdkafka for any client built on it"},
             {.name = "with-password",
              .value = flag(),
              .help = "Print the SCRAM password instead of a placeholder"},
             result_output()},
        .examples = {{"ballast client-config billing --to billing-kafka",
                      "Write a directory for the team that uses billing"},
                     {"ballast client-config billing --with-password >client.properties",
                      "Write a properties file for a Java client on this host"}},
        .exit_codes = {
            {0, "the settings were printed or written"},
            {1,
             "the user or listener does not exist, or the coordinator does not have the user's "
             "credentials"},
            {3, "the coordinator is unreachable, and this host has no copy of the credentials"},
            {4, "DIR has other files, or those of another user"}}};
}

}  // namespace ballast::cli
