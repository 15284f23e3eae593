ballast_test(document_test
  SOURCES default_version_test.cpp document_test.cpp handed_in_test.cpp listener_keys_test.cpp members_test.cpp ordinary_input_test.cpp pools_test.cpp reference_test.cpp secrets_test.cpp security_mode_test.cpp vault_test.cpp
    wrong_documents_test.cpp wrong_listeners_test.cpp
  DEPS ballast_document)
target_compile_definitions(document_test PRIVATE BALLAST_REPOSITORY="${PROJECT_SOURCE_DIR}")
