ballast_test(tls_test
  SOURCES authority_test.cpp context_test.cpp java_stores_test.cpp server_pair_test.cpp signing_request_test.cpp
  DEPS ballast_tls)
target_compile_definitions(tls_test
  PRIVATE BALLAST_JAVA_STORES="${PROJECT_SOURCE_DIR}/tests/fuzz/java_stores/corpus")
