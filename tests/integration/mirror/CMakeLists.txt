foreach(name secured oldest newest streams released)
  add_test(NAME mirror_test.${name} COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties(mirror_test.${name} PROPERTIES LABELS "integration;slow" PROCESSORS 2
    TIMEOUT 1500 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN};PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}/../existing")
endforeach()
