ballast_test(coordinator_agents_test
  SOURCES agent_reports_test.cpp controller_vote_test.cpp broker_min_isr_test.cpp fake_cluster.cpp
    metadata_reader_test.cpp min_isr_cache_test.cpp setting_rules_test.cpp view_keeper_test.cpp
  DEPS ballast_coordinator_agents)
ballast_test(read_schedule_test SOURCES read_schedule_test.cpp DEPS ballast_coordinator_agents)
