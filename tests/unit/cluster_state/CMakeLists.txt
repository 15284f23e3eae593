ballast_test(cluster_state_test
  SOURCES addresses_test.cpp birth_test.cpp certificates_test.cpp clean_stop_test.cpp
    cluster_folder_test.cpp cluster_id_test.cpp cluster_index_test.cpp coordinator_client_test.cpp
    coordinator_process_test.cpp file_lock_test.cpp java_home_test.cpp kafka_home_test.cpp
    lost_jvms_test.cpp machine_test.cpp node_layout_test.cpp option_checks_test.cpp
    path_rules_test.cpp preflight_test.cpp processes_test.cpp replication_choice_test.cpp
    revisions_test.cpp suggestion_test.cpp
  DEPS ballast_host)
