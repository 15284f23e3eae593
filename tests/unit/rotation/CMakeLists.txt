ballast_test(rotation_test SOURCES rotation_test.cpp DEPS ballast_cli)
