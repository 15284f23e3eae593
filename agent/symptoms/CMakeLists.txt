ballast_library(agent_symptoms IO
  SOURCES client_history.cpp cpu_shortage.cpp disk_probes.cpp early_expiry.cpp gauge_reader.cpp
    gauge_table.cpp log_readers.cpp remote_gauges.cpp remote_storage.cpp voter_state.cpp write_rates.cpp
  FAST client_reader.cpp connections.cpp log_digest.cpp
  DEPS ballast_agent_facts ballast_agent_jmx_client ballast_agent_messages ballast_agent_recovery ballast_secret_mask)
