ballast_library(coordinator_credentials IO SOURCES client_config.cpp client_directory.cpp client_files.cpp user_accounts.cpp user_expiry.cpp
  DEPS ballast_coordinator_pki ballast_kafka)
