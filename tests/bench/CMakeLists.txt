ballast_add_folders(agent planner reassign simulated_moves up view)

# CI does not build the benchmarks, so --full checks that they compile.
add_test(NAME bench.build COMMAND ${CMAKE_COMMAND} --build ${CMAKE_BINARY_DIR} --target tests/bench/all)
set_tests_properties(bench.build PROPERTIES LABELS "integration;slow" PROCESSORS 2 TIMEOUT 600)
