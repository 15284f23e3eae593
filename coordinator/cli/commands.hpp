// The commands that `main` runs; each returns its exit code.
#pragma once

#include "coordinator/cli/frame/args.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// The cluster that a command means; empty members were not given.
struct ClusterChoice {
    std::string name;
    std::filesystem::path dir;
};

int run_status(const StatusOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_logs(const LogsOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_config_validate(const ConfigValidateOptions& options, Terminal& terminal);
int run_config_render(const ConfigRenderOptions& options, Terminal& terminal);
int run_config_import(const ConfigImportOptions& options, Terminal& terminal);
int run_topic_create(const TopicCreateOptions& options, const ClusterChoice& choice,
                     Terminal& terminal);
int run_topic_list(const TopicListOptions& options, const ClusterChoice& choice,
                   Terminal& terminal);
int run_topic_describe(const TopicDescribeOptions& options, const ClusterChoice& choice,
                       Terminal& terminal);
int run_topic_delete(const TopicDeleteOptions& options, const ClusterChoice& choice,
                     Terminal& terminal);
int run_topic_alter(const TopicAlterOptions& options, const ClusterChoice& choice,
                    Terminal& terminal);
int run_group_list(const GroupListOptions& options, const ClusterChoice& choice,
                   Terminal& terminal);
int run_group_describe(const GroupDescribeOptions& options, const ClusterChoice& choice,
                       Terminal& terminal);
int run_group_reset(const GroupResetOptions& options, const ClusterChoice& choice,
                    Terminal& terminal);
int run_group_delete(const GroupDeleteOptions& options, const ClusterChoice& choice,
                     Terminal& terminal);
int run_quota_list(const QuotaListOptions& options, const ClusterChoice& choice,
                   Terminal& terminal);
int run_acl(const AclOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_user(const UserOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_client_config(const ClientConfigOptions& options, const ClusterChoice& choice,
                      Terminal& terminal);
int run_certificates(const CertificatesOptions& options, const ClusterChoice& choice,
                     Terminal& terminal);
int run_export(const ExportOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_import(const ImportOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_quota_set(const QuotaSetOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_context_add(const ContextAddOptions& options, Terminal& terminal);
int run_nodes_prepare(const NodesPrepareOptions& options, const ClusterChoice& choice,
                      Terminal& terminal);
int run_node_install(const NodeInstallOptions& options, const ClusterChoice& choice,
                     Terminal& terminal);
int run_diff(const DiffOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_migrate(const MigrateOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_upgrade(const UpgradeOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_drift(const DriftOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_apply(const ApplyOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_edit(const EditOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_revisions(const RevisionsOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_setting(const SettingOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_coordinator_move(const CoordinatorMoveOptions& options, const ClusterChoice& choice,
                         Terminal& terminal);
int run_context_list(const ContextListOptions& options, Terminal& terminal);
int run_context_remove(const ContextRemoveOptions& options, Terminal& terminal);
// Becomes the same command in a cluster that is named by a context. Empty: it is none of those.
std::optional<int> run_in_context(const Invocation& invocation, std::span<const std::string> words,
                                  Terminal& terminal);
// Returns only where the tool cannot be run.
int run_kafka_tool(const KafkaToolOptions& options, const ClusterChoice& choice,
                   Terminal& terminal);
int run_events(const EventsOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_node_show(const NodeShowOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_node_order(const NodeOrderOptions& options, const ClusterChoice& choice,
                   Terminal& terminal);
int run_node_replace(const NodeReplaceOptions& options, const ClusterChoice& choice,
                     Terminal& terminal);
int run_agent_upgrade(const AgentUpgradeOptions& options, const ClusterChoice& choice,
                      Terminal& terminal);
int run_support(const SupportOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_node_unit(const NodeUnitOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_health(const HealthOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_top(const TopOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_may_stop(const MayStopOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_plan_roll(const PlanRollOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_roll(const RollOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_rebalance(const RebalanceOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_scale(const ScaleOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_operation(const OperationOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_dashboard(const DashboardOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_canary(const CanaryRunOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_log_level(const LogLevelOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_jmx(const JmxOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_metrics(const MetricsOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_metrics_check(const MetricsCheckOptions& options, const ClusterChoice& choice,
                      Terminal& terminal);
int run_names(const NamesOptions& options, const ClusterChoice& choice, Terminal& terminal);
int run_version(const VersionOptions& options, Terminal& terminal);

}  // namespace ballast::cli
