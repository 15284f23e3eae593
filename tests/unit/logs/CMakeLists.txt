ballast_test(logs_test
  SOURCES container_log_test.cpp log_entry_test.cpp log_filter_test.cpp log_line_test.cpp log_parser_test.cpp
    log_reader_test.cpp log_store_test.cpp refusal_limit_test.cpp
  DEPS ballast_agent_container_log)
target_compile_definitions(logs_test PRIVATE FIXTURES="${CMAKE_CURRENT_SOURCE_DIR}/fixtures")
