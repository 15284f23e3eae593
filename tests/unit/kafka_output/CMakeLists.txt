ballast_test(kafka_output_test SOURCES answers_test.cpp exits_test.cpp running_test.cpp
  DEPS ballast_agent_config ballast_agent_health ballast_agent_symptoms ballast_cli
    ballast_coordinator_operations)
target_compile_definitions(kafka_output_test PRIVATE
  KAFKA_OUTPUT="${CMAKE_CURRENT_SOURCE_DIR}/recorded"
  FIXTURES="${PROJECT_SOURCE_DIR}/tests/unit/logs/fixtures")
