foreach(way one_host joined_hosts)
  add_test(NAME renewals_test.${way} COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/renewals_test ${way})
  set_tests_properties(renewals_test.${way} PROPERTIES LABELS "integration;slow" PROCESSORS 2 TIMEOUT 900
    SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
endforeach()
