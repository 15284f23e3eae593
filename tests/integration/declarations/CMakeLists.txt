foreach(run local.controller hosts.zookeeper)
  string(REPLACE "." ";" arguments ${run})
  add_test(NAME declarations_test.${run}
    COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/declarations_test ${arguments})
  set_tests_properties(declarations_test.${run} PROPERTIES LABELS "integration;slow" PROCESSORS 2
    TIMEOUT 1500 SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
endforeach()
add_test(NAME declarations_test.large
  COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/declarations_test local controller)
set_tests_properties(declarations_test.large PROPERTIES LABELS "integration;slow" PROCESSORS 2
  TIMEOUT 1500 SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN};BALLAST_TOPICS=2000")
