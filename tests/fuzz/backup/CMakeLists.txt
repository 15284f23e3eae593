ballast_fuzzer(fuzz_backup SOURCES backup_fuzz.cpp DEPS ballast_coordinator_state
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
