ballast_library(agent_upgrade
  SOURCES downgrade_check.cpp staged_binary.cpp
  DEPS ballast_base OpenSSL::Crypto)
