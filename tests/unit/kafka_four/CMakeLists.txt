ballast_test(kafka_four_unit_test
  SOURCES ../coordinator_agents/fake_cluster.cpp failed_version_test.cpp new_group_types_test.cpp
    stored_metadata_test.cpp version_check_test.cpp
  DEPS ballast_agent_preparation ballast_cli ballast_coordinator_version_check)
target_compile_definitions(kafka_four_unit_test PRIVATE
  GROUP_FIXTURES="${CMAKE_CURRENT_SOURCE_DIR}/fixtures")
