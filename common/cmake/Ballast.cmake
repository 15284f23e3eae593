# Options that every translation unit shares (definitions must be equal everywhere: ODR).
add_library(ballast_options INTERFACE)
target_include_directories(ballast_options INTERFACE ${PROJECT_SOURCE_DIR})
target_include_directories(ballast_options SYSTEM INTERFACE
  $<TARGET_PROPERTY:jsoncpp_lib,INTERFACE_INCLUDE_DIRECTORIES>)
target_compile_definitions(ballast_options INTERFACE
  _GLIBCXX_ASSERTIONS BOOST_ASIO_SEPARATE_COMPILATION BOOST_BEAST_SEPARATE_COMPILATION
  BOOST_ASIO_NO_DEPRECATED BOOST_ASIO_NO_TS_EXECUTORS)
target_compile_options(ballast_options INTERFACE
  -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion -Wnon-virtual-dtor
  -Wold-style-cast -Wcast-align -Woverloaded-virtual -Wformat=2 -Wimplicit-fallthrough
  -Wextra-semi -Wnull-dereference -Wno-missing-designated-field-initializers)
if(BALLAST_SANITIZE)
  target_compile_options(ballast_options INTERFACE
    -fsanitize=${BALLAST_SANITIZE} -fno-sanitize-recover=all
    -fsanitize-ignorelist=${CMAKE_CURRENT_LIST_DIR}/sanitizer_ignorelist.txt)
  if(BALLAST_SANITIZE MATCHES address AND NOT BALLAST_FUZZ)
    # Calls in place of inline checks: the same findings from far less code.
    target_compile_options(ballast_options INTERFACE -fsanitize-address-outline-instrumentation)
  endif()
  target_link_options(ballast_options INTERFACE -fsanitize=${BALLAST_SANITIZE})
  # Asio reuses coroutine frames, which hides use-after-free from the sanitizers.
  target_compile_definitions(ballast_options INTERFACE
    BOOST_ASIO_DISABLE_AWAITABLE_FRAME_RECYCLING)
endif()

# Most of what a compiler does with a file is to read the same headers again: they are precompiled,
# once for pure targets and once for those that use Asio.
file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/nothing.cpp CONTENT "")
add_library(ballast_headers STATIC ${CMAKE_BINARY_DIR}/nothing.cpp)
target_link_libraries(ballast_headers PUBLIC ballast_options fmt::fmt)
target_precompile_headers(ballast_headers PRIVATE ${PROJECT_SOURCE_DIR}/common/base/pure_pch.hpp)
target_compile_options(ballast_headers PRIVATE -Xclang -fno-pch-timestamp)

# The one translation unit with Asio's and Beast's non-header parts, and the precompiled header
# that all targets marked IO reuse.
add_library(ballast_boost_impl STATIC ${PROJECT_SOURCE_DIR}/common/net/boost_impl.cpp)
target_link_libraries(ballast_boost_impl
  PUBLIC ballast_options fmt::fmt Boost::headers OpenSSL::SSL OpenSSL::Crypto Threads::Threads)
target_precompile_headers(ballast_boost_impl PRIVATE ${PROJECT_SOURCE_DIR}/common/net/io_pch.hpp)
target_compile_options(ballast_boost_impl PRIVATE -Xclang -fno-pch-timestamp)

