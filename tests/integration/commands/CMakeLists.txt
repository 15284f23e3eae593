add_test(NAME every_command_test COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/every_command_test.py)
set_tests_properties(every_command_test PROPERTIES LABELS "integration;slow" PROCESSORS 2 TIMEOUT 1800
  SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
