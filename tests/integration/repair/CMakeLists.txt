foreach(scenario combined zookeeper full_disk)
  add_test(NAME repair_test.${scenario} COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/repair_test ${scenario})
  set_tests_properties(repair_test.${scenario} PROPERTIES LABELS "integration;slow" PROCESSORS 2
    TIMEOUT 1200 SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
endforeach()
