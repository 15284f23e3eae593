ballast_fuzzer(fuzz_client_properties SOURCES client_properties_fuzz.cpp DEPS ballast_kafka_client
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
