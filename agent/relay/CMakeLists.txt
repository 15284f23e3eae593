ballast_library(agent_relay IO
  SOURCES broker_login.cpp controller_ports.cpp former_controllers.cpp kafka_relay.cpp membership_change.cpp peer_login.cpp quorum_settings.cpp relay_routes.cpp turns.cpp zookeeper_login.cpp zookeeper_relay.cpp
  DEPS ballast_agent_config ballast_agent_messages ballast_http ballast_kafka ballast_zookeeper)
