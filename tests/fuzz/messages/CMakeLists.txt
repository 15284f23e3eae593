ballast_fuzzer(fuzz_messages SOURCES messages_fuzz.cpp DEPS ballast_coordinator_contract
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus IO)
