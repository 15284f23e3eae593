ballast_library(platform_hosts IO
  SOURCES bundle_generation.cpp bundle_keys.cpp host_certificates.cpp host_nodes.cpp
    host_placement.cpp hosts_file.cpp joined_hosts.cpp machine_files.cpp machine_layout.cpp
    machine_services.cpp machine_units.cpp node_unit.cpp stored_state.cpp first_nodes.cpp admin_files.cpp
  DEPS ballast_coordinator_platform)
