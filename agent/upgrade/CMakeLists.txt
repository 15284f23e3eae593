ballast_library(agent_upgrade IO
  SOURCES downgrade_check.cpp staged_binary.cpp
  DEPS ballast_agent_process ballast_base OpenSSL::Crypto)
