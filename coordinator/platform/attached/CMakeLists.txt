ballast_library(platform_attached IO
  SOURCES attached_platform.cpp attachment.cpp node_restart.cpp certificate_watch.cpp
    command_processes.cpp direct_canary.cpp watched_broker.cpp watched_controller.cpp
    watched_node.cpp
  DEPS ballast_coordinator_direct ballast_coordinator_platform)
