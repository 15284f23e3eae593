ballast_library(base
  SOURCES base/advice.cpp base/clock.cpp base/core_dumps.cpp base/files.cpp base/marked_text.cpp base/memory_maps.cpp
    base/process_identity.cpp base/properties.cpp base/units.cpp base/display_width.cpp base/sealed_text.cpp
    base/setting_value.cpp base/program_checksum.cpp
    base/version.cpp cluster/cluster_nodes.cpp cluster/metadata_from.cpp cluster/node_identity.cpp
    cluster/partition_name.cpp cluster/plugins.cpp net/address.cpp net/listener.cpp cluster/deployment.cpp
    cluster/operator_access.cpp cluster/revocations.cpp cluster/version_floor.cpp
    cluster/desired_state.cpp cluster/replication_password.cpp agent_api/members.cpp
  FAST base/base64.cpp base/bytes.cpp base/json.cpp base/json_write.cpp base/text.cpp base/utf8.cpp
  DEPS jsoncpp_lib OpenSSL::Crypto Boost::headers)
set_source_files_properties(base/version.cpp PROPERTIES
  COMPILE_DEFINITIONS BALLAST_VERSION="${PROJECT_VERSION}")
add_custom_target(ballast_find_commit
  COMMAND ${CMAKE_COMMAND} -D SOURCES=${PROJECT_SOURCE_DIR} -D VERSION=${PROJECT_VERSION}
    -D OUTPUT=${CMAKE_CURRENT_BINARY_DIR}/build_version.hpp -P ${CMAKE_CURRENT_SOURCE_DIR}/cmake/Commit.cmake
  BYPRODUCTS build_version.hpp COMMENT "Looking up the commit" VERBATIM)
file(CONFIGURE OUTPUT build_commit.cpp CONTENT [[
#include "build_version.hpp"
namespace ballast { const char* build_commit() { return BALLAST_COMMIT; } }
]])
add_library(ballast_commit OBJECT ${CMAKE_CURRENT_BINARY_DIR}/build_commit.cpp)
add_dependencies(ballast_commit ballast_find_commit)
set_target_properties(ballast_commit PROPERTIES UNITY_BUILD OFF EXPORT_COMPILE_COMMANDS OFF)
ballast_library(network IO SOURCES net/connect.cpp net/deadline.cpp net/look_up.cpp net/transport_error.cpp DEPS ballast_base)
ballast_add_folders(yaml document jvm_options tls http web_config kafka kafka_client zookeeper init_protocol judge agent_api)
