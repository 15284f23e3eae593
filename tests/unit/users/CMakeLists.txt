ballast_test(users_test SOURCES user_routes_test.cpp DEPS ballast_cli)
