ballast_test(mirror_simulation SOURCES cutover_test.cpp mirror_simulation_test.cpp model_cluster.cpp move.cpp
  DEPS ballast_coordinator_mirror)
