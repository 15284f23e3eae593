ballast_test(replace_test
  SOURCES replace_test.cpp ../coordinator_agents/fake_cluster.cpp
  DEPS ballast_coordinator_stage_actions)
