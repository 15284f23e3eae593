// `ballast config import`: a document from the properties files that Kafka's own scripts take.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <iterator>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/marked_text.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"
#include "common/document/document.hpp"
#include "common/document/listeners.hpp"
#include "common/document/principals.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/client/document_file.hpp"
#include "coordinator/import/broker_import.hpp"
#include "coordinator/import/declaration_import.hpp"
#include "coordinator/import/properties_file.hpp"
#include "coordinator/import/strimzi_values.hpp"

namespace ballast::cli {
namespace {

// What Kafka's own example file has, for a single broker.
constexpr std::array<std::string_view, 4> kForOneBroker{
    "default.replication.factor", "offsets.topic.replication.factor",
    "transaction.state.log.replication.factor", "transaction.state.log.min.isr"};

struct ImportedFiles {
    std::vector<ImportedProperties> properties;
    ImportedDeclarations declarations;
    std::vector<std::string> warnings;
};

Result<void> import_file(const std::filesystem::path& file, ImportedFiles& into) {
    TRY(const auto content, read_input(file));
    const auto text = without_mark(content);
    if (is_valid_utf8(text) && has_importable_declarations(text)) {
        return import_declarations(text, shown_name(file), into.declarations);
    }
    auto properties = read_server_properties(text, into.warnings);
    if (!properties) {
        return std::unexpected(in_context(properties.error(), shown_name(file)));
    }
    into.properties.push_back(*std::move(properties));
    return {};
}

// Declarations that are imported alone are checked without a cluster.
std::expected<document::Reading, std::vector<document::Problem>> check_imported(
    const std::string& text, bool has_cluster) {
    if (has_cluster) {
        return document::read(text, "");
    }
    if (auto declared = document::read_declarations(text, ""); !declared) {
        return std::unexpected(std::move(declared).error());
    }
    return {};
}

// It is empty if the clients of the source can use a strict cluster as they are.
std::string strict_note(const document::Document* cluster, const ImportedDeclarations& resources) {
    std::vector<std::string> weak;
    bool allows_all = resources.lacks_authorizer;
    if (cluster != nullptr) {
        auto listeners = further_listeners(cluster->kafka);
        listeners.insert(listeners.begin(), clients_listener(cluster->kafka));
        for (const auto& listener : listeners) {
            if (!listener.tls || listener.authentication.empty()) {
                weak.push_back(listener.name);
            }
        }
        allows_all = !has_authorizer(*cluster) || cluster->authorization.allow_everyone;
    }
    for (const auto& listener : resources.values["kafka"]["listeners"]) {
        if (!listener["tls"].asBool() || !listener.isMember("authentication")) {
            weak.push_back(listener["name"].asString());
        }
    }
    if (weak.empty() && !allows_all) {
        return {};
    }
    return fmt::format(
        "security: on hosts and in Kubernetes, a new cluster {}{}{}; `security: open` avoids that, "
        "but leaves the cluster without ACLs unless the file has `authorization`, and without TLS "
        "between its nodes unless it has `tls`",
        weak.empty() ? "" : "requires TLS and a login on the listeners " + join(weak, ", "),
        !weak.empty() && allows_all ? ", and " : "",
        allows_all ? "denies whatever no ACL allows" : "");
}

void print_list(Terminal& terminal, std::string_view title, const std::vector<std::string>& lines) {
    if (!lines.empty()) {
        terminal.write_error(fmt::format("{}\n", title));
    }
    for (const auto& line : lines) {
        terminal.write_error("  " + printable(line) + "\n");
    }
}

Result<int> run_config_import(const Reader& read, const ClusterChoice& /*choice*/,
                              Terminal& terminal) {
    ImportedFiles files;
    files.declarations.chosen_cluster = read.text("strimzi-cluster").value_or("");
    files.declarations.wants_values = read.flag("helm-values");
    for (const auto& file : read.all_arguments()) {
        TRY_VOID(import_file(file, files));
    }
    TRY_VOID(check_one_cluster(files.declarations));
    const bool has_cluster = !files.properties.empty();
    if (has_cluster && files.declarations.wants_values) {
        return fail(ErrorKind::invalid,
                    "--helm-values does not convert a properties file; import that by itself");
    }
    const auto values = values_to_yaml(files.declarations.values);
    auto imported = has_cluster ? import_cluster(files.properties) : ImportedCluster{};
    const auto& declared = files.declarations.declared;
    auto& not_declared = files.declarations.left_out;
    if (!has_cluster && declared.empty() && values.empty()) {
        print_list(terminal, "These objects and fields were not imported:", not_declared);
        return fail(ErrorKind::invalid, "the files have no topic or user to import");
    }
    std::ranges::move(files.declarations.warnings, std::back_inserter(imported.warnings));
    std::ranges::move(files.warnings, std::back_inserter(imported.warnings));
    const auto text =
        (has_cluster ? to_short_yaml(imported.document) : values) + document::to_yaml(declared);
    if (!terminal.collects_result()) {
        terminal.write(text);
    }
    if (auto note = strict_note(has_cluster ? &imported.document : nullptr, files.declarations);
        !note.empty()) {
        imported.changed_defaults.push_back(std::move(note));
    }
    print_list(terminal, "These settings were omitted:", imported.left_out);
    print_list(terminal, "The file does not set these, and Ballast's defaults differ from Kafka's:",
               imported.changed_defaults);
    print_list(terminal, "These objects and fields were not imported:", not_declared);
    std::ranges::move(not_declared, std::back_inserter(imported.left_out));
    std::vector<std::string> to_look_at;
    for (const auto key : kForOneBroker) {
        const auto& config = imported.document.kafka.config;
        if (const auto at = config.find(std::string(key));
            at != config.end() && at->second == "1") {
            to_look_at.push_back(
                fmt::format("{}: 1 is meant for a single broker; remove this line to get Ballast's "
                            "default for 3 brokers",
                            key));
        }
    }
    const auto reading = check_imported(text.substr(values.size()), has_cluster);
    for (const auto& problem : reading ? reading->warnings : reading.error()) {
        to_look_at.push_back(fmt::format("{}: {}; {}", problem.key, problem.message, problem.hint));
    }
    print_list(terminal, "Review these settings:", to_look_at);
    for (const auto& warning : imported.warnings) {
        print_warning(terminal, warning);
    }
    terminal.result()["configuration"] = text;
    terminal.result()["valid"] = reading.has_value();
    terminal.result()["omitted"] = text_array(imported.left_out);
    terminal.result()["changed_defaults"] = text_array(imported.changed_defaults);
    terminal.result()["review"] = text_array(to_look_at);
    terminal.result()["warnings"] = text_array(imported.warnings);
    return reading ? kExitDone
                   : report_error(terminal, {ErrorKind::invalid,
                                             "the imported cluster configuration is not valid yet; "
                                             "correct the settings listed for review",
                                             kInvalidDocument});
}

CommandSpec config_import_spec() {
    return {
        .path = "config import",
        .run = run_config_import,
        .summary = "Convert Kafka, Strimzi or Bitnami files to YAML",
        .text =
            "Prints a cluster configuration with the same KRaft or ZooKeeper mode, listeners, "
            "TLS, SASL, authorization and log directories. Standard error lists what was left "
            "out and what differs. A controller's file or zookeeper.properties (zoo.cfg) can "
            "be given as well.\nStrimzi's KafkaTopic and KafkaUser resources and the "
            "provisioning.topics of Bitnami's "
            "values become the keys topics and users, for cluster.yaml or for the chart's values.",
        .arguments = {{.value = value(ValueKind::file, "FILE"),
                       .help = "A server.properties file, a YAML file of Strimzi or Bitnami, or - "
                               "for standard input",
                       .many = true}},
        .options = {{.name = "strimzi-cluster",
                     .value = value(ValueKind::text, "NAME"),
                     .help = "Import only the resources of this Strimzi cluster, as NAME or "
                             "NAMESPACE/NAME; required if the files have several"},
                    {.name = "helm-values",
                     .value = flag(),
                     .help = "Also convert the listeners, metrics rules and claim labels of "
                             "Strimzi's Kafka and KafkaNodePool resources, for the Helm chart"},
                    result_output()},
        .examples = {{"ballast config import server.properties > cluster.yaml", ""},
                     {"ballast config import topics.yaml users.yaml >> values.yaml",
                      "Declare Strimzi's topics and users"}},
        .exit_codes = {{0, "the output was printed"},
                       {1, "it was printed with invalid values, or a file cannot be read"},
                       {2, "the command line is wrong, or a file has an unknown format"}},
        .ignores_context = true};
}

}  // namespace

std::vector<CommandSpec> config_import_rows() {
    return {config_import_spec()};
}

}  // namespace ballast::cli
