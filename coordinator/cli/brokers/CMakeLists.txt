ballast_library(cli_brokers IO
  SOURCES broker_channel.cpp
  DEPS ballast_coordinator_agents ballast_kafka)
