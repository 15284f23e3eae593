ballast_fuzzer(fuzz_delivery_record SOURCES delivery_record_fuzz.cpp DEPS ballast_platform_kubernetes
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
