ballast_test(reconcile_test SOURCES irreversible_test.cpp maintenance_test.cpp scale_stages_test.cpp split_test.cpp
  DEPS ballast_coordinator_reconcile)
