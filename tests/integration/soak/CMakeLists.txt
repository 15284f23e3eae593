add_test(NAME soak_test COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/soak_test.py)
set_tests_properties(soak_test PROPERTIES LABELS "integration;slow" PROCESSORS 2 TIMEOUT 4200
  ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
add_test(NAME soak_test.growth COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/growth_test.py)
set_tests_properties(soak_test.growth PROPERTIES LABELS lint TIMEOUT 30)
