foreach(name zookeeper logins acls causes client_files)
  add_test(NAME existing_test.${name} COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties(existing_test.${name} PROPERTIES LABELS "integration;slow" PROCESSORS 2
    TIMEOUT 900 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
endforeach()
foreach(quorum static dynamic)
  add_test(NAME existing_test.${quorum}_quorum
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/controllers_test.py WithControllers.test_${quorum})
  set_tests_properties(existing_test.${quorum}_quorum PROPERTIES LABELS "integration;slow" PROCESSORS 2
    TIMEOUT 1500 SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
endforeach()
