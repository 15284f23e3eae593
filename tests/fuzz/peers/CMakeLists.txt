ballast_fuzzer(fuzz_peers SOURCES peers_fuzz.cpp DEPS ballast_base
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
