#include <fmt/format.h>

#include "common/cluster/plugins.hpp"
#include "common/document/document.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/config/document_check.hpp"
#include "coordinator/cli/config/render_files.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/display_width.hpp"
#include "coordinator/cli/output/errors.hpp"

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
                       file, document.name, document.kafka.version, document.kafka.replicas, quorum,
                       document::revision(document));
}

Answer to_answer(const Problem& problem) {
    return Answer::Members{{"file", problem.file},       {"line", problem.line},
                           {"column", problem.column},   {"key", problem.key},
                           {"message", problem.message}, {"hint", problem.hint}};
}

Answer::List to_answers(const std::vector<Problem>& problems) {
    Answer::List list;
    for (const Problem& problem : problems) {
        list.push_back(to_answer(problem));
    }
    return list;
}

Answer validation(const CheckedDocument& checked) {
    const bool valid = checked.problems.empty();
    return Answer::Members{{"file", checked.file},
                           {"valid", valid},
                           {"revision", valid ? document::revision(*checked.document) : ""},
                           {"problems", to_answers(checked.problems)},
                           {"warnings", to_answers(checked.warnings)}};
}

void print_findings(Terminal& terminal, const CheckedDocument& checked) {
    for (const Problem& problem : checked.problems) {
        terminal.write_error(printable(document::to_string(problem)) + '\n');
    }
    for (const Problem& warning : checked.warnings) {
        terminal.write_error("warning: " + printable(document::to_string(warning)) + '\n');
    }
}

void print(Terminal& terminal, OutputFormat format, const Answer& answer) {
    terminal.write(format == OutputFormat::yaml ? answer.yaml() : answer.json());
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

Answer to_answer(const std::vector<RenderedNode>& nodes) {
    Answer::List list;
    for (const RenderedNode& node : nodes) {
        Answer::Members files;
        for (const auto& [name, content] : node.files) {
            files.emplace_back(name, content);
        }
        list.emplace_back(Answer::Members{{"name", node.name}, {"files", std::move(files)}});
    }
    return Answer::Members{{"nodes", std::move(list)}};
}

}  // namespace

int run_config_validate(const ConfigValidateOptions& options, Terminal& terminal) {
    auto checked = check_document(options.file);
    if (!checked) {
        return report_error(terminal, checked.error());
    }
    if (checked->document) {
        if (const auto looked = check_metrics_files(*checked); !looked) {
            checked->warnings.push_back({.file = checked->file,
                                         .key = "metrics",
                                         .message = "the metrics rule files were not checked",
                                         .hint = looked.error().message});
        }
        if (const auto jars = plugin_jars(checked->document->kafka.plugins); !jars) {
            checked->warnings.push_back({.file = checked->file,
                                         .key = "kafka.plugins",
                                         .message = "brokers would fail to start on this host",
                                         .hint = jars.error().message});
        }
    }
    const bool valid = checked->problems.empty();
    if (options.output != OutputFormat::text) {
        print(terminal, options.output, validation(*checked));
        return valid ? 0 : 1;
    }
    print_findings(terminal, *checked);
    if (valid) {
        terminal.write(summary(checked->file, *checked->document));
    }
    return valid ? 0 : 1;
}

int run_config_render(const ConfigRenderOptions& options, Terminal& terminal) {
    const auto checked = check_document(options.file);
    if (!checked) {
        return report_error(terminal, checked.error());
    }
    print_findings(terminal, *checked);
    if (!checked->problems.empty()) {
        return 1;
    }
    const auto nodes = render_files(*checked->document, options.node);
    if (!nodes) {
        return report_error(terminal, nodes.error());
    }
    if (options.output == OutputFormat::text) {
        print_files(terminal, *nodes);
    } else {
        print(terminal, options.output, to_answer(*nodes));
    }
    return 0;
}

}  // namespace ballast::cli
