ballast_library(coordinator_credentials IO SOURCES client_config.cpp client_files.cpp user_accounts.cpp
  DEPS ballast_coordinator_pki ballast_kafka)
