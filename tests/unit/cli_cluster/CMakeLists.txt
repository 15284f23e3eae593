ballast_test(cli_cluster_test
  SOURCES option_checks_test.cpp variable_changes_test.cpp
          addresses_test.cpp birth_test.cpp certificates_test.cpp clean_stop_test.cpp cluster_folder_test.cpp
          cluster_id_test.cpp cluster_index_test.cpp coordinator_client_test.cpp coordinator_process_test.cpp
          file_lock_test.cpp first_verdict_test.cpp java_home_test.cpp kafka_home_test.cpp lost_jvms_test.cpp machine_test.cpp
          next_up_test.cpp node_layout_test.cpp offline_change_test.cpp path_rules_test.cpp preflight_test.cpp processes_test.cpp purge_test.cpp
          readiness_verdict_test.cpp replication_choice_test.cpp revisions_test.cpp start_plan_test.cpp stopper_test.cpp suggestion_test.cpp up_report_test.cpp wanted_cluster_test.cpp
  DEPS ballast_cli)
