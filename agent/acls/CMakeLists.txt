ballast_library(agent_acls IO
  SOURCES acl_observer.cpp acl_tally.cpp
  DEPS ballast_agent_logs ballast_agent_relay)
