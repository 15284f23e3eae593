ballast_test(access_routes_test
  SOURCES ../coordinator_agents/fake_cluster.cpp access_routes_test.cpp any_broker_test.cpp
    coordinator_absence_test.cpp operator_access_test.cpp
  DEPS ballast_cli ballast_coordinator_api)
