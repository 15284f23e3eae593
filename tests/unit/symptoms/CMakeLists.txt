ballast_test(symptoms_test
  SOURCES connections_test.cpp disk_probes_test.cpp gauge_table_test.cpp log_digest_test.cpp
    client_history_test.cpp node_shortage_test.cpp remote_storage_test.cpp silent_failures_test.cpp
  DEPS ballast_agent_symptoms)
target_compile_definitions(symptoms_test PRIVATE BALLAST_SOURCES="${PROJECT_SOURCE_DIR}")
