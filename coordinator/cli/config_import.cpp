// `ballast config import`: a document from the properties files that Kafka's own scripts take.
#include <fmt/format.h>

#include <array>

#include "common/document/document.hpp"
#include "common/marked_text.hpp"
#include "common/properties.hpp"
#include "common/utf8.hpp"
#include "coordinator/cli/cluster/document_file.hpp"
#include "coordinator/cli/cluster/exit_codes.hpp"
#include "coordinator/cli/commands.hpp"
#include "coordinator/cli/display_width.hpp"
#include "coordinator/cli/errors.hpp"
#include "coordinator/cli/import/broker_import.hpp"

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
        return fail(ErrorKind::invalid, shown_name(file) + ": not UTF-8; save the file as UTF-8");
    }
    auto properties = parse_properties(text);
    if (properties.empty() || properties.contains("apiVersion")) {
        return fail(ErrorKind::invalid,
                    shown_name(file) + (properties.empty() ? ": has no settings"
                                                           : ": is no properties file but YAML"));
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

}  // namespace

int run_config_import(const ConfigImportOptions& options, Terminal& terminal) {
    std::vector<ImportedProperties> files;
    for (const auto& file : options.files) {
        auto properties = read_properties_file(file);
        if (!properties) {
            return report_error(terminal, properties.error());
        }
        files.push_back(*std::move(properties));
    }
    const auto imported = import_cluster(files);
    const auto text = to_short_yaml(imported.document);
    terminal.write(text);
    print_list(terminal, "left out, since Ballast sets them itself:", imported.left_out);
    std::vector<std::string> to_look_at;
    for (const auto key : kForOneBroker) {
        const auto& config = imported.document.kafka.config;
        if (const auto at = config.find(std::string(key));
            at != config.end() && at->second == "1") {
            to_look_at.push_back(fmt::format(
                "{}: 1 is for a single broker; without this line Ballast takes what 3 need", key));
        }
    }
    const auto reading = document::read(text, "");
    for (const auto& problem : reading ? reading->warnings : reading.error()) {
        to_look_at.push_back(fmt::format("{}: {}; {}", problem.key, problem.message, problem.hint));
    }
    print_list(terminal, "look at:", to_look_at);
    for (const auto& warning : imported.warnings) {
        print_warning(terminal, warning);
    }
    return reading ? 0 : 1;
}

}  // namespace ballast::cli