# The inline functions and templates in the precompiled header of `target` are compiled once, with
# `source`, and not with every source that uses them. This only pays without optimisation.
function(ballast_share_precompiled_code target source)
  target_compile_options(${target} PRIVATE -fpch-codegen)
  set_source_files_properties(${source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
    COMPILE_OPTIONS "-Xclang;-building-pch-with-obj")
  target_link_libraries(${target} PUBLIC jsoncpp_lib)
  # Some inline functions that nothing calls refer to symbols that their library does not export.
  target_link_options(${target} PUBLIC -Wl,--gc-sections)
endfunction()
if(CMAKE_CXX_FLAGS MATCHES -O0)
  ballast_share_precompiled_code(ballast_headers ${CMAKE_BINARY_DIR}/nothing.cpp)
  ballast_share_precompiled_code(ballast_boost_impl ${PROJECT_SOURCE_DIR}/common/net/boost_impl.cpp)
endif()

function(ballast_target_setup target io)
  target_link_libraries(${target} PUBLIC ballast_options fmt::fmt ${ARGN})
  target_compile_options(${target} PRIVATE -Xclang -fno-pch-timestamp)
  if(io)
    target_link_libraries(${target} PUBLIC ballast_boost_impl)
    target_precompile_headers(${target} REUSE_FROM ballast_boost_impl)
  else()
    target_link_libraries(${target} PUBLIC ballast_headers)
    target_precompile_headers(${target} REUSE_FROM ballast_headers)
  endif()
endfunction()

# ballast_library(NAME SOURCES ... [DEPS ...] [IO]): static library ballast_NAME.
function(ballast_library name)
  cmake_parse_arguments(arg "IO" "" "SOURCES;DEPS" ${ARGN})
  add_library(ballast_${name} STATIC ${arg_SOURCES})
  ballast_target_setup(ballast_${name} "${arg_IO}" ${arg_DEPS})
endfunction()

# ballast_executable(NAME SOURCES ... [DEPS ...] [IO])
function(ballast_executable name)
  cmake_parse_arguments(arg "IO" "" "SOURCES;DEPS" ${ARGN})
  add_executable(${name} ${arg_SOURCES})
  ballast_target_setup(${name} "${arg_IO}" ${arg_DEPS})
endfunction()

# For an executable of tests, its dependencies behind it; ballast_test_base is in tests/.
function(ballast_test_setup target)
  target_link_libraries(${target} PUBLIC ${ARGN} ballast_test_base)
  target_precompile_headers(${target} REUSE_FROM ballast_test_base)
endfunction()

# ballast_test(NAME SOURCES ... [DEPS ...] [TIMEOUT 600] [PROPERTIES ...]): one GTest executable for
# a module, which CTest runs as one test.
function(ballast_test name)
  cmake_parse_arguments(arg "" "TIMEOUT" "SOURCES;DEPS;PROPERTIES" ${ARGN})
  if(NOT arg_TIMEOUT)
    set(arg_TIMEOUT 600)
  endif()
  add_executable(${name} ${arg_SOURCES})
  ballast_test_setup(${name} ${arg_DEPS})
  add_test(NAME ${name} COMMAND ${name})
  set_tests_properties(${name} PROPERTIES LABELS unit TIMEOUT ${arg_TIMEOUT} SKIP_RETURN_CODE 77
    ${arg_PROPERTIES})
endfunction()

# ballast_fuzzer(NAME SOURCES ... [DEPS ...] CORPUS dir [IO]): with BALLAST_FUZZ a libFuzzer binary,
# else a program that replays the corpus (label fuzz).
function(ballast_fuzzer name)
  cmake_parse_arguments(arg "IO" "CORPUS" "SOURCES;DEPS" ${ARGN})
  if(BALLAST_FUZZ)
    add_executable(${name} ${arg_SOURCES})
    target_link_options(${name} PRIVATE -fsanitize=fuzzer)
    add_test(NAME ${name} COMMAND ${name} -runs=20000 -max_total_time=10 -rss_limit_mb=1024
      ${arg_CORPUS})
  else()
    add_executable(${name} ${arg_SOURCES} ${PROJECT_SOURCE_DIR}/tests/fuzz/replay_main.cpp)
    add_test(NAME ${name} COMMAND ${name} ${arg_CORPUS})
  endif()
  ballast_target_setup(${name} "${arg_IO}" ${arg_DEPS})
  set_tests_properties(${name} PROPERTIES LABELS fuzz TIMEOUT 120)
endfunction()

# Adds each named folder below the current one that has a CMakeLists.txt.
function(ballast_add_folders)
  foreach(folder ${ARGN})
    if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
      add_subdirectory(${folder})
    endif()
  endforeach()
endfunction()
