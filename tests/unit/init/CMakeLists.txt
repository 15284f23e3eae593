add_executable(fake_agent fake_agent.cpp)
target_link_libraries(fake_agent PRIVATE ballast_options)

ballast_test(init_test
  SOURCES init_agent_test.cpp init_fixture.cpp init_jvm_test.cpp init_replace_test.cpp
    init_stop_test.cpp log_ring_test.cpp protocol_test.cpp
  DEPS ballast_init_protocol)
target_compile_definitions(init_test PRIVATE
  BALLAST_INIT="$<TARGET_FILE:ballast-init>" FAKE_AGENT="$<TARGET_FILE:fake_agent>")
add_dependencies(init_test ballast-init fake_agent)

# PID 1 must be readable in one sitting: 800 lines, and with the protocol, which it shares with its
# agents, 1080.
add_test(NAME lint.init_is_small COMMAND sh -c
  "own=$(cat *.cpp *.hpp | wc -l); all=$(cat *.cpp *.hpp ../../common/init_protocol/protocol.* | wc -l); echo \"agent/init: $own lines, at most 800; with protocol $all, at most 1080\"; [ $own -le 800 ] && [ $all -le 1080 ]"
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}/agent/init)
set_tests_properties(lint.init_is_small PROPERTIES LABELS lint)
