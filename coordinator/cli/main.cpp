// ballast: the command line.
#include <fmt/format.h>

#include <csignal>
#include <string>
#include <variant>
#include <vector>

#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/frame/args.hpp"
#include "coordinator/cli/frame/completion.hpp"
#include "coordinator/cli/frame/help.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/structured_output.hpp"
#include "coordinator/cli/output/suggestion.hpp"
#include "coordinator/cli/up/down.hpp"
#include "coordinator/cli/up/up.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {
namespace {

// One overload for each kind of command.
class Runner {
  public:
    Runner(const Invocation& invocation, Terminal& terminal)
        : choice_{invocation.name, invocation.dir}, terminal_(terminal) {}

    int operator()(const UpOptions& options) { return run_up(options, terminal_); }
    int operator()(const DownOptions& options) { return run_down(options, terminal_); }
    int operator()(const StatusOptions& options) { return run_status(options, choice_, terminal_); }
    int operator()(const LogsOptions& options) { return run_logs(options, choice_, terminal_); }
    int operator()(const ConfigValidateOptions& options) {
        return run_config_validate(options, terminal_);
    }
    int operator()(const ConfigRenderOptions& options) {
        return run_config_render(options, terminal_);
    }
    int operator()(const ConfigImportOptions& options) {
        return run_config_import(options, terminal_);
    }
    int operator()(const TopicCreateOptions& options) {
        return run_topic_create(options, choice_, terminal_);
    }
    int operator()(const TopicListOptions& options) {
        return run_topic_list(options, choice_, terminal_);
    }
    int operator()(const TopicDescribeOptions& options) {
        return run_topic_describe(options, choice_, terminal_);
    }
    int operator()(const GroupListOptions& options) {
        return run_group_list(options, choice_, terminal_);
    }
    int operator()(const GroupDescribeOptions& options) {
        return run_group_describe(options, choice_, terminal_);
    }
    int operator()(const GroupResetOptions& options) {
        return run_group_reset(options, choice_, terminal_);
    }
    int operator()(const GroupDeleteOptions& options) {
        return run_group_delete(options, choice_, terminal_);
    }
    int operator()(const QuotaListOptions& options) {
        return run_quota_list(options, choice_, terminal_);
    }
    int operator()(const AclOptions& options) { return run_acl(options, choice_, terminal_); }
    int operator()(const QuotaSetOptions& options) {
        return run_quota_set(options, choice_, terminal_);
    }
    int operator()(const UserOptions& options) { return run_user(options, choice_, terminal_); }
    int operator()(const ClientConfigOptions& options) {
        return run_client_config(options, choice_, terminal_);
    }
    int operator()(const CertificatesOptions& options) {
        return run_certificates(options, choice_, terminal_);
    }
    int operator()(const ExportOptions& options) { return run_export(options, choice_, terminal_); }
    int operator()(const ImportOptions& options) { return run_import(options, choice_, terminal_); }
    int operator()(const KafkaToolOptions& options) {
        return run_kafka_tool(options, choice_, terminal_);
    }
    int operator()(const TopicAlterOptions& options) {
        return run_topic_alter(options, choice_, terminal_);
    }
    int operator()(const TopicDeleteOptions& options) {
        return run_topic_delete(options, choice_, terminal_);
    }
    int operator()(const EventsOptions& options) { return run_events(options, choice_, terminal_); }
    int operator()(const NodeShowOptions& options) {
        return run_node_show(options, choice_, terminal_);
    }
    int operator()(const NodeOrderOptions& options) {
        return run_node_order(options, choice_, terminal_);
    }
    int operator()(const NodeReplaceOptions& options) {
        return run_node_replace(options, choice_, terminal_);
    }
    int operator()(const AgentUpgradeOptions& options) {
        return run_agent_upgrade(options, choice_, terminal_);
    }
    int operator()(const SupportOptions& options) {
        return run_support(options, choice_, terminal_);
    }
    int operator()(const LogLevelOptions& options) {
        return run_log_level(options, choice_, terminal_);
    }
    int operator()(const JmxOptions& options) { return run_jmx(options, choice_, terminal_); }
    int operator()(const MetricsOptions& options) {
        return run_metrics(options, choice_, terminal_);
    }
    int operator()(const MetricsCheckOptions& options) {
        return run_metrics_check(options, choice_, terminal_);
    }
    int operator()(const HealthOptions& options) { return run_health(options, choice_, terminal_); }
    int operator()(const TopOptions& options) { return run_top(options, choice_, terminal_); }
    int operator()(const MayStopOptions& options) {
        return run_may_stop(options, choice_, terminal_);
    }
    int operator()(const PlanRollOptions& options) {
        return run_plan_roll(options, choice_, terminal_);
    }
    int operator()(const RollOptions& options) { return run_roll(options, choice_, terminal_); }
    int operator()(const RebalanceOptions& options) {
        return run_rebalance(options, choice_, terminal_);
    }
    int operator()(const ScaleOptions& options) { return run_scale(options, choice_, terminal_); }
    int operator()(const OperationOptions& options) {
        return run_operation(options, choice_, terminal_);
    }
    int operator()(const DashboardOptions& options) {
        return run_dashboard(options, choice_, terminal_);
    }
    int operator()(const CanaryRunOptions& options) {
        return run_canary(options, choice_, terminal_);
    }
    int operator()(const NodeUnitOptions& options) {
        return run_node_unit(options, choice_, terminal_);
    }
    int operator()(const NodesPrepareOptions& options) {
        return run_nodes_prepare(options, choice_, terminal_);
    }
    int operator()(const NodeInstallOptions& options) {
        return run_node_install(options, choice_, terminal_);
    }
    int operator()(const DiffOptions& options) { return run_diff(options, choice_, terminal_); }
    int operator()(const UpgradeOptions& options) {
        return run_upgrade(options, choice_, terminal_);
    }
    int operator()(const MigrateOptions& options) {
        return run_migrate(options, choice_, terminal_);
    }
    int operator()(const DriftOptions& options) { return run_drift(options, choice_, terminal_); }
    int operator()(const ApplyOptions& options) { return run_apply(options, choice_, terminal_); }
    int operator()(const EditOptions& options) { return run_edit(options, choice_, terminal_); }
    int operator()(const RevisionsOptions& options) {
        return run_revisions(options, choice_, terminal_);
    }
    int operator()(const SettingOptions& options) {
        return run_setting(options, choice_, terminal_);
    }
    int operator()(const CoordinatorMoveOptions& options) {
        return run_coordinator_move(options, choice_, terminal_);
    }
    int operator()(const ContextAddOptions& options) { return run_context_add(options, terminal_); }
    int operator()(const ContextListOptions& options) {
        return run_context_list(options, terminal_);
    }
    int operator()(const ContextRemoveOptions& options) {
        return run_context_remove(options, terminal_);
    }
    int operator()(const NamesOptions& options) { return run_names(options, choice_, terminal_); }
    int operator()(const VersionOptions& options) { return run_version(options, terminal_); }
    int operator()(const CompletionOptions& options) {
        terminal_.write(completion_script(options.shell));
        return 0;
    }

