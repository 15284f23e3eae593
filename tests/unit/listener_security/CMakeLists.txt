ballast_test(listener_security_test
  SOURCES certificate_checks_test.cpp principal_mapping_test.cpp security_review_test.cpp
    weaker_listeners_test.cpp first_configuration_test.cpp listener_expiry_test.cpp own_values_test.cpp leaks_test.cpp
  DEPS ballast_agent_preparation ballast_coordinator_plan)
