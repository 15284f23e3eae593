ballast_library(import IO
  SOURCES broker_import.cpp declaration_import.cpp listener_import.cpp properties_file.cpp
    strimzi_values.cpp taken_fields.cpp
  DEPS ballast_admin)
