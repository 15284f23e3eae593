foreach(scenario one_host one_broker old_kafka several_hosts)
  add_test(NAME split_test.${scenario} COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/split_test ${scenario})
  set_tests_properties(split_test.${scenario} PROPERTIES LABELS "integration;slow" PROCESSORS 2
    TIMEOUT 1200 SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
endforeach()
