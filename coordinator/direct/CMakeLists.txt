ballast_library(coordinator_direct IO SOURCES direct_cluster.cpp topic_rights.cpp
  DEPS ballast_coordinator_agents ballast_kafka_client)
