ballast_library(cli_terminal
  SOURCES display_width.cpp live_area.cpp terminal.cpp
  DEPS ballast_base jsoncpp_lib)
ballast_library(cli_args
  SOURCES args.cpp arguments.cpp command_specs.cpp command_table.cpp completion.cpp context_command_specs.cpp
          balance_args.cpp document_args.cpp document_command_specs.cpp
          group_command_specs.cpp guessed_args.cpp guesses.cpp help.cpp jvm_command_specs.cpp node_args.cpp
          balance_command_specs.cpp kafka_tools.cpp node_command_specs.cpp overview_command_specs.cpp roll_command_specs.cpp
          settled_arguments.cpp topic_command_specs.cpp user_command_specs.cpp values.cpp
  DEPS ballast_cli_terminal CLI11::CLI11)
ballast_library(cli_output IO
  SOURCES answer.cpp cluster_status.cpp event_file_source.cpp event_line.cpp line_pattern.cpp
          line_splitter.cpp log_inbox.cpp log_line.cpp node_choice.cpp node_log_reader.cpp
          node_unit.cpp offline_log_source.cpp rotated_files.cpp status_output.cpp table.cpp
          structured_output.cpp
  DEPS ballast_agent_client ballast_cli_args ballast_cli_bootstrap jsoncpp_lib)
ballast_add_folders(cluster)
ballast_library(cli_errors
  SOURCES errors.cpp
  DEPS ballast_cli_args ballast_cli_cluster)
ballast_library(cli_agents
  SOURCES agent_log_source.cpp
  DEPS ballast_cli_output ballast_cli_cluster IO)
ballast_add_folders(brokers canary contexts groups jvm loggers node overview support topics machines)
ballast_add_folders(access import)
ballast_library(cli_commands
  SOURCES acl_commands.cpp acl_uses.cpp acl_watch.cpp acl_words.cpp agent_upgrade_command.cpp apply_command.cpp authority_rotation.cpp broker_access.cpp broker_agents.cpp canary_command.cpp certificate_commands.cpp chosen_nodes.cpp client_config.cpp feature_command.cpp node_count.cpp migrate_command.cpp
          config_commands.cpp config_import.cpp context_commands.cpp coordinator_questions.cpp document_check.cpp document_edit.cpp edit_command.cpp events_command.cpp group_commands.cpp
          import_plan.cpp interrupt_wait.cpp inventory_commands.cpp jmx_command.cpp kafka_command.cpp log_level_command.cpp log_stream.cpp logs_command.cpp
          machine_commands.cpp prepared_archives.cpp metrics_commands.cpp node_commands.cpp node_order_command.cpp node_replace_command.cpp node_show_command.cpp
          operation_show.cpp operation_watch.cpp overview_commands.cpp quota_commands.cpp quota_words.cpp
          balance_commands.cpp scale_by_document.cpp scale_command.cpp scale_controllers.cpp scale_zookeeper.cpp render_files.cpp revision_commands.cpp revision_text.cpp roll_commands.cpp served_certificates.cpp setting_command.cpp several_nodes.cpp status_command.cpp support_command.cpp
          system_inits.cpp temporary_folder.cpp topic_access.cpp topic_commands.cpp user_commands.cpp version_command.cpp
          remaining_metadata.cpp
          user_directory.cpp
          broker_removal.cpp reassignment_file.cpp scale_defaults.cpp stale_revision.cpp
          principal_notes.cpp
  DEPS ballast_cli_canary ballast_cli_contexts ballast_cli_groups ballast_cli_jvm ballast_cli_loggers ballast_cli_machines ballast_cli_node
       ballast_cli_overview ballast_cli_support ballast_cli_topics ballast_cli_output ballast_cli_agents
       ballast_cli_cluster ballast_coordinator_inventory ballast_document ballast_kafka)
target_link_libraries(ballast_cli_commands PUBLIC ballast_cli_access ballast_cli_import)
ballast_executable(ballast
  SOURCES main.cpp
  DEPS ballast_cli_commands)
target_link_libraries(ballast_cli_commands PUBLIC ballast_coordinator_plan)
