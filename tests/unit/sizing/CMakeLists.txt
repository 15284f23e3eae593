ballast_test(sizing_test
  SOURCES broker_registrations_test.cpp internal_topics_test.cpp
  DEPS ballast_agent_config ballast_kafka)
