ballast_test(usage_test SOURCES borrowed_agents_test.cpp client_load_test.cpp lag_test.cpp read_findings_test.cpp
  records_test.cpp group_incidents_test.cpp group_watches_test.cpp transaction_watch_test.cpp DEPS ballast_coordinator_usage)
target_compile_definitions(usage_test PRIVATE BALLAST_BATCHES="${PROJECT_SOURCE_DIR}/tests/fuzz/records/corpus")
