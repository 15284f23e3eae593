ballast_test(config_test
  SOURCES agent_credentials_test.cpp default_heap_test.cpp jvm_command_test.cpp keytab_test.cpp krb5_conf_test.cpp
    listener_secrets_test.cpp log4j_properties_test.cpp remote_index_test.cpp
    memory_limit_test.cpp properties_java_test.cpp properties_test.cpp
    rendered_file_test.cpp server_properties_test.cpp wrong_secrets_test.cpp zookeeper_config_test.cpp
  DEPS ballast_agent_secrets)
target_compile_definitions(config_test PRIVATE
  CONFIG_TEST_DIR="${CMAKE_CURRENT_SOURCE_DIR}")
if(TARGET rapidcheck)
  target_sources(config_test PRIVATE properties_property_test.cpp)
  target_link_libraries(config_test PRIVATE rapidcheck)
endif()
