ballast_fuzzer(fuzz_declarations SOURCES declarations_fuzz.cpp DEPS ballast_import
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
