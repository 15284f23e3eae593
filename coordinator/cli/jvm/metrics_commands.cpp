// metrics and metrics check.
#include <fmt/format.h>
#include <json/json.h>

#include "common/agent_api/at_once.hpp"
#include "common/base/display_width.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/yaml/yaml.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/jvm/metric_samples.hpp"
#include "coordinator/cli/jvm/rule_check_page.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::seconds kScrapeLimit{15};  // the agent gives up before, in both
constexpr std::chrono::seconds kCheckLimit{35};
constexpr JsonLimits kCheckAnswer{.bytes = std::size_t{16} << 20U};

Result<Json::Value> check_rules(const std::filesystem::path& file, const std::string& node,
                                const ClusterChoice& choice) {
    TRY(std::string text, read_file(file, yaml::kMaxBytes));
    TRY(const auto chosen, find_nodes(choice, {node}));
    TRY(const auto agents, agents_of(chosen.folder));
    TRY(const std::string answer, agent_api::ask_all(agents, chosen.nodes,
                                                     {.method = "POST",
                                                      .target = "/v1/metrics/check",
                                                      .body = std::move(text),
                                                      .content_type = "application/yaml",
                                                      .only_reads = true},
                                                     kCheckLimit)
                                      .front());
    return parse_json(answer, kCheckAnswer);
}

void print_problems(Terminal& terminal, const Json::Value& list, const std::string& file,
                    std::string_view kind) {
    for (const auto& problem : file_problems(list, file)) {
        terminal.write_error(std::string(kind) + printable(document::to_string(problem)) + '\n');
    }
}

// What one has to know before one trusts a node's samples; empty: nothing.
std::string_view gap_of(std::string_view text) {
    if (!text.contains("\njmx_scrape_error ")) {
        return "the JVM is not running, so only the agent's own metrics are shown";
    }
    return text.contains("\njmx_scrape_error 1")
               ? "jmx_scrape_error is 1, so the JVM's metrics are missing, stale or incomplete"
               : "";
}

Result<int> run_metrics(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto grep = read.text("grep").value_or("");
    TRY(const auto pattern, LinePattern::make(grep));
    TRY(const auto chosen, find_nodes(choice, read.all_arguments()));
    TRY(const auto agents, agents_of(chosen.folder));
    const auto answers =
        agent_api::ask_all(agents, chosen.nodes, {.target = "/metrics"}, kScrapeLimit);
    MetricFamilies families;
    int code = kExitDone;
    bool has_gaps = false;
    for (std::size_t i = 0; i < answers.size(); ++i) {
        const auto& name = chosen.nodes[i].name;
        const auto added = answers[i] ? add_samples(families, name, *answers[i], pattern)
                                      : std::unexpected(answers[i].error());
        if (!added) {
            code = report_error(terminal, in_context(added.error(), name));
        } else if (const auto gap = gap_of(*answers[i]); !gap.empty()) {
            terminal.write_error(fmt::format("warning: {}: {}\n", name, gap));
            has_gaps = true;
        }
    }
    terminal.write(render_samples(families, answers.size() > 1, read.output(), terminal));
    if (code == kExitDone && families.empty()) {
        return fail(has_gaps ? ErrorKind::unreachable : ErrorKind::not_found,
                    "no sample matches '" + grep + "'");
    }
    return code;
}

Result<int> run_metrics_check(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& file = read.argument();
    const auto node = read.text("node").value_or("");
    TRY(const auto answer, check_rules(file, node, choice));
    const bool valid = answer["valid"].asBool();
    if (read.output() != OutputFormat::text) {
        terminal.write(structured_text(answer, read.output()));
    } else if (valid) {
        print_problems(terminal, answer["warnings"], file, "warning: ");
        terminal.write(rule_check_page(answer, file, node, terminal));
    } else {
        print_problems(terminal, answer["problems"], file, "");
    }
    return valid && answer["findings"].empty() ? kExitDone : kExitNo;
}

CommandSpec metrics_spec() {
    return {
        .path = "metrics",
        .run = run_metrics,
        .summary = "Print the Prometheus metrics of nodes",
        .text =
            "The command prints the samples from each node's /metrics endpoint, sorted by name and "
            "with their help text. They cover Kafka or ZooKeeper, the JVM and the agent. Without "
            "NODE, it queries all nodes and prefixes each sample with its node.",
        .arguments = {any_nodes()},
        .options = {{.name = "grep",
                     .value = value(ValueKind::text, "RE"),
                     .help = "Show only samples whose line matches this Perl regular expression"},
                    output({"text", "json", "yaml"})},
        .examples = {{"ballast metrics kafka-0", "Print all metrics of one broker"},
                     {"ballast metrics --grep 'underminisr|offline'",
                      "Compare metrics across brokers"},
                     {"ballast metrics kafka-0 --grep 'topic=\"orders\"'",
                      "Print the metrics of one topic"}},
        .exit_codes = {{0, "the result was printed"},
                       {1, "the node does not exist, or no sample matches"},
                       {3,
                        "an agent did not respond, or no sample matches and some JVM metrics are "
                        "unavailable"}}};
}

CommandSpec metrics_check_spec() {
    return {.path = "metrics check",
            .run = run_metrics_check,
            .summary = "Test a jmx_exporter rule file against a node",
            .text =
                "The command reports which metrics the file would export on the node, which rules "
                "never match, and how long each rule takes. Errors in the file are reported with "
                "their line and key. Nothing is changed: the nodes keep using the rules that "
                "`metrics:` in the cluster configuration names.",
            .arguments = {{.value = value(ValueKind::file, "FILE"),
                           .help = "Configuration file in the jmx_exporter format"}},
            .options = {{.name = "node",
                         .value = value(ValueKind::node, "NODE"),
                         .help = "Node whose JVM the rules are tested against",
                         .required = true},
                        output({"text", "json", "yaml"})},
            .examples = {{"ballast metrics check rules.yml --node kafka-0",
                          "Test the rules against a broker"},
                         {"ballast metrics check rules.yml --node zookeeper-1 -o json",
                          "Print all statistics for each rule"}},
            .exit_codes = {{0, "the rule file is valid"},
                           {1, "the file is invalid, or its rules produce invalid metrics"},
                           {3, "the agent did not respond, or the JVM is not running"},
                           {5, "the JVM did not respond in time"}}};
}

}  // namespace

std::vector<CommandSpec> metrics_rows() {
    return {metrics_spec(), metrics_check_spec()};
}

}  // namespace ballast::cli
