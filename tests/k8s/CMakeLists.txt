# Counted as skipped where the programs of `tests/k8s/build` are not there.
foreach(name images cluster changes controllers quorum api applications zones pools registry values)
  add_test(NAME kubernetes.${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.sh)
  set_tests_properties(kubernetes.${name} PROPERTIES LABELS "kubernetes;slow" RUN_SERIAL TRUE
    TIMEOUT 2700 SKIP_RETURN_CODE 77)
endforeach()
foreach(name cluster controllers quorum)
  add_test(NAME kubernetes.${name}.all COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.sh)
  set_tests_properties(kubernetes.${name}.all PROPERTIES LABELS "kubernetes;slow" RUN_SERIAL TRUE
    TIMEOUT 2700 SKIP_RETURN_CODE 77 ENVIRONMENT BALLAST_REPEATS=1)
endforeach()
foreach(name platform upgrade)
  foreach(quorum kraft zookeeper)
    add_test(NAME kubernetes.${name}.${quorum} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.sh)
    set_tests_properties(kubernetes.${name}.${quorum} PROPERTIES LABELS "kubernetes;slow"
      RUN_SERIAL TRUE TIMEOUT 2700 SKIP_RETURN_CODE 77 ENVIRONMENT QUORUM=${quorum})
  endforeach()
endforeach()
add_test(NAME kubernetes.install COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/install_test.sh)
set_tests_properties(kubernetes.install PROPERTIES LABELS "kubernetes;slow;subset" PROCESSORS 2
  TIMEOUT 2700 SKIP_RETURN_CODE 77)
