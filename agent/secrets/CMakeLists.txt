ballast_library(agent_secrets SOURCES agent_credentials.cpp keytab.cpp kept_secrets.cpp listener_secrets.cpp wanted_secrets.cpp
  listener_expiry.cpp renewed_certificate.cpp tls_ports.cpp
  DEPS ballast_agent_config ballast_agent_extensions ballast_tls)
# Where files come from that nobody brings: the only ones here that speak with others.
ballast_library(agent_secret_stores IO
  SOURCES fetched_folder.cpp fetched_secrets.cpp store_times.cpp vault_answers.cpp vault_store.cpp
  DEPS ballast_agent_secrets ballast_http)
