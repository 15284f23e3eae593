ballast_library(import IO
  SOURCES export_file.cpp broker_import.cpp declaration_import.cpp listener_import.cpp properties_file.cpp
    strimzi_values.cpp taken_fields.cpp
  DEPS ballast_admin)
