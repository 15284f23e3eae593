ballast_library(agent_config
  SOURCES jvm_command.cpp listener_security.cpp log4j_properties.cpp members_file.cpp memory_groups.cpp memory_limit.cpp rendered_file.cpp render_node.cpp
    server_properties.cpp zookeeper_config.cpp zookeeper_security.cpp
    client_gate.cpp default_heap.cpp internal_topics.cpp remote_index.cpp
  DEPS ballast_agent_extensions ballast_document ballast_jvm_options)
