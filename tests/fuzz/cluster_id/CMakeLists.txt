ballast_fuzzer(fuzz_cluster_id SOURCES cluster_id_fuzz.cpp DEPS ballast_coordinator_state
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
