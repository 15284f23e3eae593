ballast_executable(operator_simulation
  SOURCES action_model.cpp cluster_model.cpp coordinator_model.cpp history.cpp main.cpp
    order_model.cpp
    drain_model.cpp listener_model.cpp maintenance_history.cpp maintenance_model.cpp
    recovery_model.cpp settings_model.cpp split_model.cpp state_model.cpp view_model.cpp
  DEPS ballast_coordinator_reconcile ballast_zookeeper CLI11::CLI11)

ballast_simulation(operator_simulation 1000)
if(NOT BALLAST_SANITIZE)
  add_test(NAME operator_simulation.split COMMAND operator_simulation --split)
  set_tests_properties(operator_simulation.split PROPERTIES LABELS "sim;slow" TIMEOUT 600)
  add_test(NAME operator_simulation.recovery COMMAND operator_simulation --recovery)
  set_tests_properties(operator_simulation.recovery PROPERTIES LABELS "sim" TIMEOUT 300)
  add_test(NAME operator_simulation.settings COMMAND operator_simulation --settings --histories 300)
  set_tests_properties(operator_simulation.settings PROPERTIES LABELS "sim" TIMEOUT 300)
  add_test(NAME operator_simulation.tls COMMAND operator_simulation --tls --histories 100)
  set_tests_properties(operator_simulation.tls PROPERTIES LABELS "sim" TIMEOUT 300)
  add_test(NAME operator_simulation.maintenance COMMAND operator_simulation --maintenance --histories 60)
  set_tests_properties(operator_simulation.maintenance PROPERTIES LABELS "sim" TIMEOUT 300)
  add_test(NAME operator_simulation.tls_steps COMMAND operator_simulation --tls-steps)
  set_tests_properties(operator_simulation.tls_steps PROPERTIES LABELS "sim;slow" TIMEOUT 600)
  add_test(NAME operator_simulation.long COMMAND operator_simulation --histories 10000)
  set_tests_properties(operator_simulation.long PROPERTIES LABELS "sim;slow" TIMEOUT 3000)
endif()
