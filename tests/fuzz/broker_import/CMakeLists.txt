ballast_fuzzer(fuzz_broker_import SOURCES broker_import_fuzz.cpp DEPS ballast_import
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
