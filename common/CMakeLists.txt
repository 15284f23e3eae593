ballast_library(base
  SOURCES address.cpp base64.cpp bytes.cpp clock.cpp cluster_nodes.cpp core_dumps.cpp files.cpp json.cpp json_write.cpp listener.cpp marked_text.cpp memory_maps.cpp metadata_from.cpp node_identity.cpp partition_name.cpp plugins.cpp process_identity.cpp properties.cpp text.cpp units.cpp utf8.cpp version.cpp
  DEPS jsoncpp_lib OpenSSL::Crypto)
set_source_files_properties(version.cpp PROPERTIES
  COMPILE_DEFINITIONS BALLAST_VERSION="${PROJECT_VERSION}")
ballast_library(network IO SOURCES connect.cpp deadline.cpp look_up.cpp transport_error.cpp DEPS ballast_base)
ballast_add_folders(yaml document jvm_options tls http web_config kafka zookeeper init_protocol judge agent_api)
