ballast_integration_test(kafka_four_test SOURCES group_types_test.cpp version_change_test.cpp
  TIMEOUT 1200)
