# What all tests have: one precompiled header, and no optimisation of their own code, whose many
# small templates take the compiler longer than all that they test. GoogleTest reports lines
# by itself, so they have no debug information.
add_library(ballast_test_base STATIC main.cpp)
target_link_libraries(ballast_test_base PUBLIC ballast_boost_impl GTest::gmock)
target_compile_options(ballast_test_base PUBLIC -O0 -g0 -U_FORTIFY_SOURCE -Xclang -fno-pch-timestamp)
target_precompile_headers(ballast_test_base PRIVATE precompiled.hpp)
ballast_share_precompiled_code(ballast_test_base main.cpp)

# Some tests of a module reuse names, so their groups are smaller.
set(CMAKE_UNITY_BUILD_BATCH_SIZE 16)

set(BALLAST_BIN ${PROJECT_SOURCE_DIR}/build/release/bin CACHE PATH "the programs that the tests on real clusters run")

# ballast_simulation(NAME HISTORIES [OPTION ...]): so many histories, the planted bugs, and a run with
# each option (each_crash: --each-crash). The default tier runs a quarter of the histories, and
# `tests/run --ci` and --full run the rest. A build with sanitizers runs only a few other histories.
function(ballast_simulation name histories)
  if(BALLAST_SANITIZE)
    add_test(NAME ${name}.sanitized COMMAND ${name} --histories 30 --from 1000000)
    set_tests_properties(${name}.sanitized PROPERTIES LABELS sim TIMEOUT 600)
    return()
  endif()
  math(EXPR first "${histories} / 4")
  math(EXPR next "${first} + 1")
  math(EXPR rest "${histories} - ${first}")
  add_test(NAME ${name} COMMAND ${name} --histories ${first})
  set_tests_properties(${name} PROPERTIES LABELS sim TIMEOUT 3000)
  add_test(NAME ${name}.rest COMMAND ${name} --histories ${rest} --from ${next})
  set_tests_properties(${name}.rest PROPERTIES LABELS "sim;ci" TIMEOUT 3000)
  foreach(run planted ${ARGN})
    string(REPLACE "_" "-" option ${run})
    add_test(NAME ${name}.${run} COMMAND ${name} --${option})
    set_tests_properties(${name}.${run} PROPERTIES LABELS sim TIMEOUT 3000)
  endforeach()
endfunction()

file(GLOB unit_folders CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} unit/*/CMakeLists.txt)
file(GLOB fuzz_folders CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} fuzz/*/CMakeLists.txt)
file(GLOB sim_folders CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} sim/*/CMakeLists.txt)
foreach(list ${unit_folders} ${fuzz_folders} ${sim_folders})
  get_filename_component(folder ${list} DIRECTORY)
  add_subdirectory(${folder})
endforeach()
# These test the release binaries or the sources, where sanitizers would only cost time.
if(NOT BALLAST_SANITIZE)
  ballast_add_folders(lint charts integration bench k8s release)
endif()
