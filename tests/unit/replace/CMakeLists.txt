ballast_test(replace_test
  SOURCES damaged_copies_test.cpp replace_test.cpp ../coordinator_agents/fake_cluster.cpp
  DEPS ballast_coordinator_stage_actions)
