// metrics and metrics check.
#include <fmt/format.h>
#include <json/json.h>

#include "common/agent_api/at_once.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/yaml/yaml.hpp"
#include "coordinator/cli/client/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/jvm/metric_samples.hpp"
#include "coordinator/cli/jvm/rule_check_page.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/display_width.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::seconds kScrapeLimit{15};  // the agent gives up before, in both
constexpr std::chrono::seconds kCheckLimit{35};
constexpr JsonLimits kCheckAnswer{.bytes = std::size_t{16} << 20U};

Result<Json::Value> check_rules(const MetricsCheckOptions& options, const ClusterChoice& choice) {
    TRY(std::string text, read_file(options.file, yaml::kMaxBytes));
    TRY(const auto chosen, find_nodes(choice, {options.node}));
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

}  // namespace

int run_metrics(const MetricsOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    const auto pattern = LinePattern::make(options.grep);
    if (!pattern) {
        return report_error(terminal, pattern.error());
    }
    const auto chosen = find_nodes(choice, options.nodes);
    if (!chosen) {
        return report_error(terminal, chosen.error());
    }
    const auto agents = agents_of(chosen->folder);
    if (!agents) {
        return report_error(terminal, agents.error());
    }
    const auto answers =
        agent_api::ask_all(*agents, chosen->nodes, {.target = "/metrics"}, kScrapeLimit);
    MetricFamilies families;
    int code = kExitDone;
    bool has_gaps = false;
    for (std::size_t i = 0; i < answers.size(); ++i) {
        const auto& name = chosen->nodes[i].name;
        const auto added = answers[i] ? add_samples(families, name, *answers[i], *pattern)
                                      : std::unexpected(answers[i].error());
        if (!added) {
            code = report_error(terminal, in_context(added.error(), name));
        } else if (const auto gap = gap_of(*answers[i]); !gap.empty()) {
            terminal.write_error(fmt::format("warning: {}: {}\n", name, gap));
            has_gaps = true;
        }
    }
    terminal.write(render_samples(families, answers.size() > 1, options.output, terminal));
    if (code == kExitDone && families.empty()) {
        return report_error(terminal, {has_gaps ? ErrorKind::unreachable : ErrorKind::not_found,
                                       "no sample matches '" + options.grep + "'",
                                       {}});
    }
    return code;
}

int run_metrics_check(const MetricsCheckOptions& options, const ClusterChoice& choice,
                      Terminal& terminal) {
    const auto answer = check_rules(options, choice);
    if (!answer) {
        return report_error(terminal, answer.error());
    }
    const auto file = options.file.string();
    const bool valid = (*answer)["valid"].asBool();
    if (options.output != OutputFormat::text) {
        const auto whole = to_answer(*answer);
        terminal.write(options.output == OutputFormat::yaml ? whole.yaml() : whole.json());
    } else if (valid) {
        print_problems(terminal, (*answer)["warnings"], file, "warning: ");
        terminal.write(rule_check_page(*answer, file, options.node, terminal));
    } else {
        print_problems(terminal, (*answer)["problems"], file, "");
    }
    return valid && (*answer)["findings"].empty() ? kExitDone : kExitNo;
}

}  // namespace ballast::cli
