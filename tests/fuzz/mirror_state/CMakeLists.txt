ballast_fuzzer(fuzz_mirror_state SOURCES mirror_state_fuzz.cpp DEPS ballast_coordinator_mirror_rules
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
