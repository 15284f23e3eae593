ballast_library(agent_canary IO
  SOURCES broker_access.cpp canary.cpp canary_prober.cpp canary_topic.cpp client_ports.cpp
  DEPS ballast_agent_messages ballast_agent_facts_zookeeper ballast_agent_relay ballast_judge)
