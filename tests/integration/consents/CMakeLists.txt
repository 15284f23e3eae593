foreach(name decisions_test file_request_test)
  add_test(NAME ${name} COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py)
  set_tests_properties(${name} PROPERTIES LABELS "integration;slow" PROCESSORS 2 TIMEOUT 1800
    ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
endforeach()
add_test(NAME lint.decisions
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/table_test.py ${PROJECT_SOURCE_DIR}/CHANGELOG.md)
set_tests_properties(lint.decisions PROPERTIES LABELS lint)
