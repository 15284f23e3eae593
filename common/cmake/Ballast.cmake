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

# The inline functions and templates in the precompiled header of `target` are compiled once, with
# `source`, and not with every source that uses them. This only pays without optimisation.
function(ballast_share_precompiled_code target source)
  target_compile_options(${target} PRIVATE -fpch-codegen)
  set_source_files_properties(${source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
    COMPILE_OPTIONS "-Xclang;-building-pch-with-obj;-fdata-sections")
  target_link_libraries(${target} PUBLIC jsoncpp_lib)
  # Some inline functions that nothing calls refer to symbols that their library does not export.
  # So does UBSan's data about them, which needs sections of its own to be dropped with them.
  target_link_options(${target} PUBLIC -Wl,--gc-sections)
endfunction()

# Most of what a compiler does with a file is to read the same headers again, so they are precompiled.
# ballast_precompiled_header(TARGET HEADER [SOURCE file] [DEPS ...] [FAST]): other targets reuse the
# precompiled header of this library.
function(ballast_precompiled_header target header)
  cmake_parse_arguments(arg "FAST" "SOURCE" "DEPS" ${ARGN})
  if(NOT arg_SOURCE)
    set(arg_SOURCE ${CMAKE_CURRENT_BINARY_DIR}/${target}.cpp)
    file(CONFIGURE OUTPUT ${arg_SOURCE} CONTENT "")
  endif()
  add_library(${target} STATIC ${arg_SOURCE})
  target_link_libraries(${target} PUBLIC ballast_options fmt::fmt ${arg_DEPS})
  target_precompile_headers(${target} PRIVATE ${PROJECT_SOURCE_DIR}/${header})
  target_compile_options(${target} PRIVATE -Xclang -fno-pch-timestamp)
  if(arg_FAST)
    target_compile_options(${target} PRIVATE ${BALLAST_FAST_FLAGS})
  elseif(CMAKE_CXX_FLAGS MATCHES -O0)
    ballast_share_precompiled_code(${target} ${arg_SOURCE})
  endif()
endfunction()

ballast_precompiled_header(ballast_headers common/base/pure_pch.hpp)
# This library is also the one translation unit with Asio's and Beast's non-header parts.
ballast_precompiled_header(ballast_boost_impl common/net/io_pch.hpp
  SOURCE ${PROJECT_SOURCE_DIR}/common/net/boost_impl.cpp
  DEPS Boost::headers OpenSSL::SSL OpenSSL::Crypto Threads::Threads)
# A directory can set another header for its targets that are marked IO.
set(BALLAST_IO_HEADERS ballast_boost_impl)
if(BALLAST_FAST_FLAGS)
  ballast_precompiled_header(ballast_fast_headers common/net/io_pch.hpp FAST DEPS ballast_boost_impl)
endif()

function(ballast_use_headers target headers)
  target_link_libraries(${target} PUBLIC ballast_options fmt::fmt ${ARGN} ${headers})
  target_compile_options(${target} PRIVATE -Xclang -fno-pch-timestamp)
  target_precompile_headers(${target} REUSE_FROM ${headers})
endfunction()

function(ballast_target_setup target io)
  if(io)
    ballast_use_headers(${target} ${BALLAST_IO_HEADERS} ${ARGN})
  else()
    ballast_use_headers(${target} ballast_headers ${ARGN})
  endif()
endfunction()

function(ballast_fast_setup target io)
  if(NOT BALLAST_FAST_FLAGS)
    ballast_target_setup(${target} "${io}" ${ARGN})
    return()
  endif()
  ballast_use_headers(${target} ballast_fast_headers ${ARGN})
  target_compile_options(${target} PRIVATE ${BALLAST_FAST_FLAGS})
  # The linker keeps the first copy that it sees of an inline function or a template. These objects
  # come before all others, so that they never call a copy that was not optimized.
  target_link_options(${target} INTERFACE
    LINKER:--whole-archive,$<TARGET_FILE:${target}>,--no-whole-archive)
endfunction()

# ballast_library(NAME [SOURCES ...] [FAST ...] [DEPS ...] [IO]): static library ballast_NAME.
# FAST lists the sources whose speed users feel, which also get BALLAST_FAST_FLAGS. They cost three
# times as much to compile, so the list has only loops over MBeans, partitions, records or log lines.
function(ballast_library name)
  cmake_parse_arguments(arg "IO" "" "SOURCES;FAST;DEPS" ${ARGN})
  set(fast ballast_${name})
  if(arg_SOURCES)
    add_library(ballast_${name} STATIC ${arg_SOURCES})
    ballast_target_setup(ballast_${name} "${arg_IO}" ${arg_DEPS})
    set(fast ballast_${name}_fast)
  endif()
  if(arg_FAST)
    add_library(${fast} STATIC ${arg_FAST})
    ballast_fast_setup(${fast} "${arg_IO}" ${arg_DEPS})
    if(arg_SOURCES)
      target_link_libraries(ballast_${name} PUBLIC ${fast})
    endif()
  endif()
endfunction()

# ballast_grouped_library(NAME GROUPS a+b c ... [DEPS ...] [IO]): one library from all
# sources in these directories. The directories of a group are compiled together, so the names in
# their unnamed namespaces must differ.
function(ballast_grouped_library name)
  cmake_parse_arguments(arg "IO" "" "GROUPS;DEPS" ${ARGN})
  set(all)
  foreach(group ${arg_GROUPS})
    string(REPLACE "+" "/*.cpp;" patterns "${group}/*.cpp")
    file(GLOB sources CONFIGURE_DEPENDS ${patterns})
    string(MAKE_C_IDENTIFIER ${group} identifier)
    set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${identifier})
    list(APPEND all ${sources})
  endforeach()
  add_library(ballast_${name} STATIC ${all})
  ballast_target_setup(ballast_${name} "${arg_IO}" ${arg_DEPS})
  set_target_properties(ballast_${name} PROPERTIES UNITY_BUILD_MODE GROUP)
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
