ballast_integration_test(lived_in_test SOURCES lived_in_test.cpp TIMEOUT 1200)
target_compile_definitions(lived_in_test PRIVATE BALLAST_LIVED_IN="${CMAKE_CURRENT_SOURCE_DIR}")
