# They take a fixed port: one at a time.
ballast_test(ask_coordinator_test
  SOURCES broker_rack_test.cpp departure_test.cpp ${PROJECT_SOURCE_DIR}/agent/start/ask_coordinator.cpp
    ${PROJECT_SOURCE_DIR}/agent/start/broker_rack.cpp ${PROJECT_SOURCE_DIR}/agent/stop/departure.cpp
    own_check_test.cpp ${PROJECT_SOURCE_DIR}/agent/stop/own_check.cpp
  DEPS ballast_agent_facts_zookeeper ballast_agent_preparation ballast_http ballast_tls
  PROPERTIES RESOURCE_LOCK coordinator_port)
