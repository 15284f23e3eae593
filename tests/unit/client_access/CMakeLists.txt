ballast_test(client_access_test
  SOURCES acl_checks_test.cpp broker_import_test.cpp secret_rule_test.cpp tool_arguments_test.cpp
          user_accounts_test.cpp import_meaning_test.cpp
  DEPS ballast_cli)
target_compile_definitions(client_access_test
  PRIVATE BALLAST_STORED_USERS="${PROJECT_SOURCE_DIR}/tests/unit/stored/records/users")
