ballast_fuzzer(fuzz_java_stores SOURCES java_stores_fuzz.cpp DEPS ballast_tls
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
