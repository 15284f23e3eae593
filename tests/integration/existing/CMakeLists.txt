foreach(name zookeeper logins acls causes client_files)
  add_test(NAME existing_test.${name} COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties(existing_test.${name} PROPERTIES LABELS "integration;slow" PROCESSORS 2
    TIMEOUT 900 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
endforeach()
