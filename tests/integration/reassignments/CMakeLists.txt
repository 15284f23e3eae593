ballast_integration_test(reassignments_test SOURCES reassignments_test.cpp TIMEOUT 1200)
ballast_integration_run(reassignments_test.zookeeper reassignments_test TIMEOUT 1200
  ENVIRONMENT BALLAST_KAFKA=3.9.2)
