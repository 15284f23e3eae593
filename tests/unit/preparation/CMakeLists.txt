ballast_test(preparation_test
  SOURCES accepted_document_test.cpp format_log_dirs_test.cpp join_test.cpp jvm_environment_test.cpp kept_variables_test.cpp scram_correction_test.cpp next_document_test.cpp prepare_start_test.cpp prepare_zookeeper_test.cpp
    exit_inquiry_test.cpp ${PROJECT_SOURCE_DIR}/agent/watch/exit_inquiry.cpp
  DEPS ballast_agent_preparation)
