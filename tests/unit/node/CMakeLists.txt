ballast_test(node_test
  SOURCES command_test.cpp journal_test.cpp node_crash_test.cpp node_operation_test.cpp node_races_test.cpp node_shortage_test.cpp node_test.cpp restart_policy_test.cpp state_machine_test.cpp stop_ladder_test.cpp
  DEPS ballast_agent_decisions)
