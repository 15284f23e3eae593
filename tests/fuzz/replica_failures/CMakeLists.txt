ballast_fuzzer(fuzz_replica_failures SOURCES replica_failures_fuzz.cpp
  DEPS ballast_coordinator_operations CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
