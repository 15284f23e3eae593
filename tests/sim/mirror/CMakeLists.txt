ballast_test(mirror_simulation SOURCES mirror_simulation_test.cpp model_cluster.cpp move.cpp
  DEPS ballast_coordinator_mirror)
