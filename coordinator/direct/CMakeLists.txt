ballast_library(coordinator_direct IO
  SOURCES broker_version.cpp controller_probes.cpp controller_state.cpp direct_cluster.cpp login_rights.cpp
  DEPS ballast_coordinator_agents ballast_kafka_client)
