ballast_fuzzer(fuzz_bundle_set SOURCES bundle_set_fuzz.cpp DEPS ballast_platform_hosts
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
