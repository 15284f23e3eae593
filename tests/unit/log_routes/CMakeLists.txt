ballast_test(log_routes_test
  SOURCES log_routes_test.cpp
  DEPS ballast_coordinator_api)
