ballast_library(agent_messages
  SOURCES canary_probe.cpp client_errors.cpp command.cpp dynamic_settings.cpp node_report.cpp
    quorum_recovery.cpp scram_records.cpp stop_purpose.cpp
  FAST acl_uses.cpp error_table.cpp
  DEPS ballast_base ballast_zookeeper)
ballast_library(agent_client
  SOURCES agent.cpp at_once.cpp ensemble.cpp http_agent.cpp
  DEPS ballast_agent_messages ballast_http IO)
