ballast_fuzzer(fuzz_desired_state SOURCES desired_state_fuzz.cpp DEPS ballast_coordinator_state
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
