ballast_test(acls_test SOURCES acl_observer_test.cpp acl_tally_test.cpp missing_acls_test.cpp
  DEPS ballast_agent_acls ballast_coordinator_usage)
target_compile_definitions(acls_test PRIVATE BALLAST_RECORDED="${CMAKE_CURRENT_SOURCE_DIR}/recorded")
