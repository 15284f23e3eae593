ballast_integration_test(client_access_jvm_test SOURCES client_access_jvm_test.cpp every_tool_test.cpp
  top_clients_step.cpp TIMEOUT 1200 ENVIRONMENT GTEST_FILTER=-OtherVersions/*:Quorums/*/1)
ballast_integration_run(client_access_jvm_test.versions client_access_jvm_test TIMEOUT 1200
  ENVIRONMENT GTEST_FILTER=OtherVersions/*:Quorums/*/1)
target_link_libraries(client_access_jvm_test PUBLIC ballast_cli)

add_test(NAME first_day_test COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/first_day_test)
set_tests_properties(first_day_test PROPERTIES LABELS "integration;slow" PROCESSORS 2 TIMEOUT 600
  SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
