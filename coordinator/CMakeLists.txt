ballast_precompiled_header(ballast_coordinator_headers coordinator/coordinator_pch.hpp DEPS ballast_boost_impl)
set(BALLAST_IO_HEADERS ballast_coordinator_headers)

ballast_add_folders(contract model guard preview plan agents inventory operations reconcile store web api admin state pki cli
  platform upkeep direct doctor mirror usage credentials host import)

# The parts of the program that tests look at, too.
ballast_library(coordinator_identity SOURCES coordinator_identity.cpp DEPS ballast_base)
ballast_library(coordinator_event_log SOURCES event_log.cpp DEPS ballast_base ballast_secret_mask jsoncpp_lib)

ballast_executable(ballast-coordinator IO
  SOURCES args.cpp coordinator.cpp coordinator_brokers.cpp coordinator_chart.cpp coordinator_nodes.cpp coordinator_upkeep.cpp main.cpp
  DEPS ballast_coordinator_agents ballast_coordinator_api ballast_coordinator_event_log ballast_coordinator_identity ballast_coordinator_inventory ballast_platform_kubernetes
    ballast_platform_attached ballast_coordinator_doctor ballast_coordinator_reconciler ballast_coordinator_upkeep ballast_init_client ballast_tls ballast_commit CLI11::CLI11)
