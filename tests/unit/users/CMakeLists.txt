ballast_test(users_test SOURCES revoked_users_test.cpp user_routes_test.cpp DEPS ballast_cli)
