foreach(scenario kraft zookeeper reports applications busy busy_long)
  add_test(NAME incidents_test.${scenario}
    COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/incidents_test ${scenario})
  set_tests_properties(incidents_test.${scenario} PROPERTIES LABELS "integration;slow" PROCESSORS 2
    TIMEOUT 1800 SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
endforeach()
