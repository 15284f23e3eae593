# The Helm chart, without a cluster. Counted as skipped where there is no helm.
function(ballast_chart_test name)
  add_test(NAME charts.${name} COMMAND ${ARGN})
  set_tests_properties(charts.${name} PROPERTIES LABELS lint TIMEOUT 3000 SKIP_RETURN_CODE 77)
endfunction()

set(here ${CMAKE_CURRENT_SOURCE_DIR})
ballast_chart_test(values ${here}/check_values.py $<TARGET_FILE:ballast-agent>)
ballast_chart_test(version ${here}/check_version.sh ${PROJECT_VERSION} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
ballast_chart_test(golden ${here}/check_golden.py)
ballast_chart_test(policy ${here}/check_policy.py)
ballast_chart_test(subchart ${here}/check_subchart.py)
ballast_chart_test(score ${here}/check_score.sh)
ballast_chart_test(policy_planted ${here}/check_policy.py --planted)
