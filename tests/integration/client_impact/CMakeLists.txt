add_test(NAME client_impact_test COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/client_impact_test)
set_tests_properties(client_impact_test PROPERTIES LABELS "integration;slow" PROCESSORS 2
  TIMEOUT 900 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
