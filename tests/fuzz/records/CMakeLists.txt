ballast_fuzzer(fuzz_records SOURCES records_fuzz.cpp DEPS ballast_kafka_records
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
