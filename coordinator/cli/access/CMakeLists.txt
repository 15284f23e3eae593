ballast_library(cli_access
  SOURCES acl_checks.cpp user_accounts.cpp
  DEPS ballast_document ballast_kafka)
