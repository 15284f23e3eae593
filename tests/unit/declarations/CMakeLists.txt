ballast_test(declarations_test
  SOURCES access_rights_test.cpp acl_rights_test.cpp declaration_import_test.cpp declaration_plans_test.cpp declaration_reading_test.cpp guard_test.cpp
    change_batch_test.cpp declared_groups_test.cpp dropped_users_test.cpp revocations_test.cpp
  DEPS ballast_cli ballast_declarations_model)
target_compile_definitions(declarations_test
  PRIVATE BALLAST_DECLARED="${PROJECT_SOURCE_DIR}/tests/unit/stored/declared"
    BALLAST_REVOKED="${PROJECT_SOURCE_DIR}/tests/unit/stored/revoked"
    BALLAST_MAINTAINED="${PROJECT_SOURCE_DIR}/tests/unit/stored/maintained")
