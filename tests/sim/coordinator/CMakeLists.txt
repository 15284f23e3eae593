ballast_executable(roll_simulation IO
  SOURCES cluster_model.cpp coordinator_model.cpp faults.cpp invariants.cpp main.cpp node_model.cpp
    simulation.cpp
  DEPS ballast_agent_decisions ballast_coordinator_operation_runner CLI11::CLI11)

ballast_simulation(roll_simulation 500 each_crash cancels)
if(NOT BALLAST_SANITIZE)
  set_tests_properties(roll_simulation.planted roll_simulation.each_crash PROPERTIES LABELS "sim;slow")
endif()
