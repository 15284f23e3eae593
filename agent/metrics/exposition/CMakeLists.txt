find_package(ZLIB REQUIRED)
ballast_library(agent_exposition
  FAST family.cpp gzip.cpp java_number.cpp text_writer.cpp
  DEPS ballast_base ZLIB::ZLIB)
