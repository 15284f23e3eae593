ballast_test(process_test
  SOURCES short_process_test.cpp
  DEPS ballast_agent_process)
