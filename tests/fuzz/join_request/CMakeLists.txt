ballast_fuzzer(fuzz_join_request SOURCES join_request_fuzz.cpp DEPS ballast_host
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus IO)
