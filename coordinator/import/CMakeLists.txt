ballast_library(import IO
  SOURCES broker_import.cpp declaration_import.cpp listener_import.cpp properties_file.cpp
    strimzi_values.cpp
  DEPS ballast_admin)
