#include <fmt/format.h>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/cluster/plugins.hpp"
#include "common/document/document.hpp"
#include "coordinator/cli/config/document_check.hpp"
#include "coordinator/cli/config/render_files.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {
namespace {

using document::Document;
using document::Problem;

std::string summary(const std::string& file, const Document& document) {
    const auto quorum =
        document::has_zookeeper(document)
            ? fmt::format("ZooKeeper servers: {}", document.zookeeper.replicas)
        : document.controllers.replicas > 0
            ? fmt::format("dedicated KRaft controllers: {}", document.controllers.replicas)
            : std::string("KRaft in combined mode");
    return fmt::format("{}: valid: cluster {}, Kafka {}, brokers: {}, {}, configuration hash {}\n",
                       file, document.name, document.kafka.version, broker_count(document.kafka),
                       quorum, document::revision(document));
}

Json::Value to_answer(const Problem& problem) {
    return json_object({{"file", problem.file},
                        {"line", problem.line},
                        {"column", problem.column},
                        {"key", problem.key},
                        {"message", problem.message},
                        {"hint", problem.hint}});
}

Json::Value to_answers(const std::vector<Problem>& problems) {
    return json_array(problems, [](const Problem& problem) { return to_answer(problem); });
}

Json::Value validation(const CheckedDocument& checked) {
    const bool valid = checked.problems.empty();
    return json_object({{"file", checked.file},
                        {"valid", valid},
                        {"revision", valid ? document::revision(*checked.document) : ""},
                        {"problems", to_answers(checked.problems)},
                        {"warnings", to_answers(checked.warnings)}});
}

void print_findings(Terminal& terminal, const CheckedDocument& checked) {
    for (const Problem& problem : checked.problems) {
        terminal.write_error(printable(document::to_string(problem)) + '\n');
    }
    for (const Problem& warning : checked.warnings) {
        terminal.write_error("warning: " + printable(document::to_string(warning)) + '\n');
    }
}

void print_files(Terminal& terminal, const std::vector<RenderedNode>& nodes) {
    bool first = true;
    for (const RenderedNode& node : nodes) {
        for (const auto& [name, content] : node.files) {
            terminal.write(fmt::format(
                "{}{}\n", first ? "" : "\n",
                terminal.paint(Colour::bold, fmt::format("# {}: {}", node.name, name))));
            terminal.write(content);
            first = false;
        }
    }
}

Json::Value to_answer(const std::vector<RenderedNode>& nodes) {
    Json::Value list(Json::arrayValue);
    for (const RenderedNode& node : nodes) {
        Json::Value files(Json::objectValue);
        for (const auto& [name, content] : node.files) {
            files[name] = content;
        }
        list.append(json_object({{"name", node.name}, {"files", std::move(files)}}));
    }
    return json_object({{"nodes", std::move(list)}});
}

Result<int> run_config_validate(const Reader& read, const ClusterChoice& /*choice*/,
                                Terminal& terminal) {
    TRY(auto checked, check_document(read.argument()));
    bool is_complete = true;
    if (checked.document) {
        checked.problems = checked.refused_declarations;
        if (const auto looked = check_metrics_files(checked); !looked) {
            is_complete = false;
            checked.warnings.push_back({.file = checked.file,
                                        .key = "metrics",
                                        .message = "the metrics rule files were not checked",
                                        .hint = looked.error().message});
        }
        if (const auto jars = plugin_jars(checked.document->kafka.plugins); !jars) {
            checked.warnings.push_back({.file = checked.file,
                                        .key = "kafka.plugins",
                                        .message = "brokers would fail to start on this host",
                                        .hint = jars.error().message});
        }
    }
    const bool valid = checked.problems.empty();
    const int code = !valid ? kExitNo : is_complete ? kExitDone : kExitUnreachable;
    if (read.output() != OutputFormat::text) {
        terminal.write(structured_text(validation(checked), read.output()));
        return code;
    }
    print_findings(terminal, checked);
    if (code == kExitDone) {
        terminal.write(summary(checked.file, *checked.document));
    }
    return code;
}

Result<int> run_config_render(const Reader& read, const ClusterChoice& /*choice*/,
                              Terminal& terminal) {
    TRY(const auto checked, check_document(read.argument()));
    print_findings(terminal, checked);
    if (!checked.problems.empty()) {
        return 1;
    }
    TRY(const auto nodes, render_files(*checked.document, read.text("node").value_or("")));
    if (read.output() == OutputFormat::text) {
        print_files(terminal, nodes);
    } else {
        terminal.write(structured_text(to_answer(nodes), read.output()));
    }
    return 0;
}

OptionSpec document_file() {
    return {.letter = 'f',
            .name = "file",
            .value = value(ValueKind::file, "FILE"),
            .help = "Another way to give FILE",
            .is_argument = true};
}

CommandSpec config_validate_spec() {
    return {.path = "config validate",
            .run = run_config_validate,
            .summary = "Check a cluster configuration for errors",
            .text =
                "Prints each problem as file:line:column: key: message, with a suggested "
                "correction. The files that `metrics` refers to are checked as well. The command "
                "changes nothing and needs no cluster. If a cluster of the same name exists, a "
                "setting that it already uses causes at most a warning.",
            .arguments = {{.value = value(ValueKind::file, "FILE"),
                           .help = "The cluster configuration, or - for standard input"}},
            .options = {document_file(), output({"text", "json", "yaml"})},
            .examples = {{"ballast config validate cluster.yaml", ""}},
            .exit_codes = {{0, "the configuration is valid"},
                           {1, "the configuration is invalid or cannot be read"},
                           {3, "the metrics rule files could not be checked"}},
            .ignores_context = true};
}

CommandSpec config_render_spec() {
    return {.path = "config render",
            .run = run_config_render,
            .summary = "Show the files that each node would get",
            .text =
                "Prints the files that Ballast generates from a cluster configuration, such as "
                "server.properties and zoo.cfg, and the command line of each JVM. Secrets are "
                "omitted. The command changes nothing and needs no running cluster.",
            .arguments = {{.value = value(ValueKind::file, "FILE"),
                           .help = "The cluster configuration, or - for standard input"}},
            .options = {document_file(),
                        {.name = "node",
                         .value = value(ValueKind::node, "NODE"),
                         .help = "Show only this node (default: all nodes)"},
                        output({"text", "json", "yaml"})},
            .examples = {{"ballast config render cluster.yaml --node kafka-0", ""}},
            .exit_codes = {{0, "the output was printed"},
                           {1, "the configuration is invalid or cannot be read"}},
            .ignores_context = true};
}

}  // namespace

std::vector<CommandSpec> config_rows() {
    return {config_validate_spec(), config_render_spec()};
}

}  // namespace ballast::cli
