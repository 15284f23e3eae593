# The first run also builds the release, which takes up to ten minutes.
foreach(layout local hosts)
  add_test(NAME released_test.40fcb976.${layout}
    COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/takeover_test 40fcb976 ${layout})
endforeach()
add_test(NAME released_test.40fcb976.update
  COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/update_test 40fcb976)
add_test(NAME released_test.40fcb976.revocation
  COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/revocation_test 40fcb976)
add_test(NAME released_test.2568040.stopped
  COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/stopped_test 2568040)
set_tests_properties(released_test.40fcb976.local released_test.40fcb976.hosts
  released_test.40fcb976.update released_test.40fcb976.revocation released_test.2568040.stopped
  PROPERTIES LABELS "integration;slow" PROCESSORS 2
  TIMEOUT 1500 SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
