ballast_test(declarations_test
  SOURCES declaration_import_test.cpp declaration_plans_test.cpp declaration_reading_test.cpp
  DEPS ballast_cli)
