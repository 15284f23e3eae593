ballast_fuzzer(fuzz_symptoms SOURCES symptoms_fuzz.cpp DEPS ballast_agent_acls ballast_agent_canary ballast_agent_symptoms
  CORPUS ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
