ballast_test(cli_args_test
  SOURCES args_test.cpp completion_test.cpp guesses_test.cpp help_test.cpp wrong_command_lines_test.cpp
          cli_reference_test.cpp
  DEPS ballast_cli)
target_compile_definitions(cli_args_test PRIVATE BALLAST_REPOSITORY="${PROJECT_SOURCE_DIR}")
ballast_test(cli_output_test
  SOURCES answer_test.cpp cluster_status_test.cpp events_test.cpp log_line_test.cpp
          logs_test.cpp offline_logs_test.cpp status_output_test.cpp
          table_test.cpp terminal_test.cpp preview_page_test.cpp
  DEPS ballast_cli yaml-cpp jsoncpp_lib)
ballast_test(cli_node_test
  SOURCES agent_upgrade_test.cpp node_page_test.cpp orders_test.cpp
  DEPS ballast_cli)
ballast_test(cli_overview_test
  SOURCES overview_pages_test.cpp top_clients_test.cpp
  DEPS ballast_cli jsoncpp_lib)
ballast_test(cli_canary_test
  SOURCES canary_page_test.cpp interrupt_wait_test.cpp
  DEPS ballast_cli)
ballast_test(cli_contexts_test
  SOURCES contexts_test.cpp pod_files_test.cpp
  DEPS ballast_cli)
ballast_test(cli_groups_test
  SOURCES ../coordinator_agents/fake_cluster.cpp groups_test.cpp
          kafka_faults_test.cpp
  DEPS ballast_cli)
ballast_test(cli_topics_test
  SOURCES ../coordinator_agents/fake_cluster.cpp topic_output_test.cpp topics_test.cpp
  DEPS ballast_cli)
ballast_test(cli_jvm_test
  SOURCES jvm_pages_test.cpp
  DEPS ballast_cli)
ballast_test(cli_loggers_test
  SOURCES log_level_words_test.cpp
  DEPS ballast_cli)
ballast_test(cli_commands_test
  SOURCES import_plan_test.cpp commands_test.cpp document_edit_test.cpp program_test.cpp deadline_test.cpp reassignment_file_test.cpp several_nodes_test.cpp
          structured_output_test.cpp
  DEPS ballast_cli)
add_dependencies(cli_commands_test ballast ballast-agent)
target_compile_definitions(cli_commands_test PRIVATE
  BALLAST_PROGRAM="$<TARGET_FILE:ballast>")
