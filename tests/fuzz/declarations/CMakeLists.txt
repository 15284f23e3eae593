ballast_fuzzer(fuzz_declarations SOURCES declarations_fuzz.cpp DEPS ballast_cli
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
