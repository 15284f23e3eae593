ballast_test(golden_test
  SOURCES flags_test.cpp journals_test.cpp parsing_test.cpp routes_test.cpp
  DEPS ballast_cli ballast_coordinator_api ballast_coordinator_stage_actions)
target_compile_definitions(golden_test PRIVATE BALLAST_GOLDEN="${CMAKE_CURRENT_SOURCE_DIR}")

if(NOT BALLAST_SANITIZE)
  foreach(name requests shared_flags)
    add_test(NAME golden_${name}_test
      COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py $<TARGET_FILE:ballast>)
    set_tests_properties(golden_${name}_test PROPERTIES LABELS "unit;script" TIMEOUT 600)
  endforeach()
  add_dependencies(golden_test ballast)
endif()
