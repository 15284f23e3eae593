foreach(scenario dedicated combined stale_log changed_voters zookeeper 4.0.2 4.1.2 4.2.2 4.3.2)
  add_test(NAME lost_majority_test.${scenario}
    COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/lost_majority_test ${scenario})
  set_tests_properties(lost_majority_test.${scenario} PROPERTIES LABELS "integration;slow" PROCESSORS 2
    TIMEOUT 1200 SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
endforeach()
