ballast_test(canary_test
  SOURCES canary_test.cpp canary_topic_test.cpp client_ports_test.cpp
  DEPS ballast_agent_canary)
