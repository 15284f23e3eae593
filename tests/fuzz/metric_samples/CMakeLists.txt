ballast_fuzzer(fuzz_metric_samples SOURCES metric_samples_fuzz.cpp DEPS ballast_cli
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
