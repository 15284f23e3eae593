// The rows of the command table. Each function is defined in the file that has their handlers.
#pragma once

#include <array>
#include <vector>

#include "coordinator/cli/frame/command_table.hpp"

namespace ballast::cli {

std::vector<CommandSpec> up_rows();
std::vector<CommandSpec> status_rows();
std::vector<CommandSpec> logs_rows();
std::vector<CommandSpec> events_rows();
std::vector<CommandSpec> down_rows();
std::vector<CommandSpec> config_rows();
std::vector<CommandSpec> config_import_rows();
std::vector<CommandSpec> setting_rows();
std::vector<CommandSpec> topic_rows();
std::vector<CommandSpec> group_rows();
std::vector<CommandSpec> quota_rows();
std::vector<CommandSpec> user_rows();
std::vector<CommandSpec> acl_rows();
std::vector<CommandSpec> certificate_rows();
std::vector<CommandSpec> token_rows();
std::vector<CommandSpec> secrets_rows();
std::vector<CommandSpec> inventory_rows();
std::vector<CommandSpec> overview_rows();
std::vector<CommandSpec> canary_rows();
std::vector<CommandSpec> roll_rows();
std::vector<CommandSpec> operation_rows();
std::vector<CommandSpec> scale_rows();
std::vector<CommandSpec> balance_rows();
std::vector<CommandSpec> apply_rows();
std::vector<CommandSpec> override_rows();
std::vector<CommandSpec> edit_rows();
std::vector<CommandSpec> drift_rows();
std::vector<CommandSpec> revision_rows();
std::vector<CommandSpec> upgrade_rows();
std::vector<CommandSpec> migrate_rows();
std::vector<CommandSpec> metrics_rows();
std::vector<CommandSpec> jmx_rows();
std::vector<CommandSpec> log_level_rows();
std::vector<CommandSpec> node_show_rows();
std::vector<CommandSpec> node_order_rows();
std::vector<CommandSpec> node_replace_rows();
std::vector<CommandSpec> replace_replica_rows();
std::vector<CommandSpec> node_drain_rows();
std::vector<CommandSpec> doctor_rows();
std::vector<CommandSpec> attach_rows();
std::vector<CommandSpec> attached_service_rows();
std::vector<CommandSpec> node_rows();
std::vector<CommandSpec> machine_rows();
std::vector<CommandSpec> host_rows();
std::vector<CommandSpec> maintenance_rows();
std::vector<CommandSpec> update_rows();
std::vector<CommandSpec> mirror_rows();
std::vector<CommandSpec> join_rows();
std::vector<CommandSpec> uninstall_rows();
std::vector<CommandSpec> adopt_rows();
std::vector<CommandSpec> password_rows();
std::vector<CommandSpec> backup_schedule_rows();
std::vector<CommandSpec> context_rows();
std::vector<CommandSpec> agent_upgrade_rows();
std::vector<CommandSpec> backup_rows();
std::vector<CommandSpec> restore_rows();
std::vector<CommandSpec> quorum_rows();
std::vector<CommandSpec> support_rows();
std::vector<CommandSpec> kafka_rows();
std::vector<CommandSpec> help_rows();
std::vector<CommandSpec> version_rows();

// Help lists the commands of a group in this order.
inline constexpr std::array kCommandRows{up_rows,
                                         status_rows,
                                         logs_rows,
                                         events_rows,
                                         down_rows,
                                         config_rows,
                                         config_import_rows,
                                         setting_rows,
                                         topic_rows,
                                         group_rows,
                                         quota_rows,
                                         user_rows,
                                         acl_rows,
                                         certificate_rows,
                                         token_rows,
                                         secrets_rows,
                                         inventory_rows,
                                         overview_rows,
                                         canary_rows,
                                         roll_rows,
                                         operation_rows,
                                         scale_rows,
                                         balance_rows,
                                         apply_rows,
                                         override_rows,
                                         edit_rows,
                                         drift_rows,
                                         revision_rows,
                                         upgrade_rows,
                                         migrate_rows,
                                         metrics_rows,
                                         jmx_rows,
                                         log_level_rows,
                                         node_show_rows,
                                         node_order_rows,
                                         node_drain_rows,
                                         node_replace_rows,
                                         replace_replica_rows,
                                         node_rows,
                                         machine_rows,
                                         uninstall_rows,
                                         adopt_rows,
                                         backup_schedule_rows,
                                         password_rows,
                                         join_rows,
                                         host_rows,
                                         maintenance_rows,
                                         update_rows,
                                         mirror_rows,
                                         context_rows,
                                         agent_upgrade_rows,
                                         backup_rows,
                                         restore_rows,
                                         quorum_rows,
                                         support_rows,
                                         kafka_rows,
                                         doctor_rows,
                                         attach_rows,
                                         attached_service_rows,
                                         help_rows,
                                         version_rows};

}  // namespace ballast::cli
