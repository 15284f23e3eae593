set(seeds "BALLAST_SEEDS=1 2 3 4 5 6 7 8 9 10")
ballast_integration_test(random_operator_test SOURCES keyed_records.cpp random_operator_test.cpp
  TIMEOUT 2400 ENVIRONMENT ${seeds})
ballast_integration_run(random_operator_test.zookeeper random_operator_test TIMEOUT 2400
  ENVIRONMENT ${seeds} BALLAST_QUORUM=zookeeper)
ballast_integration_run(random_operator_test.sample.kraft random_operator_test TIMEOUT 900)
ballast_integration_run(random_operator_test.sample.zookeeper random_operator_test TIMEOUT 900
  ENVIRONMENT BALLAST_QUORUM=zookeeper)

foreach(run local.controller local.zookeeper hosts.controller)
  string(REPLACE "." ";" arguments ${run})
  add_test(NAME api_scenario_test.${run}
    COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/api_scenario_test ${arguments})
  set_tests_properties(api_scenario_test.${run} PROPERTIES LABELS "integration;slow" PROCESSORS 2
    TIMEOUT 1500 SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
endforeach()
