ballast_integration_test(principals_test TIMEOUT 1200
  SOURCES principals_test.cpp lost_users_test.cpp revocation_test.cpp ../support/kdc.cpp ../support/token_issuer.cpp)
target_link_libraries(principals_test PRIVATE ballast_tls)
target_compile_definitions(principals_test PRIVATE
  PRINCIPALS_TEST_DIR="${CMAKE_CURRENT_SOURCE_DIR}"
  EXTENSIONS_DIR="${PROJECT_SOURCE_DIR}/agent/extensions")
ballast_integration_run(principals_test.3.7.2 principals_test TIMEOUT 600
  ENVIRONMENT BALLAST_KAFKA=3.7.2 GTEST_FILTER=PrincipalsOnBrokers.*)
