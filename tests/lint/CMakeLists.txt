# Lints as tests. tests/run gives them the lowest priority, hence the long timeouts.
function(ballast_lint name)
  add_test(NAME lint.${name} COMMAND ${ARGN})
  set_tests_properties(lint.${name} PROPERTIES LABELS lint TIMEOUT 3000 SKIP_RETURN_CODE 77)
endfunction()

set(root ${PROJECT_SOURCE_DIR})
set(here ${CMAKE_CURRENT_SOURCE_DIR})
ballast_lint(sources ${here}/check_sources.py ${root})
ballast_lint(sources_planted ${here}/check_sources.py ${root} --planted)
ballast_lint(planted ${here}/planted_test.sh)
ballast_lint(format ${here}/check_format.sh ${root})
ballast_lint(shell ${here}/check_shell.sh ${root})
ballast_lint(monitoring ${here}/check_monitoring.py ${root})
ballast_lint(monitoring_planted ${here}/check_monitoring.py ${root} --planted)
set(product agent common coordinator)
ballast_lint(dropped_results
  ${here}/each_source.py dropped_results ${root} ${CMAKE_BINARY_DIR} ${product})
ballast_lint(tidy ${here}/each_source.py tidy ${root} ${CMAKE_BINARY_DIR} ${product} tests)
ballast_lint(python ${here}/check_python.sh ${root})
ballast_lint(suite ${root}/tests/suite/suite_test.py)
# They take all cores.
set_tests_properties(lint.dropped_results lint.tidy PROPERTIES RUN_SERIAL TRUE)
