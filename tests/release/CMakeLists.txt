# The timeouts include the builds that these tests start.
foreach(name portable_test arm64_test)
  add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${name})
  set_tests_properties(${name} PROPERTIES LABELS "integration;slow" RUN_SERIAL TRUE TIMEOUT 5400
    SKIP_RETURN_CODE 77)
endforeach()
