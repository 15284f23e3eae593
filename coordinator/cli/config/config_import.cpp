// `ballast config import`: a document from the properties files that Kafka's own scripts take.
#include <fmt/format.h>

#include <array>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/marked_text.hpp"
#include "common/base/properties.hpp"
#include "common/base/utf8.hpp"
#include "common/document/document.hpp"
#include "coordinator/cli/config/broker_import.hpp"
#include "coordinator/cli/config/document_file.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {
namespace {

// What Kafka's own example file has, for a single broker.
constexpr std::array<std::string_view, 4> kForOneBroker{
    "default.replication.factor", "offsets.topic.replication.factor",
    "transaction.state.log.replication.factor", "transaction.state.log.min.isr"};

Result<ImportedProperties> read_properties_file(const std::filesystem::path& file) {
    TRY(const auto content, read_input(file));
    const auto text = without_mark(content);
    if (!is_valid_utf8(text)) {
        return fail(ErrorKind::invalid,
                    shown_name(file) + ": the file is not UTF-8; save it as UTF-8");
    }
    auto properties = parse_properties(text);
    if (properties.empty() || properties.contains("apiVersion")) {
        return fail(
            ErrorKind::invalid,
            shown_name(file) + (properties.empty() ? ": the file has no settings"
                                                   : ": the file is YAML, not a properties file"));
    }
    return properties;
}

void print_list(Terminal& terminal, std::string_view title, const std::vector<std::string>& lines) {
    if (!lines.empty()) {
        terminal.write_error(fmt::format("{}\n", title));
    }
    for (const auto& line : lines) {
        terminal.write_error("  " + printable(line) + "\n");
    }
}

int run_config_import(const Reader& read, const ClusterChoice& /*choice*/, Terminal& terminal) {
    std::vector<ImportedProperties> files;
    for (const auto& file : read.all_arguments()) {
        auto properties = read_properties_file(file);
        if (!properties) {
            return report_error(terminal, properties.error());
        }
        files.push_back(*std::move(properties));
    }
    const auto imported = import_cluster(files);
    const auto text = to_short_yaml(imported.document);
    if (!terminal.collects_result()) {
        terminal.write(text);
    }
    print_list(terminal,
               "These settings were omitted because Ballast manages them:", imported.left_out);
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
    const auto reading = document::read(text, "");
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
    terminal.result()["review"] = text_array(to_look_at);
    terminal.result()["warnings"] = text_array(imported.warnings);
    return reading ? kExitDone
                   : report_error(terminal, {ErrorKind::invalid,
                                             "the imported cluster configuration is not valid yet; "
                                             "correct the settings listed for review",
                                             kInvalidDocument});
}

CommandSpec config_import_spec() {
    return {.path = "config import",
            .run = run_config_import,
            .summary = "Convert server.properties to cluster.yaml",
            .text =
                "Prints a cluster configuration with the same KRaft or ZooKeeper mode, listeners, "
                "TLS, SASL, authorization and log directories. Standard error lists what was left "
                "out and what differs. A controller's file or zookeeper.properties (zoo.cfg) can "
                "be given as well.",
            .arguments = {{.value = value(ValueKind::file, "FILE"),
                           .help = "A server.properties file, or - for standard input",
                           .many = true}},
            .options = {result_output()},
            .examples = {{"ballast config import server.properties > cluster.yaml", ""}},
            .exit_codes = {{0, "the output was printed"},
                           {1, "it was printed with invalid values, or a file cannot be read"}},
            .ignores_context = true};
}

}  // namespace

std::vector<CommandSpec> config_import_rows() {
    return {config_import_spec()};
}

}  // namespace ballast::cli
