add_test(NAME decisions_test COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/decisions_test.py)
set_tests_properties(decisions_test PROPERTIES LABELS "integration;slow" PROCESSORS 2 TIMEOUT 1800
  ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
add_test(NAME lint.decisions
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/table_test.py ${PROJECT_SOURCE_DIR}/CHANGELOG.md)
set_tests_properties(lint.decisions PROPERTIES LABELS lint)
