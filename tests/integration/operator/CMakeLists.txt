ballast_integration_test(api_scenario_test SOURCES api_scenario_test.cpp TIMEOUT 1200 SLOW)
ballast_integration_run(api_scenario_test.zookeeper api_scenario_test TIMEOUT 1200 SLOW
  ENVIRONMENT BALLAST_QUORUM=zookeeper)

ballast_integration_test(random_operator_test SOURCES random_operator_test.cpp TIMEOUT 2400 SLOW)
ballast_integration_run(random_operator_test.zookeeper random_operator_test TIMEOUT 2400 SLOW
  ENVIRONMENT BALLAST_QUORUM=zookeeper)

add_test(NAME api_scenario_test.hosts
  COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/api_scenario_hosts_test)
set_tests_properties(api_scenario_test.hosts PROPERTIES LABELS "integration;slow" PROCESSORS 2
  TIMEOUT 1500 SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
