add_test(NAME acl_missing_test COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/acl_missing_test.py)
set_tests_properties(acl_missing_test PROPERTIES LABELS "integration;slow" PROCESSORS 2 TIMEOUT 900
  ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
