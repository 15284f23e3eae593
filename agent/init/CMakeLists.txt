# POSIX and std only. The protocol is shared with init's agents: common/init_protocol.
add_executable(ballast-init main.cpp supervisor.cpp process.cpp)
target_link_libraries(ballast-init PRIVATE ballast_init_protocol)
target_include_directories(ballast-init PRIVATE ${PROJECT_BINARY_DIR}/common)
add_dependencies(ballast-init ballast_find_commit)
if(NOT BALLAST_SANITIZE)
  target_link_options(ballast-init PRIVATE -static)
endif()