  private:
    ClusterChoice choice_;
    Terminal& terminal_;
};

// A cluster that was named here is named in each command that is suggested.
void complete_suggestions(const ClusterChoice& choice, Terminal& terminal) {
    std::string name = choice.name;
    if (name.empty() && !choice.dir.empty()) {
        name = read_record({choice.dir}).value_or(ClusterRecord()).name;
    }
    if (!name.empty()) {
        terminal.set_suggestions([name](std::string_view text) { return suggest_for(name, text); });
    }
}

int run_command(const Invocation& invocation, const std::vector<std::string>& words,
                Terminal& terminal) {
    if (!invocation.taken_for.empty()) {
        terminal.write_error(fmt::format("note: running `{}`\n", invocation.taken_for));
    }
    if (const auto done = run_in_context(invocation, words, terminal)) {
        return *done;
    }
    if (invocation.collects_result) {
        terminal.collect_result();
    }
    const ClusterChoice choice{invocation.name, invocation.dir};
    complete_suggestions(choice, terminal);
    if (const auto meant = check_bootstrap(invocation.bootstrap, choice); !meant) {
        return report_error(terminal, meant.error());
    }
    return std::visit(Runner(invocation, terminal), invocation.command);
}

int run(const std::vector<std::string>& words) {
    const auto parsed = parse_args(words);
    const auto* invocation = std::get_if<Invocation>(&parsed);
    Terminal terminal = Terminal::of_process(invocation != nullptr && invocation->no_colour);
    if (const auto* help = std::get_if<HelpWanted>(&parsed)) {
        terminal.write(help_text(help->path));
        return 0;
    }
    terminal.set_format(invocation != nullptr ? invocation->format : requested_format(words));
    const int exit_code = invocation != nullptr
                              ? run_command(*invocation, words, terminal)
                              : report_usage(terminal, std::get<UsageError>(parsed));
    print_structured_result(terminal, exit_code);
    return exit_code;
}

}  // namespace
}  // namespace ballast::cli

int main(int argc, char** argv) {
    // A reader that goes away (`ballast logs | head`) is a failed write, not a death.
    std::signal(SIGPIPE, SIG_IGN);
    return ballast::cli::run(std::vector<std::string>(argv + 1, argv + argc));
}
