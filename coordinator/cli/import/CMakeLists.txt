ballast_library(cli_import
  SOURCES broker_import.cpp listener_import.cpp
  DEPS ballast_document)
