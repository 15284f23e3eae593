# The first run also builds the release, which takes up to ten minutes.
foreach(run 2568040.local 65c573c.local 65c573c.hosts 78d02b06.local 78d02b06.hosts
    88ed39e3.local 88ed39e3.hosts d967b7d8.local d967b7d8.hosts ab3e404b.local ab3e404b.hosts
    487a5672.local 487a5672.hosts)
  string(REPLACE "." ";" arguments ${run})
  add_test(NAME released_test.${run}
    COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/takeover_test ${arguments})
  set_tests_properties(released_test.${run} PROPERTIES LABELS "integration;slow" PROCESSORS 2
    TIMEOUT 1500 SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
endforeach()
